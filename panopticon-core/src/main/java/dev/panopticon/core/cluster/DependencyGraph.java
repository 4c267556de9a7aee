package dev.panopticon.core.cluster;

import dev.panopticon.core.rating.Rating;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The dependencies and group members of all components, by their index in the rule files. */
final class DependencyGraph {
  /** The edges along which a fault is searched for. */
  enum Edges {
    /** Those that pass on a rating that is bad enough. */
    RATINGS,
    /** All except {@code maybe} and {@code none}, whatever they pass on. */
    CERTAIN,
    /** All except {@code none}. */
    POSSIBLE
  }

  private static final Rating[] RATINGS = Rating.values();

  private final List<Component> components;
  private final Map<String, Integer> indexes = new HashMap<>();
  private final int[][] dependencies;
  private final int[][] members;

  private final GuessedCalls guessedCalls;

  /** For each component, the edges that lead to it. */
  private final List<List<Use>> uses = new ArrayList<>();

  /** An edge from a dependent, or from a group if it has no impact. */
  private record Use(int user, @Nullable Impact impact) {}

  /** For each component, a number that it shares with exactly those that are on a cycle with it. */
  private final int[] cycles;

  DependencyGraph(Collection<Component> all) {
    components = List.copyOf(all);
    components.forEach(component -> indexes.put(component.id(), indexes.size()));
    components.forEach(component -> uses.add(new ArrayList<>()));
    dependencies = new int[components.size()][];
    members = new int[components.size()][];
    for (int i = 0; i < components.size(); i++) {
      Component component = components.get(i);
      dependencies[i] =
          indexes(component, component.dependencies().stream().map(Dependency::on).toList());
      members[i] = indexes(component, component.group().map(Group::members).orElse(List.of()));
      for (int edge = 0; edge < dependencies[i].length; edge++) {
        uses.get(dependencies[i][edge])
            .add(new Use(i, component.dependencies().get(edge).impact()));
      }
      for (int member : members[i]) {
        uses.get(member).add(new Use(i, null));
      }
    }
    cycles = cycles(DependencyGraph::isPossible);
    guessedCalls = new GuessedCalls(this, components);
  }

  private int[] indexes(Component component, List<String> ids) {
    int[] found = new int[ids.size()];
    for (int i = 0; i < found.length; i++) {
      Integer index = indexes.get(ids.get(i));
      if (index == null) {
        throw new IllegalArgumentException(
            "'%s' depends on the unknown component '%s'".formatted(component.id(), ids.get(i)));
      }
      found[i] = index;
    }
    return found;
  }

  private int[] cycles(Predicate<Impact> counts) {
    boolean mayHaveCycles =
        components.stream()
            .flatMap(component -> component.dependencies().stream())
            .anyMatch(dependency -> mayCloseCycle(dependency.impact()));
    int[][] edges = new int[components.size()][];
    for (int i = 0; mayHaveCycles && i < edges.length; i++) {
      edges[i] = needed(i, counts);
    }
    return mayHaveCycles
        ? StronglyConnected.components(edges)
        : IntStream.range(0, edges.length).toArray();
  }

  private int[] needed(int index, Predicate<Impact> counts) {
    List<Dependency> edges = components.get(index).dependencies();
    return IntStream.concat(
            IntStream.range(0, edges.size())
                .filter(i -> counts.test(edges.get(i).impact()))
                .map(i -> dependencies[index][i]),
            IntStream.of(members[index]))
        .toArray();
  }

  static boolean isPossible(Impact impact) {
    return !impact.equals(Impact.none());
  }

  private static boolean mayCloseCycle(Impact impact) {
    return impact.equals(Impact.maybe()) || impact.equals(Impact.none());
  }

  /**
   * Returns the components, each after those that it needs.
   *
   * @throws IllegalArgumentException if there is a cycle without a {@code maybe} or {@code none}
   *     edge
   */
  List<Component> order() {
    int[] allCycles = cycles(impact -> true);
    Map<String, Set<String>> needs = new LinkedHashMap<>();
    for (int i = 0; i < components.size(); i++) {
      Component component = components.get(i);
      Set<String> needed = new LinkedHashSet<>();
      for (Dependency dependency : component.dependencies()) {
        int other = index(dependency.on());
        if (other == i || allCycles[other] != allCycles[i] || !mayCloseCycle(dependency.impact())) {
          needed.add(dependency.on());
        }
      }
      component.group().ifPresent(group -> needed.addAll(group.members()));
      needs.put(component.id(), needed);
    }
    List<List<String>> forbidden = Cycles.find(needs);
    if (!forbidden.isEmpty()) {
      throw new IllegalArgumentException(
          "components must not depend on each other in a cycle, was "
              + String.join(" -> ", forbidden.get(0)));
    }
    return Cycles.order(needs).stream().map(id -> components.get(index(id))).toList();
  }

  int index(String id) {
    return Objects.requireNonNull(indexes.get(id), id);
  }

  /** Returns whether each of two components can explain a symptom of the other. */
  boolean areOnCycle(String one, String other) {
    return cycles[index(one)] == cycles[index(other)];
  }

  GuessedCalls guessedCalls() {
    return guessedCalls;
  }

