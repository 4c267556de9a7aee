package dev.panopticon.core.cluster;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.Meaning;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.evidence.SwitchedOff;
import dev.panopticon.core.evidence.UnratedKubernetes;
import dev.panopticon.core.internal.plan.CatchAll;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.internal.traffic.FailureRule;
import dev.panopticon.core.internal.traffic.RatedRequests;
import dev.panopticon.core.internal.traffic.TrafficRule;
import dev.panopticon.core.internal.traffic.Window;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds what counts as healthy only because nothing was measured. */
final class Unmeasured {
  private static final int MAX_NAMED = 8;
  private static final int MAX_HOSTS = 3;

  private final ClusterStatus status;

  Unmeasured(ClusterStatus status) {
    this.status = status;
  }

  /** Returns one sentence, or an empty string if everything is measured. */
  String sentence() {
    List<String> uncounted = new ArrayList<>();
    List<String> unchecked = new ArrayList<>();
    List<String> guessed = new ArrayList<>();
    for (ComponentStatus component : status.components()) {
      if (lacksCounter(component)) {
        uncounted.add(component.component().id());
      } else if (lacksFailures(component)) {
        guessed.add(component.component().id());
      } else if (component.own().isHealthy()
          && needsChecks(component.component())
          && component.checks().stream().allMatch(this::isHealthyWithoutData)) {
        unchecked.add(component.component().id());
      }
    }
    List<String> clauses = new ArrayList<>();
    if (!uncounted.isEmpty()) {
      clauses.add(
          "the requests of "
              + names(uncounted)
              + " have no counter"
              + (followsWorkloads()
                  ? " that the rules know (`panopticon init --update` looks for one)"
                  : "")
              + ", or there are no requests yet");
    }
    status
        .cluster()
        .discovery()
        .map(Discovery::unratedProtocols)
        .orElse(Map.of())
        .forEach((protocol, ids) ->
            clauses.add(
                "no rule rates the %s requests of %s (run `panopticon init --update`)"
                    .formatted(protocol, names(ids))));
    if (!guessed.isEmpty()) {
      clauses.add("the failures of " + names(guessed) + " have no counter so far");
    }
    if (!unchecked.isEmpty()) {
      clauses.add(
          names(unchecked) + Text.plural(unchecked.size(), " has", " have") + " no working check");
    }
    clauses.addAll(ofChecks());
    List<String> jobs = unratedJobs();
    if (!jobs.isEmpty()) {
      clauses.add(
          Text.plural(jobs.size(), "no rule rates the job ", "no rule rates the jobs ")
              + Text.visible(names(jobs))
              + " (run `panopticon init --update`)");
    }
    if (status.cluster().coverage().hasUnratedKubernetes(status.scenario().snapshot())) {
      clauses.add(UnratedKubernetes.CLAUSE);
    }
    return clauses.isEmpty() ? "" : "Not measured: " + String.join("; ", clauses) + ".";
  }

  /** Returns the clauses about checks that lack their metrics. */
  private List<String> ofChecks() {
    List<String> clauses = new ArrayList<>();
    List<String> off = new ArrayList<>();
    List<String> measurable = new ArrayList<>();
    List<String> marked = new ArrayList<>();
    for (SwitchedOff one : status.cluster().coverage().switchedOff()) {
      if (one.needed().isEmpty()) {
        marked.add(one.path());
      } else {
        (one.hasMetrics(status.scenario().snapshot()) ? measurable : off).add(one.path());
      }
    }
    if (!marked.isEmpty()) {
      clauses.add(
          names(marked) + Text.plural(marked.size(), " is", " are") + " marked as `unmeasured`");
    }
    if (!measurable.isEmpty()) {
      clauses.add(
          names(measurable)
              + Text.plural(measurable.size(), " is", " are")
              + " still switched off, although the metrics have appeared (remove `enabled: unmeasured`)");
    }
    if (!off.isEmpty()) {
      clauses.add(
          names(off)
              + Text.plural(off.size(), " is", " are")
              + " switched off for lack of metrics");
    }
    List<String> vanished = vanished();
    if (!vanished.isEmpty()) {
      clauses.add(
          Text.visible(names(vanished))
              + Text.plural(
                  vanished.size(), " has lost samples that it", " have lost samples that they")
              + " used to have");
    }
    MissingMetrics missing = new MissingMetrics(status);
    if (!missing.checks().isEmpty()) {
      clauses.add(
          names(missing.checks())
              + " can miss faults until you collect "
              + String.join(", ", missing.metrics()));
    }
    return clauses;
  }

  /** Returns the checks whose samples have ended, each with its hosts if others still have some. */
  private List<String> vanished() {
    List<String> paths = new ArrayList<>();
    for (ComponentStatus component : status.components()) {
      for (CheckStatus check : component.checks()) {
        String path = component.component().id() + "/" + check.check().id();
        check
            .vanished()
            .map(hosts -> hosts.isEmpty() ? path : path + " (" + Text.list(hosts, MAX_HOSTS) + ")")
            .ifPresent(paths::add);
      }
    }
    return paths;
  }

  private boolean followsWorkloads() {
    return status.cluster().components().stream()
        .flatMap(one -> one.checks().stream())
        .anyMatch(Signs::isReadiness);
  }

  /** Returns the services that a component may call, and whose failures nothing would show. */
  List<String> calleesOf(Component caller) {
    return status.components().stream()
        .filter(one -> status.cluster().topology().mayUse(caller, one.component()))
        .filter(this::lacksCounter)
        .map(one -> one.component().id())
        .toList();
  }

