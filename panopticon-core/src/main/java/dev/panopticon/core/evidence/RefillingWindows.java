package dev.panopticon.core.evidence;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Snapshot;
import java.time.Duration;
import java.util.List;

/** The minutes after a start or a gap, in which the source works but cannot fill the windows. */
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

  /**
   * Returns whether a check is unknown only because a source that keeps its own scrapes has too few
   * of them. Such a source answers in part, or rejects the query, whereas a server fails.
   */
  public static boolean waitsForScrapes(CheckStatus measured, Snapshot snapshot) {
    return !measured.isAnswered()
        && measured.gaps().contains(Answer.Gap.REFILLING)
        && measured.check().queries().stream()
            .map(snapshot::answer)
            .allMatch(answer ->
                !(answer instanceof Answer.Failed failed)
                    || (failed.trouble() == Answer.Trouble.REJECTED
                        && failed.gap() == Answer.Gap.REFILLING));
  }

  /** Returns how long a source may need to fill the ranges of a check, each after an offset. */
  public static Duration timeToFill(Check check) {
    return check
        .requests()
        .map(requests -> requests.rule().window())
        .orElseGet(() ->
            check.queries().stream()
                .map(query -> QueryFacts.of(query.text()).longest().multipliedBy(2))
                .reduce(Duration.ZERO, (one, other) -> one.compareTo(other) > 0 ? one : other));
  }

  private static boolean isRefilling(CheckStatus check) {
    return check.gaps().contains(Answer.Gap.REFILLING) && check.failures().size() == 1;
  }
}
