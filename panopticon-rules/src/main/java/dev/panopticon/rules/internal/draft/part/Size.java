package dev.panopticon.rules.internal.draft.part;

import java.util.List;

/**
 * How many instances a part expects.
 *
 * @param rule what the number means
 * @param parameters the parameters of its packs that take the number; empty if they have none
 * @param number the number, or 0 if its packs expect none
 * @param remark what a reader should know about the number
 */
public record Size(Rule rule, List<String> parameters, int number, String remark) {
  /** The size of a part whose packs expect no number. */
  public static final Size NONE = new Size(Rule.EXACTLY, List.of(), 0, "");

  /** What the number of instances means. */
  public enum Rule {
    /** A missing instance is lost. */
    EXACTLY,
    /** Instances above the number may be removed. */
    AT_LEAST,
    /** A deployment says how many there should be, and may say none. */
    AS_DEPLOYED
  }

  /** Copies the collections. */
  public Size {
    parameters = List.copyOf(parameters);
  }

  /** Returns whether the number is only a minimum. */
  public boolean scales() {
    return rule != Rule.EXACTLY;
  }

  /** Returns a copy with another number. */
  public Size withNumber(int other, String why) {
    return new Size(rule, parameters, other, why);
  }

  /** Returns a copy with another rule. */
  public Size withRule(Rule other) {
    return new Size(other, parameters, number, remark);
  }

  /** Returns a copy with other parameters. */
  public Size withParameters(List<String> other) {
    return new Size(rule, other, number, remark);
  }
}
