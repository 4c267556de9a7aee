package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.ParsedQuery.Edit;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.PromqlLexer;
import dev.panopticon.core.internal.promql.PromqlLexer.Token;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.sample.Query;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.internal.promql.LabelSet;
import dev.panopticon.rules.internal.schema.Level;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Adapts the queries of packs to a cluster's {@code host-label}. They aggregate and join by {@code
 * instance}, which would drop that label and merge machines that have the same instance.
 *
 * <p>A check whose selectors take a label from a parameter, as in <code>job="${job}"</code>, is
 * written for any cluster and is always adapted. Any other check may rely on the labels of one
 * site, so it is only adapted if its samples would have no host.
 */
record HostGroupings(MappingReader check, Context context) {
  static final String INSTANCE = "instance";

  /** Returns a query as the cluster needs it. Those of the cluster file stay as they are. */
  Query adapt(Query query, Scalar written) {
    String label = context.hostLabel();
    if (label.equals(INSTANCE) || !context.isInPack(written.place()) || addsLabel(query, label)) {
      return query;
    }
    return isForAnyCluster() || losesHost(query) ? keep(label, query) : query;
  }

  private boolean isForAnyCluster() {
    return Stream.concat(Level.OF_SOURCES.stream(), Stream.of("targets"))
        .flatMap(key -> check.node(key).stream())
        .flatMap(Node::scalars)
        .anyMatch(query -> query.text().contains("\"${"));
  }

  private boolean losesHost(Query query) {
    boolean votesByHost =
        check
            .node("by")
            .map(by -> by.scalars().anyMatch(one -> one.text().equals("host")))
            .orElse(true);
    return votesByHost
        && QueryFacts.of(query.text())
            .tree()
            .filter(whole -> !LabelSet.of(whole).has(context.hostLabel()))
            .isPresent();
  }

  /**
   * Returns whether a query takes the label from other series, so that not all of its series have
   * it.
   */
  private static boolean addsLabel(Query query, String label) {
    return QueryFacts.of(query.text()).tree().stream()
        .flatMap(whole -> whole.all().stream())
        .anyMatch(part -> addsLabel(part, label));
  }

  private static boolean addsLabel(PromqlExpression part, String label) {
    if (part instanceof PromqlExpression.Call call && call.name().equals("label_replace")) {
      List<String> texts =
          call.operands().stream()
              .filter(PromqlExpression.Text.class::isInstance)
              .map(text -> ((PromqlExpression.Text) text).value())
              .toList();
      return texts.size() > 1 && texts.get(0).equals(label) && texts.get(1).startsWith("$");
    }
    return part instanceof PromqlExpression.Binary join
        && join.matching().stream().skip(1).anyMatch(group -> group.labels().contains(label));
  }

  /**
   * Returns the labels of {@code join-on} as a cluster needs them. A pack that joins on {@code
   * instance} assumes that no two machines have the same one. That need not hold for another host
   * label, or if {@code by} is overridden, so the labels of the voters are added. If the whole
   * cluster is one voter, the host label is added.
   */
  List<String> joinOn(List<String> joinOn, List<String> by) {
    String hostLabel = context.hostLabel();
    if (!joinOn.contains(INSTANCE)
        || !context.isInPack(check.keyPlace("join-on"))
        || !isForAnyCluster()) {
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
    List<Edit> edits = new ArrayList<>();
    int close = 0;
    for (int i = tokens.size() - 1; i >= 0; i--) {
      Token token = tokens.get(i);
      if (token.is(")")) {
        close = i;
      } else if ((token.isWord("by") || token.isWord("on")) && close > i) {
        List<String> labels = tokens.subList(i + 1, close).stream().map(Token::value).toList();
        if (labels.contains(INSTANCE) && !labels.contains(hostLabel)) {
          edits.add(0, Edit.replace(tokens.get(close), ", " + label + ")"));
        }
      }
    }
    return Query.of(ParsedQuery.edit(query.text(), edits));
  }
}
