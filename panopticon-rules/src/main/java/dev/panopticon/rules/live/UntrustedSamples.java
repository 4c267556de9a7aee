package dev.panopticon.rules.live;

import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Replicas;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.probe.Selectors;
import dev.panopticon.rules.internal.promql.Answers;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the samples that the library's source prepares, but exported rules cannot rate: those that
 * several servers have stored, and those of jobs that push.
 *
 * @param snapshot the answers to the queries of a cluster
 */
record UntrustedSamples(SampleSource source, Snapshot snapshot, Collection<Query> queries) {
  private static final String UP = "up";
  private static final int MAX_NAMED = 5;
  private static final int MAX_LENGTH = 200;

  /** Returns at most one message for each cause, because it usually affects most checks. */
  List<String> messages() {
    List<String> messages = new ArrayList<>();
    if (snapshot.replicas().areSeveral() && readsCopies()) {
      messages.add(
          "exported rules leave checks unknown, because several servers store their series (%s); run the rules on each server, let the store deduplicate, or select one server with --match"
              .formatted(
                  Text.visible(Text.abbreviate(snapshot.replicas().toString(), MAX_LENGTH))));
    }
    List<String> pushing = pushingJobs();
    if (!pushing.isEmpty()) {
      messages.add(
          "exported rules cannot rate jobs that push their samples and so have no 'up' (%s); scrape them, or rate them with the library"
              .formatted(Text.list(pushing, MAX_NAMED)));
    }
    return messages;
  }

  /**
   * A computed query has an answer for each replica even if only other jobs are stored twice, so
   * its selectors are queried instead.
   */
  private boolean readsCopies() {
    Set<Query> probes = new LinkedHashSet<>();
    for (Query query : queries) {
      if (!isSelector(query)) {
        probes.addAll(labelledSeries(query));
      } else if (hasCopies(snapshot.answer(query))) {
        return true;
      }
    }
    return !probes.isEmpty()
        && source.fetch(probes).answers().values().stream().anyMatch(this::hasCopies);
  }

  /** Returns selectors for those series of a query that have a replica label. */
  private List<Query> labelledSeries(Query query) {
    List<Query> selectors = new ArrayList<>();
    for (String selector : Selectors.in(query.text())) {
      for (String label : snapshot.replicas().labels()) {
        selectors.add(Query.of(ParsedQuery.addMatchers(Names.label(label) + "!=\"\"", selector)));
      }
    }
    return selectors;
  }

  private boolean hasCopies(Answer answer) {
    Replicas replicas = snapshot.replicas();
    Map<Labels, Labels> storedBy = new HashMap<>();
    for (Sample sample : Answers.samples(answer)) {
      Labels replica = replicas.of(sample.labels());
      Labels series = sample.labels().without(replicas.labels());
      if (!storedBy.computeIfAbsent(series, first -> replica).equals(replica)) {
        return true;
      }
    }
    return false;
  }

  /** The source computes {@code up} for a job that pushes, so these samples lack its name. */
  private List<String> pushingJobs() {
    return queries.stream()
        .filter(query -> QueryFacts.of(query.text()).isSelectorOf(UP))
        .flatMap(query -> Answers.samples(snapshot.answer(query)).stream())
        .map(Sample::labels)
        .filter(labels -> !labels.metric().equals(UP) && !labels.value("job").isEmpty())
        .map(labels -> labels.value("job"))
        .distinct()
        .sorted()
        .map(OtherLabels::shown)
        .toList();
  }

  private static boolean isSelector(Query query) {
    return Selectors.in(query.text()).contains(query.text().strip());
  }
}
