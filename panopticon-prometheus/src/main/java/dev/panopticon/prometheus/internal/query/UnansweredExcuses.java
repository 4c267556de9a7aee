package dev.panopticon.prometheus.internal.query;

import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * An excuse needs an answer. If a query of {@code up} that leaves out the targets of {@code
 * may-be-down} fails, all targets are read instead, so that one that is down counts.
 */
final class UnansweredExcuses {
  private static final String WARNING = "no target is excused, because may-be-down has no answer: ";

  private UnansweredExcuses() {}

  /** Sends queries, and then the plain selectors of those whose excuse has failed. */
  static Map<Query, Answer> ask(
      Function<Set<Query>, Map<Query, Answer>> server, Set<Query> queries) {
    Map<Query, Answer> answers = new LinkedHashMap<>(server.apply(queries));
    Map<Query, Query> plain = new LinkedHashMap<>();
    answers.forEach((query, answer) -> {
      if (answer instanceof Answer.Failed && ScrapedJobs.mayBeUp(query)) {
        QueryFacts.of(query.text())
            .excuse()
            .ifPresent(excuse -> plain.put(query, Query.of(excuse.targets().text())));
      }
    });
    if (!plain.isEmpty()) {
      Map<Query, Answer> all = server.apply(new LinkedHashSet<>(plain.values()));
      plain.forEach((query, selector) -> {
        if (all.get(selector) instanceof Answer.Samples targets
            && answers.get(query) instanceof Answer.Failed failed) {
          answers.put(query, instead(query, failed, targets));
        }
      });
    }
    return answers;
  }

  /** A mistake in the excuse stays visible for as long as it hides no fault. */
  private static Answer instead(Query query, Answer.Failed failed, Answer.Samples targets) {
    if (!targets.samples().isEmpty()
        && targets.samples().stream().allMatch(sample -> sample.value() != 0)) {
      boolean mayExcuseAny = !QueryFacts.of(query.text()).excuse().orElseThrow().isOnlyForDown();
      return failed.isWrongQuery() || mayExcuseAny ? failed : targets;
    }
    List<String> warnings = new ArrayList<>(targets.warnings());
    warnings.add(WARNING + failed.cause());
    return new Answer.Samples(targets.samples(), warnings, targets.missing());
  }
}
