package dev.panopticon.prometheus.internal.query;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * Applies {@link LateSamples} to those steps of a replay at which scrapes are missing. The steps of
 * one gap ask the same questions, which are sent only once.
 *
 * @param range sends queries about scrapes for all steps
 * @param instant sends them for one other time
 * @param earlier sends queries of the cluster for one other time
 */
public record ReplayedGaps(
    Function<Set<Query>, List<Snapshot>> range,
    LateSamples.Store instant,
    LateSamples.Store earlier) {
  /** Returns the snapshots of all steps, with no data where a fetch would have had too little. */
  public List<Snapshot> revise(List<Snapshot> steps, Set<Query> queries) {
    ScrapedJobs jobs = new ScrapedJobs(queries);

    Map<Set<Query>, List<Snapshot>> ranges = new HashMap<>();
    LateSamples.Store otherScrapes = once(instant);
    LateSamples.Store otherSamples = once(earlier);
    List<Snapshot> checked = new ArrayList<>();
    for (Snapshot step : steps) {
      int index = checked.size();
      LateSamples.Store scrapes =
          (time, asked) ->
              time.equals(step.at())
                  ? ranges.computeIfAbsent(asked, range).get(index).answers()
                  : otherScrapes.ask(time, asked);
      LateSamples.Store samples =
          (time, asked) ->
              time.equals(step.at()) && queries.containsAll(asked)
                  ? AnswerMaps.of(asked, step::answer)
                  : otherSamples.ask(time, asked);
      boolean isUnanswered = step.answers().values().stream().allMatch(FailoverFetch::isMissing);
      checked.add(
          isUnanswered || new LastScrapes(step.at(), scrapes).areRegular(jobs.all())
              ? step
              : revised(
                  step,
                  new LateSamples(step.at(), List.of(jobs), scrapes, samples).apply(queries)));
    }
    return checked;
  }

  private static LateSamples.Store once(LateSamples.Store store) {
    Map<List<Object>, Map<Query, Answer>> known = new HashMap<>();
    return (time, asked) ->
        known.computeIfAbsent(List.of(time, asked), key -> store.ask(time, asked));
  }

  /** Callers must be able to tell a gap in the past from a server that fails now. */
  private static Snapshot revised(Snapshot step, Map<Query, Answer> late) {
    Map<Query, Answer> answers = new LinkedHashMap<>(step.answers());
    late.forEach((query, answer) -> {
      if (step.answer(query) instanceof Answer.Samples) {
        answers.put(
            query,
            answer instanceof Answer.Failed failed ? LateSamples.withoutData(failed) : answer);
      }
    });
    return step.with(answers);
  }
}
