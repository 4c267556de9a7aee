package dev.panopticon.rules.draft;

import dev.panopticon.core.evidence.Coverage;
import dev.panopticon.core.evidence.Position;
import dev.panopticon.core.text.Text;
import dev.panopticon.rules.internal.loader.Kind;
import dev.panopticon.rules.internal.yaml.YamlValues;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the target label that divides a site into stacks, and gives each component its stack. */
final class StackLabel {
  private static final String DEFAULT = "main";

  /** The usual labels, the best first. */
  private static final List<String> USUAL =
      Stream.concat(
              Stream.of("stack", "namespace", "kubernetes_namespace", "k8s_namespace_name"),
              Coverage.TEAM.stream())
          .distinct()
          .toList();

  /** Labels that say where or what a target is, and not what it belongs to. */
  private static final Pattern OTHER =
      Pattern.compile(
          "(.*_)?(job|instance|pod|container|endpoint|node|nodename|host|hostname|machine|rack|zone|az|region|dc|datacenter|os|arch|version|tier|layer|role|type|kind|lang|language|runtime|severity|priority|criticality|replica|managed_by|port|path)");

  /** With more stores or services in one stack, guesses will often be wrong. */
  private static final int LARGE = 10;

  private final Inventory inventory;
  private final List<DraftComponent> components;
  private final List<Job> services;
  private final String label;

  /** The stacks that have a service. */
  private final Set<String> stacks;

  private final Set<String> called;

  /** The further stacks that use a store or proxy, by its id. */
  private final Map<String, Set<String>> guests = new HashMap<>();

  StackLabel(Inventory inventory, List<DraftComponent> components, Families families) {
    this.called = families.calledNamespaces();
    this.inventory = inventory;
    this.components = Stream.concat(components.stream(), families.replaced().stream()).toList();
    this.services = jobs(DraftComponent::isApplication);
    Stream<String> unusual =
        inventory.targets(services).stream()
            .flatMap(target -> target.labels().asMap().keySet().stream())
            .distinct()
            .sorted()
            .filter(name -> !OTHER.matcher(name).matches() && groupsJobs(name));
    // A label with a single value is used too, so that the stack keeps its name when a second one
    // comes.
    this.label =
        Stream.of(
                USUAL.stream().filter(name -> values(name, services).size() > 1 && isOnMost(name)),
                Stream.of("namespace").filter(name -> called.size() > 1),
                unusual,
                USUAL.stream().filter(this::isOnMost))
            .flatMap(names -> names)
            .findFirst()
            .orElse("");
    this.stacks = values(label, services);
    if (label.contains("namespace")) {
      stacks.addAll(called);
    }
  }

  void share(DraftComponent component, Collection<String> with) {
    guests.computeIfAbsent(component.id(), id -> new TreeSet<>()).addAll(with);
  }

  /**
   * Shares a store with the stacks that have none of its kind, if it has only tools beside it. They
   * have no users, or there is just one, and several other stacks have no store at all.
   */
  void shareStores(Predicate<DraftComponent> hasUsers) {
    long total = components.stream().filter(DraftComponent::isStore).count();
    Map<List<String>, List<DraftComponent>> groups =
        components.stream().collect(Collectors.groupingBy(this::of));
    for (String name : stacks.size() > 1 ? stacks : Set.<String>of()) {
      List<DraftComponent> group =
          groups.entrySet().stream()
              .filter(one -> one.getKey().contains(name))
              .flatMap(one -> one.getValue().stream())
              .toList();
      List<DraftComponent> stores = group.stream().filter(DraftComponent::isStore).toList();
      boolean isCentral =
          stacks.size() > 2
              && stores.size() == total
              && group.stream().filter(DraftComponent::isApplication).count() == 1;
      if (stores.isEmpty()
          || called.contains(name)
          || (!isCentral && group.stream().anyMatch(hasUsers))) {
        continue;
      }
      for (DraftComponent store : stores) {
        Set<String> lacking = new TreeSet<>(stacks);
        components.stream()
            .filter(store::isSameSystem)
            .map(this::values)
            .forEach(lacking::removeAll);
        share(store, lacking);
      }
    }
  }

  private List<Job> jobs(Predicate<DraftComponent> which) {
    return components.stream().filter(which).flatMap(one -> one.jobs().stream()).toList();
  }

  private boolean isOnMost(String name) {
    return 2
            * services.stream().filter(job -> !values(name, List.of(job)).contains(DEFAULT)).count()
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
    groups.remove(DEFAULT);
    return groups.size() > 1
        && isOnMost(name)
        && services.stream().allMatch(job -> values(name, List.of(job)).size() <= 1);
  }

  private Set<String> values(String name, List<Job> jobs) {
    return inventory.targets(jobs).stream()
        .map(target -> target.labels().value(name))
        .map(value -> value.isEmpty() ? DEFAULT : value.replaceAll("[^\\p{L}\\p{N}_.-]+", "-"))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private Set<String> values(DraftComponent component) {
    Line namespace = component.parameters().get(Workloads.NAMESPACE);
    return namespace != null && label.contains("namespace")
        ? new TreeSet<>(Set.of(namespace.yaml()))
        : values(label, component.jobs());
  }

  /** Returns the stacks of a component. A group without a service is shared by all. */
  List<String> of(DraftComponent component) {
    Set<String> own = values(component);
    // These serve other namespaces than the one in which they run.
    boolean isShared =
        label.contains("namespace")
            && (component.kind() == Kind.PROBE
                || component.kind() == Kind.MACHINES
                || component.isUsedByPods());
    boolean lacksLabel = !component.isApplication() && own.contains(DEFAULT);
    if (label.isEmpty()) {
      return List.of(DEFAULT);
    }
    boolean isEverywhere =
        own.addAll(guests.getOrDefault(component.id(), Set.of())) && own.equals(stacks);
    return isShared || isEverywhere || lacksLabel || own.isEmpty() || !stacks.containsAll(own)
        ? List.of(Position.ALL)
        : List.copyOf(own);
  }

  /** Returns a family whose members are each in the stack that their label names. */
  DraftComponent addToFamily(DraftComponent family, String namespaceLabel, Set<String> namespaces) {
    boolean isByNamespace = label.contains("namespace") && !namespaces.isEmpty();
    Set<String> all = new TreeSet<>(isByNamespace ? stacks : of(family));
    if (isByNamespace) {
      // A stateful set in a namespace without services is probably a shared store.
      all.addAll(family.has("kubernetes-stateful-sets") ? Set.of(Position.ALL) : namespaces);
    }
    String each =
        "{ labels: %s }".formatted(YamlValues.name(isByNamespace ? namespaceLabel : label));
    DraftComponent service =
        family
            .withKey("stack", Line.of(YamlValues.names(all)))
            .withKey("init", Line.of("{ kind: service }"));
    return isByNamespace || all.size() > 1 ? service.withKey("each", Line.of(each)) : service;
  }

  /** Says how the site was divided, or how to divide a large one. */
  Optional<String> summary() {
    if (stacks.size() > 1) {
      return Optional.of(
          "stacks, by the label %s: %s".formatted(label, Text.list(List.copyOf(stacks), LARGE)));
    }
    long stores = components.stream().filter(one -> one.kind() == Kind.STORE).count();
    return Optional.of(
            "all is one stack, so any store can be blamed for any service; to divide it, edit `stack` in the file, or give the targets a label such as team")
        .filter(advice -> stores > 1 && Math.max(stores, services.size()) > LARGE);
  }
}
