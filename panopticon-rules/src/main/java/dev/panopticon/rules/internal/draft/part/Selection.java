package dev.panopticon.rules.internal.draft.part;

import dev.panopticon.rules.internal.inventory.Copies;
import java.util.List;
import java.util.Map;

/**
 * How a part selects its targets within their jobs, and tells them apart.
 *
 * @param where the values that each label may have; empty for whole jobs
 * @param listsInstances whether new instances will not have these values
 * @param by the labels that tell the targets apart; empty if their hosts do
 * @param reason why their hosts do not
 */
public record Selection(
    Map<String, List<String>> where, boolean listsInstances, List<String> by, String reason) {
  /** All targets of the jobs, each on a host of its own. */
  public static final Selection ALL = new Selection(Map.of(), false, List.of(), "");

  /** Copies the collections. */
  public Selection {
    where = Copies.ofLists(where);
    by = List.copyOf(by);
  }

  /** Returns a copy that selects by other labels, which new instances will have too. */
  public Selection withWhere(Map<String, List<String>> other) {
    return new Selection(other, false, by, reason);
  }

  /** Returns a copy that tells the targets apart by other labels. */
  public Selection withBy(List<String> labels, String why) {
    return new Selection(where, listsInstances, labels, why);
  }

  /** Returns the labels as the value of a key {@code where}. */
  public Value value() {
    return Value.labels(where)
        .because(listsInstances ? "no other label selects them, so add new instances here" : "");
  }
}
