package dev.panopticon.prometheus.adapt;

import dev.panopticon.core.plan.QueryPlan;
import dev.panopticon.core.plan.Stage;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.traffic.Need;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Sends only the queries that a {@link QueryPlan} needs. Each of the others gets an answer from the
 * last five minutes, or an empty one if no result could matter. Use one instance for one fetch.
 */
public final class StagedQueries {
  private static final Duration REFRESH = Duration.ofMinutes(5);

  /** If a refresh fails, it is repeated after this pause, and the old answer stays in use. */
  private static final Duration PAUSE = Duration.ofMinutes(1);

  private static final Duration MAX_AGE = Duration.ofMinutes(15);

  private final QueryPlan plan;
  private final Map<Query, Kept> kept;
  private final Map<Query, Answer> earlier = new HashMap<>();
  private final Set<Query> upToDate = new HashSet<>();
  private final Instant now;

  /** An answer that later fetches may reuse, and the time at which they should refresh it. */
  public record Kept(Answer answer, Instant at, Instant due) {}

  /**
   * Prepares a fetch.
   *
   * @param kept a concurrent map that all fetches of a source share
   */
  public StagedQueries(QueryPlan plan, Map<Query, Kept> kept, Instant now) {
    this.plan = plan;
    this.kept = kept;
    this.now = now;
    kept.values().removeIf(old -> now.isBefore(old.at()) || !now.isBefore(old.at().plus(MAX_AGE)));
    kept.forEach(
        (query, old) -> {
          earlier.put(query, old.answer());
          if (now.isBefore(old.due())) {
            upToDate.add(query);
          }
        });
  }

  /**
   * Returns the answers of one server to the queries that are needed.
   *
   * @param read turns the answers of the server into those that the checks get
   */
  public Map<Query, Answer> ask(
      Function<Set<Query>, Map<Query, Answer>> send, UnaryOperator<Snapshot> read) {
    Map<Query, Answer> answers = new LinkedHashMap<>();
    Snapshot current = new Snapshot(now, answers);
    for (Stage stage : Stage.values()) {
      Set<Query> due = new LinkedHashSet<>();
      plan.needs(stage, current, earlier)
          .forEach(
              (query, need) -> {
                if (!answers.containsKey(query) && isDue(query, need)) {
                  due.add(query);
                }
              });
      if (!due.isEmpty()) {
        answers.putAll(Replacements.failLike(answers, due).orElseGet(() -> send.apply(due)));
        current = read.apply(new Snapshot(now, answers));
      }
    }
    return answers;
  }

  private boolean isDue(Query query, Need need) {
    return need == Need.CURRENT_RESULT
        || (need == Need.EARLIER_RESULT && !upToDate.contains(query));
  }

  /** Returns those of the queries, and of the plan's substitutes for them, that have an answer. */
  public Set<Query> sent(Snapshot answered, Set<Query> queries) {
    Set<Query> sent = new LinkedHashSet<>(queries);
    sent.addAll(plan.substitutes().values());
    sent.retainAll(answered.answers().keySet());
    return sent;
  }

  /** Adds answers for the queries that were not sent, and keeps those that may be reused. */
  public Snapshot complete(Snapshot sent, Set<Query> queries) {
    Map<Query, Need> first = plan.needs(Stage.PRESENT, sent, earlier);
    Map<Query, Need> needs = new HashMap<>(plan.needs(Stage.LONGER_WINDOWS, sent, earlier));
    needs.putAll(plan.needs(Stage.EXCUSES, sent, earlier));
    Map<Query, Answer> failures = plan.failures(sent);
    postponeLongWindows(first, failures);
    Map<Query, Answer> answers = new LinkedHashMap<>();
    for (Query query : queries) {
      Need need = needs.get(query);
      Answer standIn =
          need == Need.NOTHING ? Answer.of() : earlier.getOrDefault(query, Answer.of());
      Query asked =
          sent.answers().containsKey(query) ? query : plan.substitutes().getOrDefault(query, query);
      Answer answer = sent.answers().getOrDefault(asked, failures.getOrDefault(query, standIn));
      if (need == Need.EARLIER_RESULT) {
        Answer best = sent.answers().containsKey(query) ? refresh(query, answer) : answer;
        // One check's long window can be the short window of another, which must be current.
        answer = first.get(query) == Need.CURRENT_RESULT ? answer : best;
      } else if (need != null) {
        // Counts from the time of a fault would later look like requests that succeeded.
        kept.remove(query);
      }
      answers.put(query, answer);
    }
    Map<Query, Answer> known = new HashMap<>(sent.answers());
    known.putAll(answers);
    answers.putAll(plan.withoutUnreadPast(sent.with(known)));
    return sent.with(answers);
  }

  /**
   * A server that could not answer all counts at once gets the short windows first next time. Each
   * long window that it then answers is kept, so that its rounds get shorter.
   */
  private void postponeLongWindows(Map<Query, Need> first, Map<Query, Answer> failures) {
    first.forEach(
        (query, need) -> {
          Answer failure = failures.get(query);
          if (need == Need.EARLIER_RESULT && failure != null) {
            kept.putIfAbsent(query, new Kept(failure, now, now));
          }
        });
  }

  /** Notes a new answer, and returns the one to use. */
  private Answer refresh(Query query, Answer answer) {
    if (answer instanceof Answer.Samples all && !all.isPartial()) {
      kept.put(query, new Kept(answer, now, now.plus(REFRESH)));
      return answer;
    }
    Kept old = kept.get(query);
    if (old == null || old.answer() instanceof Answer.Failed) {
      return answer;
    }
    kept.put(query, new Kept(old.answer(), old.at(), now.plus(PAUSE)));
    return old.answer();
  }
}
