package dev.panopticon.core.evidence;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.sample.Answer;
import java.util.List;

/** The minutes after a gap, in which the source works again but cannot fill the longer windows. */
public final class RefillingWindows {

  private RefillingWindows() {}

  /** Returns whether some queries of this round fail for that cause, and none for another. */
  public static boolean areOnlyFailure(List<CheckStatus> checks) {
    List<Boolean> areRefilling =
        checks.stream()
            .map(CheckStatus::measured)
            .filter(check -> !Signs.isOwn(check))
            .filter(check -> !check.isAnswered())
            .map(RefillingWindows::isRefilling)
            .distinct()
            .toList();
    return areRefilling.equals(List.of(true));
  }

  private static boolean isRefilling(CheckStatus check) {
    return check.gaps().contains(Answer.Gap.REFILLING) && check.failures().size() == 1;
  }
}
