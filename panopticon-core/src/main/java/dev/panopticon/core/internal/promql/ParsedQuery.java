package dev.panopticon.core.internal.promql;

import dev.panopticon.core.internal.promql.PromqlExpression.Braces;
import dev.panopticon.core.internal.promql.PromqlExpression.Call;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The text of a query with its tree. A change keeps all other characters, because recordings, rule
 * tests and fingerprints depend on the spelling.
 */
public record ParsedQuery(String text, PromqlExpression root) {

  /** The same limit as in rule files. Long matchers in many selectors could fill the memory. */
  static final int MAX_LENGTH = 100_000;

  /** New text for some characters of a query. */
  public record Edit(int start, int end, String text) {

    /** Returns the edit that replaces a part. */
    public static Edit replace(Span part, String text) {
      return new Edit(part.start(), part.end(), text);
    }

    /** Returns the edit that replaces what is between two parts. */
    public static Edit between(Span first, Span second, String text) {
      return new Edit(/* start= */ first.end(), /* end= */ second.start(), text);
    }

    /** Returns the edit that replaces the value of a matcher, with its quotes. */
    public static Edit replaceValue(Matcher matcher, String quoted) {
      return new Edit(matcher.valueStart(), matcher.end(), quoted);
    }
  }

  /**
   * Parses a query.
   *
   * @throws PromqlException if it is not PromQL, or too deep
   */
  public static ParsedQuery parse(String query) {
    return new ParsedQuery(query, PromqlParser.parse(query));
  }

  /** Parses a query that may be in the dialect of another engine; empty if it is not PromQL. */
  public static Optional<ParsedQuery> tryParse(String query) {
    try {
      return Optional.of(parse(query));
    } catch (PromqlException otherDialect) {
      return Optional.empty();
    }
  }

  /**
   * Returns a query whose selectors have these matchers in addition to their own.
   *
   * @throws PromqlException if the query cannot be read, or selects series without a selector
   */
  public static String addMatchers(List<LabelMatcher> matchers, String query) {
    return addMatchers(
        matchers.stream().map(LabelMatcher::toString).collect(Collectors.joining(",")), query);
  }

  /** Adds matchers that are valid PromQL, separated by commas, to each selector of a query. */
  public static String addMatchers(String added, String query) {
    return added.isEmpty() ? query : parse(query).withMatchers(selector -> added);
  }

  /** Returns the selectors, in the order of the text. */
  public List<Selector> selectors() {
    return root.selectors();
  }

  /** Returns the text of a part. */
  public String text(Span part) {
    return text.substring(part.start(), part.end());
  }

  /** Returns the text after one part and before another. */
  public String between(Span first, Span second) {
    return text.substring(first.end(), second.start());
  }

  /** Returns the text of each selector, in their order. */
  public List<String> selectorTexts() {
    return selectors().stream().map(this::text).toList();
  }

  /** Returns the query with other text for each selector. */
  public String withSelectors(Function<Selector, String> replacement) {
    return with(
        selectors().stream().map(one -> Edit.replace(one, replacement.apply(one))).toList());
  }

  /** Returns the query with the matchers that a function adds to each selector, if any. */
  public String withMatchers(Function<Selector, String> matchers) {
    List<Edit> edits = new ArrayList<>();
    int length = 0;
    for (PromqlExpression part : root.all()) {
      if (part instanceof Call call && call.name().equals("info")) {
        throw new PromqlException(
            "info() also reads series that no selector names; join them with '* on (...)"
                + " group_left (...)' instead",
            call.start());
      }
      if (part instanceof Selector selector) {
        Edit edit = addition(selector, matchers.apply(selector));
        edits.add(edit);
        length += edit.text().length();
        if (edit.start() + length > MAX_LENGTH) {
          throw new PromqlException(
              "with its matchers, it has more than %d characters".formatted(MAX_LENGTH), 0);
        }
      }
    }
    return with(edits);
  }

  private static Edit addition(Selector selector, String added) {
    Braces braces = selector.braces().orElse(null);
    if (braces == null || added.isEmpty()) {
      return new Edit(selector.end(), selector.end(), added.isEmpty() ? "" : "{" + added + "}");
    }
    List<Matcher> own = braces.matchers();
    int place = own.isEmpty() ? braces.start() + 1 : own.get(own.size() - 1).end();
    return new Edit(place, place, own.isEmpty() ? added : "," + added);
  }

  /** Returns the query without some matchers, and without the comma beside each. */
  public String without(Predicate<Matcher> isRemoved) {
    List<Edit> edits = new ArrayList<>();
    for (Selector selector : selectors()) {
      List<Matcher> all = selector.matchers();
      boolean hasKeptAny = false;
      for (int i = 0; i < all.size(); i++) {
        Matcher matcher = all.get(i);
        if (!isRemoved.test(matcher)) {
          hasKeptAny = true;
        } else if (hasKeptAny) {
          edits.add(new Edit(all.get(i - 1).end(), matcher.end(), ""));
        } else {
          int next = i + 1 < all.size() ? all.get(i + 1).start() : selector.end() - 1;
          edits.add(new Edit(matcher.start(), next, ""));
        }
      }
    }
    return with(edits);
  }

  /** Returns a selector for the series of another metric that have the same labels. */
  public String renamed(Selector selector, String metric) {
    return selector
        .metric()
        .map(own -> metric + text.substring(selector.start() + own.length(), selector.end()))
        .orElseGet(() -> metric + "{" + Matcher.join(selector.labelMatchers()) + "}");
  }

  /** Returns the query after some edits, which are in the order of the text. */
  public String with(List<Edit> edits) {
    return splice(text, 0, text.length(), edits);
  }

  /** Returns the text of a part after some edits within it, which are in the order of the text. */
  public String with(Span part, List<Edit> edits) {
    return splice(text, part.start(), part.end(), edits);
  }

  /** Returns the text of a part with other text for one thing in it. */
  public String with(Span part, Span inner, String replacement) {
    return with(part, List.of(Edit.replace(inner, replacement)));
  }

  /** Applies edits to a query that may be in another dialect, and so has no tree. */
  public static String edit(String query, List<Edit> edits) {
    return splice(query, 0, query.length(), edits);
  }

  private static String splice(String text, int start, int end, List<Edit> edits) {
    StringBuilder changed = new StringBuilder(end - start);
    int copied = start;
    for (Edit edit : edits) {
      changed.append(text, copied, edit.start()).append(edit.text());
      copied = edit.end();
    }
    return changed.append(text, copied, end).toString();
  }
}
