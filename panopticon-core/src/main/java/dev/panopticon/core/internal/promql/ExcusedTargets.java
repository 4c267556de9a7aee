package dev.panopticon.core.internal.promql;

import dev.panopticon.core.internal.lazy.WeakCache;
import dev.panopticon.core.internal.promql.PromqlLexer.Token;
import java.util.List;
import java.util.Optional;

/**
 * Recognizes a query of {@code up} that leaves out some targets that are down, as the key {@code
 * may-be-down} of rule files writes it. A source without PromQL answers it with all targets.
 */
public final class ExcusedTargets {
  private static final String UP = "up";
  private static final WeakCache<String, Optional<Excuse>> EXCUSES = new WeakCache<>();

  private record Excuse(String targets, boolean isOnlyForDown) {}

  private ExcusedTargets() {}

  /** Returns the plain selector of such a query. Any other query is returned unchanged. */
  public static String withoutFilter(String query) {
    return excuse(query).filter(Excuse::isOnlyForDown).map(Excuse::targets).orElse(query);
  }

  /**
   * Like {@link #withoutFilter}, but also for an excuse that may leave out targets that are up, as
   * a user can write it.
   */
  public static String withoutAnyExcuse(String query) {
    return excuse(query).map(Excuse::targets).orElse(query);
  }

  private static Optional<Excuse> excuse(String query) {
    return ReadMetrics.leading(UP, query)
        .flatMap(targets -> EXCUSES.get(query, text -> after(targets.end(), text)));
  }

  /** Reads tokens, because the excuse itself may be in another dialect. */
  private static Optional<Excuse> after(int end, String query) {
    String rest = query.substring(end);
    List<Token> tokens = PromqlLexer.lenientTokens(rest);
    return tokens.size() > 2
            && tokens.get(0).isWord("unless")
            && isEnclosed(tokens.subList(1, tokens.size()))
        ? Optional.of(
            new Excuse(
                query.substring(0, end), startsWithDown(rest.substring(tokens.get(1).end()))))
        : Optional.empty();
  }

  private static boolean isEnclosed(List<Token> tokens) {
    int depth = 0;
    for (int i = 0; i < tokens.size(); i++) {
      if (tokens.get(i).is("(")) {
        depth++;
      } else if (tokens.get(i).is(")")) {
        depth--;
      }
      if (depth == 0) {
        return i == tokens.size() - 1;
      }
    }
    return false;
  }

  private static boolean startsWithDown(String excuse) {
    List<Token> next =
        ReadMetrics.leading(UP, excuse)
            .map(up -> PromqlLexer.lenientTokens(excuse.substring(up.end())))
            .orElse(List.of());
    return next.size() > 2
        && next.get(0).is("==")
        && next.get(1).text().equals("0")
        && (next.get(2).isWord("and") || next.get(2).isWord("unless"));
  }
}
