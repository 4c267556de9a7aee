package dev.panopticon.rules.internal.draft.part;

import dev.panopticon.core.rating.Rating;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What the steps have to tell the user besides the parts.
 *
 * @param omissions the reason for each thing that the file lacks
 * @param notes lines for the summary
 * @param disabled the paths of the checks that are switched off because their metrics are missing
 * @param blind the paths of the checks that stay enabled, but have nothing to measure
 * @param faults the rating of each fault for which a part keeps checks that may lack their metrics,
 *     by the id of the part
 */
public record Remarks(
    Map<String, String> omissions,
    List<String> notes,
    List<String> disabled,
    List<String> blind,
    Map<String, Rating> faults) {

  /** Copies the collections. */
  public Remarks {
    omissions = Collections.unmodifiableMap(new LinkedHashMap<>(omissions));
    notes = List.copyOf(notes);
    disabled = List.copyOf(disabled);
    blind = List.copyOf(blind);
    faults = Map.copyOf(faults);
  }

  /** Returns a copy with other omissions. */
  public Remarks withOmissions(Map<String, String> other) {
    return new Remarks(other, notes, disabled, blind, faults);
  }

  /** Returns a copy with other notes. */
  public Remarks withNotes(List<String> other) {
    return new Remarks(omissions, other, disabled, blind, faults);
  }

  /** Returns a copy with another disabled. */
  public Remarks withDisabled(List<String> other) {
    return new Remarks(omissions, notes, other, blind, faults);
  }

  /** Returns a copy with another blind. */
  public Remarks withBlind(List<String> other) {
    return new Remarks(omissions, notes, disabled, other, faults);
  }

  /** Returns a copy with other faults. */
  public Remarks withFaults(Map<String, Rating> other) {
    return new Remarks(omissions, notes, disabled, blind, other);
  }
}
