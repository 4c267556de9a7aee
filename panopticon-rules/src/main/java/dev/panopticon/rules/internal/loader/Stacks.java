package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Dependency;
import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.evidence.Position;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.rules.internal.inventory.StackChoice;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Problems;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Guesses what the components of each stack depend on. A dependency that is written always wins.
 * The calls between services are too many to list, so the cluster derives them from each {@link
 * Position}.
 */
public final class Stacks {
  public static final String KEY = "stack";

  private static final Pattern ENTRANCE =
      Pattern.compile("(.*-)?(front|frontend|storefront|gateway|web|www|ui|bff)(-.*)?");

  /** The family of a member, and whether it has found any calls. */
  public record Membership(Family family, boolean hasCalls) {}

  private record Part(
      Component component,
      Kind kind,
      boolean mayBePlatform,
      boolean isUsedByPods,
      List<String> stacks,
      boolean isMember,
      boolean hasCalls) {
    String id() {
      return component.id();
    }

    boolean meets(Part other) {
      return !id().equals(other.id()) && Position.overlap(stacks, other.stacks);
    }
  }

  private final Map<String, Part> parts = new LinkedHashMap<>();
  private final Map<Kind, List<Part>> byKind;

  /** The services that a proxy is known to pass requests to. */
  private final Set<Part> backends;

  private final Set<String> workers;

  private Stacks(
      Collection<LoadedComponent> all, Map<String, Membership> families, Set<String> workers) {
    this.workers = workers;
    all.forEach(one ->
        parts.put(
            one.component().id(),
            part(one, Optional.ofNullable(families.get(one.component().id())))));
    byKind = parts.values().stream().collect(Collectors.groupingBy(Part::kind));
    backends =
        all(Kind.PROXY).flatMap(proxy -> known(proxy, Kind.SERVICE)).collect(Collectors.toSet());
  }

  /**
   * Returns the components with their guesses.
   *
   * @param families the family of each member, by the member's id
   * @param workers the ids of the services that nothing can call
   */
  public static List<LoadedComponent> withGuesses(
      List<LoadedComponent> all, Map<String, Membership> families, Set<String> workers) {
    if (all.stream().noneMatch(one -> one.source().map().has(KEY))) {
      return all;
    }
    Stacks stacks = new Stacks(all, families, workers);
    return all.stream()
        .map(one ->
            one.with(
                stacks.complete(Objects.requireNonNull(stacks.parts.get(one.component().id())))))
        .toList();
  }

  /** Reads the stacks of a component, and reports their errors. */
  public static List<String> read(MappingReader component) {
    List<String> names =
        component.someScalars(KEY).stream().map(name -> name.text().strip()).toList();
    if (!names.stream().allMatch(name -> name.matches("[\\p{L}\\p{N}_.-]+"))) {
      component.report(
          Code.NAME,
          KEY,
          "a stack is one word, like `stack: shop`; write several as `stack: [shop, billing]`");
    }
    return names;
  }

  /** Returns the stacks of those components that may use a store, such as Keycloak. */
  public static Stream<String> ofUsers(Collection<LoadedComponent> components) {
    return components.stream()
        .filter(one -> !one.source().map().has(Family.EACH))
        .map(one -> part(one, Optional.empty()))
        .filter(one -> List.of(Kind.SERVICE, Kind.PLATFORM, Kind.UNKNOWN).contains(one.kind()))
        .flatMap(one -> one.stacks().stream())
        .filter(stack -> !stack.equals(Position.ALL));
  }

  private static Part part(LoadedComponent loaded, Optional<Membership> family) {
    Mapping keys = loaded.source().map();
    Component component = loaded.component();
    MappingReader hints = new MappingReader(keys.section("init"), new Problems());
    List<String> stacks = read(new MappingReader(keys, new Problems()));
    boolean isInherited =
        family
            .filter(one -> one.family().template().source().map().get(KEY).equals(keys.get(KEY)))
            .isPresent();
    ComponentKind kind = ComponentKind.of(loaded);
    return new Part(
        component,
        kind.kind(),
        kind.mayBePlatform(),
        hints.flag("used-by-pods", false),
        isInherited && !stacks.isEmpty()
            ? new StackChoice(stacks).ofMember(component).found()
            : stacks,
        family.isPresent(),
        family.filter(Membership::hasCalls).isPresent());
  }

