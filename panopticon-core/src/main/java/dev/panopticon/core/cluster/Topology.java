package dev.panopticon.core.cluster;

import dev.panopticon.core.evidence.Position;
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
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Answers who may need whom, whether that is known or guessed. Sets of components are sets of their
 * indexes in the rule files. Thread-safe.
 *
 * <p>Besides the dependencies and group members that components list, there are the calls that a
 * stack guesses between its services. Each counts as a {@code maybe} dependency of the caller.
 * Because nearly every service may call every other one, chains of such guesses would connect
 * everything, and undo what the rules do say. Therefore:
 *
 * <ul>
 *   <li>No call is guessed in place of a listed dependency, or against one.
 *   <li>A guessed call can only be the first step of a path.
 *   <li>Such a path does not lead to another stack, or to what the caller rules out with {@code
 *       none}.
 * </ul>
 */
final class Topology {
  /** The edges along which a fault is searched for. */
  enum Edges {
    /** Those that pass on a rating that is bad enough. */
    RATINGS,
    /** All except {@code maybe} and {@code none}, whatever they pass on. */
    CERTAIN,
    /** All except {@code none}, including guessed calls. */
    POSSIBLE
  }

  private static final Rating[] RATINGS = Rating.values();

  private final List<Component> components;
  private final Map<String, Integer> indexes = new HashMap<>();
  private final int[][] dependencies;
  private final int[][] members;

  /** The dependencies except those with the impact {@code none}. */
  private final int[][] possible;

  /** The components that stand at the same position, whatever their proxies are. */
  private final Map<Position, BitSet> peers = new HashMap<>();

  /** These grow with the square of the services, so they are only computed when they are read. */
  private final Map<Integer, Reach> reaches = new ConcurrentHashMap<>();

  /**
   * The surroundings of one component.
   *
   * @param used what it may use directly
   * @param users what may use it directly
   * @param guessed what its guessed calls lead to
   * @param needed all that it may need, directly or indirectly
   * @param dependents all from which listed dependencies lead to it
   */
  private record Reach(
      BitSet used, BitSet users, BitSet guessed, BitSet needed, BitSet dependents) {}

  /** For each component, the edges that lead to it. */
  private final List<List<Use>> uses = new ArrayList<>();

  /** An edge from a dependent, or from a group if it has no impact. */
  private record Use(int user, @Nullable Impact impact) {}

  /** For each component, a number that it shares with exactly those that are on a cycle with it. */
  private final int[] cycles;

  Topology(Collection<Component> all) {
    components = List.copyOf(all);
    components.forEach(component -> indexes.put(component.id(), indexes.size()));
    components.forEach(component -> uses.add(new ArrayList<>()));
    dependencies = new int[components.size()][];
    members = new int[components.size()][];
    possible = new int[components.size()][];
    for (int i = 0; i < components.size(); i++) {
      Component component = components.get(i);
      dependencies[i] =
          indexes(component, component.dependencies().stream().map(Dependency::on).toList());
      possible[i] = dependencies(i, Topology::isPossible).toArray();
      members[i] = indexes(component, component.group().map(Group::members).orElse(List.of()));
      for (int edge = 0; edge < dependencies[i].length; edge++) {
        uses.get(dependencies[i][edge])
            .add(new Use(i, component.dependencies().get(edge).impact()));
      }
      for (int member : members[i]) {
        uses.get(member).add(new Use(i, null));
      }
      Position own = component.position();
      Position shared =
          new Position(
              own.stacks(),
              own.kind(),
              own.distance(),
              own.guessesCalls(),
              own.takesCalls(),
              Set.of(),
              List.of());
      peers.computeIfAbsent(shared, key -> new BitSet()).set(i);
    }
    cycles = cycles(Topology::isPossible);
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
    return IntStream.concat(dependencies(index, counts), IntStream.of(members[index])).toArray();
  }

  private IntStream dependencies(int index, Predicate<Impact> counts) {
    List<Dependency> edges = components.get(index).dependencies();
    return IntStream.range(0, edges.size())
        .filter(i -> counts.test(edges.get(i).impact()))
        .map(i -> dependencies[index][i]);
  }

