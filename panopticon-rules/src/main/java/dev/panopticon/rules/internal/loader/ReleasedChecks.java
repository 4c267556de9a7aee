package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.internal.lazy.WeakCache;
import dev.panopticon.rules.internal.loader.source.PackHeader;
import dev.panopticon.rules.internal.loader.source.PackHistory;
import dev.panopticon.rules.internal.loader.source.PackHistory.CheckHistory;
import dev.panopticon.rules.internal.schema.Level;
import dev.panopticon.rules.internal.yaml.Layout;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.internal.yaml.Node.Sequence;
import dev.panopticon.rules.problem.Place;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The forms that shipped checks had in earlier releases, for which overrides may be written. */
final class ReleasedChecks {
  /** The keys that the released form takes from today's pack. */
  private static final Set<String> TEXTS = Set.of("title", "description", "fault", "runbook");

  /** The pack that others extend. They were released with their own copies of its checks. */
  private static final String BASE = "service";

  private static final Set<String> EXTENDING =
      Set.of("http-service", "jvm-service-trends", "spring-services");

  /** Of the releases before this one, overrides only get a check's {@link CheckHistory#formula}. */
  private static final int FIRST_COMPARED = 7;

  private static final WeakCache<CheckHistory, List<Mapping>> FORMS = new WeakCache<>();

  private ReleasedChecks() {}

  /**
   * Returns the keys of a pack that extends another, with the ids of all checks placed in its own
   * file. The history of a check is that of the pack that the user named.
   */
  static Mapping adopt(Mapping merged, Mapping pack) {
    Entry checks = merged.entries().get("checks");
    if (checks == null || !EXTENDING.contains(pack(pack.place()))) {
      return merged;
    }
    Mapping own = pack.section("checks");
    Mapping adopted = merged.section("checks");
    for (Entry check : merged.section("checks")) {
      String id = check.name();
      if (pack(check.key().place()).equals(BASE)) {
        Place place = own.has(id) ? own.keyPlace(id) : pack.keyPlace(Extensions.KEY);
        adopted = adopted.with(Scalar.of(id, place), check.value());
      }
    }
    return merged.with(checks.key(), adopted);
  }

  /**
   * Returns a check as earlier releases had it, the newest first. An empty form stands for a
   * release whose pack lacked the check. What a user has changed in the check stays in each form.
   *
   * <p>The check is recognized by its id and a query, so copies of a pack have the same history.
   */
  static List<Mapping> earlierForms(Scalar id, Mapping check) {
    List<Mapping> forms =
        histories(id)
            .filter(one -> !Collections.disjoint(queries(check), queries(one.get(0))))
            .findFirst()
            .orElse(List.of());
    return forms.stream()
        .skip(1)
        .map(form -> (Mapping) moved(form, place(check)))
        .map(form -> form.keys().isEmpty() ? form : reverted(check, forms.get(0), form))
        .toList();
  }

  /**
   * Returns the earlier forms of a pack's check as they were released, without a user's changes.
   */
  static List<Mapping> releasedForms(Scalar id) {
    return PackHistory.of(pack(id.place()))
        .filter(pack -> PackHeader.isDefault(id.place()))
        .stream()
        .flatMap(pack -> forms(pack, id).stream())
        .flatMap(forms -> forms.stream().skip(1))
        .filter(form -> !form.keys().isEmpty())
        .toList();
  }

  /** Returns the forms of each changed check with this id, first those of the file's own pack. */
  private static Stream<List<Mapping>> histories(Scalar id) {
    return Stream.concat(PackHistory.of(pack(id.place())).stream(), PackHistory.all().stream())
        .flatMap(pack -> forms(pack, id).stream())
        .filter(forms -> forms.size() > 1 && !queries(forms.get(0)).isEmpty());
  }

  private static Optional<List<Mapping>> forms(PackHistory pack, Scalar id) {
    return pack.check(id.text()).map(check -> FORMS.get(check, key -> forms(pack, key)));
  }

  /** Returns the different forms of a check, the newest first, or none if it has not changed. */
  private static List<Mapping> forms(PackHistory pack, CheckHistory check) {
    List<Integer> earlier =
        pack.releases().stream()
            .filter(release -> release >= FIRST_COMPARED && check.differsFrom(release))
            .sorted(Comparator.reverseOrder())
            .toList();
    if (earlier.isEmpty()) {
      return List.of();
    }
    Map<String, Mapping> forms = new LinkedHashMap<>();
    Stream.concat(Stream.of(PackHistory.TODAY), earlier.stream())
        .map(release -> check.in(release).without(PackHistory.IMPLIED))
        .forEach(form -> forms.putIfAbsent(form.flow(), form));
    return List.copyOf(forms.values());
  }

