package dev.panopticon.rules.internal.draft.link;

import dev.panopticon.rules.internal.draft.part.Draft;
import dev.panopticon.rules.internal.draft.part.Links;
import dev.panopticon.rules.internal.draft.part.Part;
import dev.panopticon.rules.internal.inventory.StackChoice;
import java.util.List;
import java.util.Set;

/** Gives each part its stacks and its dependencies. */
public final class Link {

  private Link() {}

  /** Returns the services of each stack that keeps its stores to itself if one of them is busy. */
  public static List<List<Part>> servicesBesideStores(Draft draft) {
    return new StackLabel(draft)
        .groupsWithStores().stream()
            .map(group ->
                group.stream()
                    .filter(one -> one.isApplication() && !StackChoice.isTool(one.id()))
                    .toList())
            .toList();
  }

  /**
   * Returns a draft whose parts have their {@link Links}.
   *
   * @param busy the ids of services that are known to have users
   */
  public static Draft apply(Draft draft, Set<String> busy) {
    StackLabel stacks = new StackLabel(draft);
    Edges edges = new Edges(draft.site(), stacks, draft.parts(), busy);
    Draft linked =
        draft
            .withParts(new Callers(draft.site()).withHostNames(draft.parts()))
            .withFamilies(draft.families().stream().map(stacks::place).toList())
            .map(edges::withLinks);
    return stacks.summary().map(linked::noting).orElse(linked);
  }
}
