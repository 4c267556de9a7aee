package dev.panopticon.rules.internal.draft.compare;

import dev.panopticon.core.evidence.Position;
import dev.panopticon.rules.internal.draft.part.Draft;
import dev.panopticon.rules.internal.draft.part.Edge;
import dev.panopticon.rules.internal.draft.part.Following;
import dev.panopticon.rules.internal.draft.part.Links;
import dev.panopticon.rules.internal.draft.part.Part;
import dev.panopticon.rules.internal.draft.part.Templates;
import dev.panopticon.rules.internal.draft.part.Value;
import dev.panopticon.rules.internal.draft.print.DraftText;
import dev.panopticon.rules.internal.draft.print.PartKeys;
import dev.panopticon.rules.internal.draft.print.ValueText;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.inventory.StackChoice;
import dev.panopticon.rules.internal.words.Ids;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints the components of a draft with the ids and stacks of an existing cluster file. */
record NewEntries(Draft draft, WrittenFile file, Counterparts counterparts) {

  /** Returns the entries for the jobs that are new, each after an empty line. */
  List<String> added() {
    Set<String> followed =
        counterparts.followed().stream().map(Part::id).collect(Collectors.toSet());
    Stream<Part> parts =
        counterparts.wanted().stream()
            .filter(one ->
                counterparts.ids().containsKey(one.id())
                    && counterparts.of(one.id()) == null
                    && !followed.contains(one.id()));
    return Stream.concat(templates(), parts)
        .flatMap(one -> Stream.concat(Stream.of(""), text(one).stream()))
        .toList();
  }

  /** Returns the templates for the workloads whose counter or system the file does not read. */
  private Stream<Part> templates() {
    Following following = draft.following().orElse(null);
    if (following == null) {
      return Stream.of();
    }
    List<Job> unrated =
        Stream.concat(
                counterparts.followed().stream()
                    .filter(one ->
                        following.member(one, file.cluster()).isPresent()
                            && !following.isRated(one, file.cluster(), draft.site())),
                following.sidecars().stream()
                    .filter(one ->
                        counterparts.askingAbout(one.part()).isEmpty()
                            && one.isUnrated(file.cluster()))
                    .map(Following.Sidecar::part))
            .map(Part::job)
            .toList();
    return Templates.of(draft).templates().stream()
        .filter(one ->
            !Collections.disjoint(one.jobs(), unrated) && !file.cluster().isDisabled(one.id()))
        .map(one -> one.withId(Ids.free(one.id(), file.ids())));
  }

  List<String> text(Part part) {
    Map<String, Value> shared = PartKeys.parameters(part, draft.site());
    shared
        .entrySet()
        .removeIf(one -> !ValueText.of(one.getValue()).equals(file.parameters().get(one.getKey())));
    Part placed =
        part.withId(counterparts.ids().getOrDefault(part.id(), part.id()))
            .withLinks(part.has(Following.PACK) ? Links.NONE : links(part));
    List<String> stacks = stacksOfNeighbours(part);
    if (stacks.size() > 1 && !part.links().stacks().isEmpty()) {
      placed =
          placed.withKey("stack", Value.names(stacks).because("keep those that it belongs to"));
    }
    return DraftText.entry(placed, draft.site(), shared.keySet());
  }

  /** Returns the links of a part, with the ids and stacks of the file. */
  Links links(Part part) {
    List<String> written = stacksOfNeighbours(part);
    List<String> stacks =
        written.isEmpty() || part.links().stacks().isEmpty() ? part.links().stacks() : written;
    return new Links(stacks, proxies(part), edges(part), team(part, stacks));
  }

  /**
   * Routes depend on labels, so a part gets the team that the file gives to its stack. A new stack
   * names its own team, and so do targets whose team is not their stack, unless the file names none
   * at all.
   */
  private Optional<String> team(Part part, List<String> stacks) {
    List<Links> all = file.parts().stream().map(one -> one.part().links()).toList();
    List<Optional<String>> ofStack =
        all.stream()
            .filter(one -> one.stacks().equals(stacks))
            .map(Links::team)
            .distinct()
            .toList();
    Optional<String> ofTargets =
        part.links().team().filter(team -> !part.links().stacks().contains(team));
    if ((ofStack.isEmpty() || ofTargets.isPresent())
        && all.stream().anyMatch(one -> one.team().isPresent())) {
      return ofTargets.or(() -> StackChoice.teamOf(stacks));
    }
    return ofStack.size() == 1 ? ofStack.get(0) : Optional.empty();
  }

  /** The user may have renamed or divided a stack, so a component joins those of its neighbours. */
  private List<String> stacksOfNeighbours(Part part) {
    return counterparts.wanted().stream()
        .filter(one -> one.isApplication() && one.links().stacks().equals(part.links().stacks()))
        .flatMap(one ->
            Stream.ofNullable(counterparts.of(one.id())).filter(old -> !old.lacksLabelOf(one)))
        .flatMap(old -> old.part().links().stacks().stream())
        .distinct()
        .toList();
  }

  /** Returns the proxies of a service with the ids of the file, if they have checks by backend. */
  private Map<String, Map<String, List<String>>> proxies(Part part) {
    Map<String, Map<String, List<String>>> proxies = new TreeMap<>();
    part.links()
        .proxies()
        .forEach((proxy, labels) -> {
          String id = counterparts.ids().get(proxy);
          WrittenPart old = counterparts.of(proxy);
          if (id != null && (old == null || old.hasBackends())) {
            proxies.put(id, labels);
          }
        });
    return proxies;
  }

  /** Returns the dependencies of a component, with the ids of the file. */
  private Map<String, Edge> edges(Part part) {
    Map<String, Edge> edges = new LinkedHashMap<>();
    part.links()
        .edges()
        .forEach((to, impact) -> edges.put(counterparts.ids().getOrDefault(to, ""), impact));
    edges.keySet().removeIf(id -> id.isEmpty() || id.equals(counterparts.ids().get(part.id())));
    // No guess follows for a store that has no stack.
    for (Part store : counterparts.wanted()) {
      WrittenPart old = counterparts.of(store.id());
      if (part.isApplication()
          && store.isStore(draft.site())
          && old != null
          && old.part().links().stacks().isEmpty()
          && Position.overlap(part.links().stacks(), store.links().stacks())) {
        edges.putIfAbsent(old.id(), Edge.GUESS);
      }
    }
    return edges;
  }
}
