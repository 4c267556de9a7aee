package dev.panopticon.rules.internal.draft.split;

import dev.panopticon.rules.internal.draft.site.Membership;
import dev.panopticon.rules.internal.inventory.Address;
import dev.panopticon.rules.internal.inventory.Candidate;
import dev.panopticon.rules.internal.inventory.Linker;
import dev.panopticon.rules.internal.inventory.Target;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Targets of one job that are known to be in the same cluster: they report the same name, one has
 * the address of the other, or they are the pods of one workload.
 *
 * @param targets the targets
 * @param size the least number of members that they report; 0 if none reports any
 * @param standing whether they need other targets to be a cluster
 */
record TiedTargets(List<Target> targets, int size, Standing standing) {
  /** What tied targets say about further members. */
  enum Standing {
    /** Any further member would be tied to them. */
    COMPLETE,
    /** They know of no other member. */
    SINGLE,
    /** They know how many members there are, but not which. */
    COUNTING,
    /** They belong to a cluster of which they know neither. */
    FOLLOWING,
    /** They have said nothing for a day. */
    SILENT
  }

  /** Divides the targets of one job. */
  static List<TiedTargets> of(List<Target> all, Function<Target, List<Membership>> reported) {
    Function<Target, List<Membership>> statements = one -> qualified(reported.apply(one), one);
    Linker<Target> linker = new Linker<>(all.stream().map(Candidate::ofPeer).toList());
    Map<Target, Target> parents = new HashMap<>();
    Map<String, Target> byName = new HashMap<>();
    Map<String, Target> byWorkload = new HashMap<>();
    Set<Target> withPeer = new HashSet<>();
    Set<Target> withStranger = new HashSet<>();
    for (Target target : all) {
      if (target.isPod()) {
        tie(parents, target, byWorkload.computeIfAbsent(target.podPattern(), key -> target));
      }
      for (Membership said : statements.apply(target)) {
        if (isName(said.name())) {
          tie(parents, target, byName.computeIfAbsent(said.name(), key -> target));
        }
        if (!said.peer().isEmpty()) {
          Optional<Target> peer = at(said.peer(), target, linker);
          peer.ifPresent(one -> tie(parents, target, one));
          (peer.isPresent() ? withPeer : withStranger).add(target);
        }
      }
    }
    Map<Target, List<Target>> groups = new LinkedHashMap<>();
    all.forEach(
        one -> groups.computeIfAbsent(root(parents, one), key -> new ArrayList<>()).add(one));
    List<TiedTargets> tied = new ArrayList<>();
    for (List<Target> group : groups.values()) {
      List<Membership> said = group.stream().map(statements).flatMap(List::stream).toList();
      int size = group.stream().map(statements).mapToInt(TiedTargets::size).max().orElse(0);
      boolean isComplete =
          said.stream().map(Membership::name).anyMatch(TiedTargets::isName)
              || (group.stream().anyMatch(withPeer::contains)
                  && (size > 0 || group.stream().noneMatch(withStranger::contains)));
      tied.add(new TiedTargets(group, size, isComplete ? Standing.COMPLETE : standing(size, said)));
    }
    return tied;
  }

  /** Without a size to go by, a name such as rabbit@localhost ties the targets of one host. */
  private static List<Membership> qualified(List<Membership> said, Target target) {
    return size(said) > 0
        ? said
        : said.stream()
            .map(one ->
                one.name().isEmpty() || isName(one.name())
                    ? one
                    : new Membership(
                        one.name() + " on " + target.address().fullName(), one.peer(), one.size()))
            .toList();
  }

  private static Standing standing(int size, List<Membership> said) {
    if (size == 0) {
      return said.isEmpty() ? Standing.SILENT : Standing.FOLLOWING;
    }
    return size == 1 ? Standing.SINGLE : Standing.COUNTING;
  }

  /** An instance that reports a size counts at least itself and its peers. */
  private static int size(List<Membership> said) {
    int size = said.stream().mapToInt(Membership::size).max().orElse(0);
    long peers = said.stream().map(Membership::peer).filter(one -> !one.isEmpty()).count();
    return size == 0 ? 0 : Math.max(size, 1 + (int) peers);
  }

  /** Unrelated servers call themselves localhost. */
  private static boolean isName(String name) {
    return !new Address(name).isLoopback();
  }

  private static void tie(Map<Target, Target> parents, Target one, Target other) {
    if (!root(parents, one).equals(root(parents, other))) {
      parents.put(root(parents, one), root(parents, other));
    }
  }

  private static Target root(Map<Target, Target> parents, Target target) {
    Target root = target;
    for (Target next = parents.get(root); next != null; next = parents.get(root)) {
      root = next;
    }
    return root;
  }

  /** Returns the target at an address that another one reports, unless several fit equally well. */
  private static Optional<Target> at(String peer, Target from, Linker<Target> linker) {
    return Optional.of(linker.ofPeer(peer, from, one -> !one.equals(from)).found())
        .filter(found -> found.stream().map(TiedTargets::owner).distinct().count() == 1)
        .map(found -> found.get(0));
  }

  private static String owner(Target target) {
    return target.isPod() ? target.podPattern() : target.instance();
  }

  /** Returns the targets of several groups. */
  static List<Target> targets(Collection<TiedTargets> groups) {
    return groups.stream().flatMap(one -> one.targets().stream()).collect(Collectors.toList());
  }
}
