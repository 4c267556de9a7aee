package dev.panopticon.rules.internal.schema;

import java.util.List;

/** A constraint between the keys of one map. */
public sealed interface Relation {
  /**
   * At least one of the keys is required.
   *
   * @param keys the keys
   * @param isAlone whether only one of them may be
   */
  record Requires(List<String> keys, boolean isAlone) implements Relation {
    /** Copies the keys. */
    public Requires {
      keys = List.copyOf(keys);
    }
  }

  /**
   * Keys of which one is required, unless another key has a certain value.
   *
   * @param keys the keys
   * @param other the other key
   * @param word its choice
   */
  record RequiresUnless(List<String> keys, String other, String word) implements Relation {
    /** Copies the keys. */
    public RequiresUnless {
      keys = List.copyOf(keys);
    }
  }

  /**
   * A key that cannot be used together with others.
   *
   * @param key the key
   * @param others the others
   * @param unlessEmpty whether the others may be there as empty lists and maps
   */
  record Excludes(String key, List<String> others, boolean unlessEmpty) implements Relation {
    /** Copies the others. */
    public Excludes {
      others = List.copyOf(others);
    }
  }

  /**
   * A key that has an effect only together with one of others.
   *
   * @param key the key
   * @param others the others
   */
  record Needs(String key, List<Partner> others) implements Relation {
    /** Copies the others. */
    public Needs {
      others = List.copyOf(others);
    }
  }

  /**
   * A key that another key needs.
   *
   * @param key the key
   * @param least how many names its map must have
   */
  record Partner(String key, int least) {}

  /**
   * A key that is allowed only if another key has a certain value, or is missing.
   *
   * @param key the key
   * @param other the other key
   * @param word its choice
   */
  record IsFor(String key, String other, String word) implements Relation {}

  /** Returns the constraints between the keys of a map. */
  static List<Relation> of(Level level) {
    return switch (level) {
      case PARAMETER ->
          List.of(new IsFor("min", "type", "number"), new IsFor("max", "type", "number"));
      case CHECK ->
          List.of(
              new Requires(Level.OF_SOURCES, false),
              new RequiresUnless(List.of("healthy", "steady"), "means", "removal"),
              new Excludes("query", List.of("queries"), false),
              new Excludes("requests", Level.OF_FORMULAS, false),
              new Excludes("durations", Level.OF_FORMULAS, false),
              new Excludes("steady", Level.OF_FORMULAS, false),
              new Excludes("queries", List.of("split-by"), false),
              new Needs("join-on", List.of(new Partner("queries", 2))),
              new Needs("absent", List.of(new Partner("split-by", 0), new Partner("queries", 2))),
              new Needs("value", List.of(new Partner("split-by", 0), new Partner("queries", 0))));
      case COMPONENT ->
          List.of(
              new Excludes("members", List.of("checks", "jobs"), true),
              new Needs("combine", List.of(new Partner("members", 0), new Partner("extends", 0))),
              new Needs("with", List.of(new Partner("extends", 0))),
              new Needs("bind", List.of(new Partner("extends", 0))));
      case CLUSTER -> List.of(new Requires(List.of("include", "components", "extends"), false));
      case TEST ->
          List.of(
              new Requires(
                  List.of("expect", "root-causes", "recovering", "service", "explains", "steps"),
                  false),
              new Excludes(
                  "steps",
                  List.of("expect", "root-causes", "recovering", "service", "explains"),
                  false),
              new Excludes("given", List.of("samples"), false));
      case TESTS -> List.of(new Excludes("given", List.of("samples"), false));
      default -> List.of();
    };
  }
}
