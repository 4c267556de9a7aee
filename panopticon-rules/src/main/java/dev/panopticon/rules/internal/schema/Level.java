package dev.panopticon.rules.internal.schema;

import dev.panopticon.rules.internal.schema.Relation.Excludes;
import dev.panopticon.rules.internal.schema.Relation.IsFor;
import dev.panopticon.rules.internal.schema.Relation.Needs;
import dev.panopticon.rules.internal.schema.Relation.Partner;
import dev.panopticon.rules.internal.schema.Relation.Requires;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A kind of map in the file format, such as a check or a component, with the keys that it accepts.
 * Immutable.
 */
public final class Level {
  /** The exporter that a component or check requires. */
  public static final Level NEEDS = new Level("needs", "needs", SharedKeys.ofNeeds(), List.of());

  /** The description of a pack's system for {@code panopticon init}. */
  public static final Level INIT = new Level("init", "init", ComponentKeys.ofInit(), List.of());

  /** The queries that show what changed in a component. */
  public static final Level CHANGES =
      new Level("changes", "changes", ComponentKeys.ofChanges(), List.of());

  /** A combination that is written as two rungs. */
  public static final Level LADDER =
      new Level("ladder", "a combination", SharedKeys.ofLadder(), List.of());

  /** A combination that is written as one exact number. */
  public static final Level EXACT =
      new Level("exact", "an exact number of votes", SharedKeys.ofExact(), List.of());

  /** A number of voters that varies. */
  public static final Level VOTERS =
      new Level("voters", "a number of voters", SharedKeys.ofVoters(), List.of());

  /** The declaration of a parameter. */
  public static final Level PARAMETER =
      new Level(
          "parameter",
          "a parameter",
          ClusterKeys.ofParameter(),
          List.of(new IsFor("min", "type", "number"), new IsFor("max", "type", "number")));

  /** A role: a dependency whose target is chosen by the cluster file. */
  public static final Level ROLE = new Level("role", "a role", ComponentKeys.ofRole(), List.of());

  /** The query that finds the members of a family. */
  public static final Level EACH =
      new Level("each", "a search for members", FamilyKeys.ofEach(), List.of());

  /** The query that finds the calls between components. */
  public static final Level CALLS =
      new Level("calls", "a search for calls", FamilyKeys.ofCalls(), List.of());

  /** A file that a cluster includes. */
  public static final Level INCLUDE =
      new Level("include", "an include", ClusterKeys.ofInclude(), List.of());

  /** One of the names that the counter of a request check may have. */
  public static final Level COUNTER =
      new Level("counter", "a counter", RequestKeys.ofCounter(), List.of());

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
          "undercount",
          "witness");

  /** The keys that only a request check can have, besides its counter. */
  public static final List<String> OF_COUNTERS =
      List.of("failed", "relabel", "window", "targets", "retried", "unless", "proves-health");

  /** A check. */
  public static final Level CHECK =
      new Level(
          "check",
          "a check",
          CheckKeys.all(),
          List.of(
              new Requires(OF_SOURCES, false),
              new Requires(List.of("healthy", "steady"), false),
              new Excludes("query", List.of("queries"), false),
              new Excludes("requests", OF_FORMULAS, false),
              new Excludes("durations", OF_FORMULAS, false),
              new Excludes("steady", OF_FORMULAS, false),
              new Excludes("queries", List.of("split-by"), false),
              new Needs("join-on", List.of(new Partner("queries", 2))),
              new Needs("absent", List.of(new Partner("split-by", 0), new Partner("queries", 2))),
              new Needs("value", List.of(new Partner("split-by", 0), new Partner("queries", 0)))));

  /** A component: a file, or a part of a cluster file. */
  public static final Level COMPONENT =
      new Level(
          "component",
          "a component",
          ComponentKeys.all(),
          List.of(
              new Excludes("members", List.of("checks", "jobs"), true),
              new Needs("combine", List.of(new Partner("members", 0), new Partner("extends", 0))),
              new Needs("with", List.of(new Partner("extends", 0))),
              new Needs("bind", List.of(new Partner("extends", 0)))));

  /** A cluster file. */
  public static final Level CLUSTER =
      new Level(
          "cluster",
          "a cluster file",
          ClusterKeys.all(),
          List.of(new Requires(List.of("include", "components", "extends"), false)));

  /** The keys that say what a file is and which files it is made of. No override changes them. */
  public static final Set<String> OF_FILES =
      Set.of("panopticon", "component", "extends", "with", "bind");

  /** The main kinds of map, from the innermost to the outermost. */
  public static final List<Level> MAIN = List.of(CHECK, COMPONENT, CLUSTER);

  /** One instant of a test. */
  public static final Level STEP = new Level("step", "a step", TestKeys.ofStep(), List.of());

  /** A test. */
  public static final Level TEST =
      new Level(
          "test",
          "a test",
          TestKeys.ofTest(),
          List.of(
              new Requires(
                  List.of("expect", "root-causes", "recovering", "service", "explains", "steps"),
                  false),
              new Excludes(
                  "steps",
                  List.of("expect", "root-causes", "recovering", "service", "explains"),
                  false),
              new Excludes("given", List.of("samples"), false)));

  /** A file of tests. */
  public static final Level TESTS =
      new Level(
          "tests",
          "a file of tests",
          TestKeys.all(),
          List.of(new Excludes("given", List.of("samples"), false)));

  private final String id;
  private final String words;
  private final List<Key> keys;
  private final Set<String> names;
  private final List<Relation> relations;

  private Level(String id, String words, List<Key> keys, List<Relation> relations) {
    this.id = id;
    this.words = words;
    this.keys = keys;
    this.names = new LinkedHashSet<>(keys.stream().map(Key::name).sorted().toList());
    this.relations = relations;
  }

  /** Returns all of them, a file before its parts. */
  public static List<Level> all() {
    return List.of(
        CLUSTER, INCLUDE, COMPONENT, CHECK, COUNTER, EACH, CALLS, PARAMETER, ROLE, NEEDS, CHANGES,
        INIT, LADDER, EXACT, VOTERS, TESTS, TEST, STEP);
  }

  /** Returns which of the main maps may have a key. */
  public static Optional<Level> ownerOf(String key) {
    return MAIN.stream().filter(level -> level.names.contains(key)).findFirst();
  }

  /** Returns its name in one word. */
  public String id() {
    return id;
  }

  /** Returns its name in messages, such as "a check". */
  public String words() {
    return words;
  }

  /** Returns the names of the keys it may have, sorted. */
  public Set<String> keys() {
    return Collections.unmodifiableSet(names);
  }

  /** Returns the keys it may have, in the order in which people write them. */
  public List<Key> described() {
    return keys;
  }

  /** Returns the constraints between its keys. */
  public List<Relation> relations() {
    return relations;
  }
}
