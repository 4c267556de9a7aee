package dev.panopticon.core.internal.promql;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognizes a query of {@code up} that leaves out some targets that are down, as the key {@code
 * may-be-down} of rule files writes it. A source without PromQL answers it with all targets.
 */
public final class ExcusedTargets {
  private static final Pattern FILTERED =
      Pattern.compile("(?s)(up\\{.*?}) unless \\(up(\\{.*?})? == 0 (and|unless) .*\\)");

  private ExcusedTargets() {}

  /** Returns the plain selector of such a query. Any other query is returned unchanged. */
  public static String withoutFilter(String query) {
    Matcher parts = FILTERED.matcher(query);
    return parts.matches() ? parts.group(1) : query;
  }

  /**
   * Like {@link #withoutFilter}, but also for an excuse that may leave out targets that are up, as
   * a user can write it.
   */
  public static String withoutAnyExcuse(String query) {
    String plain = withoutFilter(query);
    if (plain.startsWith("up{")
        && plain.contains("} unless (")
        && PromqlParser.tryParse(plain).orElse(null) instanceof PromqlExpression.Binary unless
        && unless.operator().equals("unless")
        && unless.matching().isEmpty()
        && unless.left() instanceof PromqlExpression.Selector targets) {
      return plain.substring(0, targets.end());
    }
    return plain;
  }
}
