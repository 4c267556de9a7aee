package dev.panopticon.rules.trial;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.internal.traffic.FailureRule;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.promql.Answers;
import dev.panopticon.rules.trial.TrafficStatement.Fact;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The requests at one step of a test: the result of all statements up to that step. */
final class TrafficFlows {
  /** The value of a label that the test does not give, as in the queries of request checks. */
  private static final String OTHERS = "others";

  private static final String INSTANCE = "instance";
  private static final double DEFAULT_SECONDS = 0.01;

  private final Cluster cluster;
  private final Snapshot before;
  private final Snapshot now;

  /** The flows by their counter of requests, and that of their failures or durations. */
  private final Map<List<String>, Map<Source, Map<Fact, Double>>> flows = new HashMap<>();

  private final Map<List<Object>, Map<Labels, Double>> computed = new ConcurrentHashMap<>();

  private final Set<TrafficStatement> effective =
      Collections.newSetFromMap(new IdentityHashMap<>());

  /**
   * Where requests are counted.
   *
   * @param instance the labels of the target; none if every target is down
   */
  private record Source(Map<String, String> labels, Labels instance) {}

  /**
   * Applies the statements in their order.
   *
   * @param before the samples before any change, which tell the instances
   * @param now the samples of the step, which tell the instances that are up
   */
  TrafficFlows(Cluster cluster, Snapshot before, Snapshot now, List<TrafficStatement> statements) {
    this.cluster = cluster;
    this.before = before;
    this.now = now;
    for (Component component : cluster.components()) {
      Map<Labels, Boolean> instances = instances(component);
      for (Check check : component.checks()) {
        RequestQueries queries = RequestQueries.of(check).orElse(null);
        if (queries != null && !flows.containsKey(key(queries))) {
          Map<Source, Map<Fact, Double>> sources = new LinkedHashMap<>();
          flows.put(key(queries), sources);
          statements.stream()
              .filter(statement -> statement.counters().contains(queries.counter()))
              .forEach(statement -> apply(statement, queries, instances, sources));
        }
      }
    }
  }

  private static List<String> key(RequestQueries check) {
    return List.of(check.counter(), check.measured());
  }

  /** Returns whether a statement is about any requests. */
  boolean isEffective(TrafficStatement statement) {
    return effective.contains(statement);
  }

  private void apply(
      TrafficStatement statement,
      RequestQueries check,
      Map<Labels, Boolean> instances,
      Map<Source, Map<Fact, Double>> sources) {
    Predicate<Source> isMeant =
        source ->
            source.labels().entrySet().containsAll(statement.labels().entrySet())
                && isOf(statement, source.instance());
    Map<Fact, Double> stated = statement.facts();
    if (stated.containsKey(Fact.RATE)) {
      counting(statement, sources.keySet().stream().filter(isMeant), instances)
          .forEach(source -> sources.putIfAbsent(source, new EnumMap<>(Fact.class)));
    }
    List<Source> meant = sources.keySet().stream().filter(isMeant).toList();
    List<Source> exact = meant.stream().filter(s -> s.labels().equals(statement.labels())).toList();
    List<Source> sharing = exact.isEmpty() ? meant : exact;
    if (!meant.isEmpty() || stated.containsKey(Fact.RATE)) {
      effective.add(statement);
    }
    for (Source source : meant) {
      Map<Fact, Double> facts = Objects.requireNonNull(sources.get(source));
      for (Fact fact : List.of(Fact.RATE, Fact.EARLIER, Fact.YESTERDAY, Fact.LAST_WEEK)) {
        Double rate = stated.get(fact);
        if (rate != null && (rate == 0 || sharing.contains(source))) {
          facts.put(fact, rate / sharing.size());
        }
      }
      if (statement.measured().contains(check.measured())) {
        Fact fact = check.rule() instanceof FailureRule ? Fact.FAILED_SHARE : Fact.SECONDS_EACH;
        if (stated.containsKey(fact) && !statement.secondary().contains(check.measured())) {
          facts.put(fact, counted(stated.get(fact), statement, check));
        } else if (stated.containsKey(Fact.RATE)) {
          facts.remove(fact);
        }
      }
    }
  }

  /** Returns what a check sees of a stated share of failures, or of a duration. */
  private static double counted(double stated, TrafficStatement statement, RequestQueries check) {
    return (statement.missing().contains(check.measured()) ? 0 : stated)
        + (check.countsSuccess() ? 1 - stated : 0);
  }

