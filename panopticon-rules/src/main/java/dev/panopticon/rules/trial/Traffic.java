package dev.panopticon.rules.trial;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.internal.traffic.FailureGuard;
import dev.panopticon.core.internal.traffic.FailureRule;
import dev.panopticon.core.internal.traffic.SteadyRule;
import dev.panopticon.core.internal.traffic.TrafficRule;
import dev.panopticon.core.internal.traffic.Window;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.trial.TrafficStatement.Fact;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The traffic of a test up to one of its steps. It answers the queries of request checks as a
 * server would. Before the first step, the traffic was that of the first step.
 *
 * @param steps the requests from each step on
 */
record Traffic(List<TrafficStatement> statements, NavigableMap<Instant, TrafficFlows> steps) {
  /** The time between two scrapes, and between two rounds. */
  static final Duration INTERVAL = Duration.ofSeconds(15);

  /** The resolution of the queries about the past. */
  private static final Duration STEP = Duration.ofMinutes(10);

  private static final Duration YESTERDAY = Duration.ofHours(23).plusMinutes(30);

  static Traffic none() {
    return new Traffic(List.of(), new TreeMap<>());
  }

  /** Returns this traffic with further statements, from the time of a snapshot on. */
  Traffic then(List<TrafficStatement> more, Cluster cluster, Snapshot before, Snapshot now) {
    List<TrafficStatement> all = new ArrayList<>(statements);
    all.addAll(more);
    NavigableMap<Instant, TrafficFlows> next = new TreeMap<>(steps);
    next.putIfAbsent(before.at(), new TrafficFlows(cluster, before, before, List.of()));
    next.put(now.at(), new TrafficFlows(cluster, before, now, all));
    return new Traffic(all, next);
  }

  /** Returns whether the test says anything about the requests of a check. */
  boolean isStated(Check check) {
    return RequestQueries.of(check)
        .filter(
            one -> statements.stream().anyMatch(said -> said.counters().contains(one.counter())))
        .isPresent();
  }

  /** Returns the snapshot with answers to the queries of request checks that have none yet. */
  Snapshot answer(Cluster cluster, Snapshot snapshot) {
    Map<Query, Answer> answers = new LinkedHashMap<>(snapshot.answers());
    for (Component component : cluster.components()) {
      for (Check check : component.checks()) {
        RequestQueries queries = RequestQueries.of(check).orElse(null);
        if (queries == null) {
          continue;
        }
        queries
            .guard()
            .flatMap(FailureGuard::probe)
            .filter(probe -> isOpen(answers.get(probe)))
            .ifPresent(probe -> answers.put(probe, Answer.of()));
        for (Input input : check.question().inputs()) {
          Query query = input.alternatives().get(0);
          if (isOpen(answers.get(query))) {
            List<Sample> samples = new ArrayList<>();
            result(queries, input.name(), snapshot)
                .forEach((labels, value) -> samples.add(Sample.of(labels, value)));
            answers.put(query, Answer.of(samples));
          }
        }
      }
    }
    return snapshot.with(answers);
  }

  private static boolean isOpen(@Nullable Answer answer) {
    return answer instanceof Answer.Failed open && open.trouble() == Answer.Trouble.REJECTED;
  }

  private Map<Labels, Double> result(RequestQueries check, String name, Snapshot snapshot) {
    Instant at = snapshot.at();
    for (Window in : List.of(Window.recent(check.rule().window()), Window.MEDIUM, Window.LONG)) {
      Map<String, Fact> counted =
          Map.of(
              in.name(Window.REQUESTS), Fact.RATE,
              in.name(Window.FAILED), Fact.FAILED_SHARE,
              in.name(Window.SECONDS), Fact.SECONDS_EACH);
      if (counted.containsKey(name)) {
        return sum(check, counted.get(name), at, in.length(), 1);
      }
    }
    return switch (name) {
      case FailureRule.FAILING -> mean(check, Fact.FAILED_SHARE, at, INTERVAL);
      case SteadyRule.EARLIER -> earlier(check, at);
      case SteadyRule.USUAL -> yesterday(check, at);
      case SteadyRule.QUIET_LAST_WEEK -> quietLastWeek(check, at);
      case TrafficRule.TARGETS ->
          check.targets().orElseThrow().aggregate(snapshot).orElseGet(() -> everyVoter(check, at));
      default -> Map.of();
    };
  }

