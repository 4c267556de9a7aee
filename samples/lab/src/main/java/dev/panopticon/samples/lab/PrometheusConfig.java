package dev.panopticon.samples.lab;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The configuration of a Prometheus that scrapes the lab every second. */
public final class PrometheusConfig {
  private PrometheusConfig() {}

  /** Returns the configuration. */
  public static String of(ExporterServer lab) throws IOException {
    return "global: { scrape_interval: 1s, scrape_timeout: 1s }\n" + targets(lab);
  }

  /** Returns only the scrape configuration, which is also a valid client file. */
  public static String targets(ExporterServer lab) throws IOException {
    Map<String, List<ExporterServer.Exporter>> jobs = new LinkedHashMap<>();
    for (ExporterServer.Exporter exporter : lab.exporters()) {
      jobs.computeIfAbsent(exporter.job(), job -> new ArrayList<>()).add(exporter);
    }
    StringBuilder config = new StringBuilder();
    config.append("scrape_configs:\n");
    jobs.forEach((job, exporters) -> {
      config.append("  - job_name: ").append(job).append("\n    static_configs:\n");
      exporters.forEach(exporter ->
          config.append(
              """
                    - targets: ['127.0.0.1:%d']
                      labels: { instance: '%s', __metrics_path__: '/%s/%s.prom' }
              """
                  .formatted(lab.port(), exporter.instance(), job, exporter.instance())));
    });
    return config.toString();
  }

  /** Returns a configuration that also scrapes a real node exporter. */
  static String of(ExporterServer lab, int nodeExporterPort) throws IOException {
    // Renames the series of the real machine, so that it does not become a fourth host of the lab.
    return of(lab)
        + """
          - job_name: real
            static_configs:
              - targets: ['127.0.0.1:%d']
                labels: { instance: 'machine:9100' }
            metric_relabel_configs:
              - source_labels: [__name__]
                target_label: __name__
                replacement: real_$1
        """
            .formatted(nodeExporterPort);
  }
}
