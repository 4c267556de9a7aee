package dev.panopticon.core.evidence;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Check.ExporterSignal;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.Meaning;
import dev.panopticon.core.check.Measure;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.internal.lazy.WeakCache;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Vote;
import dev.panopticon.core.rating.Votes;
import dev.panopticon.core.sample.Query;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;

/** Tells a measured fault from a dead instance, a silent exporter and a failed query. */
public final class Signs {
  /** A dead instance or a release hurts within this time or not at all, unlike a full disk. */
  public static final Duration HARMLESS_AFTER = Duration.ofMinutes(1);

  // Each round asks these many times for each check, and looking up a long query is slow.
  private static final WeakCache<Check, Boolean> OF_USERS = new WeakCache<>();
  private static final WeakCache<Check, Boolean> READS_STATE_METRICS = new WeakCache<>();

  private Signs() {}

  /** Returns whether a check's rating is the component's own, and not due to a failed source. */
  public static boolean isOwn(CheckStatus check) {
    return check.isAnswered() || check.isRejected();
  }

  /** Returns whether a check only shows which instances, or their exporters, are there. */
  public static boolean isLiveness(Check check) {
    return check.exporter().isPresent() || check.isUp();
  }

  /** Returns whether a check shows that no instance is left. Silent exporters do not show that. */
  public static boolean isAllDown(CheckStatus check) {
    Votes votes = votes(check);
    return check.check().isUp()
        && check.check().exporter().isEmpty()
        && votes.critical() > 0
        && votes.healthy() == 0;
  }

  /** Returns whether a check shows which exporters can be scraped. */
  public static boolean isScrape(Check check) {
    return check.exporter().orElse(null) == ExporterSignal.SCRAPE;
  }

  /** Returns whether a check is about {@code up}, even if all targets have one vote together. */
  public static boolean readsTargets(Check check) {
    return check.isUp() || (check.queries().size() == 1 && startsWithUp(check.queries().get(0)));
  }

  private static boolean startsWithUp(Query query) {
    return QueryFacts.of(query.text()).startsWith("up");
  }

  /** Returns whether a check rates the pods of Kubernetes workloads. */
  public static boolean isOfWorkloads(Check check) {
    return check.meaning() == Meaning.PODS || check.meaning() == Meaning.WORKLOADS;
  }

  /** Returns whether a check rates the conditions of Kubernetes nodes. */
  public static boolean ratesKubernetesNodes(Check check) {
    return check.queries().stream()
        .anyMatch(query -> QueryFacts.of(query.text()).isSelectorOf(Conventions.NODE_CONDITION));
  }

  /** Returns whether a check needs the list of workloads from kube-state-metrics or cAdvisor. */
  public static boolean readsStateMetrics(Check check) {
    return READS_STATE_METRICS.get(
        check, one -> reads(one, Conventions.STATE_METRICS) || isOfContainers(one));
  }

  /** Returns whether a check counts the containers of a Docker service. */
  public static boolean isOfContainers(Check check) {
    return check.meaning() == Meaning.PODS && reads(check, "container_last_seen");
  }

  /** Returns whether a check rates the state of units of systemd. */
  public static boolean isOfUnits(Check check) {
    return reads(check, "node_systemd_unit_state");
  }

  /** Returns whether a check reads the metrics of a name server. */
  public static boolean isOfDns(Check check) {
    return Conventions.DNS_METRICS.stream().anyMatch(name -> reads(check, name));
  }

  /** Returns whether a check reads the metrics of a Prometheus server. */
  public static boolean isOfPrometheus(Check check) {
    return reads(check, "prometheus_config_last_reload");
  }

  /** Returns whether a check rates the failed requests to each site of a web server. */
  public static boolean isOfSites(Check check) {
    return countsFailures(check) && check.voters().by().equals(List.of("site"));
  }

  /** Returns whether a check rates if containers run or are healthy now, whatever its ranges. */
  public static boolean isStateOfContainers(Check check) {
    return isOfContainers(check) || reads(check, "container_health_state");
  }

  private static boolean reads(Check check, String partOfName) {
    return check.queries().stream()
        .anyMatch(query -> QueryFacts.of(query.text()).readsNameWith(partOfName));
  }

  /**
   * Returns whether a check is a symptom that users would notice. The work of an operator is not.
   */
  public static boolean isOfUsers(Check check) {
    return check.isSymptom()
        && OF_USERS.get(
            check,
            one -> Conventions.OPERATOR_METRICS.stream().noneMatch(name -> reads(one, name)));
  }

  /** Returns whether a check lets Kubernetes vouch for the pods of its component. */
  public static boolean isReadiness(Check check) {
    return check.isWitness() && check.meaning() == Meaning.PODS;
  }

  /** Returns whether a check is a symptom that does not count the requests of users. */
  public static boolean isProbe(Check check) {
    return check.meaning() == Meaning.PROBE;
  }

