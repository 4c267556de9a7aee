package dev.panopticon.rules.internal.discovery;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.internal.promql.Matcher;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.loader.LoadedCluster;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.SmallerCluster;
import dev.panopticon.rules.internal.promql.Answers;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Counts the targets of a cluster that its fleet has no entry for, and that may be smaller than the
 * shared rules say. It is expected to keep the most that it has had within a week. Until that is
 * known, the written sizes apply. Not thread-safe.
 */
public final class ClusterSizes {
  /** The steps of a subquery leave out the last minutes, so those are read more finely. */
  private static final String MOST =
      "max_over_time(count(%1$s)[7d:5m]) > max_over_time(count(%1$s)[15m:15s])"
          + " or max_over_time(count(%1$s)[15m:15s]) or max_over_time(count(%1$s)[7d:5m])";

  /** The checks that have not had all their targets yet, by their path. */
  private final Map<String, Targets> incomplete = new LinkedHashMap<>();

  /** The targets of one check. */
  private static final class Targets {
    private final String matchers;
    private final int written;
    private int most;
    private boolean isPastKnown;
    private boolean isAnswered;

    Targets(String matchers, int written) {
      this.matchers = matchers;
      this.written = written;
    }

    Query now() {
      return Query.of("up{" + matchers + "}");
    }

    boolean lacksPast() {
      return isAnswered && !isPastKnown;
    }

    Query past() {
      return Query.of(MOST.formatted(now().text()));
    }

    /** A job that pushes has series, but no past of {@code up}. It keeps its written size. */
    Query anySeries() {
      return Query.of("group(last_over_time({%s}[7d]))".formatted(matchers));
    }
  }

  /** Starts with the sizes that the shared rules have. */
  public ClusterSizes(LoadedCluster rules) {
    for (LoadedComponent component : rules.components()) {
      if (component.source().map().has("each")
          || rules.cluster().component(component.component().id()).isEmpty()) {
        continue; // discovery finds the sizes of members
      }
      for (LoadedCheck loaded : component.checks()) {
        Check check = loaded.check();
        List<Matcher> matchers =
            QueryFacts.of(check.exclusion().removeFrom(check.queries().get(0).text()))
                .withoutExcuse()
                .asSelectorOf("up")
                .map(one -> one.labelMatchers())
                .orElse(List.of());
        if (check.isUp() && !matchers.isEmpty()) {
          incomplete.put(
              component.component().id() + "/" + check.id(),
              new Targets(Matcher.join(matchers), Math.max(1, check.voters().expected())));
        }
      }
    }
  }

  /** Counts once. */
  public static SmallerCluster of(LoadedCluster rules, SampleSource source) {
    ClusterSizes sizes = new ClusterSizes(rules);
    refresh(List.of(sizes), source);
    return sizes.found();
  }

  /** Counts again. Only clusters that still lack targets cause any query. */
  public static void refresh(List<ClusterSizes> clusters, SampleSource source) {
    ask(
        clusters,
        source,
        any -> true,
        Targets::now,
        (targets, answer) -> {
          targets.most = Math.max(targets.most, Answers.samples(answer).size());
          targets.isAnswered = Answers.failure(answer).isEmpty();
        });
    ask(
        clusters,
        source,
        Targets::lacksPast,
        Targets::past,
        (targets, answer) -> {
          Answers.samples(answer)
              .forEach(one -> targets.most = Math.max(targets.most, (int) one.value()));
          targets.isAnswered = Answers.failure(answer).isEmpty();
          targets.isPastKnown = targets.isAnswered && !Answers.samples(answer).isEmpty();
        });
    ask(
        clusters,
        source,
        Targets::lacksPast,
        Targets::anySeries,
        (targets, answer) -> {
          targets.most = Answers.samples(answer).isEmpty() ? targets.most : targets.written;
          targets.isPastKnown = Answers.failure(answer).isEmpty();
        });
  }

  private static void ask(
      List<ClusterSizes> clusters,
      SampleSource source,
      Predicate<Targets> isAsked,
      Function<Targets, Query> query,
      BiConsumer<Targets, Answer> note) {
    List<List<Targets>> asked =
        clusters.stream()
            .map(one -> one.incomplete.values().stream().filter(isAsked).toList())
            .filter(own -> !own.isEmpty())
            .toList();
    if (asked.isEmpty()) {
      return;
    }
    Iterator<Snapshot> snapshots =
        source
            .fetchEach(
                asked.stream().map(own -> own.stream().map(query).distinct().toList()).toList())
            .iterator();
    for (List<Targets> own : asked) {
      Snapshot snapshot = snapshots.next();
      own.forEach(one -> note.accept(one, snapshot.answer(query.apply(one))));
    }
    clusters.forEach(
        cluster -> cluster.incomplete.values().removeIf(one -> one.most >= one.written));
  }

  /** Returns where the cluster is known to be smaller than its rules. */
  public SmallerCluster found() {
    return new SmallerCluster(
        incomplete.entrySet().stream()
            .filter(one -> one.getValue().isPastKnown)
            .collect(Collectors.toMap(Map.Entry::getKey, one -> one.getValue().most)));
  }
}
