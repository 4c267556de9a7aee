package dev.panopticon.rules.draft;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Makes one component of two that watch the same system, so that a fault is one cause. */
final class Joins {
  private Joins() {}

  /** Returns the components, with each that {@code joins} a pack merged into that pack's. */
  static List<DraftComponent> of(Inventory inventory, List<DraftComponent> components) {
    List<DraftComponent> result = new ArrayList<>(components);
    for (DraftComponent added : components) {
      String pack = added.packs().isEmpty() ? "" : added.packs().get(0).hints().joins();
      List<DraftComponent> matching =
          result.stream()
              .filter(one -> one.has(pack) && canShare(one, added))
              .filter(one -> inventory.machines(one).equals(inventory.machines(added)))
              .toList();
      // With several on the same machines, nothing shows which of them belong together.
      if (matching.size() == 1 && result.remove(added)) {
        result.set(result.indexOf(matching.get(0)), join(matching.get(0), added));
      }
    }
    return result;
  }

  /** Keys such as {@code where} apply to all packs, and changed checks may get other ids. */
  private static boolean canShare(DraftComponent base, DraftComponent added) {
    return base.keys().equals(added.keys())
        && added.checks().isEmpty()
        && added.packs().stream().noneMatch(base.packs()::contains);
  }

  private static DraftComponent join(DraftComponent base, DraftComponent added) {
    Map<String, Line> parameters = new LinkedHashMap<>(base.parameters());
    added.parameters().forEach(parameters::putIfAbsent);
    return new DraftComponent(
        base.id(),
        base.kind(),
        Stream.concat(base.packs().stream(), added.packs().stream()).toList(),
        Stream.concat(base.jobs().stream(), added.jobs().stream()).distinct().toList(),
        base.size(),
        parameters,
        base.keys(),
        base.checks());
  }
}