  private static List<String> queries(Mapping check) {
    return Level.OF_SOURCES.stream()
        .flatMap(key -> check.get(key).stream())
        .flatMap(Node::scalars)
        .map(Scalar::text)
        .toList();
  }

  /** Undoes the pack's changes, except in the keys that a user has changed too. */
  private static Mapping reverted(Mapping check, Mapping today, Mapping earlier) {
    Set<String> keys = new LinkedHashSet<>(earlier.keys());
    keys.addAll(check.keys());
    Map<String, Entry> form = new LinkedHashMap<>();
    for (String key : keys) {
      boolean isUndone =
          check.flow(key).equals(today.flow(key)) && !today.flow(key).equals(earlier.flow(key));
      Entry entry = (isUndone ? earlier : check).entries().get(key);
      if (entry != null) {
        boolean isNested =
            Stream.of(check, today, earlier).allMatch(one -> one.map(key).isPresent());
        form.put(
            key,
            isNested
                ? new Entry(
                    entry.key(),
                    reverted(check.section(key), today.section(key), earlier.section(key)))
                : entry);
      }
    }
    return new Mapping(form, check.place());
  }

  /** Returns whether a pack gained this check in one of the early releases. */
  static boolean isLater(Scalar id, Mapping check) {
    return find(id, place(check)).filter(keys -> keys.entries().isEmpty()).isPresent();
  }

  private static Place place(Mapping check) {
    return Level.OF_SOURCES.stream()
        .filter(check::has)
        .map(check::keyPlace)
        .findFirst()
        .orElse(check.place());
  }

  /** A copy that is older than the key {@code adaptable}, or has a new id, is known by its name. */
  private static String pack(Place place) {
    PackHeader header = PackHeader.at(place);
    return header.isAdaptable() && PackHistory.of(header.id()).isPresent()
        ? header.id()
        : place.source().name().replaceAll("^.*[:/\\\\]|\\.yaml$", "");
  }

  private static Optional<Mapping> find(Scalar check, Place place) {
    return PackHistory.of(pack(pack(place).equals(BASE) ? check.place() : place))
        .flatMap(pack -> pack.check(check.text()))
        .flatMap(CheckHistory::formula);
  }

  /** Returns the form that a check had before an early release rewrote it. */
  static Optional<Mapping> earlyForm(Scalar id, Mapping check) {
    Place place = place(check);
    Mapping released = find(id, place).orElse(null);
    if (released == null) {
      return Optional.empty();
    }
    Map<String, Entry> keys = new LinkedHashMap<>(((Mapping) moved(released, place)).entries());
    check.stream()
        .filter(entry ->
            TEXTS.contains(entry.name())
                || (!entry.value().place().source().equals(place.source())
                    && !pack(entry.value().place()).equals(BASE)
                    && !Set.of("healthy", "warning").contains(entry.name())))
        .forEach(entry -> keys.put(entry.name(), entry));
    return Optional.of(new Mapping(keys, check.place()));
  }

  /** Returns the key of the pack whose place a part of a released form has taken, if it is one. */
  static Optional<String> replaced(Scalar id, Entry part) {
    Place key = part.key().place();
    Place value = part.value().place();
    // No key that a file really has begins at the same character as its value.
    boolean isMoved =
        key.column() == value.column()
            && key.line() == value.line()
            && key.source().equals(value.source());
    if (!isMoved) {
      return Optional.empty();
    }
    String line = key.source().line(key.line());
    return Level.OF_SOURCES.stream()
        .filter(word -> line.startsWith(word, key.column() - 1))
        .findFirst()
        .filter(word -> find(id, key).isPresent() || histories(id).findAny().isPresent());
  }

  /** Returns a node as if it stood in the pack, whose parameters it uses. */
  private static Node moved(Node node, Place place) {
    if (node instanceof Scalar scalar) {
      return new Scalar(scalar.text(), scalar.plain(), Layout.at(place));
    }
    if (node instanceof Sequence list) {
      return new Sequence(list.items().stream().map(item -> moved(item, place)).toList(), place);
    }
    Map<String, Entry> entries = new LinkedHashMap<>(((Mapping) node).entries());
    entries.replaceAll(
        (key, entry) -> new Entry((Scalar) moved(entry.key(), place), moved(entry.value(), place)));
    return new Mapping(entries, place);
  }
}
