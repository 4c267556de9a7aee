package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.promql.PromqlLexer;
import dev.panopticon.core.promql.PromqlLexer.Token;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.text.Names;
import dev.panopticon.rules.internal.loader.source.Packs;
import dev.panopticon.rules.problem.Place;
import java.util.List;
import java.util.stream.Stream;

/**
 * Adapts the queries of shipped packs to a cluster's {@code host-label}. They aggregate and join by
 * {@code instance}, which would drop that label and merge machines that have the same instance.
 */
final class HostGroupings {
  static final String INSTANCE = "instance";

  private HostGroupings() {}

  /**
   * Returns a query as a cluster needs it. A query of a pack that reads hours shows a trend, so a
   * slow store may answer it late. Those that users have written stay as they are.
   */
  static Query adapt(Query query, Place place, String hostLabel) {
    if (!Packs.contain(place)) {
      return query;
    }
    return hostLabel.equals(INSTANCE) ? query : keep(hostLabel, query);
  }

  /**
   * Returns the labels of {@code join-on} as a cluster needs them. A pack that joins on {@code
   * instance} assumes that no two machines have the same one. That need not hold for another host
   * label, or if {@code by} is overridden, so the labels of the voters are added. If the whole
   * cluster is one voter, the host label is added.
   */
  static List<String> adapt(List<String> joinOn, List<String> by, Place place, String hostLabel) {
    if (!joinOn.contains(INSTANCE) || !Packs.contain(place)) {
      return joinOn;
    }
    Stream<String> more =
        by.isEmpty()
            ? Stream.of(hostLabel)
            : by.stream().map(label -> label.equals("host") ? hostLabel : label);
    return Stream.concat(joinOn.stream(), more).distinct().toList();
  }

  /**
   * Returns a query in which each {@code by} and {@code on} with the instance has the label too.
   */
  static Query keep(String hostLabel, Query query) {
    String label = Names.label(hostLabel);
    List<Token> tokens = PromqlLexer.lenientTokens(query.text());
    StringBuilder text = new StringBuilder(query.text());
    int close = 0;
    for (int i = tokens.size() - 1; i >= 0; i--) {
      Token token = tokens.get(i);
      if (token.is(")")) {
        close = i;
      } else if ((token.isWord("by") || token.isWord("on")) && close > i) {
        List<String> labels = tokens.subList(i + 1, close).stream().map(Token::text).toList();
        if (labels.contains(INSTANCE) && !labels.contains(label)) {
          text.insert(tokens.get(close).start(), ", " + label);
        }
      }
    }
    return Query.of(text.toString());
  }
}
