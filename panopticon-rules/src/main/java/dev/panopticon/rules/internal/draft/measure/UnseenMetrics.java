package dev.panopticon.rules.internal.draft.measure;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.internal.text.PodNames;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.draft.part.Value;
import dev.panopticon.rules.internal.inventory.Sign;
import dev.panopticon.rules.internal.loader.RatedInputs;
import dev.panopticon.rules.internal.probe.NoData;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Rates a new file, and finds the checks that are unknown or failing only because their series have
 * not existed for a day. A component that is down keeps them, as they may be answered once it is
 * back. So does a check that is healthy without series: it waits for trouble.
 */
final class UnseenMetrics {
  private final Snapshot snapshot;
  private final Set<String> leftOut;
  private final Set<String> missing = new TreeSet<>();
  private final Map<String, Rating> faults = new HashMap<>();

  /** For checks without samples, whose selectors match nothing as they are written. */
  private final NoData series;

  /**
   * For checks that rate a missing series, such as that of a master. Its whole metric must lack.
   */
  private final NoData metrics;

  /**
   * Keeps what the server answers now.
   *
   * @param leftOut the jobs that cannot be scraped
   * @param isScope whether a label besides {@code job} selects a component
   */
  UnseenMetrics(Snapshot snapshot, Set<String> leftOut, Predicate<String> isScope) {
    this.snapshot = snapshot;
    this.leftOut = leftOut;
    this.series = NoData.ofExactSelectors(snapshot);
    this.metrics = new NoData(snapshot, isScope);
  }

  /**
   * Returns the value of {@code enabled} for each of these checks, by component and check. If a
   * check could be critical, each status says that it is missing.
   *
   * @param neverUp the components that have never answered, and so have had no users
   */
  Map<String, Map<String, Value>> find(SampleSource source, Cluster cluster, Set<String> neverUp) {
    List<ComponentStatus> components = cluster.evaluate(snapshot).components();
    List<CheckStatus> troubled =
        components.stream()
            .filter(this::answers)
            .flatMap(component -> component.troubled().stream())
            .toList();
    series.ask(source, checks(troubled, UnseenMetrics::isSilent), List.of());
    List<CheckStatus> all = components.stream().flatMap(one -> one.checks().stream()).toList();
    metrics.ask(source, checks(troubled, UnseenMetrics::ratesGaps), List.of());
    Set<String> uncollected =
        NoData.unseen(source, all.stream().flatMap(this::assumed).distinct(), "1d");

    Map<String, Map<String, Value>> reasons = new LinkedHashMap<>();
    for (ComponentStatus component : components) {
      String id = component.component().id();
      Map<String, Value> own = new LinkedHashMap<>();
      reasons.put(id, own);
      Map<String, String> lacking = Map.of();
      if (answers(component)) {
        Map<String, String> withoutSeries = lacking(component, cluster.hostLabel());
        Rating measured = worstMeasured(component, withoutSeries.keySet());
        lacking = unexplainedBy(measured, component, withoutSeries);
        faults.put(id, lacking.equals(withoutSeries) ? Rating.HEALTHY : measured);
      } else {
        faults.put(id, Rating.CRITICAL);
      }
      for (CheckStatus status : component.troubled()) {
        Check check = status.check();
        String unseen = lacking.get(check.id());
        if (isOfLeftOutJob(check)) {
          own.put(check.id(), Value.of(false).because("its job never answered"));
        } else if (neverUp.contains(id) && check.isSymptom() && isSilent(status)) {
          own.put(check.id(), off(check, "it was never up; delete this line once it works"));
        } else if (unseen != null) {
          own.put(check.id(), off(check, "no series for a day: " + brief(unseen)));
          (isSilent(status) ? series : metrics)
              .in(check)
              .forEach(one -> missing.add(Sign.metric(one.selector())));
        }
      }
      for (CheckStatus status : component.checks()) {
        for (String metric : assumed(status).filter(uncollected::contains).toList()) {
          own.put(status.check().id(), off(status.check(), "no series for a day: " + metric));
          missing.add(metric);
        }
      }
    }
    return reasons;
  }

