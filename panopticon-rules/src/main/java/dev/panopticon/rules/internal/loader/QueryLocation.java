package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.internal.promql.PromqlLexer;
import dev.panopticon.core.internal.promql.PromqlLexer.Kind;
import dev.panopticon.core.internal.promql.PromqlLexer.Token;
import dev.panopticon.core.sample.Query;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.problem.Place;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A query of a check and its place in a file.
 *
 * @param query the query, with the values of its parameters
 * @param input the input of the check that it provides; several queries for one input are
 *     alternatives
 * @param isFirst whether it belongs to the check's first input, whose series determine the voters
 * @param place its position in the file
 */
public record QueryLocation(Query query, Input input, boolean isFirst, Place place) {
  /** Returns the queries of a check, alternatives included, in their order. */
  public static List<QueryLocation> of(LoadedCheck check) {
    if (check.isRequestCheck()) {
      return ofRequestCheck(check);
    }
    List<Node> inputs = new ArrayList<>();
    check.map().get("query").ifPresent(inputs::add);
    check.map().section("queries").forEach(named -> inputs.add(named.value()));
    List<QueryLocation> locations = new ArrayList<>();
    List<Input> known = check.check().question().inputs();
    for (int i = 0; i < Math.min(inputs.size(), known.size()); i++) {
      List<Node> written = inputs.get(i).items();
      List<Query> queries = known.get(i).alternatives();
      for (int j = 0; j < Math.min(written.size(), queries.size()); j++) {
        locations.add(
            new QueryLocation(queries.get(j), known.get(i), i == 0, written.get(j).place()));
      }
    }
    return locations;
  }

  /** A query is written in the key of its name, or else it follows from the counter. */
  private static List<QueryLocation> ofRequestCheck(LoadedCheck check) {
    Mapping keys = check.map();
    Node counter =
        RequestReader.COUNTERS.stream().flatMap(key -> keys.get(key).stream()).toList().get(0);
    List<QueryLocation> locations = new ArrayList<>();
    for (Input input : check.check().question().inputs()) {
      Place place = keys.get(input.name()).orElse(counter).place();
      boolean isFirst = locations.isEmpty();
      input
          .alternatives()
          .forEach(one -> locations.add(new QueryLocation(one, input, isFirst, place)));
    }
    return locations;
  }

  /** Returns the metric name if the query is a plain selector, and otherwise the empty string. */
  public String metric() {
    List<Token> tokens = selectorTokens();
    if (tokens.isEmpty()) {
      return "";
    }
    return tokens.get(0).is("{") ? name(tokens.get(1)) : tokens.get(0).text();
  }

  private static String name(Token token) {
    String text = token.text();
    return token.kind() == Kind.STRING ? text.substring(1, text.length() - 1) : text;
  }

  /**
   * Returns the labels that the selector matches with {@code =} or {@code =~}, in order, each with
   * its value or pattern as it is written. The map is empty if {@link #metric()} is empty.
   */
  public Map<String, String> wanted() {
    Map<String, String> wanted = new LinkedHashMap<>();
    List<Token> tokens = selectorTokens();
    for (int i = 2; i + 2 < tokens.size(); i++) {
      Token operator = tokens.get(i + 1);
      Token value = tokens.get(i + 2);
      if ((tokens.get(i).kind() == Kind.WORD || tokens.get(i).kind() == Kind.STRING)
          && (operator.is("=") || operator.is("=~"))
          && value.kind() == Kind.STRING) {
        wanted.put(name(tokens.get(i)), name(value));
      }
    }
    return wanted;
  }

  /**
   * Returns the tokens of a name with optional braces, or an empty list for any other query. The
   * parser is not used, because VictoriaMetrics also allows {@code or} between matchers.
   */
  private List<Token> selectorTokens() {
    List<Token> tokens =
        PromqlLexer.lenientTokens(query.text()).stream()
            .filter(token -> !token.text().isBlank())
            .toList();
    int last = tokens.size() - 1;
    boolean isQuoted =
        last >= 2
            && tokens.get(0).is("{")
            && tokens.get(1).kind() == Kind.STRING
            && !tokens.get(2).isMatchOperator();
    boolean isSelector =
        last >= 0
            && (isQuoted || tokens.get(0).kind() == Kind.WORD)
            && (last == 0
                || ((isQuoted || tokens.get(1).is("{"))
                    && tokens.get(last).is("}")
                    && tokens.subList(1, last).stream().noneMatch(token -> token.is("}"))));
    return isSelector ? tokens : List.of();
  }
}
