package dev.panopticon.core.sample;

import java.util.List;
import java.util.Map;

/** A scraped exporter. It adds the target's labels to the samples, as Prometheus does. */
record Target(String job, String instance) {
  static final String JOB = "job";
  static final String INSTANCE = "instance";
  static final List<String> LABELS = List.of(JOB, INSTANCE);

  Labels labels() {
    return Labels.of(Map.of(JOB, job, INSTANCE, instance));
  }

  Sample up(double value) {
    return Sample.of(labels().with(Labels.NAME, "up"), value);
  }

  Labels labelled(Labels own) {
    return keepAside(keepAside(own, JOB, job), INSTANCE, instance);
  }

  /**
   * Sets a target label. If the exporter has a label of the same name, it is renamed to
   * exported_NAME, or to exported_exported_NAME if that is taken too, and so on.
   */
  private static Labels keepAside(Labels labels, String name, String value) {
    Labels targets = labels.with(name, value);
    String own = labels.value(name);
    if (own.isEmpty()) {
      return targets;
    }
    String aside = "exported_" + name;
    while (!labels.value(aside).isEmpty()) {
      aside = "exported_" + aside;
    }
    return targets.with(aside, own);
  }
}
