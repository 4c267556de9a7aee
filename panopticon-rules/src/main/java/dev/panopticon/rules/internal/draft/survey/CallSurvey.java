package dev.panopticon.rules.internal.draft.survey;

import dev.panopticon.core.internal.promql.MatcherInserter;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.rules.internal.draft.pack.Pack;
import dev.panopticon.rules.internal.draft.site.Inventory;
import dev.panopticon.rules.internal.draft.site.Job;
import dev.panopticon.rules.internal.draft.site.RefusalException;
import dev.panopticon.rules.internal.draft.site.Target;
import dev.panopticon.rules.internal.inventory.Backend;
import dev.panopticon.rules.internal.probe.Selectors;
import dev.panopticon.rules.internal.words.Words;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Reads from the labels of proxies and clients where they send their requests. */
record CallSurvey(ServerQueries server, Inventory inventory) {
  private record Label(Job job, String name, String value) {}

  /** Returns the names and addresses that each of some jobs calls. */
  Map<Job, Set<String>> names(List<Job> jobs) throws RefusalException {
    if (jobs.isEmpty()) {
      return Map.of();
    }
    Set<Label> labels = new HashSet<>();
    for (Sample sample : server.ask(query(jobs))) {
      inventory
          .jobOf(sample.labels())
          .filter(jobs::contains)
          .ifPresent(job -> labels.addAll(labels(job, sample.labels())));
    }
    // A label that the caller's own targets have, such as `service`, describes the caller.
    inventory
        .targets(jobs)
        .forEach(target -> labels.removeAll(labels(target.job(), target.labels())));
    Map<Job, Set<String>> names = new HashMap<>();
    labels.forEach(
        label -> names.computeIfAbsent(label.job(), job -> new TreeSet<>()).add(label.value()));
    return names;
  }

  private static String query(List<Job> jobs) {
    String by = String.join(", ", Words.CLIENT_LABELS);
    String only = Job.among(Job.labels(jobs));
    return Words.CLIENT_METRICS.stream()
        .map(metric -> MatcherInserter.insert(only, metric))
        .map(
            series -> "count by (job, instance, %s) (last_over_time(%s[5m]))".formatted(by, series))
        .collect(Collectors.joining(" or "));
  }

  private static Set<Label> labels(Job job, Labels series) {
    return Words.CLIENT_LABELS.stream()
        .filter(name -> !series.value(name).isEmpty())
        .map(name -> new Label(job, name, series.value(name)))
        .collect(Collectors.toSet());
  }

  /** Returns for each job the packs that know it as a client of their store. */
  Map<Job, Set<String>> clients(List<Pack> packs) throws RefusalException {
    Map<Job, Set<String>> stores = new HashMap<>();
    for (Pack pack : packs.stream().filter(one -> !one.hints().clients().isEmpty()).toList()) {
      String recent = Selectors.wrapEach(pack.hints().clients(), "last_over_time(%s[1h])");
      for (Sample sample : server.ask("group by (job, instance) (%s)".formatted(recent))) {
        inventory
            .jobOf(sample.labels())
            .ifPresent(job -> stores.computeIfAbsent(job, key -> new TreeSet<>()).add(pack.name()));
      }
    }
    return stores;
  }

  /** Returns the backends of a job, by the name of each of its packs that can find them. */
  Map<String, List<Backend>> backends(Job job, List<Pack> packs) throws RefusalException {
    Map<String, List<Backend>> backends = new HashMap<>();
    for (Pack pack : packs) {
      if (!pack.backends().isEmpty()) {
        backends.put(pack.name(), backends(job, pack));
      }
    }
    return backends;
  }

  private List<Backend> backends(Job job, Pack pack) throws RefusalException {
    List<Target> targets = inventory.targets(List.of(job));
    Map<Map<String, String>, Set<String>> found =
        new TreeMap<>(Comparator.comparing(Object::toString));
    for (Sample sample :
        server.ask(MatcherInserter.insert(Job.among(List.of(job.label())), pack.backends()))) {
      // A label that the proxy's own targets have, such as `service`, describes the proxy.
      Map<String, String> labels = new TreeMap<>(sample.labels().asMap());
      targets.forEach(target -> target.labels().asMap().forEach(labels::remove));
      List<String> names =
          labels.keySet().stream()
              .filter(label -> !label.endsWith("namespace"))
              .map(sample.labels()::value)
              .toList();
      labels.keySet().retainAll(pack.backendLabels());
      if (inventory.jobOf(sample.labels()).filter(job::equals).isPresent()) {
        found.computeIfAbsent(labels, key -> new TreeSet<>()).addAll(names);
      }
    }
    return found.entrySet().stream().map(one -> new Backend(one.getKey(), one.getValue())).toList();
  }
}
