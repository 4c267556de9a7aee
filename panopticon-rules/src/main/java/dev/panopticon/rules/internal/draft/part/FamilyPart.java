package dev.panopticon.rules.internal.draft.part;

import dev.panopticon.rules.internal.draft.site.Members;
import java.util.List;

/**
 * A template that gets a component for each of its members at run time.
 *
 * @param template what each member has
 * @param members the members that it has now
 * @param replaced the parts that its members would be without it
 */
public record FamilyPart(Part template, Members members, List<Part> replaced) {

  /** Copies the collections. */
  public FamilyPart {
    replaced = List.copyOf(replaced);
  }

  /** Returns a copy with another template. */
  public FamilyPart withTemplate(Part other) {
    return new FamilyPart(other, members, replaced);
  }
}