  /** Targets that cannot be computed from the samples are all voters that have had requests. */
  private Map<Labels, Double> everyVoter(RequestQueries check, Instant at) {
    if (check.isOfCluster()) {
      return Map.of(Labels.none(), 1.0);
    }
    Map<Labels, Double> voters = mean(check, Fact.RATE, at, Window.LONG.length());
    voters.replaceAll((labels, rate) -> 1.0);
    return voters;
  }

  /** The highest rate that lasted half an hour within the last three hours. */
  private Map<Labels, Double> earlier(RequestQueries check, Instant at) {
    Map<Labels, Double> highest = new LinkedHashMap<>();
    for (int back = 1; back <= 18; back++) {
      lowest(check, at.minus(STEP.multipliedBy(back)), 3)
          .forEach((labels, rate) -> highest.merge(labels, rate, Math::max));
    }
    return stated(check, Fact.EARLIER, highest);
  }

  private Map<Labels, Double> yesterday(RequestQueries check, Instant at) {
    Map<Labels, Double> rates = stated(check, Fact.EARLIER, lowest(check, at.minus(YESTERDAY), 6));
    return stated(check, Fact.YESTERDAY, rates);
  }

  private Map<Labels, Double> quietLastWeek(RequestQueries check, Instant at) {
    Map<Labels, Double> rates = stated(check, Fact.LAST_WEEK, yesterday(check, at));
    rates.replaceAll((labels, rate) -> rate < check.rule().limits().healthy() ? 1.0 : 0.0);
    return rates;
  }

  private Map<Labels, Double> stated(RequestQueries check, Fact fact, Map<Labels, Double> others) {
    if (!steps.isEmpty()) {
      others.putAll(steps.lastEntry().getValue().perSecond(check, fact));
    }
    return others;
  }

  private Map<Labels, Double> lowest(RequestQueries check, Instant end, int count) {
    Map<Labels, Double> lowest = mean(check, Fact.RATE, end, STEP);
    for (int back = 1; back < count; back++) {
      Map<Labels, Double> rates = mean(check, Fact.RATE, end.minus(STEP.multipliedBy(back)), STEP);
      lowest.replaceAll((labels, rate) -> Math.min(rate, rates.getOrDefault(labels, 0.0)));
    }
    return lowest;
  }

  private Map<Labels, Double> mean(RequestQueries check, Fact fact, Instant end, Duration window) {
    return sum(check, fact, end, window, seconds(window));
  }

  /** Returns the increase in a window, divided by a number, for each series that existed in it. */
  private Map<Labels, Double> sum(
      RequestQueries check, Fact fact, Instant end, Duration window, double divisor) {
    Map<Labels, Double> sums = new LinkedHashMap<>();
    Instant start = end.minus(window);
    Instant to = end;
    while (!steps.isEmpty() && to.isAfter(start)) {
      Map.Entry<Instant, TrafficFlows> step = steps.lowerEntry(to);
      Instant from = step == null || step.getKey().isBefore(start) ? start : step.getKey();
      double weight = seconds(Duration.between(from, to)) / divisor;
      (step == null ? steps.firstEntry() : step)
          .getValue()
          .perSecond(check, fact)
          .forEach((labels, rate) -> sums.merge(labels, rate * weight, Double::sum));
      to = from;
    }
    // Rounding errors must not decide a test of a limit.
    sums.replaceAll((labels, sum) -> Math.rint(sum * 1e9) / 1e9);
    return sums;
  }

  private static double seconds(Duration duration) {
    return duration.toMillis() / 1000.0;
  }
}
