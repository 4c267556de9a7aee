package dev.panopticon.core.internal.promql;

import dev.panopticon.core.internal.promql.PromqlExpression.Matcher;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Lets the queries of many services share an analysis that does not depend on their strings. Not
 * thread-safe.
 */
public final class QueryShapes {
  private final Map<String, List<Selector>> selectors = new HashMap<>();

  /** Starts without any parsed shape. */
  public QueryShapes() {}

  /** Returns the matchers of each selector of a query, and parses each shape only once. */
  public List<List<Matcher>> matchers(String query) {
    String shape = of(query);
    List<Selector> parsed = selectors.computeIfAbsent(shape, ReadMetrics::selectors);
    if (parsed.isEmpty() || shape.equals(query)) {
      return ReadMetrics.selectors(query).stream().map(Selector::matchers).toList();
    }
    Positions positions = new Positions(shape, query);
    List<List<Matcher>> all = new ArrayList<>();
    for (Selector selector : parsed) {
      List<Matcher> own = new ArrayList<>();
      selector.matchers().forEach(matcher -> own.add(positions.filled(matcher)));
      all.add(own);
    }
    return all;
  }

  /** Finds the positions of a shape in its query, from left to right. */
  private static final class Positions {
    private final String shape;
    private final String query;
    private int nextString;
    private int shift;

    Positions(String shape, String query) {
      this.shape = shape;
      this.query = query;
      this.nextString = shape.indexOf('"');
    }

    Matcher filled(Matcher empty) {
      int start = of(empty.start());
      String label =
          empty.label().startsWith("\"")
              ? query.substring(start, of(empty.start() + 2))
              : empty.label();
      int valueStart = of(empty.valueStart());
      int end = of(empty.end());
      return new Matcher(start, end, label, empty.operator(), query.substring(valueStart, end));
    }

    private int of(int inShape) {
      while (nextString >= 0 && nextString < inShape) {
        shift = closingQuote(query, nextString + shift) - nextString - 1;
        nextString = shape.indexOf('"', nextString + 2);
      }
      return inShape + shift;
    }
  }

  /**
   * Returns a query with all strings emptied, far quicker than the lexer could. A query with
   * comments or with other than double quotes is returned as it is.
   */
  public static String of(String query) {
    StringBuilder shape = new StringBuilder(query.length());
    int close = -1;
    for (int open = query.indexOf('"'); open >= 0; open = query.indexOf('"', close + 1)) {
      shape.append(query.substring(close + 1, open)).append("\"\"");
      close = closingQuote(query, open);
      if (close < 0) {
        return query;
      }
    }
    String text = shape.append(query.substring(close + 1)).toString();
    return text.contains("'") || text.contains("`") || text.contains("#") ? query : text;
  }

  private static int closingQuote(String query, int open) {
    int close = open;
    do {
      close = query.indexOf('"', close + 1);
    } while (close >= 0 && isEscaped(query, close));
    return close;
  }

  private static boolean isEscaped(String query, int quote) {
    int first = quote;
    while (query.charAt(first - 1) == '\\') {
      first--;
    }
    return (quote - first) % 2 == 1;
  }
}
