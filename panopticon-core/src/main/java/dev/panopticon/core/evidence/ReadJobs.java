package dev.panopticon.core.evidence;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.internal.lazy.Memoized;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Selector;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The jobs that some checks read. The checks of {@code up} account for most targets, so the other
 * queries are parsed only when needed. Thread-safe.
 */
public final class ReadJobs {
  private final Map<String, List<Selector>> upByJob = new HashMap<>();
  private final Supplier<List<Coverage.Selection>> selections;

  /** Indexes the checks. */
  public ReadJobs(Stream<Check> checks) {
    List<Check> all = checks.toList();
    selections = new Memoized<>(() -> Coverage.selections(all.stream()));
    all.forEach(check -> check.queries().stream().limit(1).forEach(this::index));
  }

  private void index(Query query) {
    QueryFacts targets = QueryFacts.of(query.text()).withoutExcuse();
    if (targets.isSelectorOf("up")) {
      for (String job : targets.jobs()) {
        Coverage.plain(targets.text())
            .forEach(upByJob.computeIfAbsent(job, first -> new ArrayList<>())::add);
      }
    }
  }

  /** Returns whether a check reads this series of {@code up} by the name of its job. */
  boolean namesTarget(Labels target) {
    return upByJob.getOrDefault(target.value("job"), List.of()).stream()
        .anyMatch(up -> up.matches(target));
  }

  List<Coverage.Selection> selectionsOf(String job) {
    Labels bare = Labels.of("up", "job", job);
    return selections.get().stream().filter(one -> one.job().matches(bare)).toList();
  }
}
