package dev.panopticon.rules.trial;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.traffic.FailureRule;
import dev.panopticon.core.internal.traffic.LatencyRule;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.core.sample.SampleTextException;
import dev.panopticon.rules.internal.probe.NearMisses;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Problems;
import dev.panopticon.rules.problem.Suggestion;
import dev.panopticon.rules.trial.TrafficStatement.Fact;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Reads the entries of {@code traffic}. */
record TrafficReader(Cluster cluster, List<Sample> samples, Problems problems) {
  private static final String EXAMPLE = "'20 a second, 30 % fail, 3 s each'";

  /** Returns the id of the component that a key is about. */
  static String component(Entry entry) {
    return entry.name().split("[/{]", 2)[0].strip();
  }

  /** Returns the statements with their keys, the general ones first. */
  Map<Scalar, TrafficStatement> read(List<Entry> entries) {
    Map<Scalar, TrafficStatement> statements = new LinkedHashMap<>();
    entries.stream()
        .sorted(Comparator.comparingLong(entry -> detail(entry.name())))
        .forEach(entry -> read(entry).ifPresent(one -> statements.put(entry.key(), one)));
    return statements;
  }

  private static long detail(String key) {
    return key.split("\\{", 2)[0].split("/", 3).length + key.chars().filter(c -> c == '=').count();
  }

  private Optional<TrafficStatement> read(Entry entry) {
    Scalar key = entry.key();
    if (TrafficStatement.parse(key.text()).isPresent()) {
      return refuse(Code.VALUE, key, "within { }, put the traffic in quotes: " + EXAMPLE);
    }
    String[] parts = key.text().split("(?=\\{)", 2);
    String[] path = parts[0].strip().split("/", 3);
    List<String> known = new ArrayList<>();
    List<Check> checks = new ArrayList<>();
    for (Component component : cluster.components()) {
      for (Check check : component.checks()) {
        if (RequestQueries.rule(check).isPresent()) {
          known.add(path.length == 1 ? component.id() : component.id() + "/" + check.id());
          if (component.id().equals(path[0]) && (path.length == 1 || check.id().equals(path[1]))) {
            checks.add(check);
          }
        }
      }
    }
    if (checks.isEmpty()) {
      String name = path.length == 1 ? path[0] : path[0] + "/" + path[1];
      return refuse(
          Code.TEST_PATH,
          key,
          "'%s' names no check with 'requests', 'durations' or 'steady'%s"
              .formatted(name, Suggestion.of(name, new TreeSet<>(known))));
    }
    Map<String, String> labels = new TreeMap<>();
    try {
      String braces = parts.length == 1 ? "" : parts[1];
      labels.putAll(SampleText.parse("m" + braces + " 0").get(0).labels().asMap());
      labels.remove("__name__");
    } catch (SampleTextException notLabels) {
      return refuse(Code.VALUE, key, "write labels with '=', as in shop{uri=\"/pay\"}");
    }
    if (path.length == 3) {
      List<String> by = checks.get(0).voters().by();
      if (by.size() != 1) {
        return refuse(
            Code.TEST_PATH, key, "name this voter by its labels, as in shop{uri=\"/pay\"}");
      }
      labels.put(by.get(0), path[2]);
    }
    return statement(
        entry, checks.stream().map(one -> RequestQueries.of(one).orElseThrow()).toList(), labels);
  }

