package dev.panopticon.prometheus;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.internal.series.CheckFingerprint;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.prometheus.internal.exchange.FailureMessages;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The answers to the queries for verdicts, sorted by cluster and check. */
final class VerdictAnswers {
  private static final int MAX_NAMED = 5;

  private final Instant at;
  private final Duration maxAge;
  private final Set<String> failures = new LinkedHashSet<>();
  private final Set<String> remarks = new LinkedHashSet<>();
  private final Map<String, Instant> times = new TreeMap<>();

  /** By cluster, then by {@code component/check}. */
  private final Map<String, Map<String, RecordedCheck>> checks = new HashMap<>();

  /** By cluster and component. */
  private final Map<List<String>, List<Sample>> fingerprints = new HashMap<>();

  VerdictAnswers(VerdictQueries queries, Snapshot snapshot, Duration maxAge) {
    this.at = snapshot.at();
    this.maxAge = maxAge;
    remarks.addAll(snapshot.remarks());
    for (Sample rating : samples(snapshot.answer(queries.ratings()))) {
      if (rating.labels().metric().equals(VerdictQueries.FINGERPRINT)) {
        fingerprints
            .computeIfAbsent(
                List.of(cluster(rating), rating.labels().value("component")),
                key -> new ArrayList<>())
            .add(rating);
        continue;
      }
      checks
          .computeIfAbsent(cluster(rating), name -> new HashMap<>())
          .computeIfAbsent(check(rating), name -> new RecordedCheck())
          .addRating(rating);
    }
    for (Sample votes : samples(snapshot.answer(queries.votes()))) {
      RecordedCheck check = checks.getOrDefault(cluster(votes), Map.of()).get(check(votes));
      if (check != null) {
        check.addVotes(votes);
      }
    }
    for (Sample time : samples(snapshot.answer(queries.times()))) {
      times.put(cluster(time), Instant.ofEpochMilli(Math.round(time.value() * 1_000)));
    }
  }

  private static String cluster(Sample sample) {
    return sample.labels().value("cluster");
  }

  private static String check(Sample sample) {
    return sample.labels().value("component") + "/" + sample.labels().value("check");
  }

  /** A partial answer is accepted, because a check that is missing from it is unknown anyway. */
  private List<Sample> samples(Answer answer) {
    if (answer instanceof Answer.Samples found) {
      found.warnings().forEach(warning -> remarks.add("the source warns: " + warning));
      return found.samples();
    }
    failures.add(((Answer.Failed) answer).cause());
    return List.of();
  }

  /** Returns the status of the cluster that has this value of the label {@code cluster}. */
  ClusterStatus status(String name, Cluster cluster) {
    Map<String, RecordedCheck> recorded =
        failures.isEmpty() ? checks.getOrDefault(name, Map.of()) : Map.of();
    String missing =
        recorded.isEmpty()
            ? whyNone(name)
            : "no current rating is recorded; check the ruler, or export the rules again";
    List<String> all = new ArrayList<>(remarks);
    cluster.discovery().ifPresent(discovery -> all.addAll(discovery.problems()));
    unknownChecks(cluster, recorded.keySet()).ifPresent(all::add);
    Map<String, String> doubts = new HashMap<>();
    for (Component component : cluster.components()) {
      whyForeign(name, cluster, component).ifPresent(why -> doubts.put(component.id(), why));
    }
    return cluster.evaluate(
        new Snapshot(at, Map.of(), all),
        (component, unasked) -> {
          Check check = unasked.check();
          RecordedCheck found = recorded.get(component.id() + "/" + check.id());
          if (found == null) {
            return CheckStatus.unrecorded(check, missing);
          }
          String doubt = doubts.get(component.id());
          return doubt == null ? found.status(check) : doubted(found.status(check), doubt);
        });
  }

  /** A critical check stays critical: an outage does not end because rules are being replaced. */
  private static CheckStatus doubted(CheckStatus recorded, String why) {
    return recorded.rating() == Rating.CRITICAL
        ? recorded.withRemark(why)
        : CheckStatus.unrecorded(recorded.check(), why);
  }

  /**
   * Returns the reason if the ratings of a component's checks may have been recorded by other
   * rules. Rules of earlier releases record no fingerprint, and are trusted.
   */
  private Optional<String> whyForeign(String name, Cluster cluster, Component component) {
    List<Sample> recorded = fingerprints.get(List.of(name, component.id()));
    if (recorded == null) {
      return Optional.empty();
    }
    long expected = CheckFingerprint.of(component.checks(), cluster.hostLabel());
    if (recorded.stream().anyMatch(fingerprint -> fingerprint.value() != expected)) {
      return Optional.of(
          "the ruler has other rules for this component; export these files again, and reload the ruler");
    }
    long rulers =
        recorded.stream().map(one -> one.labels().without(List.of("match"))).distinct().count();
    return rulers < recorded.size()
        ? Optional.of(
            "exports with different --match overwrite each other's ratings; give each its own --cluster")
        : Optional.empty();
  }

  private String whyNone(String name) {
    if (!failures.isEmpty()) {
      return failures.iterator().next();
    }
    Instant last = times.get(name);
    if (last == null) {
      return "no verdicts with cluster=\"%s\"; %s"
          .formatted(
              name,
              times.isEmpty()
                  ? "check that a ruler evaluates the rules of 'panopticon export'"
                  : "the server has verdicts for " + Text.list(times.keySet(), MAX_NAMED));
    }
    return last.plus(maxAge).isBefore(at)
        ? "the last verdict is from %s, older than %s s; check the ruler"
            .formatted(last.truncatedTo(ChronoUnit.SECONDS), FailureMessages.seconds(maxAge))
        : "the server has no current panopticon:check_rating of this cluster; send it there, too";
  }

  private static Optional<String> unknownChecks(Cluster cluster, Set<String> recorded) {
    Set<String> others = new HashSet<>(recorded);
    for (Component component : cluster.components()) {
      component.checks().forEach(check -> others.remove(component.id() + "/" + check.id()));
    }
    return others.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "recorded checks that are not in these rules are ignored: %s; use the files that were exported"
                .formatted(Text.list(new TreeSet<>(others), MAX_NAMED)));
  }
}
