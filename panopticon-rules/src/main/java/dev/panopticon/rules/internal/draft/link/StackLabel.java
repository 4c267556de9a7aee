package dev.panopticon.rules.internal.draft.link;

import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.rules.internal.draft.part.Draft;
import dev.panopticon.rules.internal.draft.part.FamilyPart;
import dev.panopticon.rules.internal.draft.part.Links;
import dev.panopticon.rules.internal.draft.part.Part;
import dev.panopticon.rules.internal.draft.part.TeamSystems;
import dev.panopticon.rules.internal.draft.part.Value;
import dev.panopticon.rules.internal.draft.site.Members;
import dev.panopticon.rules.internal.draft.site.Site;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.inventory.StackChoice;
import dev.panopticon.rules.internal.inventory.Target;
import dev.panopticon.rules.internal.words.Words;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the target label that divides a site into stacks, and the stacks that use each store. */
final class StackLabel {

  /** With more stores or services in one stack, guesses will often be wrong. */
  private static final int LARGE = 10;

  private final Site site;
  private final List<Part> parts;
  private final List<Job> services;
  private final String label;

  /** The stacks that have a service. */
  private final Set<String> stacks;

  /** These, and the namespaces of services without metrics and of systems such as Keycloak. */
  private final Set<String> withUnscraped;

  private final Set<String> called;

  /** The further stacks that use a store or proxy, by its id. */
  private final Map<String, Set<String>> guests = new HashMap<>();

  /** The namespace of each of the {@link TeamSystems}, by its id. */
  private final Map<String, String> namespaces = new HashMap<>();

  StackLabel(Draft draft) {
    this.called = draft.familyOfCalls().map(one -> one.members().namespaces()).orElse(Set.of());
    this.site = draft.site();
    this.parts = draft.withReplaced();
    this.services = jobs(Part::isApplication);
    Stream<String> unusual =
        site.targets(services).stream()
            .flatMap(target -> target.labels().asMap().keySet().stream())
            .distinct()
            .sorted()
            .filter(name -> !Words.PLACE_LABELS.matcher(name).matches() && groupsJobs(name));
    // A label with a single value is used too, so that the stack keeps its name when a second one
    // comes.
    // Discovery takes the stack of a workload from its namespace.
    List<Target> pods = site.targets(draft.following().isPresent() ? site.jobs() : List.of());
    this.label =
        Stream.of(
                Conventions.NAMESPACE_LABELS.stream()
                    .filter(
                        name -> pods.stream().anyMatch(one -> !one.labels().value(name).isEmpty())),
                Words.STACK_LABELS.stream()
                    .filter(name -> values(name, services).size() > 1 && isOnMost(name)),
                Stream.of("namespace").filter(name -> called.size() > 1),
                unusual,
                Words.STACK_LABELS.stream().filter(this::isOnMost))
            .flatMap(names -> names)
            .findFirst()
            .orElse("");
    this.stacks = values(label, services);
    if (label.contains("namespace")) {
      stacks.addAll(called);
    }
    this.withUnscraped = new TreeSet<>(stacks);
    if (label.contains("namespace") && draft.following().isPresent()) {
      TeamSystems systems = new TeamSystems(site);
      for (Part part : draft.parts()) {
        Optional<String> namespace = systems.namespace(part).filter(any -> !draft.follows(part));
        namespace.ifPresent(own -> namespaces.put(part.id(), own));
        namespace.filter(any -> systems.isUser(part)).ifPresent(withUnscraped::add);
      }
      site.workloads().stream()
          .filter(this::mayBeUnscrapedService)
          .forEach(one -> withUnscraped.add(one.namespace()));
    }
  }

  private boolean mayBeUnscrapedService(Workload workload) {
    return TeamSystems.mayBeService(workload)
        && parts.stream().noneMatch(part -> part.workloads().contains(workload));
  }

  void share(Part part, Collection<String> with) {
    guests.computeIfAbsent(part.id(), id -> new TreeSet<>()).addAll(with);
  }

  /**
   * Shares a store with the stacks that have none of its kind, if it has only tools beside it. They
   * have no users, or there is just one, and several other stacks have no store at all.
   */
  void shareStores(Predicate<Part> hasUsers) {
    int total = stores(parts).size();
    for (List<Part> group : groupsWithStores()) {
      boolean isCentral =
          stacks.size() > 2
              && stores(group).size() == total
              && group.stream().filter(Part::isApplication).count() == 1;
      if (isCentral || group.stream().noneMatch(hasUsers)) {
        for (Part store : stores(group)) {
          Set<String> lacking = new TreeSet<>(stacks);
          parts.stream().filter(store::isSameSystem).map(this::values).forEach(lacking::removeAll);
          share(store, lacking);
        }
      }
    }
  }

  /** Returns the parts of each stack that has stores which other stacks might use. */
  List<List<Part>> groupsWithStores() {
    Map<String, List<Part>> groups = new TreeMap<>();
    for (Part part : parts) {
      of(part).forEach(name -> groups.computeIfAbsent(name, key -> new ArrayList<>()).add(part));
    }
    groups
        .keySet()
        .removeIf(name -> stacks.size() < 2 || !stacks.contains(name) || called.contains(name));
    return groups.values().stream().filter(group -> !stores(group).isEmpty()).toList();
  }

