package dev.panopticon.rules.internal.loader;

import dev.panopticon.rules.internal.expression.ExpressionCompiler;
import dev.panopticon.rules.internal.expression.ExpressionNode;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.schema.Level;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.problem.Problems;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares an override with the forms that its check has had. */
final class OverrideFit {
  private static final String QUERY = "query";
  private static final String QUERIES = "queries";
  private static final String VALUE = "value";
  private static final String HEALTHY = "healthy";
  private static final String WARNING = "warning";

  /** The keys that decide how the samples of any query become votes. */
  private static final List<String> READING =
      List.of("absent", "join-on", "fold", "split-by", "silent");

  private final Mapping changes;

  /** The names that stand for a number in some form. Other names are taken for parameters. */
  private final Set<String> numbers = new HashSet<>(Set.of(VALUE));

  OverrideFit(Mapping changes, Mapping today, List<Mapping> earlier) {
    this.changes = changes;
    numbers.addAll(defined(today));
    earlier.forEach(form -> numbers.addAll(defined(form)));
  }

  /** Returns whether these keys have queries or conditions, which a request check cannot take. */
  static boolean changesFormula(Mapping keys) {
    return Level.OF_FORMULAS.stream().anyMatch(keys::has)
        || Stream.of(HEALTHY, WARNING)
            .flatMap(key -> keys.scalar(key).stream())
            .anyMatch(RequestReader::isCondition);
  }

  /** Returns whether the override is a check by itself. */
  boolean isComplete() {
    return (changes.has(HEALTHY) || changes.has("steady"))
        && changes.scalars().noneMatch(Node::isNull)
        && loadsWith(Mapping.empty(changes.place()));
  }

  /** Returns whether the keys of a form and of the override go together, and all names resolve. */
  boolean loadsWith(Mapping form) {
    Mapping merged = CheckOverride.merge(form, changes);
    if (Level.OF_SOURCES.stream().filter(merged::has).count() != 1) {
      return false;
    }
    if (RequestReader.isRequestCheck(merged)) {
      return !changesFormula(RequestReader.isRequestCheck(form) ? changes : merged);
    }
    boolean isSingle = merged.section(QUERIES).keys().size() < 2 && !merged.has("split-by");
    boolean needsMoreQueries = merged.has("absent") || (merged.has(QUERY) && merged.has(VALUE));
    Set<String> defined = defined(merged);
    return !(isSingle && needsMoreQueries)
        && Level.OF_COUNTERS.stream().noneMatch(merged::has)
        && (merged.has(HEALTHY) || merged.text("means").equals("removal"))
        && changes.section(QUERIES).stream()
            .allMatch(query -> !query.value().isNull() || form.section(QUERIES).has(query.name()))
        && Stream.concat(LoadedCheck.EXPRESSIONS.stream(), Stream.of("counts-nodes"))
            .allMatch(key -> defined.containsAll(read(merged, key)));
  }

  /**
   * Returns the lines of the newer form that would change what the override meant for the earlier
   * one. A user who writes them into the override has seen them, which settles it.
   */
  List<String> unsettled(Mapping newer, Mapping earlier) {
    List<String> lines = new ArrayList<>();
    Set<String> keys = new TreeSet<>(newer.keys());
    keys.addAll(earlier.keys());
    keys.removeIf(key -> changes.has(key) || newer.flow(key).equals(earlier.flow(key)));
    List<String> queries =
        Stream.concat(joinedQueries(newer), keys.stream().flatMap(key -> mixedQueries(key, newer)))
            .filter(
                name -> !earlier.section(QUERIES).has(name) && !changes.section(QUERIES).has(name))
            .distinct()
            .sorted()
            .map(name -> name + ": " + newer.section(QUERIES).flow(name))
            .toList();
    if (!queries.isEmpty()) {
      lines.add("queries: { %s }".formatted(String.join(", ", queries)));
    }
    keys.stream()
        .filter(key ->
            readsOwnQueries(key)
                || ratesOwnValue(key, newer, earlier)
                || softensOwnLimit(key, earlier))
        .forEach(key -> lines.add(key + ": " + newer.flow(key)));
    return lines;
  }

  /**
   * Even a query that nothing reads decides who votes if it becomes the first, or has no default.
   */
  private Stream<String> joinedQueries(Mapping newer) {
    boolean isJoinChanged =
        changes.get("absent").filter(Node::isNull).isPresent()
            || changes.section(QUERIES).scalars().anyMatch(Node::isNull);
    return isJoinChanged ? newer.section(QUERIES).keys().stream() : Stream.empty();
  }

  /** Returns the queries that an expression mixes with one that the override has replaced. */
  private Stream<String> mixedQueries(String key, Mapping newer) {
    Set<String> names = LoadedCheck.EXPRESSIONS.contains(key) ? read(newer, key) : Set.of();
    Mapping shipped = newer.section(QUERIES);
    Mapping merged = CheckOverride.merge(newer, changes).section(QUERIES);
    Predicate<String> isReplaced = name -> !merged.flow(name).equals(shipped.flow(name));
    boolean readsReplaced =
        names.stream().anyMatch(isReplaced)
            || (names.contains(VALUE) && read(newer, VALUE).stream().anyMatch(isReplaced));
    return names.stream()
        .filter(name -> readsReplaced && shipped.has(name) && !isReplaced.test(name));
  }

  /**
   * A new {@code absent}, for example, would make up numbers that the user's lines do not expect.
   */
  private boolean readsOwnQueries(String key) {
    return READING.contains(key) && Stream.of(QUERY, QUERIES, "valid").anyMatch(changes::has);
  }

  /** A rewritten condition is made for the pack's value. */
  private boolean ratesOwnValue(String key, Mapping newer, Mapping earlier) {
    return changes.has(VALUE)
        && !changes.flow(VALUE).equals(newer.flow(VALUE))
        && LoadedCheck.EXPRESSIONS.contains(key)
        && (read(newer, key).contains(VALUE) || read(earlier, key).contains(VALUE));
  }

  /** A value that missed the user's limit was critical, and would now only warn. */
  private boolean softensOwnLimit(String key, Mapping earlier) {
    return changes.has(HEALTHY)
        && !RequestReader.isRequestCheck(earlier)
        && !earlier.overriddenBy(changes).text("else").equals(WARNING)
        && (key.equals("else") || (key.equals(WARNING) && !earlier.has(WARNING)));
  }

  private static Set<String> defined(Mapping check) {
    Set<String> names = new HashSet<>(check.section(QUERIES).keys());
    check.get("split-by").stream().flatMap(Node::scalars).forEach(name -> names.add(name.text()));
    if (check.has(VALUE) || (check.has(QUERY) && !check.has("split-by"))) {
      names.add(VALUE);
    }
    return names;
  }

  private Set<String> read(Mapping check, String key) {
    return check.scalar(key).flatMap(new ExpressionCompiler(new Problems())::term).stream()
        .flatMap(ExpressionNode::names)
        .filter(numbers::contains)
        .collect(Collectors.toSet());
  }
}
