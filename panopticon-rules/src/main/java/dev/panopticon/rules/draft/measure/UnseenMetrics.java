package dev.panopticon.rules.draft.measure;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.text.PodNames;
import dev.panopticon.rules.draft.part.Value;
import dev.panopticon.rules.draft.site.RefusalException;
import dev.panopticon.rules.draft.survey.ServerQueries;
import dev.panopticon.rules.internal.probe.Selectors;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the checks that this server cannot answer: it had no series of one of their queries for a
 * day. A component that is down keeps all its checks, as they may be answered once it is back. So
 * does a check that is healthy without series: it waits for trouble.
 */
final class UnseenMetrics {
  /** The selectors of a query without samples, with those of its alternatives. */
  private record EmptyQuery(Map<String, Value> reasons, Check check, List<String> selectors) {}

  private final Snapshot snapshot;
  private final Set<String> leftOut;

  /**
   * Keeps what the server answers now.
   *
   * @param leftOut the jobs that cannot be scraped
   */
  UnseenMetrics(Snapshot snapshot, Set<String> leftOut) {
    this.snapshot = snapshot;
    this.leftOut = leftOut;
  }

  /**
   * Returns the value of {@code enabled} for each of these checks, by component and check. If a
   * check could be critical, each status says that it is missing.
   *
   * @throws RefusalException if the server does not answer
   */
  Map<String, Map<String, Value>> find(ServerQueries server, Cluster cluster)
      throws RefusalException {
    Map<String, Map<String, Value>> reasons = new LinkedHashMap<>();
    List<EmptyQuery> empty = new ArrayList<>();
    for (ComponentStatus component : cluster.evaluate(snapshot).components()) {
      Map<String, Value> own = new LinkedHashMap<>();
      reasons.put(component.component().id(), own);
      boolean isReached = isReached(component);
      for (CheckStatus check : component.troubled()) {
        if (isOfLeftOutJob(check)) {
          own.put(check.check().id(), Value.of(false).because("its job never answered"));
        } else if (isReached && isSilent(check)) {
          empty.addAll(emptyQueries(own, check.check()));
        }
      }
    }
    Map<String, List<Sample>> seen =
        server.askAll(
            empty.stream().flatMap(q -> q.selectors().stream()).map(UnseenMetrics::seen).toList());
    for (EmptyQuery query : empty) {
      if (query.selectors().stream().allMatch(one -> List.of().equals(seen.get(seen(one))))) {
        Check check = query.check();
        boolean isDecisive =
            check.bands().otherwise() == Rating.CRITICAL && check.atMost().isEmpty();
        String why = "no series for a day: " + PodNames.abbreviate(query.selectors().get(0));
        query
            .reasons()
            .putIfAbsent(
                check.id(), (isDecisive ? Value.text("unmeasured") : Value.of(false)).because(why));
      }
    }
    return reasons;
  }

  /** Returns the ids of the components that keep all their checks because an answer is missing. */
  static List<String> unanswered(Cluster cluster, Snapshot snapshot) {
    return cluster.components().stream()
        .filter(
            component ->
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

  private boolean isOfLeftOutJob(CheckStatus check) {
    return samples(check.check().question().inputs().get(0).alternatives().get(0)).stream()
        .anyMatch(sample -> leftOut.contains(sample.labels().value("job")));
  }

  /** Returns whether each of its exporters and services answers somewhere, and none is critical. */
  private boolean isReached(ComponentStatus component) {
    Map<List<String>, Boolean> answers = new HashMap<>();
    for (CheckStatus check : component.checks()) {
      if (!check.isAnswered() || (check.rating() == Rating.CRITICAL && !isSilent(check))) {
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
    return !answers.isEmpty() && !answers.containsValue(false);
  }

  private static boolean isSilent(CheckStatus check) {
    return check.evidence() == CheckStatus.Evidence.UNPROVED;
  }

  /** With {@code absent}, only the first query needs samples. */
  private List<EmptyQuery> emptyQueries(Map<String, Value> reasons, Check check) {
    Question question = check.question();
    return question.inputs().stream()
        .limit(question.absent().isPresent() ? 1 : question.inputs().size())
        .map(Question.Input::alternatives)
        .filter(queries -> queries.stream().allMatch(query -> samples(query).isEmpty()))
        .map(
            queries ->
                queries.stream().flatMap(query -> Selectors.in(query.text()).stream()).toList())
        .filter(selectors -> !selectors.isEmpty())
        .map(selectors -> new EmptyQuery(reasons, check, selectors))
        .toList();
  }

  private List<Sample> samples(Query query) {
    return snapshot.answer(query) instanceof Answer.Samples answer ? answer.samples() : List.of();
  }

  private static String seen(String selector) {
    return "count(last_over_time(%s[1d]))".formatted(selector);
  }
}
