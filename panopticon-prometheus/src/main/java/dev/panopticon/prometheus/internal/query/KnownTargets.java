package dev.panopticon.prometheus.internal.query;

import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Remembers the targets of complete answers, to tell a dead replica from a lost store. If a store
 * fails, but the others have fresh samples of all known targets of a cluster, nothing is missing.
 * Thread-safe.
 */
public final class KnownTargets {
  /** The second part finds targets with a staleness marker, which a working scraper has removed. */
  private static final String ACCOUNTED_FOR =
      "time() - timestamp(%1$s) < 90 or (last_over_time(%1$s[3m]) unless %1$s)";

  private static final List<String> IDENTITY = List.of("job", "instance");

  private final Map<Query, List<Sample>> known = Collections.synchronizedMap(new WeakHashMap<>());

  /** Starts without any target. */
  public KnownTargets() {}

  /**
   * Returns the snapshot of one cluster, in which the answers that only lack a replica are
   * complete.
   *
   * @param ask sends further queries
   */
  public Snapshot complete(Snapshot snapshot, Function<Set<Query>, Snapshot> ask) {
    List<Query> ofUp = snapshot.answers().keySet().stream().filter(ScrapedJobs::mayBeUp).toList();
    Snapshot result =
        snapshot.answers().values().stream().anyMatch(KnownTargets::lacksStore)
            ? without(harmlessWarnings(ofUp, ask), snapshot)
            : snapshot;
    for (Query query : ofUp) {
      // The entry must be held by this query, because an equal one of earlier rules may be
      // collected.
      List<Sample> before = known.remove(query);
      List<Sample> now =
          result.answer(query) instanceof Answer.Samples all && !all.isPartial()
              ? all.samples()
              : before;
      if (now != null) {
        known.put(query, now);
      }
    }
    return result;
  }

  /**
   * Returns the warnings about the failed stores without which all known targets are still seen.
   */
  private Set<String> harmlessWarnings(List<Query> ofUp, Function<Set<Query>, Snapshot> ask) {
    Map<Query, Set<Labels>> expected = new LinkedHashMap<>();
    for (Query query : ofUp) {
      Optional<List<String>> matchers = ScrapedJobs.ofUp(query);
      List<Sample> targets = known.get(query);
      if (matchers.isPresent()) {
        if (targets == null) {
          return Set.of();
        }
        Query probe =
            Query.of(ACCOUNTED_FOR.formatted("up{" + String.join(",", matchers.get()) + "}"));
        expected.computeIfAbsent(probe, first -> new HashSet<>()).addAll(identities(targets));
      }
    }
    expected.values().removeIf(Set::isEmpty);
    Snapshot found = ask.apply(expected.keySet());
    Set<String> warnings = new HashSet<>();
    for (Map.Entry<Query, Set<Labels>> one : expected.entrySet()) {
      if (!(found.answer(one.getKey()) instanceof Answer.Samples seen)
          || !identities(seen.samples()).containsAll(one.getValue())) {
        return Set.of();
      }
      warnings.addAll(seen.warnings());
    }
    return warnings;
  }

  /** An empty answer about a job whose targets are not known may still be due to the store. */
  private static Snapshot without(Set<String> harmless, Snapshot snapshot) {
    ScrapedJobs jobs = new ScrapedJobs(snapshot.answers().keySet());
    Map<Query, Answer> answers = new LinkedHashMap<>(snapshot.answers());
    boolean listsAllJobs =
        answers.keySet().stream()
            .flatMap(query -> ScrapedJobs.ofUp(query).stream())
            .anyMatch(up -> ScrapedJobs.job(up).isEmpty());
    answers.replaceAll((query, answer) ->
        lacksStore(answer)
                && answer instanceof Answer.Samples some
                && harmless.containsAll(some.warnings())
                && (listsAllJobs
                    || !some.samples().isEmpty()
                    || !jobs.of(query).isEmpty()
                    || QueryFacts.of(query.text()).jobs().isEmpty())
            ? new Answer.Samples(some.samples(), some.warnings())
            : answer);
    return snapshot.with(answers);
  }

  /** After the loss of a shard, the series {@code up} of a target says nothing about its others. */
  private static boolean lacksStore(Answer answer) {
    return answer.gap() == Answer.Gap.FAILED_STORE;
  }

  private static Set<Labels> identities(List<Sample> targets) {
    return targets.stream().map(one -> one.labels().only(IDENTITY)).collect(Collectors.toSet());
  }
}
