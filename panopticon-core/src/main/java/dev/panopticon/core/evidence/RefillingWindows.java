package dev.panopticon.core.evidence;

import dev.panopticon.core.check.CheckStatus;
import java.util.List;

/** The minutes after a gap, in which the source works again but cannot fill the longer windows. */
public final class RefillingWindows {
  /** The cause with which a source fails the queries of such windows. */
  public static final String CAUSE =
      "samples are late: they have resumed after a gap, and are still too few to be rated";

  private RefillingWindows() {}

  /** Returns whether some queries of this round fail for that cause, and none for another. */
  public static boolean areOnlyFailure(List<CheckStatus> checks) {
    List<String> failures =
        checks.stream()
            .map(CheckStatus::measured)
            .filter(check -> !Signs.isOwn(check))
            .flatMap(check -> check.failures().stream())
            .distinct()
            .toList();
    return failures.equals(List.of(CAUSE));
  }
}
