package dev.panopticon.rules.draft;

import dev.panopticon.rules.draft.RulePack.Parameter;
import dev.panopticon.rules.internal.loader.InitHints;
import dev.panopticon.rules.internal.loader.Kind;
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
 * @param hints the values under its key {@code init}
 * @param selectsJob whether the queries of its checks select a job
 * @param ratesFailures whether one of its checks counts failed requests
 * @param counters the selectors of its check {@code requests}, for series without a job
 * @param memberLabel for a family, the label that names its members; otherwise empty
 * @param findsCalls whether it is a family that finds the calls between its members
 * @param backends for a proxy, the query for its backends; otherwise empty
 * @param backendLabels the labels that select the series of one backend
 */
record Pack(
    RulePack about,
    List<String> checks,
    List<String> checksByInstance,
    Map<String, String> impacts,
    InitHints hints,
    boolean selectsJob,
    boolean ratesFailures,
    List<String> counters,
    String memberLabel,
    boolean findsCalls,
    String backends,
    List<String> backendLabels) {
  private static final String TRENDS = "-trends";
  private static final String EXTENSION = ".yaml";

  /** Returns the file name without its extension. */
  String name() {
    String file = about.file();
    return file.endsWith(EXTENSION) ? file.substring(0, file.length() - EXTENSION.length()) : file;
  }

  Kind kind() {
    return hints.kind();
  }

  /** Returns the id for a component that extends this pack. */
  String id() {
    return Ids.of(hints.id().isEmpty() ? about.component() : hints.id());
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
    return name().endsWith(TRENDS) || !hints.addsTo().isEmpty();
  }

  /**
   * Returns the pack to which this one adds. By default, that has the longest name with which its
   * own name starts.
   */
  Optional<Pack> base(Collection<Pack> all) {
    if (!isAddition()) {
      return Optional.empty();
    }
    List<Pack> bases = all.stream().filter(pack -> !pack.isAddition()).toList();
    if (!hints.addsTo().isEmpty()) {
      return bases.stream().filter(pack -> pack.name().equals(hints.addsTo())).findFirst();
    }
    return bases.stream()
        .filter(pack -> name().startsWith(pack.name() + "-"))
        .max(Comparator.comparingInt(pack -> pack.name().length()))
        .or(() -> bases.stream().filter(this::hasRoleFor).findFirst());
  }

  private boolean hasRoleFor(Pack other) {
    return impacts.keySet().stream().anyMatch(role -> players(role).contains(other.name()));
  }
}
