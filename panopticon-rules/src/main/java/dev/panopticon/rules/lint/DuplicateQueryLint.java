package dev.panopticon.rules.lint;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.HoldTimes;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.sample.Query;
import dev.panopticon.rules.internal.loader.QueryLocation;
import dev.panopticon.rules.internal.loader.source.ShippedPacks;
import dev.panopticon.rules.lint.Lint.CheckLint;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Notes;
import dev.panopticon.rules.problem.Place;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds checks that ask the same questions of the same voters.
 *
 * <p>Those with another patience, or another number of votes, rate two faults: a disk that is full,
 * and one that has been nearly full for long. Several components may each want their exporter to be
 * up.
 */
final class DuplicateQueryLint implements CheckLint {
  private record Asked(
      Set<Query> queries,
      List<String> by,
      HoldTimes patience,
      Combination combination,
      String template) {}

  private record First(String path, Place place) {
    boolean isIn(String component) {
      return path.startsWith(component + "/");
    }
  }

  private final Map<Asked, First> asked = new HashMap<>();

  @Override
  public void inspect(LintedCheck check) {
    List<QueryLocation> queries = QueryLocation.of(check.loaded());
    if (queries.isEmpty()) {
      return;
    }
    Set<Query> all = queries.stream().map(QueryLocation::query).collect(Collectors.toSet());
    Place place = queries.get(0).place();
    Check rules = check.check();
    // A workload has only one template, so two of them never report the same fault.
    var parameters = check.owner().source().map().section("parameters");
    boolean isOfWorkloads = parameters.has("workload_job") || parameters.has("docker_containers");
    First first =
        asked.putIfAbsent(
            new Asked(
                all,
                rules.voters().by(),
                rules.holdTimes(),
                rules.combination(),
                isOfWorkloads ? check.component().id() : ""),
            new First(check.path(), place));
    if (first != null && !(isUp(all) && !first.isIn(check.component().id()))) {
      // Two service packs of one component both have the check on restarts.
      boolean isRepeated =
          first.isIn(check.component().id())
              && first.place().equals(place)
              && ShippedPacks.contain(place);
      (isRepeated ? check.findings().muted() : check.findings())
          .add(
              Code.SHARED_QUERY,
              place,
              "'%s' and '%s' have the same query, so one fault is reported twice; merge the checks, or distinguish them by a label"
                  .formatted(first.path(), check.path()),
              Notes.related(first.place(), "the same query is here"));
    }
  }

  private static boolean isUp(Set<Query> queries) {
    return queries.stream().allMatch(query -> QueryFacts.of(query.text()).startsWith("up"));
  }
}
