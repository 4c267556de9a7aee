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
  private static final Duration MAX_AGE = Duration.ofMinutes(5);

  private final QueryPlan plan;
  private final Map<Query, Kept> kept;
  private final Map<Query, Answer> earlier = new HashMap<>();
  private final Instant now;

  /** An answer that later fetches may reuse. */
  public record Kept(Answer answer, Instant at) {}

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
    kept.forEach((query, old) -> earlier.put(query, old.answer()));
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
      if (!answers.isEmpty() && answers.values().stream().allMatch(StagedQueries::isMissing)) {
        Answer failure = answers.values().iterator().next();
        due.forEach(query -> answers.put(query, failure));
      } else if (!due.isEmpty()) {
        answers.putAll(send.apply(due));
        current = read.apply(new Snapshot(now, answers));
      }
    }
    return answers;
  }

  private boolean isDue(Query query, Need need) {
    return need == Need.CURRENT_RESULT
        || (need == Need.EARLIER_RESULT && !earlier.containsKey(query));
  }

  static boolean isMissing(Answer answer) {
    return answer instanceof Answer.Failed failed && failed.trouble() == Answer.Trouble.NO_ANSWER;
  }

  /** Adds answers for the queries that were not sent, and keeps those that may be reused. */
  public Snapshot complete(Snapshot sent, Set<Query> queries) {
    Map<Query, Need> needs = new HashMap<>(plan.needs(Stage.LONGER_WINDOWS, sent, earlier));
    needs.putAll(plan.needs(Stage.EXCUSES, sent, earlier));
    Map<Query, Answer> failures = plan.failures(sent);
    Map<Query, Answer> answers = new LinkedHashMap<>();
    for (Query query : queries) {
      Answer answer = sent.answers().get(query);
      if (needs.get(query) != Need.EARLIER_RESULT) {
        // Counts from the time of a fault would later look like requests that succeeded.
        kept.remove(query);
      } else if (answer instanceof Answer.Samples all && !all.isPartial()) {
        kept.put(query, new Kept(answer, now));
      }
      Answer standIn =
          needs.get(query) == Need.NOTHING ? Answer.of() : earlier.getOrDefault(query, Answer.of());
      answers.put(query, answer != null ? answer : failures.getOrDefault(query, standIn));
    }
    return sent.with(answers);
  }
}
