package dev.panopticon.rules.property;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.rules.internal.promql.Answers;
import dev.panopticon.rules.internal.yaml.YamlValues;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Writes an incident in the YAML of a rule test. */
final class IncidentText {
  /** YAML needs a question mark in front of a key of more than 1,024 characters. */
  private static final int MAX_PLAIN_KEY = 1_000;

  private final Incident incident;

  /** The entries of the keys {@code traffic}, {@code answer} and {@code set}, if they have any. */
  private final Map<String, List<String>> maps = new LinkedHashMap<>();

  /** All series of the incident by their metric name. */
  private final Map<String, Set<Labels>> series = new HashMap<>();

  IncidentText(Incident incident) {
    this.incident = incident;
    for (Labels labels : Answers.samples(incident.snapshot()).map(Sample::labels).toList()) {
      series.computeIfAbsent(labels.metric(), metric -> new HashSet<>()).add(labels);
    }
    Map<Query, List<Sample>> answers = new LinkedHashMap<>(incident.computed());
    for (Component component : incident.cluster().map(Cluster::components).orElse(List.of())) {
      IncidentTraffic traffic = new IncidentTraffic(incident, component);
      Map<String, String> statements = traffic.statements();
      statements.forEach((requests, facts) -> put("traffic", requests, YamlValues.quoted(facts)));
      if (!statements.isEmpty()) {
        traffic.queries().forEach(answers::remove);
      }
    }
    answers.forEach((query, samples) -> put("answer", name(query), result(samples)));
    Set<Labels> stored = IncidentDraft.storedSeries(incident.snapshot());
    for (Sample sample : incident.changed()) {
      if (incident.computed().isEmpty() || stored.contains(sample.labels())) {
        put("set", selector(sample.labels()), SampleText.number(sample.value()));
      }
    }
  }

  /** Nobody wrote the queries of a request check, so they are named by their path. */
  private String name(Query query) {
    for (Component component : incident.cluster().map(Cluster::components).orElse(List.of())) {
      for (Check check : component.checks()) {
        for (Input input : check.question().inputs()) {
          if (input.alternatives().equals(List.of(query)) && TrafficFault.rule(check).isPresent()) {
            return component.id() + "/" + check.id() + "/" + input.name();
          }
        }
      }
    }
    return query.text();
  }

  private void put(String map, String key, String value) {
    String quoted = YamlValues.quoted(key);
    maps.computeIfAbsent(map, first -> new ArrayList<>())
        .add((quoted.length() > MAX_PLAIN_KEY ? "? " : "") + quoted + ": " + value);
  }

  /** The text format needs a metric name, which the results of most functions lack. */
  private static String result(List<Sample> samples) {
    return YamlValues.quoted(
        samples.stream()
            .map(sample ->
                "%s %s"
                    .formatted(
                        sample.labels().metric().isEmpty()
                            ? sample.labels().with(Labels.NAME, "result")
                            : sample.labels(),
                        SampleText.number(sample.value())))
            .collect(Collectors.joining("\n")));
  }

  /** Returns a selector that excludes the series with the same labels and further ones. */
  private String selector(Labels labels) {
    Set<String> names = labels.asMap().keySet();
    Set<String> further = new TreeSet<>();
    for (Labels other : series.getOrDefault(labels.metric(), Set.of())) {
      if (other.only(names).equals(labels)) {
        further.addAll(other.without(names).asMap().keySet());
      }
    }
    if (further.isEmpty()) {
      return labels.toString();
    }
    // Labels cannot hold an empty value, so a mark that the series lacks stands in for it.
    String mark = "none";
    while (labels.toString().contains(mark)) {
      mark += "_";
    }
    Labels marked = labels;
    for (String name : further) {
      marked = marked.with(name, mark);
    }
    return marked.toString().replace("=\"" + mark + "\"", "=\"\"");
  }

  private String without() {
    return incident.lost().stream()
        .sorted()
        .map(host -> host.matches("(?i)(?!null$)\\w[\\w.-]*") ? host : YamlValues.quoted(host))
        .collect(Collectors.joining(", ", "without: [", "]"));
  }

  /** Returns the changes as entries of a flow mapping. */
  String asLine() {
    List<String> keys = new ArrayList<>();
    if (!incident.lost().isEmpty()) {
      keys.add(without());
    }
    maps.forEach(
        (key, entries) -> keys.add("%s: { %s }".formatted(key, String.join(", ", entries))));
    return keys.isEmpty() ? "no change" : String.join(", ", keys);
  }

  /** Returns a whole test, indented for the key {@code tests}, with the explanation. */
  String asTest() {
    StringBuilder test = new StringBuilder("  generated incident:\n");
    if (!incident.lost().isEmpty()) {
      test.append("    ").append(without()).append('\n');
    }
    maps.forEach((key, entries) ->
        test.append("    %s: {\n      %s }\n".formatted(key, String.join(",\n      ", entries))));
    if (incident.cluster().isPresent()) {
      ClusterStatus status = incident.status();
      test.append("    expect: { cluster: %s }\n".formatted(status.rating().word()));
      status.explain().lines().forEach(line -> test.append("    # ").append(line).append('\n'));
    }
    return test.toString();
  }
}
