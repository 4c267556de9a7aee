package dev.panopticon.rules.internal.loader;

import dev.panopticon.rules.internal.loader.source.PackHeader;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.problem.Place;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps the meaning of an override when its check gains further queries, a join or a critical band.
 */
final class CheckOverride {
  private static final String QUERY = "query";
  private static final String QUERIES = "queries";
  private static final String JOIN_ON = "join-on";
  private static final String WARNING = "warning";
  private static final String ELSE = "else";
  private static final String COMBINE = "combine";

  /** The id that adaptable packs give to the check on replication lag. */
  private static final String LAG = "lag";

  private CheckOverride() {}

  /** Returns one check after an override. */
  static Mapping merge(Mapping check, Mapping changes) {
    return adjusted(check, check.overriddenBy(changes));
  }

  private static Mapping adjusted(Mapping old, Mapping changed) {
    return withElse(old, withJoin(old, withQuery(old, changed)));
  }

  /** Returns the checks after an override, each with one kind of queries. */
  static Mapping apply(Mapping before, Mapping after) {
    Map<String, Entry> checks = new LinkedHashMap<>(after.entries());
    checks.replaceAll((id, entry) ->
        before.get(id).orElse(null) instanceof Mapping old
                && entry.value() instanceof Mapping changed
            ? new Entry(
                entry.key(), adjusted(old, id.equals(LAG) ? withLag(old, changed) : changed))
            : entry);
    return new Mapping(checks, after.place());
  }

  /** Repeating a check's {@code else: critical} would change nothing, so it ends its warnings. */
  private static Mapping withElse(Mapping old, Mapping changed) {
    boolean isRepeated =
        isCritical(old) && isCritical(changed) && !old.get(ELSE).equals(changed.get(ELSE));
    return isRepeated && old.get(WARNING).equals(changed.get(WARNING))
        ? changed.without(WARNING).without("retried")
        : changed;
  }

  /**
   * A primary never lags, so its vote would keep {@code else: critical} from having any effect. One
   * replica that lags is then enough, while one that is down remains a warning.
   */
  private static Mapping withLag(Mapping old, Mapping changed) {
    Mapping combine = old.section(COMBINE);
    if (!isCritical(changed)
        || !combine.text(WARNING).equals("any")
        || !PackHeader.isDefault(combine.place())
        || !old.get(COMBINE).equals(changed.get(COMBINE))) {
      return changed;
    }
    Place place = combine.place();
    Mapping strict =
        changed.with(
            Scalar.of(COMBINE, place),
            combine.with(Scalar.of(WARNING, place), Scalar.of("all", place)));
    return old.get("silent").equals(changed.get("silent"))
        ? strict.with(Scalar.of("silent", place), Scalar.of(WARNING, place))
        : strict;
  }

  private static boolean isCritical(Mapping check) {
    return check.text(ELSE).equals("critical");
  }

  /** An override that leaves a single query need not remove the check's {@code join-on}. */
  private static Mapping withJoin(Mapping old, Mapping changed) {
    boolean hasSeveral = changed.section(QUERIES).keys().size() > 1;
    return !hasSeveral
            && old.get(JOIN_ON).equals(changed.get(JOIN_ON))
            && !old.get(QUERIES).equals(changed.get(QUERIES))
        ? changed.without(JOIN_ON)
        : changed;
  }

  /** In a check with {@code queries}, a {@code query} replaces the one that {@code value} names. */
  private static Mapping withQuery(Mapping old, Mapping changed) {
    Entry query = changed.entries().get(QUERY);
    Entry queries = changed.entries().get(QUERIES);
    if (query == null
        || queries == null
        || old.has(QUERY)
        || !old.get(QUERIES).equals(Optional.of(queries.value()))
        || !(queries.value() instanceof Mapping named)
        || !(changed.get("value").orElse(null) instanceof Scalar value)) {
      return changed;
    }
    Entry replaced = named.entries().get(value.text().strip());
    return replaced == null
        ? changed
        : changed
            .without(QUERY)
            .with(queries.key(), first(new Entry(replaced.key(), query.value()), named));
  }

  /** An instance without a sample of the first query is silent, whatever {@code absent} says. */
  private static Node first(Entry query, Mapping named) {
    Map<String, Entry> all = new LinkedHashMap<>();
    all.put(query.name(), query);
    named.entries().forEach(all::putIfAbsent);
    return new Mapping(all, named.place());
  }
}