  /**
   * Returns the rating of the fault for which {@link #find} left checks of a component on that it
   * would otherwise switch off. It is critical if the component does not answer, and healthy if
   * there is no such fault.
   */
  Rating fault(Component component) {
    return faults.getOrDefault(component.id(), Rating.HEALTHY);
  }

  /** Returns the names of the metrics that the checks from {@link #find} lack. */
  List<String> missing() {
    return missing.stream()
        .filter(name -> !name.isEmpty() && !NoData.PRESENCE.contains(name))
        .toList();
  }

  /**
   * Returns the metric for which {@code absent} makes a check on workloads healthy. Kubernetes
   * reports it for any workload, so a server without it does not collect it. Other systems have
   * metrics that only appear with a fault or a feature.
   */
  private Stream<String> assumed(CheckStatus status) {
    Check check = status.check();
    List<Input> inputs = check.question().inputs();
    if (!Signs.isOfWorkloads(check) || !status.rating().isHealthy() || isEmpty(inputs.get(0))) {
      return Stream.empty();
    }
    return inputs.stream()
        .filter(input ->
            input.alternatives().size() == 1
                && RatedInputs.isInValue(input, check)
                && isEmpty(input))
        .map(input -> Sign.metric(input.alternatives().get(0).text()));
  }

  private static List<Check> checks(List<CheckStatus> all, Predicate<CheckStatus> test) {
    return all.stream().filter(test).map(CheckStatus::check).toList();
  }

  private static String brief(String selector) {
    return PodNames.abbreviate(selector).replaceFirst(",instance=~\"[^\"]*\"", "");
  }

  private static Value off(Check check, String why) {
    boolean isDecisive = check.bands().otherwise() == Rating.CRITICAL && check.atMost().isEmpty();
    return (isDecisive || countsSeries(check) || Signs.isOfWorkloads(check)
            ? Value.text("unmeasured")
            : Value.of(false))
        .because(why);
  }

  /** Returns the selector that each check lacks, by its id. */
  private Map<String, String> lacking(ComponentStatus component, String hostLabel) {
    Map<String, String> lacking = new HashMap<>();
    for (CheckStatus status : component.troubled()) {
      (isSilent(status) ? ofSilent(status.check()) : ofValue(status, hostLabel))
          .ifPresent(selector -> lacking.put(status.check().id(), selector));
    }
    // The number that one check lacks may be a condition of others.
    Set<String> needed = Set.copyOf(lacking.values());
    for (Check check : checks(component.troubled(), UnseenMetrics::ratesGaps)) {
      metrics.in(check).stream()
          .map(NoData.Dead::selector)
          .filter(needed::contains)
          .findFirst()
          .ifPresent(selector -> lacking.putIfAbsent(check.id(), selector));
    }
    return lacking;
  }

  private static Rating worstMeasured(ComponentStatus component, Set<String> lacking) {
    return component.troubled().stream()
        .filter(one -> !isSilent(one) && !lacking.contains(one.check().id()))
        .map(CheckStatus::rating)
        .reduce(Rating.HEALTHY, Rating::worst);
  }

  /** Returns the selectors that a measured fault cannot have emptied. With an outage, none. */
  private static Map<String, String> unexplainedBy(
      Rating fault, ComponentStatus component, Map<String, String> lacking) {
    Map<String, String> others = new HashMap<>(lacking);
    if (!fault.isHealthy()) {
      checks(component.troubled(), one -> !isSilent(one) && countsSeries(one.check()))
          .forEach(check -> others.remove(check.id()));
    }
    return fault == Rating.CRITICAL ? Map.of() : others;
  }