  /** Returns whether a service has dependencies, and none of them shows an outage. */
  boolean mayHideCause(List<String> dependencies) {
    return !dependencies.isEmpty()
        && dependencies.stream()
            .flatMap(id -> status.component(id).stream())
            .noneMatch(one -> one.role() == Role.ROOT_CAUSE && one.own() == Rating.CRITICAL);
  }

  private List<String> unratedJobs() {
    Cluster cluster = status.cluster();
    if (cluster.coverage().targets().isEmpty()) {
      return List.of();
    }

    return cluster
        .coverage()
        .unrated(
            status.scenario().snapshot(),
            cluster.readJobs(),
            id -> cluster.isDisabled(id) || isRatedByCallers(id) || isRemovedOrStarting(id));
  }

  private boolean isRemovedOrStarting(String id) {
    return status.cluster().component(id).stream()
        .flatMap(one -> one.checks().stream())
        .anyMatch(one -> one.meaning() == Meaning.REMOVAL);
  }

  /** A member of a service graph or mesh is rated without reading its job. */
  private boolean isRatedByCallers(String id) {
    return status
        .cluster()
        .component(id)
        .map(Component::checks)
        .filter(checks ->
            checks.stream().anyMatch(Check::isSymptom) && checks.stream().noneMatch(Check::isUp))
        .isPresent();
  }

  private static String names(List<String> ids) {
    int last = ids.size() - 1;
    return last < 1 || last >= MAX_NAMED
        ? Text.list(ids, MAX_NAMED)
        : String.join(", ", ids.subList(0, last)) + " and " + ids.get(last);
  }

  /** Groups, families and components that only have dependencies are rated through others. */
  private boolean needsChecks(Component component) {
    return component.group().isEmpty()
        && !CatchAll.includes(component.id())
        && component.checks().stream().noneMatch(one -> one.meaning() == Meaning.REMOVAL)
        && (!component.checks().isEmpty()
            || component.dependencies().stream()
                .allMatch(edge -> edge.impact().passes(Rating.CRITICAL).isHealthy()))
        && !status.scenario().given().containsKey(component.id())
        && status
            .cluster()
            .discovery()
            .filter(found -> found.members().containsKey(component.id()))
            .isEmpty();
  }

  /** A check that expects no voter is optional, and a latency does not stand in for failures. */
  private boolean lacksCounter(ComponentStatus component) {
    List<CheckStatus> all =
        component.checks().stream()
            .filter(one -> one.check().isSymptom() && rule(one.check()).isPresent())
            .toList();
    List<CheckStatus> ofFailures =
        all.stream().filter(one -> rule(one.check()).orElseThrow() instanceof FailureRule).toList();
    List<CheckStatus> deciding = isAnyRequired(ofFailures) ? ofFailures : all;
    List<Check> checks = component.component().checks();
    boolean isScrapedWorkload =
        component.component().isServiceOfStack()
            && checks.stream().anyMatch(Signs::isReadiness)
            && component.checks().stream()
                .anyMatch(one -> one.check().isUp() && Signs.votes(one).healthy() > 0);
    return (isAnyRequired(deciding) || isScrapedWorkload)
        && deciding.stream().allMatch(this::isHealthyWithoutData);
  }

  /** A separate counter of failures without a series may be unused so far, or have another name. */
  private boolean lacksFailures(ComponentStatus component) {
    List<CheckStatus> ofFailures =
        component.checks().stream()
            .filter(one -> one.check().isSymptom() && one.check().voters().expected() > 0)
            .filter(one -> rule(one.check()).orElse(null) instanceof FailureRule)
            .toList();
    return !ofFailures.isEmpty()
        && ofFailures.stream()
            .allMatch(one ->
                one.measured().rating().isHealthy()
                    && !one.isRecorded()
                    && !hasFailureCounter(one.check()));
  }

  private static boolean isAnyRequired(List<CheckStatus> checks) {
    return checks.stream().anyMatch(one -> one.check().voters().expected() > 0);
  }

  private boolean isHealthyWithoutData(CheckStatus check) {
    return check.measured().rating().isHealthy()
        && check.maintenance().isEmpty()
        && (Signs.votes(check).usable() == 0
            || (!check.isRecorded() && hasNoSeries(check.check())));
  }

  /** Returns whether this is a request check, and its counter has had no series for minutes. */
  boolean hasNoSeries(Check check) {
    TrafficRule rule = rule(check).orElse(null);
    if (rule == null) {
      return false;
    }
    List<String> counts =
        Stream.of(Window.recent(rule.window()), Window.MEDIUM)
            .map(window -> window.name(Window.REQUESTS))
            .toList();
    return check.question().inputs().stream()
        .filter(input -> counts.contains(input.name()))
        .flatMap(input -> input.alternatives().stream())
        .map(status.scenario().snapshot()::answer)
        .allMatch(answer -> answer instanceof Answer.Samples found && found.samples().isEmpty());
  }

  /** Returns whether a check sees requests that succeed, and would also see them fail. */
  boolean wouldSeeFailures(CheckStatus check) {
    Check rules = check.check();
    if (!rules.isSymptom() || check.voters().stream().noneMatch(VoterStatus::provesWork)) {
      return false;
    }
    return rule(rules)
        .map(rule -> rule.limits().healthy() < 1 && hasFailureCounter(rules))
        .orElseGet(() -> rules.unit().filter(unit -> unit.name().endsWith("seconds")).isEmpty());
  }

  private boolean hasFailureCounter(Check check) {
    return check
        .requests()
        .flatMap(RatedRequests::guard)
        .filter(guard ->
            !guard.series().selections().isEmpty()
                || (status.scenario().snapshot().answer(guard.failures())
                        instanceof Answer.Samples found
                    && !found.samples().isEmpty()))
        .isPresent();
  }

  private static Optional<TrafficRule> rule(Check check) {
    return check.requests().map(RatedRequests::rule);
  }
}
