package dev.panopticon.rules.internal.draft.choose;

import dev.panopticon.rules.internal.draft.part.Count;
import dev.panopticon.rules.internal.draft.part.Part;
import dev.panopticon.rules.internal.draft.part.Value;
import dev.panopticon.rules.internal.draft.site.Site;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Makes one component of two that watch the same system, so that a fault is one cause. */
final class Joins {
  private Joins() {}

  /** Returns the components, with each that {@code joins} a pack merged into that pack's. */
  static List<Part> of(Site site, List<Part> parts) {
    List<Part> result = new ArrayList<>(parts);
    for (Part added : parts) {
      String pack = added.packs().isEmpty() ? "" : added.packs().get(0).hints().joins();
      List<Part> matching =
          result.stream()
              .filter(one -> one.has(pack) && canShare(one, added))
              .filter(one -> site.machines(one.jobs()).equals(site.machines(added.jobs())))
              .toList();
      // With several on the same machines, nothing shows which of them belong together.
      if (matching.size() == 1 && result.remove(added)) {
        result.set(result.indexOf(matching.get(0)), join(matching.get(0), added));
      }
    }
    return result;
  }

  /** Keys such as {@code where} apply to all packs, and changed checks may get other ids. */
  private static boolean canShare(Part base, Part added) {
    return base.selection().equals(added.selection())
        && (base.size().equals(added.size()) || !(base.size().scales() || added.size().scales()))
        && base.settings().keys().equals(added.settings().keys())
        && added.settings().checks().isEmpty()
        && added.packs().stream().noneMatch(base.packs()::contains);
  }

  private static Part join(Part base, Part added) {
    Map<String, Value> parameters = new LinkedHashMap<>(added.settings().parameters());
    parameters.putAll(base.settings().parameters());
    Part joined =
        base.withPacks(Stream.concat(base.packs().stream(), added.packs().stream()).toList())
            .withJobs(
                Stream.concat(base.jobs().stream(), added.jobs().stream()).distinct().toList())
            .withSettings(base.settings().withParameters(parameters));
    for (Count count : added.counts()) {
      if (!base.declares(count.parameter())) {
        joined =
            joined.withCount(
                count.use() == Count.Use.SIZE ? count.withUse(Count.Use.INSTANCES) : count);
      }
    }
    return joined;
  }
}
