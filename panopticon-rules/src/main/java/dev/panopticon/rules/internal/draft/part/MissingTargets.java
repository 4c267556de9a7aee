package dev.panopticon.rules.internal.draft.part;

import dev.panopticon.core.internal.text.Text;
import dev.panopticon.rules.internal.inventory.Inventory;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.inventory.Target;
import java.util.List;

/** Describes the expected targets that are down or have vanished. */
public record MissingTargets(Inventory inventory) {
  private static final int MAX_NAMED = 3;

  /** Returns a phrase such as {@code web2 is down}; empty if no expected target is missing. */
  public String all(List<Job> jobs, int size) {
    String gone = inventory.vanished(jobs).isEmpty() ? "" : vanished(jobs, size);
    String down = down(jobs);
    return gone.isEmpty() || down.isEmpty() ? gone + down : down + ", and " + gone;
  }

  private String vanished(List<Job> jobs, int size) {
    long gone = size - inventory.targets(jobs).stream().filter(Target::isCurrent).count();
    if (gone <= 0) {
      return "";
    }
    List<String> names =
        inventory.vanished(jobs).stream().limit(gone).map(Target::name).sorted().toList();
    return (names.size() == gone ? Text.list(names, MAX_NAMED) : Long.toString(gone))
        + " vanished within the last day";
  }

  /** Returns a phrase for the targets that are down; empty if none is. */
  public String down(List<Job> jobs) {
    List<String> down =
        inventory.targets(jobs).stream()
            .filter(target -> target.state() == Target.State.DOWN)
            .map(Target::name)
            .toList();
    if (down.isEmpty()) {
      return "";
    }
    return down.size() > MAX_NAMED
        ? "%d are down".formatted(down.size())
        : "%s %s down".formatted(String.join(", ", down), Text.plural(down.size(), "is", "are"));
  }

  /** Returns the remark for a fixed number of instances. */
  public String remark(List<Job> jobs, int size) {
    String gone = vanished(jobs, size);
    return gone.isEmpty() ? down(jobs) : gone + ": lower this if that was intended";
  }
}
