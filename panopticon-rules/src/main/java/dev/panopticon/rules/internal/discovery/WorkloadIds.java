package dev.panopticon.rules.internal.discovery;

import dev.panopticon.rules.internal.inventory.FoundWorkload;
import dev.panopticon.rules.internal.inventory.WorkloadName;
import dev.panopticon.rules.internal.loader.Includes;
import dev.panopticon.rules.internal.loader.TestNamespaces;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Gives each workload the id of its component. Of several namesakes, the oldest keeps the plain
 * name, so a new namespace renames nothing. The others get NAME-NAMESPACE.
 */
final class WorkloadIds {

  private WorkloadIds() {}

  /**
   * Returns the ids.
   *
   * @param isTaken whether another component has an id
   * @param previous the ids of the last round, which decide if the ages do not
   */
  static Map<WorkloadName, String> of(
      List<FoundWorkload> all,
      TestNamespaces tests,
      Predicate<String> isTaken,
      Map<WorkloadName, String> previous) {
    Comparator<FoundWorkload> order =
        Comparator.comparing((FoundWorkload one) -> tests.contain(one.name().namespace()))
            .thenComparing(one -> !one.isCounted())
            .thenComparing(one -> !one.isListed())
            .thenComparingDouble(FoundWorkload::created)
            .thenComparing(one -> !one.name().id().equals(previous.get(one.name())));
    Map<WorkloadName, String> ids = new HashMap<>();
    all.stream()
        .sorted(order)
        .collect(Collectors.groupingBy(one -> one.name().id()))
        .forEach((id, namesakes) -> {
          FoundWorkload first = namesakes.get(0);
          if (!isTaken.test(id)
              && Includes.isComponentId(id)
              && !tests.contain(first.name().namespace())
              && (namesakes.size() == 1 || order.compare(first, namesakes.get(1)) < 0)) {
            ids.put(first.name(), id);
          }
        });
    Set<String> used = new HashSet<>(ids.values());
    for (FoundWorkload one : all) {
      if (!ids.containsKey(one.name())) {
        String id = one.name().longId();
        while (isTaken.test(id) || !used.add(id)) {
          id += "-2";
        }
        ids.put(one.name(), id);
      }
    }
    return ids;
  }
}
