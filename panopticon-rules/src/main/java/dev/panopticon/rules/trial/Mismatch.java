package dev.panopticon.rules.trial;

import java.util.Objects;

/**
 * A difference between what a rule test expects and the status that the rules produced.
 *
 * @param step the point in time within the test, such as {@code at 5m}; empty if the test has no
 *     steps
 * @param path what was compared. For a rating, this is the path of the rated item, such as {@code
 *     consul/raft-leader}. Otherwise it is one of:
 *     <ul>
 *       <li>{@code root-causes}: the list of root causes
 *       <li>{@code recovering}: the root causes whose fault has ended while its effects last
 *       <li>{@code explains}: a phrase that the explanation of the status should contain
 *       <li>{@code service of shop}, for example: whether {@code shop} works for its users
 *     </ul>
 *
 * @param expected the value that the test expects
 * @param actual the actual value
 * @param why the explanation of the actual value, which may have several lines
 */
public record Mismatch(String step, String path, String expected, String actual, String why) {
  /**
   * Creates a record of a difference between an expected and an actual value. No argument may be
   * null.
   */
  public Mismatch {
    Objects.requireNonNull(step, "step");
    Objects.requireNonNull(path, "path");
    Objects.requireNonNull(expected, "expected");
    Objects.requireNonNull(actual, "actual");
    Objects.requireNonNull(why, "why");
  }

  /** Returns whether both are about the same expectation. */
  boolean isAbout(Mismatch other) {
    return step.equals(other.step) && path.equals(other.path) && expected.equals(other.expected);
  }

  /** Returns the mismatch in one line, without the reason. */
  public String summary() {
    String place = step.isEmpty() ? path : step + ": " + path;
    return "%s: expected %s, was %s".formatted(place, expected, actual);
  }

  /** Returns the mismatch with its reason on the following lines, without a final line break. */
  @Override
  public String toString() {
    return why.isBlank() ? summary() : summary() + "\n" + why.strip().indent(2).stripTrailing();
  }
}