  private Component complete(Part part) {
    Component component = part.component();
    Map<String, Dependency> edges = new LinkedHashMap<>();
    component.dependencies().forEach(edge -> edges.put(edge.on(), edge));
    Set<String> doubtful = new HashSet<>();
    for (Part other :
        Stream.concat(guesses(part), platform(part))
            .filter(part::meets)
            .filter(this::takesCalls)
            .toList()) {
      if (edges.putIfAbsent(other.id(), new Dependency(other.id(), Impact.maybe())) == null
          && (part.mayBePlatform() || other.mayBePlatform())) {
        doubtful.add(other.id());
      }
    }
    return component.toBuilder()
        .dependencies(edges.values())
        .position(
            new Position(
                part.stacks(),
                part.kind(),
                distance(part),
                guessesCalls(part),
                takesCalls(part),
                Set.copyOf(doubtful),
                component.position().proxies()))
        .build();
  }

  private Stream<Part> guesses(Part part) {
    boolean knowsServices = known(part, Kind.SERVICE).findAny().isPresent();
    return switch (part.kind()) {
      // The calls of a family show who uses a store that is one of its members.
      case SERVICE ->
          all(Kind.STORE, Kind.UNKNOWN).filter(store -> !store.hasCalls() || !part.hasCalls());
      case PROXY -> {
        boolean isBackend = !part.component().position().proxies().isEmpty();
        yield knowsServices
            ? Stream.empty()
            : isBackend ? all(Kind.SERVICE) : all(Kind.PROXY, Kind.SERVICE);
      }
      case PROBE -> {
        if (part.component().dependencies().stream()
            .anyMatch(edge -> edge.impact().equals(Impact.hard()))) {
          yield Stream.empty();
        }
        yield Stream.concat(
            all(Kind.PROXY),
            all(Kind.SERVICE)
                .filter(one ->
                    !knowsServices
                        && backends.stream()
                            .noneMatch(
                                backend -> Position.overlap(backend.stacks(), one.stacks()))));
      }
      default -> Stream.empty();
    };
  }

  /**
   * Returns DNS for what resolves names, and the nodes for what runs on machines that are not
   * known.
   */
  private Stream<Part> platform(Part part) {
    // The probe of an inner port counts as a store.
    boolean resolves =
        part.kind() == Kind.SERVICE
            || part.kind() == Kind.PROBE
            || (part.kind() == Kind.STORE
                && part.component().checks().stream().anyMatch(Signs::isBlackboxProbe));
    boolean runsAnywhere =
        part.kind() != Kind.PROBE
            && part.kind() != Kind.MACHINES
            && !part.isMember()
            && known(part, Kind.MACHINES).findAny().isEmpty();
    return all(Kind.PLATFORM, Kind.MACHINES)
        .filter(
            one -> one.isUsedByPods() && (one.kind() == Kind.MACHINES ? runsAnywhere : resolves));
  }

  /**
   * Users reach the backends of proxies first, and among equals those with the name of an entrance.
   */
  private int distance(Part part) {
    if (part.kind() != Kind.SERVICE) {
      return 0;
    }
    return (backends.contains(part) ? 1 : 3) + (ENTRANCE.matcher(part.id()).matches() ? 0 : 1);
  }

  private boolean takesCalls(Part part) {
    return !workers.contains(part.id());
  }

  /** A service whose calls are measured has them all, each with the impact {@code maybe}. */
  private boolean guessesCalls(Part part) {
    return part.kind() == Kind.PROXY
        || (part.kind() == Kind.SERVICE
            && !part.hasCalls()
            && known(part, Kind.SERVICE)
                .noneMatch(callee ->
                    part.component()
                        .dependencies()
                        .contains(new Dependency(callee.id(), Impact.maybe()))));
  }

  private Stream<Part> all(Kind... kinds) {
    return Stream.of(kinds).flatMap(kind -> byKind.getOrDefault(kind, List.of()).stream());
  }

  /** Returns the components of a kind that one lists as its dependencies. */
  private Stream<Part> known(Part part, Kind kind) {
    return part.component().dependencies().stream()
        .filter(edge -> !edge.impact().equals(Impact.none()))
        .flatMap(edge -> Stream.ofNullable(parts.get(edge.on())))
        .filter(other -> other.kind() == kind);
  }
}
