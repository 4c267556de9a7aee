package dev.panopticon.rules.internal.discovery;

import dev.panopticon.core.check.Ids;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.rules.internal.loader.FamilyRules;
import dev.panopticon.rules.internal.loader.Includes;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Derives the ids of members from their names, and finds collisions. */
final class MemberIds {
  private static final int MAX_SHOWN = 80;
  private static final Pattern OTHER = Pattern.compile("[^a-z0-9]+");

  private final FamilyRules rules;
  private final Map<String, Member.Identity> byId = new LinkedHashMap<>();
  private final Map<String, Map<String, String>> byFamilyAndName = new LinkedHashMap<>();
  private final Map<String, List<String>> collisions = new HashMap<>();

  /** Gives an id to every member, including those whose ids collide, so that all are rated. */
  MemberIds(FamilyRules rules, Map<String, FamilyFindings> findings) {
    this.rules = rules;
    findings.forEach((family, found) -> {
      Map<String, String> ids = new HashMap<>();
      byFamilyAndName.put(family, ids);
      // A name that already is an id keeps it.
      found.members().entrySet().stream()
          .sorted(
              Comparator.comparing(member -> !member.getKey().equals(of(family, member.getKey()))))
          .forEach(member -> add(family, member.getKey(), member.getValue(), ids));
    });
  }

  /** Returns a name in lower case, with a hyphen for each run of other characters. */
  private static String simplify(String name) {
    String words = OTHER.matcher(name.toLowerCase(Locale.ROOT)).replaceAll(" ");
    return words.strip().replace(' ', '-');
  }

  private String of(String family, String name) {
    String id = Ids.isId(name) ? name : simplify(name);
    if (id.isEmpty()) {
      return family + "-" + Integer.toHexString(name.hashCode());
    }
    boolean isFree = Includes.isComponentId(id) && !rules.families().containsKey(id);
    return isFree ? id : family + "-" + id;
  }

  private void add(
      String family, String name, Map<String, String> labels, Map<String, String> ids) {
    String id = of(family, name);
    if (rules.excludes(id)) {
      return;
    }
    Optional<String> holder = holder(id);
    if (holder.isPresent()) {
      String wanted = id;
      id += "-" + Integer.toHexString((family + "/" + name).hashCode());
      while (byId.containsKey(id) || rules.written().containsKey(id)) {
        id += "-2";
      }
      collisions
          .computeIfAbsent(family, first -> new ArrayList<>())
          .add(
              "the ids of %s and %s collide: both would be '%s', so the first is rated as '%s'; exclude or rename one in the query of 'each'"
                  .formatted(quote(name), holder.get(), wanted, id));
    }
    byId.put(id, new Member.Identity(family, id, name, labels));
    ids.put(name, id);
  }

  /** Describes what has an id already, unless that is a component that adds to the member. */
  private Optional<String> holder(String id) {
    Member.Identity member = byId.get(id);
    if (member != null) {
      return Optional.of("%s of the family '%s'".formatted(quote(member.name()), member.family()));
    }
    LoadedComponent written = rules.written().get(id);
    return written != null
            && (written.component().group().isPresent() || rules.families().containsKey(id))
        ? Optional.of("the component at " + written.source().place())
        : Optional.empty();
  }

  /** Returns a name from the data as it is shown in messages. */
  static String quote(String name) {
    return "'" + Text.visible(Text.abbreviate(name, MAX_SHOWN)) + "'";
  }

  /** Returns the members of a family, sorted by id. */
  List<Member.Identity> members(String family) {
    return byFamilyAndName.getOrDefault(family, Map.of()).values().stream()
        .sorted()
        .map(id -> Objects.requireNonNull(byId.get(id)))
        .toList();
  }

  boolean isMember(String id) {
    return byId.containsKey(id);
  }

  List<String> collisions(String family) {
    return collisions.getOrDefault(family, List.of());
  }

  /**
   * Returns the component that a name in the calls of a family stands for: a member of that family
   * or of another, or else a written component.
   */
  Optional<String> resolve(String family, String name) {
    return Stream.concat(
            Stream.of(byFamilyAndName.getOrDefault(family, Map.of())),
            byFamilyAndName.values().stream())
        .flatMap(ids -> Stream.ofNullable(ids.get(name)))
        .findFirst()
        .or(() ->
            Optional.of(Ids.isId(name) ? name : simplify(name))
                .filter(
                    id -> rules.written().containsKey(id) && !rules.families().containsKey(id)));
  }
}