  /** A rate is for the requests with the given labels, or else for those that have further ones. */
  private List<Source> counting(
      TrafficStatement statement, Stream<Source> meant, Map<Labels, Boolean> instances) {
    Set<Map<String, String>> labels = new LinkedHashSet<>(meant.map(Source::labels).toList());
    if (labels.isEmpty() || labels.contains(statement.labels())) {
      labels = Set.of(statement.labels());
    }
    List<Labels> named = instances.keySet().stream().filter(one -> isOf(statement, one)).toList();
    List<Labels> up = named.stream().filter(one -> instances.getOrDefault(one, false)).toList();
    if (named.isEmpty()) {
      up = List.of(named(statement.instance()));
    } else if (up.isEmpty() && statement.instance().isEmpty()) {
      up = List.of(Labels.none()); // callers still count their calls
    }
    List<Source> sources = new ArrayList<>();
    for (Labels instance : up) {
      labels.forEach(one -> sources.add(new Source(one, instance)));
    }
    return sources;
  }

  private boolean isOf(TrafficStatement statement, Labels instance) {
    return statement.instance().isEmpty()
        || Stream.of(instance.value(INSTANCE), instance.value(cluster.hostLabel()))
            .flatMap(address -> Stream.of(address, Voters.host(address)))
            .anyMatch(statement.instance()::equals);
  }

  private Labels named(String instance) {
    return Labels.none().with(INSTANCE, instance).with(cluster.hostLabel(), instance);
  }

  /** Returns the targets of a component, and whether each is up. Without any, it invents them. */
  private Map<Labels, Boolean> instances(Component component) {
    List<Query> queries = new ArrayList<>();
    List<Voters> byInstance = new ArrayList<>();
    for (Check check : component.checks()) {
      queries.addAll(check.queries());
      RequestQueries.targetSelector(check).ifPresent(queries::add);
      if (RequestQueries.of(check).filter(one -> isByInstance(one.labels())).isPresent()) {
        byInstance.add(check.voters());
      }
    }
    Map<Labels, Boolean> instances = new LinkedHashMap<>();
    for (String metric : List.of("up", "")) {
      if (instances.isEmpty()) {
        targets(queries, before, metric).forEach(one -> instances.put(target(one), false));
        targets(queries, now, metric)
            .forEach(one -> instances.put(target(one), metric.isEmpty() || one.value() > 0));
      }
    }
    if (instances.isEmpty()) {
      byInstance.forEach(voters -> voters.names().forEach(one -> instances.put(named(one), true)));
    }
    if (instances.isEmpty()) {
      int count = byInstance.stream().mapToInt(Voters::expected).max().orElse(1);
      IntStream.rangeClosed(1, Math.max(1, count))
          .forEach(number -> instances.put(named(INSTANCE + number), true));
    }
    return instances;
  }

  private Stream<Sample> targets(List<Query> queries, Snapshot snapshot, String metric) {
    return Answers.samples(snapshot, queries)
        .filter(sample -> metric.isEmpty() || sample.labels().metric().equals(metric))
        .filter(sample -> !sample.labels().value(cluster.hostLabel()).isEmpty());
  }

  private Labels target(Sample sample) {
    return sample.labels().only(List.of("job", INSTANCE, cluster.hostLabel()));
  }

  private boolean isByInstance(List<String> labels) {
    return labels.contains(INSTANCE) || labels.contains(cluster.hostLabel());
  }

  /**
   * Returns a number a second for each series of a check's queries. For a share or a duration, that
   * is the failures or the seconds. Requests that lack the fact count with their rate, but a series
   * is left out if all of its requests lack a fact about the past.
   */
  Map<Labels, Double> perSecond(RequestQueries check, Fact fact) {
    return computed.computeIfAbsent(List.of(check, fact), first -> sum(check, fact));
  }

  private Map<Labels, Double> sum(RequestQueries check, Fact fact) {
    Map<Labels, Double> sums = new LinkedHashMap<>();
    Set<Labels> stated = new LinkedHashSet<>();
    boolean isByInstance = isByInstance(check.labels());
    for (Map.Entry<Source, Map<Fact, Double>> flow :
        flows.getOrDefault(key(check), Map.of()).entrySet()) {
      Source source = flow.getKey();
      Map<Fact, Double> facts = flow.getValue();
      if (isByInstance && source.instance().equals(Labels.none())) {
        continue;
      }
      Labels series = Labels.none();
      for (String label : check.labels()) {
        String ofTarget = isByInstance ? source.instance().value(label) : "";
        series =
            series.with(
                label, source.labels().getOrDefault(label, ofTarget.isEmpty() ? OTHERS : ofTarget));
      }
      double rate = facts.getOrDefault(Fact.RATE, 0.0);
      double number =
          switch (fact) {
            case FAILED_SHARE -> rate * facts.getOrDefault(fact, check.countsSuccess() ? 1.0 : 0.0);
            case SECONDS_EACH -> rate * facts.getOrDefault(fact, DEFAULT_SECONDS);
            default -> facts.getOrDefault(fact, rate);
          };
      sums.merge(series, number, Double::sum);
      if (facts.containsKey(fact) || !fact.isPast()) {
        stated.add(series);
      }
    }
    sums.keySet().retainAll(stated);
    return sums;
  }
}
