package dev.panopticon.core.internal.promql;

import dev.panopticon.core.internal.promql.PromqlExpression.Braces;
import dev.panopticon.core.internal.promql.PromqlExpression.Call;
import dev.panopticon.core.internal.promql.PromqlExpression.Matcher;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Adds matchers to every selector of a query. */
public final class MatcherInserter {
  /** The same limit as in rule files. Long matchers in many selectors could fill the memory. */
  static final int MAX_LENGTH = 100_000;

  private MatcherInserter() {}

  /**
   * Returns a query whose selectors have these matchers in addition to their own. The rest of its
   * text stays as it is.
   *
   * @throws PromqlException if the query cannot be read, or selects series without a selector
   */
  public static String insert(List<LabelMatcher> matchers, String query) {
    return insert(
        matchers.stream().map(LabelMatcher::toString).collect(Collectors.joining(",")), query);
  }

  /**
   * Adds matchers that are valid PromQL, separated by commas, as {@link #insert(List, String)}
   * does.
   */
  public static String insert(String added, String query) {
    return added.isEmpty() ? query : insertEach(selector -> added, query);
  }

  /** Adds to each selector the matchers that a function returns for it, which may be none. */
  public static String insertEach(Function<Selector, String> matchers, String query) {
    StringBuilder changed = new StringBuilder();
    int copied = 0;
    for (PromqlExpression part : PromqlParser.parse(query).all()) {
      if (part instanceof Call call && call.name().equals("info")) {
        throw new PromqlException(
            "info() also reads series that no selector names; join them with '* on (...)"
                + " group_left (...)' instead",
            call.start());
      }
      if (part instanceof Selector selector) {
        int place = place(selector);
        changed
            .append(query, copied, place)
            .append(text(selector.braces(), matchers.apply(selector)));
        copied = place;
        if (changed.length() > MAX_LENGTH) {
          throw new PromqlException(
              "with its matchers, it has more than %d characters".formatted(MAX_LENGTH), 0);
        }
      }
    }
    return changed.append(query, copied, query.length()).toString();
  }

  private static int place(Selector selector) {
    Optional<Braces> braces = selector.braces();
    if (braces.isEmpty()) {
      return selector.end();
    }
    List<Matcher> own = braces.get().matchers();
    return own.isEmpty() ? braces.get().start() + 1 : own.get(own.size() - 1).end();
  }

  private static String text(Optional<Braces> braces, String added) {
    if (added.isEmpty()) {
      return "";
    }
    return braces
        .map(own -> own.matchers().isEmpty() ? added : "," + added)
        .orElse("{" + added + "}");
  }
}