  private Optional<TrafficStatement> statement(
      Entry entry, List<RequestQueries> named, Map<String, String> labels) {
    String instance = "";
    for (String label : List.of("host", cluster.hostLabel(), "instance")) {
      instance = labels.containsKey(label) ? labels.remove(label) : instance;
    }
    Set<String> known = new TreeSet<>(Set.of("instance"));
    cluster.component(component(entry)).stream()
        .flatMap(component -> component.checks().stream())
        .forEach(check -> known.addAll(check.voters().by()));
    List<RequestQueries> checks = new ArrayList<>(named);
    for (Map.Entry<String, String> stated : labels.entrySet()) {
      String label = stated.getKey();
      if (known.contains(label)) {
        continue;
      }
      if (!isOfCounter(label, named)) {
        return refuse(
            Code.TEST_SERIES_UNASKED,
            entry.key(),
            "no check rates requests by '%s'%s".formatted(label, Suggestion.of(label, known)));
      }
      checks.removeIf(check -> leavesOut(check, label, stated.getValue()));
      if (checks.isEmpty()) {
        return refuse(
            Code.TEST_SERIES_UNASKED,
            entry.key(),
            "no check counts these requests: a matcher on '%s' leaves them out".formatted(label));
      }
    }
    Map<Fact, Double> facts =
        entry.value() instanceof Scalar text
            ? TrafficStatement.parse(text.text()).orElse(Map.of())
            : Map.of();
    if (facts.isEmpty()) {
      problems.add(
          Code.VALUE,
          entry.value().place(),
          "write traffic like %s, or 'none, 6 a minute earlier, 20 an hour yesterday'"
              .formatted(EXAMPLE));
      return Optional.empty();
    }
    Map<String, String> firstFailures = new HashMap<>();
    Set<String> secondary = new HashSet<>();
    for (RequestQueries check : checks) {
      if (check.rule() instanceof FailureRule) {
        firstFailures.putIfAbsent(check.counter(), check.measured());
        secondary.add(check.measured());
      }
    }
    secondary.removeAll(firstFailures.values());
    if (facts.containsKey(Fact.FAILED_SHARE) && firstFailures.isEmpty()) {
      return refuse(Code.TEST_SERIES_UNASKED, entry.key(), "no failures are rated here");
    }
    if (facts.containsKey(Fact.SECONDS_EACH)
        && checks.stream().noneMatch(check -> check.rule() instanceof LatencyRule)) {
      return refuse(Code.TEST_SERIES_UNASKED, entry.key(), "no durations are rated here");
    }
    Optional<FailureCode> code = TrafficStatement.code(((Scalar) entry.value()).text());
    Set<String> missing = new HashSet<>();
    for (RequestQueries check : checks) {
      boolean isCounted =
          code.map(one -> one.isCountedIn(check.failed(), !secondary.contains(check.measured())))
              .orElseGet(
                  () -> FailureCode.countsOutage(check.failed()) || namesFurtherCheck(entry));
      if (!isCounted) {
        missing.add(check.measured());
      }
    }
    return Optional.of(
        new TrafficStatement(
            checks.stream().map(RequestQueries::counter).collect(Collectors.toSet()),
            checks.stream().map(RequestQueries::measured).collect(Collectors.toSet()),
            code.isPresent() ? Set.of() : secondary,
            missing,
            labels,
            instance,
            facts));
  }

  /** Returns whether the samples show that the counter of some check has a label. */
  private boolean isOfCounter(String label, List<RequestQueries> checks) {
    Set<String> metrics =
        checks.stream()
            .flatMap(check -> QueryFacts.of(check.counter()).selectors().stream())
            .flatMap(selector -> selector.name().stream())
            .collect(Collectors.toSet());
    return samples.stream()
        .map(Sample::labels)
        .anyMatch(one -> metrics.contains(one.metric()) && !one.value(label).isEmpty());
  }

  private static boolean leavesOut(RequestQueries check, String label, String value) {
    List<Labels> series = List.of(Labels.none().with(label, value));
    return QueryFacts.of(check.counter()).selectors().stream()
        .allMatch(selector ->
            NearMisses.unmet(selector, series).anyMatch(one -> one.label().equals(label)));
  }

  /**
   * A check beside the one for outages, such as one on 4xx, gets its own failures if it is named.
   */
  private boolean namesFurtherCheck(Entry entry) {
    return entry.name().split("\\{", 2)[0].contains("/")
        && cluster.component(component(entry)).stream()
            .flatMap(component -> component.checks().stream())
            .flatMap(check -> RequestQueries.of(check).stream())
            .anyMatch(
                other -> other.guard().isPresent() && FailureCode.countsOutage(other.failed()));
  }

  private Optional<TrafficStatement> refuse(Code code, Scalar key, String message) {
    problems.add(code, key.place(), message);
    return Optional.empty();
  }
}
