package dev.panopticon.rules.property;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.internal.traffic.FailureRule;
import dev.panopticon.core.internal.traffic.LatencyRule;
import dev.panopticon.core.internal.traffic.Limits;
import dev.panopticon.core.internal.traffic.RatedRequests;
import dev.panopticon.core.internal.traffic.SteadyRule;
import dev.panopticon.core.internal.traffic.TrafficRule;
import dev.panopticon.core.internal.traffic.Window;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.probe.Selectors;
import dev.panopticon.rules.property.IncidentDraft.Move;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * Lets the requests of a recording fail, slow down or stop. The fault has lasted for all windows of
 * a check, and the other checks on the same counter see it too.
 *
 * @param all the checks of the cluster
 */
record TrafficFault(
    SimulatedCheck check, TrafficRule rule, List<SimulatedCheck> all, Snapshot recording) {

  private static final String RECENT = Window.recent(Duration.ZERO).name(Window.REQUESTS);

  /** Returns the rule of a request check; empty for other checks. */
  static Optional<TrafficRule> rule(SimulatedCheck check) {
    return rule(check.check());
  }

  static Optional<TrafficRule> rule(Check check) {
    return check.requests().map(RatedRequests::rule);
  }

  /** Returns the voters that have requests. */
  List<String> voters() {
    return samples(check, RECENT).stream()
        .filter(sample -> sample.value() > 0)
        .map(check.samples()::voter)
        .distinct()
        .toList();
  }

  List<Double> limits() {
    Limits limits = rule.limits();
    return DoubleStream.concat(DoubleStream.of(limits.healthy()), limits.warning().stream())
        .boxed()
        .toList();
  }

  /** Returns a value near a limit, or that of an outage: the limit itself may be the mistake. */
  double anyValue(Random random) {
    double near =
        Thresholds.rounded(
            limits().get(random.nextInt(limits().size()))
                * Math.pow(10, random.nextDouble(-0.5, 1)));
    boolean isOutage = random.nextBoolean();
    if (rule instanceof FailureRule) {
      return isOutage ? random.nextInt(1, 5) / 4.0 : Math.min(1, near);
    }
    double ofOutage = rule instanceof LatencyRule ? random.nextInt(1, 31) : 0;
    return isOutage ? ofOutage : near;
  }

  /** Gives some voters a share of failures, a mean duration, or requests a second. */
  Move to(double value, List<String> voters) {
    if (rule instanceof SteadyRule) {
      return scaled(value * rule.window().toSeconds() * voters.size() / requests(voters), voters);
    }
    String counted = rule instanceof FailureRule ? Window.FAILED : Window.SECONDS;
    Map<Query, List<Sample>> results = new LinkedHashMap<>();
    for (SimulatedCheck other : sharing(Window.MEDIUM.name(counted))) {
      ToDoubleFunction<Sample> part = affected(other, voters);
      Window recent = Window.recent(rule(other).orElseThrow().window());
      for (Window in : List.of(recent, Window.MEDIUM, Window.LONG)) {
        List<Sample> requests = samples(other, in.name(Window.REQUESTS));
        query(other, in.name(counted))
            .ifPresent(query -> results.put(query, changed(query, requests, part, value)));
      }
      double pace = value / recent.length().toSeconds();
      query(other, FailureRule.FAILING)
          .ifPresent(
              query -> results.put(query, changed(query, samples(other, RECENT), part, pace)));
    }
    return new Move(results, List.of());
  }

  /** Multiplies the requests of some voters by a factor. */
  Move scaled(double factor, List<String> voters) {
    Map<Query, List<Sample>> results = new LinkedHashMap<>();
    for (SimulatedCheck other : sharing(RECENT)) {
      ToDoubleFunction<Sample> part = affected(other, voters);
      for (Input input : other.check().question().inputs()) {
        if (isCount(input.name())) {
          Query query = input.alternatives().get(0);
          results.put(query, changed(query, samples(other, input.name()), part, factor));
        }
      }
    }
    return new Move(results, List.of());
  }

  /** Returns the samples of a query, whose affected part is now a multiple of some others. */
  private List<Sample> changed(
      Query query, List<Sample> base, ToDoubleFunction<Sample> affected, double factor) {
    Map<Labels, Sample> before = new HashMap<>();
    IncidentDraft.samples(recording, query).forEach(one -> before.put(unnamed(one), one));
    List<Sample> changed = new ArrayList<>();
    for (Sample sample : base) {
      double part = affected.applyAsDouble(sample);
      Sample old = before.getOrDefault(unnamed(sample), Sample.of(sample.labels(), 0));
      if (part > 0) {
        changed.add(
            Sample.of(old.labels(), part * factor * sample.value() + (1 - part) * old.value()));
      }
    }
    return changed;
  }

  private static Labels unnamed(Sample sample) {
    return sample.labels().without(List.of(Labels.NAME));
  }

  /** A check that divides the requests in another way sees the fault spread evenly. */
  private ToDoubleFunction<Sample> affected(SimulatedCheck other, List<String> voters) {
    List<String> known = voters();
    if (samples(other, RECENT).stream().map(check.samples()::voter).anyMatch(known::contains)) {
      return sample -> voters.contains(check.samples().voter(sample)) ? 1 : 0;
    }
    double share = requests(voters) / requests(known);
    return sample -> share;
  }

  private double requests(List<String> voters) {
    return samples(check, RECENT).stream()
        .filter(sample -> voters.contains(check.samples().voter(sample)))
        .mapToDouble(Sample::value)
        .sum();
  }

  /** Returns the checks of the component whose query of this name reads the same series. */
  private List<SimulatedCheck> sharing(String name) {
    Optional<List<String>> own = selectors(check, name);
    return all.stream()
        .filter(other -> other.component().equals(check.component()) && rule(other).isPresent())
        .filter(other -> selectors(other, name).equals(own))
        .toList();
  }

  private static Optional<List<String>> selectors(SimulatedCheck of, String name) {
    return query(of, name).map(query -> Selectors.in(query.text()));
  }

  private List<Sample> samples(SimulatedCheck of, String name) {
    return query(of, name).map(query -> IncidentDraft.samples(recording, query)).orElse(List.of());
  }

  private static Optional<Query> query(SimulatedCheck of, String name) {
    return query(of.check(), name);
  }

  /** Returns whether an input of a request check grows with its requests. */
  static boolean isCount(String input) {
    return Stream.of(Window.REQUESTS, Window.FAILED, Window.SECONDS, FailureRule.FAILING)
        .anyMatch(input::contains);
  }

  static Optional<Query> query(Check of, String name) {
    return of.question().inputs().stream()
        .filter(input -> input.name().equals(name))
        .map(input -> input.alternatives().get(0))
        .findFirst();
  }
}