  /**
   * Returns whether a check shows if something answers: probes, requests, scrapes, ready pods, and
   * the members and the leader of a cluster. Any other check rates a value.
   */
  public static boolean isOfAvailability(Check check) {
    return check.isSymptom()
        || isLiveness(check)
        || readsTargets(check)
        || isOfWorkloads(check)
        || check.isWitness()
        || check.countsNodes().isPresent()
        || check.combination() instanceof Combination.Exactly
        || check.queries().stream().anyMatch(Signs::readsProbes);
  }

  /** Returns whether a check rates how long requests take. */
  public static boolean isLatency(Check check) {
    return check.isSymptom()
        && check.unit().filter(unit -> unit.name().equals("seconds")).isPresent();
  }

  /** Returns whether a symptom counts failures, as opposed to the speed or number of requests. */
  public static boolean countsFailures(Check check) {
    Meaning meaning = check.meaning();
    return (meaning == Meaning.REQUESTS || meaning == Meaning.PROBE) && !isLatency(check);
  }

  /**
   * Returns whether the voters of a check fail for reasons of their own, as the backends of a proxy
   * or the targets of a probe do. The instances of one service usually fail together.
   */
  public static boolean hasIndependentVoters(Check check) {
    return !Conventions.NODE_LABELS.containsAll(check.voters().by())
        || check.queries().stream().anyMatch(Signs::readsProbes);
  }

  /** Returns whether a check rates the success of probes that stand for users. */
  public static boolean isBlackboxProbe(Check check) {
    return countsFailures(check) && check.queries().stream().anyMatch(Signs::readsProbes);
  }

  /** Returns whether a check reads the results of the blackbox exporter. */
  public static boolean readsProbes(Check check) {
    return check.queries().stream().anyMatch(Signs::readsProbes);
  }

  private static boolean readsProbes(Query query) {
    return QueryFacts.of(query.text()).reads(Conventions.PROBE_SUCCESS);
  }

  /** Returns the shortest range in a check's queries, for which it sees a fault that has ended. */
  public static Duration shortestRange(Check check) {
    return check.queries().stream()
        .flatMap(query -> QueryFacts.of(query.text()).ranges().stream())
        .min(Comparator.naturalOrder())
        .orElse(Duration.ZERO);
  }

  /**
   * Returns whether the fault of a check is one of the present, although its queries have ranges.
   * Either its value is a query without one, or it asks what is missing now, as {@code
   * max_over_time(x[5m]) unless x} does.
   */
  public static boolean ratesThePresent(Check check) {
    Question question = check.question();
    String value = question.value().map(Measure::text).orElse("");
    return question.inputs().stream()
            .filter(input -> input.name().equals(value))
            .anyMatch(input -> input.alternatives().stream().allMatch(Signs::lacksRanges))
        || check.queries().stream()
            .anyMatch(query -> QueryFacts.of(query.text()).findsMissingSeries());
  }

  private static boolean lacksRanges(Query query) {
    return QueryFacts.of(query.text()).ranges().isEmpty();
  }

  /** Returns the votes of a check; none if it was not answered. */
  public static Votes votes(CheckStatus check) {
    return check.votes().orElseGet(() -> new Votes(0, 0, 0, 0, 0));
  }

  /** Returns whether samples show a fault that missing instances alone cannot cause. */
  public static boolean provesFault(CheckStatus check) {
    Votes votes = votes(check);
    if (check.check().combination() instanceof Combination.Exactly exactly) {
      // Here a failing vote is normal, as for a follower. A silent voter may be the missing leader.
      return votes.expected() > 0
          && (votes.healthy() > exactly.count()
              || votes.healthy() + votes.silent() < exactly.count());
    }
    if (votes.healthy() == votes.expected()) {
      return false;
    }
    return check.isRecorded()
        ? votes.warning() + votes.critical() > 0
        : check.voters().stream().anyMatch(VoterStatus::provesFault);
  }

  /** Returns whether a check counts no target of a workload, while Kubernetes counts ready pods. */
  public static boolean hasReadyPodsButNoTarget(CheckStatus check, List<CheckStatus> siblings) {
    CheckStatus now = check.measured();
    return now.rating() == Rating.UNKNOWN
        && now.check().bands().otherwise() == Rating.UNKNOWN
        && now.voters().stream()
            .anyMatch(one -> one.vote() == Vote.UNKNOWN && one.value().orElse(1) == 0)
        && siblings.stream()
            .anyMatch(one -> isReadiness(one.check()) && one.measured().rating().isHealthy());
  }

  /** Returns whether an exporter does not answer, and no sample shows a fault of the system. */
  public static boolean hasOnlySilentExporters(List<CheckStatus> checks) {
    List<CheckStatus> failing =
        checks.stream()
            .filter(one -> !one.rating().isHealthy() || !one.measured().rating().isHealthy())
            .toList();
    return failing.stream().anyMatch(one -> isScrape(one.check()) && isOwn(one))
        && failing.stream().noneMatch(one -> !isScrape(one.check()) && provesFault(one));
  }
}