  private List<Part> stores(List<Part> among) {
    return among.stream().filter(one -> one.isStore(site)).toList();
  }

  private List<Job> jobs(Predicate<Part> which) {
    return parts.stream().filter(which).flatMap(one -> one.jobs().stream()).toList();
  }

  private boolean isOnMost(String name) {
    return 2
            * services.stream()
                .filter(job -> !values(name, List.of(job)).contains(StackChoice.DEFAULT))
                .count()
        >= Math.max(1, services.size());
  }

  /**
   * Returns whether no service has two values of a label, and two values have a service and a store
   * or proxy.
   */
  private boolean groupsJobs(String name) {
    Set<String> groups = values(name, services);
    groups.retainAll(
        values(name, jobs(one -> one.kind() == Kind.STORE || one.kind() == Kind.PROXY)));
    groups.remove(StackChoice.DEFAULT);
    return groups.size() > 1
        && isOnMost(name)
        && services.stream().allMatch(job -> values(name, List.of(job)).size() <= 1);
  }

  private Set<String> values(String name, List<Job> jobs) {
    return site.targets(jobs).stream()
        .map(target -> target.labels().value(name))
        .map(value ->
            value.isEmpty() ? StackChoice.DEFAULT : value.replaceAll("[^\\p{L}\\p{N}_.-]+", "-"))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** A store is in the namespace of its workload, which need not be that of its exporter. */
  private Set<String> values(Part part) {
    return !part.workloads().isEmpty() && label.contains("namespace")
        ? new TreeSet<>(Set.of(part.workloads().get(0).namespace()))
        : values(label, part.jobs());
  }

  /** Returns the stacks of a component. A group without a service is shared by all. */
  List<String> of(Part part) {

    // These serve other namespaces than the one in which they run.
    boolean isShared =
        label.contains("namespace")
            && (part.probesAddresses()
                || part.kind() == Kind.MACHINES
                || part.isUsedByPods()
                || part.has("kubernetes-workloads"));

    if (label.isEmpty()) {
      return List.of(StackChoice.DEFAULT);
    }
    boolean staysBesideServices =
        part.isStore(site) || part.kind() == Kind.PROBE || namespaces.containsKey(part.id());
    return new StackChoice(staysBesideServices && !part.probesAddresses() ? withUnscraped : stacks)
        .ofTargets(
            values(part), guests.getOrDefault(part.id(), Set.of()), part.isApplication(), isShared)
        .found();
  }

  /** Returns whether a part is one of the {@link TeamSystems}. */
  boolean isOfTeam(Part part) {
    return namespaces.containsKey(part.id());
  }

  /**
   * Returns the team that all targets of a component name, or else its only stack or its namespace.
   */
  Optional<String> teamOf(Part part) {
    return StackChoice.teamOf(
            site.targets(part.jobs()).stream()
                .map(target -> target.labels().value(Links.TEAM))
                .distinct()
                .toList())
        .filter(team -> !team.isEmpty())
        .or(() -> StackChoice.teamOf(of(part)))
        .or(() -> Optional.ofNullable(namespaces.get(part.id())));
  }

  /** Returns a family whose members are each in the stack that their label names. */
  FamilyPart place(FamilyPart family) {
    Part template = family.template();
    Members members = family.members();
    Set<String> namespaces = members.areJobs() ? Set.of() : members.namespaces();
    boolean isByNamespace = label.contains("namespace") && !namespaces.isEmpty();
    Set<String> all = new TreeSet<>(isByNamespace ? stacks : of(template));
    if (isByNamespace) {
      all.addAll(namespaces);
    }
    String source = isByNamespace ? Members.namespaceLabel(members.pack()) : label;
    Value each =
        Value.field(
            "labels",
            source.equals(Links.TEAM)
                ? Value.name(source)
                : Value.field(Links.TEAM, Value.name(source)));
    boolean isLabelled =
        isByNamespace || all.size() > 1 || StackChoice.teamOf(List.copyOf(all)).isPresent();
    Part service =
        template
            .withLinks(Links.NONE.withStacks(List.copyOf(all)))
            .withKey("init", Value.field("kind", Value.text("service")));
    return family.withTemplate(isLabelled ? service.withKey("each", each) : service);
  }

  /** Says how the site was divided, or how to divide a large one. */
  Optional<String> summary() {
    if (stacks.size() > 1) {
      return Optional.of(
          "stacks, by the label %s: %s".formatted(label, Text.list(List.copyOf(stacks), LARGE)));
    }
    long stores = parts.stream().filter(one -> one.kind() == Kind.STORE).count();
    return Optional.of(
            "all is one stack, so any store can be blamed for any service; to divide it, edit `stack` in the file, or give the targets a label such as team")
        .filter(advice -> stores > 1 && Math.max(stores, services.size()) > LARGE);
  }
}
