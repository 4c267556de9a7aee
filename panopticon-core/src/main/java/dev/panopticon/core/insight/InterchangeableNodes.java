package dev.panopticon.core.insight;

import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.Measure;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.insight.NodeVotes.Part;
import dev.panopticon.core.rating.Vote;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Groups the nodes that play the same part in all checks. The effect of losing some nodes then
 * depends only on how many of each group are lost, which spares the search most combinations.
 *
 * <p>Every vote and sample is turned into a {@link Fact}: a statement with fields for the names of
 * nodes. For example, {@code up{instance="a:9100"} 1} and {@code up{instance="b:9100"} 1} are both
 * the statement {@code up{instance="_:9100"} 1}, once about a and once about b. Two nodes are
 * interchangeable if swapping their names turns the facts of one into those of the other. A label
 * that a condition reads keeps its value, because the condition may treat nodes differently.
 */
final class InterchangeableNodes {
  private static final int SELF = -1;
  private static final Pattern BETWEEN_WORDS = Pattern.compile("\\W+");
  private static final long ODD_FACTOR = 0x9E3779B97F4A7C15L;

  private final NodeLoss loss;
  private final List<Node> nodes;

  /** Numbers the statements. Most mention only one node, so all nodes share that fact. */
  private final Map<Object, Fact> statements = new HashMap<>();

  /**
   * A fact about a check, as one node sees it.
   *
   * @param statement the number of the statement, in which the names of nodes are fields
   * @param mentioned the index of the node in each field; {@link #SELF} for the node that has the
   *     fact
   */
  private record Fact(int statement, List<Integer> mentioned) {
    Fact replace(int node, int by) {
      return mentioned.contains(node)
          ? new Fact(statement, mentioned.stream().map(one -> one == node ? by : one).toList())
          : this;
    }
  }

  /** The facts that mention a node. Both hashes are sums, so that their order does not matter. */
  private static final class Node {
    private final int index;
    private final List<Fact> facts = new ArrayList<>();
    private long statementsHash;
    private long factsHash;
    private boolean mentionsOthers;

    /** The names of the nodes in its group, if it is the first of them. */
    private final List<String> members = new ArrayList<>();

    Node(int index) {
      this.index = index;
    }

    void add(Fact fact) {
      facts.add(fact);
      long hash = mix(fact.statement());
      statementsHash += hash;
      for (int i = 0; i < fact.mentioned().size(); i++) {
        hash = mix(hash + fact.mentioned().get(i));
        mentionsOthers |= fact.mentioned().get(i) != SELF;
      }
      factsHash += hash;
    }

    private static long mix(long number) {
      long product = (number + 1) * ODD_FACTOR;
      return product ^ product >>> Integer.SIZE;
    }

    boolean isInterchangeable(Node other) {
      return statementsHash == other.statementsHash
          && (facts.equals(other.facts) || hasSameFacts(other));
    }

    private boolean hasSameFacts(Node other) {
      Map<Fact, Integer> balance = new HashMap<>();
      facts.forEach(fact -> balance.merge(fact.replace(other.index, index), 1, Integer::sum));
      other.facts.forEach(fact -> balance.merge(fact, -1, Integer::sum));
      return balance.values().stream().allMatch(count -> count == 0);
    }
  }

  private InterchangeableNodes(NodeLossRatings model) {
    this.loss = model.loss();
    this.nodes = IntStream.range(0, loss.places().nodes().size()).mapToObj(Node::new).toList();
    for (CheckWithoutNodes check : model.checks()) {
      check.fixedVotes().ifPresentOrElse(this::addVotes, () -> addSamples(check));
    }
  }

  /** Returns the groups of nodes, each sorted by name. */
  static List<List<String>> of(NodeLossRatings model) {
    return new InterchangeableNodes(model).groups();
  }

  /** Adds the votes of a check. A voter's name matters only if its vote has several parts. */
  private void addVotes(NodeVotes votes) {
    Map<Vote, Fact> whole = new EnumMap<>(Vote.class);
    for (Vote vote : Vote.values()) {
      whole.put(vote, fact(List.of(votes, vote)));
    }
    for (List<Part> parts : votes.voters()) {
      if (parts.size() == 1) {
        addToNodes(Objects.requireNonNull(whole.get(parts.get(0).vote())), parts.get(0).nodes());
      } else {
        parts.forEach(part ->
            addStatement(List.of(votes, part.vote()), part.nodes(), Voters.identity(part.voter())));
      }
    }
  }