  /** Returns a selector without series whose stand-in makes the value of a check fail. */
  private Optional<String> ofValue(CheckStatus status, String hostLabel) {
    Check check = status.check();
    return selector(metrics.in(check), input -> RatedInputs.isInValue(input, check))
        .filter(any -> ratesGaps(status) && !MeasuredFaults.has(check, snapshot, hostLabel));
  }

  /** Returns a selector without series that leaves a check without usable samples. */
  private Optional<String> ofSilent(Check check) {
    Question question = check.question();
    // With `absent`, another query than the first is only missed if its stand-in cannot be rated.
    Input first = question.inputs().get(0);
    return selector(
        series.in(check),
        input ->
            question.absent().isEmpty()
                || input.equals(first)
                || (!isEmpty(first)
                    && (RatedInputs.isInValue(input, check)
                        || RatedInputs.isInValid(input, check))));
  }

  private Optional<String> selector(List<NoData.Dead> dead, Predicate<Input> isNeeded) {
    return dead.stream()
        .filter(one -> isNeeded.test(one.input()) && isEmpty(one.input()))
        .map(NoData.Dead::selector)
        .findFirst();
  }

  private boolean isEmpty(Input input) {
    return input.alternatives().stream().allMatch(query -> samples(query).isEmpty());
  }

  private static boolean isSilent(CheckStatus check) {
    return check.evidence() == CheckStatus.Evidence.UNPROVED;
  }

  private static boolean ratesGaps(CheckStatus check) {
    return check.evidence() == CheckStatus.Evidence.PROVED
        && check.check().question().absent().isPresent();
  }

  /**
   * Series such as one for each connected replica also vanish with a fault. Any measured fault
   * therefore keeps such a check on, and a status names one that is off.
   */
  private static boolean countsSeries(Check check) {
    return check.question().fold().equals(Optional.of(Question.Fold.COUNT));
  }

  /** Returns whether each of its exporters and services answers somewhere, or else any check. */
  private boolean answers(ComponentStatus component) {
    Map<List<String>, Boolean> answers = new HashMap<>();
    for (CheckStatus check : component.checks()) {
      if (!check.isAnswered()) {
        return false;
      }
      for (Query query : check.check().queries()) {
        for (Sample sample : samples(query)) {
          String metric = sample.labels().metric();
          String job = sample.labels().value("job");
          if ((metric.equals("up") || metric.endsWith("_up")) && !leftOut.contains(job)) {
            answers.merge(List.of(metric, job), sample.value() > 0, Boolean::logicalOr);
          }
        }
      }
    }
    return answers.isEmpty()
        ? component.checks().stream()
                .filter(check -> check.check().isUp())
                .allMatch(UnseenMetrics::seesPushes)
            && !component.checks().stream().allMatch(UnseenMetrics::isSilent)
        : !answers.containsValue(false);
  }

  /** For a job that pushes, other series stand in for {@code up}. */
  private static boolean seesPushes(CheckStatus up) {
    return up.rating().isHealthy() && !up.voters().isEmpty();
  }

  /** Returns the ids of the components that keep all their checks because an answer is missing. */
  static List<String> unanswered(Cluster cluster, Snapshot snapshot) {
    return cluster.components().stream()
        .filter(component ->
            component.checks().stream()
                .flatMap(check -> check.queries().stream())
                .map(snapshot::answer)
                .anyMatch(UnseenMetrics::isMissing))
        .map(Component::id)
        .toList();
  }

  private static boolean isMissing(Answer answer) {
    return answer instanceof Answer.Failed failed && failed.trouble() == Answer.Trouble.NO_ANSWER;
  }

  private boolean isOfLeftOutJob(Check check) {
    return samples(check.question().inputs().get(0).alternatives().get(0)).stream()
        .anyMatch(sample -> leftOut.contains(sample.labels().value("job")));
  }

  private List<Sample> samples(Query query) {
    return snapshot.answer(query) instanceof Answer.Samples answer ? answer.samples() : List.of();
  }
}