  private static boolean isPossible(Impact impact) {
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

  int index(Component component) {
    return index(component.id());
  }

  Stream<Component> components(BitSet set) {
    return set.stream().mapToObj(components::get);
  }

  /** Returns whether each of two components may need the other. */
  boolean areOnCycle(String one, String other) {
    int first = index(one);
    int second = index(other);
    return cycles[first] == cycles[second]
        || (guessesCalls(first)
            && guessesCalls(second)
            && reachOf(first).needed.get(second)
            && reachOf(second).needed.get(first));
  }

  /** Returns whether a component may need another directly. */
  boolean mayUse(Component user, Component used) {
    return reachOf(index(user)).used.get(index(used));
  }

  /** Returns whether a component may need another, directly or indirectly. */
  boolean mayNeed(Component user, Component used) {
    return reachOf(index(user)).needed.get(index(used));
  }

  /**
   * Returns whether nothing but their guessed distances from users speaks against a call from one
   * service to another.
   */
  boolean couldCall(Component caller, Component callee) {
    return mayUse(caller, callee)
        || (caller.position().guessesCalls()
            && callee.position().takesCalls()
            && listed(caller, callee).isEmpty()
            && !isListedAsNeeding(callee, caller));
  }

  /**
   * Returns whether listed dependencies lead from one component to another, without a guessed call.
   */
  boolean isListedAsNeeding(Component user, Component used) {
    return reachOf(index(used)).dependents.get(index(user));
  }

  /**
   * Returns the impact of a direct dependency: {@code maybe} for a guess, and {@code none} if there
   * is no dependency.
   */
  Impact impact(Component user, Component used) {
    return listed(user, used).orElseGet(() -> mayUse(user, used) ? Impact.maybe() : Impact.none());
  }

  /** Returns a new set of all that a component may use directly. */
  BitSet usedBy(Component user) {
    return (BitSet) reachOf(index(user)).used.clone();
  }

  /** Returns a new set of all that may use a component directly. */
  BitSet usersOf(Component used) {
    return (BitSet) reachOf(index(used)).users.clone();
  }

  /** Returns a new set of all others that a component may need, directly or indirectly. */
  BitSet neededBy(Component user) {
    return (BitSet) reachOf(index(user)).needed.clone();
  }

  /**
   * Returns the last guess on each path from one component to another, as the ids of the users by
   * the id of what they may use. With {@code none} for all of them, no path is left.
   */
  Map<String, Set<String>> lastGuesses(Component from, Component to) {
    BitSet certain = reachable(i -> users(i, impact -> !mayCloseCycle(impact)), index(to));
    certain.set(index(to));
    BitSet before =
        reachable(i -> certain.get(i) ? new int[0] : needed(i, Topology::isPossible), index(from));
    before.set(index(from));
    before.andNot(certain);
    Map<String, Set<String>> guesses = new TreeMap<>();
    for (Component user : components(before).toList()) {
      user.dependencies().stream()
          .filter(edge -> isPossible(edge.impact()) && certain.get(index(edge.on())))
          .forEach(
              edge -> guesses.computeIfAbsent(edge.on(), id -> new TreeSet<>()).add(user.id()));
    }
    if (guesses.isEmpty() || reachOf(index(from)).guessed.get(index(to))) {
      guesses.computeIfAbsent(to.id(), id -> new TreeSet<>()).add(from.id());
    }
    return guesses;
  }

  private static Optional<Impact> listed(Component user, Component used) {
    return user.dependencies().stream()
        .filter(edge -> edge.on().equals(used.id()))
        .map(Dependency::impact)
        .findFirst();
  }

  private boolean guessesCalls(int index) {
    return components.get(index).position().guessesCalls();
  }

  private Reach reachOf(int index) {
    return reaches.computeIfAbsent(index, this::findReach);
  }

  private Reach findReach(int index) {
    Position own = components.get(index).position();
    BitSet needed = reachable(i -> needed(i, Topology::isPossible), index);
    BitSet dependents = reachable(i -> users(i, Topology::isPossible), index);

    BitSet users = at(other -> other.mayCall(own));
    users.clear(index);
    users.andNot(needed);
    for (Use use : uses.get(index)) {
      if (use.impact != null) {
        users.set(use.user, isPossible(use.impact));
      }
    }

    BitSet used = at(own::mayCall);
    used.clear(index);
    used.andNot(dependents);
    IntStream.of(dependencies[index]).forEach(used::clear);
    BitSet guessed = behindCalls(index, used);
    IntStream.of(possible[index]).forEach(used::set);

    needed.or(guessed);
    needed.clear(index);
    return new Reach(used, users, guessed, needed, dependents);
  }

  /** Returns the guessed callees of a component, with the dependencies that they list. */
  private BitSet behindCalls(int caller, BitSet callees) {
    List<String> stacks = components.get(caller).stacks();
    BitSet allowed =
        at(other -> other.stacks().isEmpty() || Position.overlap(stacks, other.stacks()));
    dependencies(caller, Impact.none()::equals).forEach(allowed::clear);
    BitSet found =
        reachable(i -> allowed.get(i) ? possible[i] : new int[0], callees.stream().toArray());
    found.and(allowed);
    found.or(callees);
    return found;
  }

  private BitSet at(Predicate<Position> where) {
    BitSet found = new BitSet();
    peers.keySet().stream().filter(where).map(peers::get).forEach(found::or);
    return found;
  }

  /** Returns the groups of a component, and those that list it with such an impact. */
  private int[] users(int index, Predicate<Impact> counts) {
    return uses.get(index).stream()
        .filter(use -> use.impact == null || counts.test(use.impact))
        .mapToInt(Use::user)
        .toArray();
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
     */
    Search(Function<String, Rating> groups) {
      this.groups = groups;
    }

    /**
     * Returns those of the troubled components that a component depends on, each with the mildest
     * rating that would explain a fault of the given rating.
     */
    Map<Integer, Rating> from(int start, Rating rating, Edges edges, BitSet troubled) {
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
      if (edges == Edges.POSSIBLE && guessesCalls(start)) {
        BitSet guessed = (BitSet) troubled.clone();
        guessed.and(reachOf(start).guessed);
        guessed.stream().forEach(index -> found.putIfAbsent(index, rating));
      }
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