  /** Adds the samples of a check that must be evaluated again for each loss. */
  private void addSamples(CheckWithoutNodes check) {
    check
        .check()
        .voters()
        .names()
        .forEach(name -> addStatement(check, List.of(), Voters.identity(name)));
    for (int i = 0; i < check.counted().size(); i++) {
      Fact counted = fact(List.of(check, i));
      check.counted().get(i).stream().forEach(node -> nodes.get(node).add(counted));
    }
    Set<String> read = readLabels(check.check());
    for (Query query : check.check().queries()) {
      if (loss.snapshot().answer(query) instanceof Answer.Samples answer) {
        answer.missing().forEach(series -> addSeries(query, series));
      }
      for (Sample sample : loss.samples(query)) {
        long time = query.isTimed() ? sample.epochMillis() : Sample.NO_TIME;
        addSeries(
            List.of(query, sample.value(), time, sample.labels().only(read)), sample.labels());
      }
    }
  }

  /** Returns the labels that conditions may read: every word of a condition that uses labels. */
  private Set<String> readLabels(Check check) {
    Bands bands = check.bands();
    Stream<String> conditions =
        Stream.of(bands.valid(), Optional.of(bands.healthy()), bands.warning(), check.idle())
            .flatMap(Optional::stream)
            .map(Condition::text);
    return Stream.concat(conditions, check.question().value().map(Measure::text).stream())
        .filter(text -> text.contains("labels"))
        .flatMap(BETWEEN_WORDS::splitAsStream)
        .map(word -> word.equals("host") ? loss.sampleNodes().hostLabel() : word)
        .collect(Collectors.toSet());
  }

  private void addSeries(Object fixedPart, Labels series) {
    List<Object> fixed = new ArrayList<>(List.of(fixedPart));
    List<String> values = new ArrayList<>();
    series.forEach((name, value) -> {
      fixed.add(name);
      values.add(value);
    });
    addStatement(fixed, List.of(), values);
  }

  /** Adds a fact about some nodes. Each text that starts with the name of a node adds a field. */
  private void addStatement(Object fixed, List<Integer> about, List<String> texts) {
    List<Object> statement = new ArrayList<>(List.of(fixed));
    List<Integer> mentioned = new ArrayList<>(about);
    for (String text : texts) {
      String name = loss.machines().machine(Voters.host(text));
      if (loss.places().contains(name)) {
        mentioned.add(loss.places().place(name));
        statement.add(List.of(text.substring(name.length())));
      } else {
        statement.add(text);
      }
    }
    addToNodes(fact(statement), mentioned);
  }

  private void addToNodes(Fact ofOneNode, List<Integer> mentioned) {
    if (mentioned.size() == 1) {
      nodes.get(mentioned.get(0)).add(ofOneNode);
    } else {
      Fact fact = new Fact(ofOneNode.statement(), mentioned);
      Set.copyOf(mentioned).forEach(node -> nodes.get(node).add(fact.replace(node, SELF)));
    }
  }

  private Fact fact(Object statement) {
    return statements.computeIfAbsent(statement, key -> new Fact(statements.size(), List.of(SELF)));
  }

  /**
   * Finds the group of each node by the hash of its facts. Nodes that mention each other, such as
   * two peers, have different hashes and are compared directly.
   */
  private List<List<String>> groups() {
    List<List<String>> groups = new ArrayList<>();
    Map<Long, Node> byFacts = new HashMap<>();
    for (Node node : nodes) {
      Node first = byFacts.get(node.factsHash);
      if (first == null || !first.isInterchangeable(node)) {
        first = node.mentionsOthers ? firstOfGroup(node) : node;
      }
      if (first.members.isEmpty()) {
        byFacts.put(node.factsHash, node);
        groups.add(node.members);
      }
      first.members.add(loss.places().nodes().get(node.index));
    }
    return groups.stream().map(List::copyOf).toList();
  }

  /** Returns the first node of its group among those that it mentions, or else the node itself. */
  private Node firstOfGroup(Node node) {
    return node.facts.stream()
        .flatMap(fact -> fact.mentioned().stream())
        .filter(other -> other != SELF)
        .distinct()
        .map(nodes::get)
        .filter(other -> !other.members.isEmpty() && other.isInterchangeable(node))
        .findFirst()
        .orElse(node);
  }
}
