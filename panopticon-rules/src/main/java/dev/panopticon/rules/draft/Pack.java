package dev.panopticon.rules.draft;

import dev.panopticon.rules.draft.RulePack.Parameter;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A rule pack, with the details that only a draft needs.
 *
 * @param about its public description
 * @param checks the ids of its checks
 * @param checksByInstance the ids of the checks that set {@code by: instance} themselves
 * @param impacts the impact of each role, in the order of the file
 */
record Pack(
    RulePack about,
    List<String> checks,
    List<String> checksByInstance,
    Map<String, String> impacts) {
  private static final String TRENDS = "-trends";
  private static final String EXTENSION = ".yaml";

  /** Returns the file name without its extension. */
  String name() {
    String file = about.file();
    return file.endsWith(EXTENSION) ? file.substring(0, file.length() - EXTENSION.length()) : file;
  }

  List<Parameter> parameters() {
    return about.parameters();
  }

  boolean declares(String parameter) {
    return parameters().stream().anyMatch(one -> one.name().equals(parameter));
  }

  /** Returns the names of the packs that can fill a role. By default that is the role's name. */
  List<String> players(String role) {
    List<String> players = about.roles().getOrDefault(role, List.of());
    return players.isEmpty() ? List.of(role) : players;
  }

  /** Returns whether the pack only adds checks to the system of another pack. */
  boolean isAddition() {
    return name().endsWith(TRENDS) || name().equals("mongodb-oplog");
  }

  /** Returns the pack to which this one adds: the longest name with which its own name starts. */
  Optional<Pack> base(Collection<Pack> all) {
    if (!isAddition()) {
      return Optional.empty();
    }
    List<Pack> bases = all.stream().filter(pack -> !pack.isAddition()).toList();
    return bases.stream()
        .filter(pack -> name().startsWith(pack.name() + "-"))
        .max(Comparator.comparingInt(pack -> pack.name().length()))
        .or(() -> bases.stream().filter(this::hasRoleFor).findFirst());
  }

  private boolean hasRoleFor(Pack other) {
    return impacts.keySet().stream().anyMatch(role -> players(role).contains(other.name()));
  }
}
