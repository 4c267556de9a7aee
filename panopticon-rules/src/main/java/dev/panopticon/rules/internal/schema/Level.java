package dev.panopticon.rules.internal.schema;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * A kind of map in the file format, such as a check or a component, with the keys that it accepts.
 */
public enum Level {
  // A map comes after those that its keys contain.

  /** The exporter that a component or check requires. */
  NEEDS("needs", SharedKeys.ofNeeds()),

  /** The description of a pack's system for {@code panopticon init}. */
  INIT("init", ComponentKeys.ofInit()),

  /** The queries that show what changed in a component. */
  CHANGES("changes", ComponentKeys.ofChanges()),

  /** A possible reason for the faults of a component. */
  REASON("a reason", ComponentKeys.ofReason()),

  /** A combination that is written as two rungs. */
  LADDER("a combination", SharedKeys.ofLadder()),

  /** A combination that is written as one exact number. */
  EXACT("an exact number of votes", SharedKeys.ofExact()),

  /** A number of voters that varies. */
  VOTERS("a number of voters", SharedKeys.ofVoters()),

  /** The declaration of a parameter. */
  PARAMETER("a parameter", ClusterKeys.ofParameter()),

  /** A role: a dependency whose target is chosen by the cluster file. */
  ROLE("a role", ComponentKeys.ofRole()),

  /** The query that finds the members of a family. */
  EACH("a search for members", FamilyKeys.ofEach()),

  /** The query that finds the calls between components. */
  CALLS("a search for calls", FamilyKeys.ofCalls()),

  /** A file that a cluster includes. */
  INCLUDE("an include", ClusterKeys.ofInclude()),

  /** One of the names that the counter of a request check may have. */
  COUNTER("a counter", RequestKeys.ofCounter()),

  /** A check. */
  CHECK("a check", CheckKeys.all()),
  /** What a proxy measures of each backend. */
  BACKENDS("backends", ComponentKeys.ofBackends()),

  /** A component: a file, or a part of a cluster file. */
  COMPONENT("a component", ComponentKeys.all()),

  /** The entry of a fleet for one of its clusters. */
  MEMBER("a cluster of a fleet", ClusterKeys.ofMember()),

  /** A cluster file. */
  CLUSTER("a cluster file", ClusterKeys.all()),

  /** One instant of a test. */
  STEP("a step", TestKeys.ofStep()),

  /** A test. */
  TEST("a test", TestKeys.ofTest()),

  /** A file of tests. */
  TESTS("a file of tests", TestKeys.all());

  /** The keys that say what a check reads. It needs one of them. */
  public static final List<String> OF_SOURCES =
      List.of("query", "queries", "requests", "durations", "steady");

  /** The keys of a check with queries and conditions, which a request check cannot have. */
  public static final List<String> OF_FORMULAS =
      List.of(
          "query",
          "queries",
          "join-on",
          "split-by",
          "fold",
          "absent",
          "counts-nodes",
          "max-age",
          "value",
          "valid",
          "expect",
          "idle",
          "listed-by",
          "hover",
          "undercount",
          "witness",
          "means");

  /** The keys that only a request check can have, besides its counter. */
  public static final List<String> OF_COUNTERS =
      List.of(
          "failed",
          "relabel",
          "window",
          "targets",
          "retried",
          "unless",
          "proves-health",
          "critical-from",
          "outliers");

  /** The keys that say what a file is and which files it is made of. No override changes them. */
  public static final Set<String> OF_FILES =
      Set.of("panopticon", "component", "adaptable", "extends", "with", "bind");

  /** The main kinds of map, from the innermost to the outermost. */
  public static final List<Level> MAIN = List.of(CHECK, COMPONENT, CLUSTER);

  private final String words;

  @SuppressWarnings("ImmutableEnumChecker") // it is unmodifiable
  private final Set<String> keys;

  @SuppressWarnings("ImmutableEnumChecker") // it is unmodifiable
  private final List<Key> described;

  Level(String words, List<Key> described) {
    this.words = words;
    this.described = List.copyOf(described);
    this.keys =
        Collections.unmodifiableSet(new TreeSet<>(described.stream().map(Key::name).toList()));
  }

  /** Returns all of them, a file before its parts. */
  static List<Level> all() {
    return List.of(
        CLUSTER, MEMBER, INCLUDE, COMPONENT, CHECK, COUNTER, EACH, CALLS, PARAMETER, ROLE, NEEDS,
        CHANGES, REASON, BACKENDS, INIT, LADDER, EXACT, VOTERS, TESTS, TEST, STEP);
  }

  /** Returns its name in one word. */
  String id() {
    return name().toLowerCase(Locale.ROOT);
  }

  /**
   * Returns its keys with their types and descriptions, in the order in which people write them.
   */
  List<Key> described() {
    return described;
  }

  /** Returns which of the main maps may have a key. */
  public static Optional<Level> ownerOf(String key) {
    return MAIN.stream().filter(level -> level.keys.contains(key)).findFirst();
  }

  /** Returns its name in messages, such as "a check". */
  public String words() {
    return words;
  }

  /** Returns the names of the keys it may have, sorted. */
  public Set<String> keys() {
    return keys;
  }
}
