package dev.panopticon.rules.lint;

import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Combination.Ladder;
import dev.panopticon.core.rating.Rung;
import dev.panopticon.rules.internal.suppress.Findings;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.lint.Lint.CheckLint;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Place;

/** Finds even numbers of voters, where a majority tolerates no more losses than with one less. */
final class QuorumLint implements CheckLint {
  /** Larger groups rarely elect a leader, because every member must learn of every decision. */
  private static final int MAX_QUORUM_SIZE = 9;

  @Override
  public void inspect(LintedCheck check) {
    int expected = check.check().voters().expected();
    if (expected == 0 || check.map().get("voters").orElse(null) instanceof Mapping) {
      return; // their number varies
    }
    Electorate voters = new Electorate(expected, "voters", size(check));
    // Machines hold no election, so their number only matters if the loss of one of two is
    // critical.
    boolean isHarmless =
        check.component().representsMachines()
            && (expected > 2 || check.component().atMost().isPresent());
    inspect(
        voters,
        check.check().combination(),
        isHarmless ? check.findings().muted() : check.findings());
  }

  /** The number of voters or members, and its place in the files. */
  record Electorate(int expected, String who, Place place) {}

  static void inspect(Electorate electorate, Combination combination, Findings findings) {
    int expected = electorate.expected();
    String who = electorate.who();
    Place place = electorate.place();
    boolean isMajority =
        combination instanceof Ladder ladder
            && (ladder.healthy().equals(Rung.majority())
                || (ladder.warning().equals(Rung.majority())
                    && ladder.healthy().votesOf(expected) > expected / 2));
    if (!isMajority || expected % 2 != 0 || expected > MAX_QUORUM_SIZE) {
      return;
    }
    if (expected == 2) {
      findings.add(
          Code.QUORUM_OF_TWO,
          place,
          "2 %s need both for a majority, so the loss of either is critical; use 3, or write 'combine: best' if one is enough"
              .formatted(who));
    } else {
      findings.add(
          Code.EVEN_QUORUM,
          place,
          "%1$d %2$s need %3$d for a majority, so they tolerate the loss of only %4$d, the same as %5$d %2$s; use an odd number"
              .formatted(expected, who, expected / 2 + 1, expected / 2 - 1, expected - 1));
    }
  }

  /** Returns where the number stands: for a parameter, where it gets its value. */
  private static Place size(LintedCheck check) {
    return check
        .scalar("voters")
        .flatMap(name -> check.owner().origin(name))
        .orElse(check.place("voters"));
  }
}