  /** Returns the components that list one as a dependency with such an impact. */
  IntStream dependents(int index, Predicate<Impact> counts) {
    return uses.get(index).stream()
        .filter(use -> use.impact != null && counts.test(use.impact))
        .mapToInt(Use::user);
  }

  /** Returns the ids of all components that the selected ones depend on, directly or indirectly. */
  Set<String> neededBy(Predicate<Component> selected) {
    int[] starts =
        IntStream.range(0, components.size())
            .filter(i -> selected.test(components.get(i)))
            .toArray();
    return neededBy(starts).stream()
        .mapToObj(i -> components.get(i).id())
        .collect(Collectors.toSet());
  }

  BitSet neededBy(int... starts) {
    return reachable(i -> needed(i, DependencyGraph::isPossible), starts);
  }

  /** Returns all components that depend on one, directly or indirectly. */
  BitSet needing(int index) {
    return reachable(
        i ->
            uses.get(i).stream()
                .filter(use -> use.impact == null || isPossible(use.impact))
                .mapToInt(Use::user)
                .toArray(),
        index);
  }

  private static BitSet reachable(IntFunction<int[]> edges, int... starts) {
    Deque<Integer> open = new ArrayDeque<>(IntStream.of(starts).boxed().toList());
    BitSet found = new BitSet();
    while (!open.isEmpty()) {
      for (int other : edges.apply(open.poll())) {
        if (!found.get(other)) {
          found.set(other);
          open.add(other);
        }
      }
    }
    return found;
  }

  /**
   * Returns the components that some ratings would make unhealthy by themselves, including their
   * own. A group passes on its own rating, which cannot be attributed to a single member.
   */
  BitSet reachedBy(Map<String, Rating> origins, IntFunction<Rating> groups) {
    Rating[] worst = new Rating[components.size()];
    Arrays.fill(worst, Rating.HEALTHY);
    origins.forEach((id, rating) -> worst[index(id)] = rating);
    Deque<Integer> open = new ArrayDeque<>(origins.keySet().stream().map(this::index).toList());
    open.removeIf(index -> worst[index].isHealthy());
    BitSet reached = new BitSet();
    while (!open.isEmpty()) {
      int next = open.poll();
      reached.set(next);
      for (Use use : uses.get(next)) {
        Rating passed =
            use.impact == null ? groups.apply(use.user) : use.impact.passes(worst[next]);
        if (passed.isWorseThan(worst[use.user])) {
          worst[use.user] = passed;
          open.add(use.user);
        }
      }
    }
    return reached;
  }

  /** Searches the graph for the faults that can explain another one. Not thread-safe. */
  final class Search {
    private final Function<String, Rating> groups;
    private final BitSet troubled;

    /** The mildest sufficient rating of each component that the current search has reached. */
    private final @Nullable Rating[] sufficient = new Rating[components.size()];

    private final int[] reached = new int[components.size()];
    private int reachedCount;

    /** A component is added at most once for each rating. */
    private final int[] open = new int[components.size() * RATINGS.length];

    private int openCount;

    /**
     * Prepares searches.
     *
     * @param groups returns the rating that a group gets from its members
     * @param troubled the components that have a fault; only these are returned
     */
    Search(Function<String, Rating> groups, BitSet troubled) {
      this.groups = groups;
      this.troubled = troubled;
    }

    /**
     * Returns the troubled components that a component depends on, each with the mildest rating
     * that would explain a fault of the given rating.
     */
    Map<Integer, Rating> from(int start, Rating rating, Edges edges) {
      reach(start, rating);
      while (openCount > 0) {
        visit(open[--openCount], edges);
      }
      Map<Integer, Rating> found = new HashMap<>();
      for (int i = 0; i < reachedCount; i++) {
        int index = reached[i];
        if (index != start && troubled.get(index)) {
          found.put(index, Objects.requireNonNull(sufficient[index]));
        }
        sufficient[index] = null;
      }
      reachedCount = 0;
      return found;
    }

    private void visit(int index, Edges edges) {
      Rating needed = Objects.requireNonNull(sufficient[index]);
      Component component = components.get(index);
      for (int i = 0; i < dependencies[index].length; i++) {
        Impact impact = component.dependencies().get(i).impact();
        for (Rating rating : RATINGS) {
          if (!needed.isWorseThan(impact.passes(rating))
              || (rating == needed && isFollowed(impact, edges))) {
            reach(dependencies[index][i], rating);
            break;
          }
        }
      }
      // The rating of a group cannot be attributed to one member, so any fault of a member counts.
      if (members[index].length > 0 && !needed.isWorseThan(groups.apply(component.id()))) {
        for (int member : members[index]) {
          reach(member, Rating.WARNING);
        }
      }
    }

    private boolean isFollowed(Impact impact, Edges edges) {
      return switch (edges) {
        case RATINGS -> false;
        case CERTAIN -> !mayCloseCycle(impact);
        case POSSIBLE -> isPossible(impact);
      };
    }

    private void reach(int index, Rating rating) {
      Rating before = sufficient[index];
      if (before == null) {
        reached[reachedCount++] = index;
      }
      if (before == null || before.isWorseThan(rating)) {
        sufficient[index] = rating;
        open[openCount++] = index;
      }
    }
  }
}
