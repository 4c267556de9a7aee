package dev.panopticon.rules.trial;

import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.problem.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A small change of one value in the rules.
 *
 * @param keys the keys that lead to it, the component's id first, or {@link #CLUSTER}; of a
 *     parameter {@link #PARAMETERS} and its name
 * @param text all that stands there instead, or {@link #REMOVED}
 * @param place where the change is
 * @param before what it replaces
 * @param after what it writes
 */
record Mutation(List<String> keys, String text, Place place, String before, String after) {
  static final String CLUSTER = "cluster";
  static final String PARAMETERS = "parameters";
  static final String CHECKS = "checks";

  /** The keys of hold times that change when a rating takes effect. */
  static final List<String> HOLD_TIMES = List.of("for", "recover-for", "unknown-grace");

  static final String SILENT = "silent";
  static final String VOTERS = "voters";

  private static final Set<String> INHERITED =
      Set.of("for", "recover-for", "unknown-grace", SILENT, VOTERS);

  /** The text of a key that is left out. */
  static final String REMOVED = "";

  Mutation {
    keys = List.copyOf(keys);
  }

  String path() {
    List<String> told = new ArrayList<>(keys);
    told.remove(CHECKS);
    return String.join("/", told);
  }

  boolean isOfParameter() {
    return keys.get(0).equals(PARAMETERS);
  }

  /** Returns whether it is in a check itself, not in keys that checks inherit. */
  boolean isOfCheck() {
    return keys.size() > 2 && keys.get(1).equals(CHECKS);
  }

  /** Returns whether it is in a key of a component or cluster that only their checks use. */
  boolean isInherited() {
    return !isOfParameter() && INHERITED.contains(keys.get(1));
  }

  /** Returns the key of a check, or the one that checks inherit. */
  String keyOfCheck() {
    return keys.get(isOfCheck() ? 3 : 1);
  }

  /** Returns whether a check of the component or cluster has the changed value. */
  boolean concerns(String check, Mapping map) {
    return isOfCheck()
        ? keys.get(2).equals(check)
        : map.get(keys.get(1)).filter(this::isOrHasChangedValue).isPresent();
  }

  private boolean isOrHasChangedValue(Node value) {
    return isChanged(value)
        || (value instanceof Mapping inner
            && inner.stream().map(Entry::value).anyMatch(this::isChanged));
  }

  /** Tests with other parameters have read the file again, so their places are not equal. */
  private boolean isChanged(Node value) {
    Place other = value.place();
    return other.line() == place.line()
        && other.column() == place.column()
        && other.source().name().equals(place.source().name());
  }

  /** Returns the keys of a check, or of a component, with this change. */
  Mapping change(Mapping map) {
    return changed(map, keys.subList(isOfCheck() ? 3 : 1, keys.size()));
  }

  private Mapping changed(Mapping map, List<String> path) {
    Entry entry = map.entries().get(path.get(0));
    if (entry == null) {
      return map;
    }
    if (path.size() == 1 && text.equals(REMOVED)) {
      return map.without(path.get(0));
    }
    Node value =
        entry.value() instanceof Mapping inner && path.size() > 1
            ? changed(inner, path.subList(1, path.size()))
            : Scalar.of(text, place);
    return map.with(entry.key(), value);
  }
}
