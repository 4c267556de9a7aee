package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.rules.internal.inventory.Backend;
import dev.panopticon.rules.internal.inventory.Basis;
import dev.panopticon.rules.internal.inventory.Census;
import dev.panopticon.rules.internal.inventory.Decision;
import dev.panopticon.rules.internal.inventory.FoundWorkload;
import dev.panopticon.rules.internal.inventory.Linker;
import dev.panopticon.rules.internal.inventory.WorkloadName;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Lists the owner of everything in a census, for {@code explain}. */
final class Ownerships {
  private static final String IGNORED = "ignored";

  private final FamilyRules rules;
  private final WorkloadRules workloads;
  private final Census census;
  private final Map<WorkloadName, WorkloadMember> members = new HashMap<>();

  Ownerships(FamilyRules rules, Census census, WorkloadFindings findings) {
    this.rules = rules;
    this.workloads = rules.workloads().orElseThrow();
    this.census = census;
    for (WorkloadMember member : findings.members()) {
      member.choice().workloads().forEach(one -> members.put(WorkloadName.of(one), member));
    }
  }

  List<Ownership> all() {
    Map<Labels, String> written = new HashMap<>();
    rules
        .written()
        .forEach(
            (id, one) ->
                WorkloadRules.targetsOf(one, census.inventory())
                    .forEach(target -> written.putIfAbsent(target.labels(), id)));
    Linker<WorkloadName> linker = Linker.of(census.workloads());
    Comparator<Ownership> order = Comparator.comparing(Ownership::thing);
    return Stream.of(
            census.workloads().stream().map(this::ofWorkload),
            census.inventory().targets().stream()
                .map(one -> ofTarget(one.labels(), written))
                .sorted(order),
            census.inventory().backends().entrySet().stream()
                .flatMap(
                    proxy ->
                        proxy.getValue().stream()
                            .map(one -> ofBackend(proxy.getKey(), one, linker)))
                .sorted(order),
            census.workloads().stream().flatMap(one -> ofCalls(one, linker)))
        .flatMap(some -> some)
        .distinct()
        .toList();
  }

  private Ownership ofWorkload(FoundWorkload found) {
    String thing = "workload " + path(found.name());
    WorkloadMember member = members.get(found.name());
    if (member != null) {
      WorkloadChoice choice = member.choice();
      Decision<String> stack = member.placement().stack();
      String fit =
          choice.isBasic()
              ? "no template fits, so it is rated in a basic way"
              : "the template '%s' fits best".formatted(choice.template());
      return new Ownership(
          thing,
          member.id(),
          "%s; its stack is %s unless the file says otherwise (%s)"
              .formatted(fit, stack.found().get(0), stack.reason()));
    }
    Set<String> naming = workloads.naming(found);
    if (!naming.isEmpty()) {
      return new Ownership(thing, String.join(", ", naming), Basis.FILE.reason());
    }
    if (isIgnored(found.name())) {
      return new Ownership(thing, IGNORED, Basis.FILE.reason());
    }
    return found.state().isWanted()
        ? new Ownership(thing, "the checks on all workloads", "no template fits")
        : new Ownership(thing, "none", "fact: Kubernetes wants no pods of it");
  }

  private boolean isIgnored(WorkloadName name) {
    return rules.excludes(name) || workloads.basic(name).isEmpty();
  }

  private Ownership ofTarget(Labels target, Map<Labels, String> written) {
    Decision<Workload> workload = census.inventory().owners().decide(target);
    Optional<WorkloadName> name = workload.only().map(WorkloadName::of);
    String job = target.value("job");
    String thing = "job " + job + name.map(one -> " on " + path(one)).orElse("");
    WorkloadMember member = name.map(members::get).orElse(null);
    boolean isIgnored = workloads.questions().isIgnored().test(target);
    if (member != null
        && member.choice().reads(job)
        && !isIgnored
        && !workloads.questions().isTaken().test(target)) {
      return new Ownership(thing, member.id(), workload.reason());
    }
    if (written.containsKey(target)) {
      return new Ownership(thing, Objects.requireNonNull(written.get(target)), Basis.FILE.reason());
    }
    return isIgnored || name.filter(this::isIgnored).isPresent()
        ? new Ownership(thing, IGNORED, Basis.FILE.reason())
        : new Ownership(thing, "none", "no template or written component selects these targets");
  }

  /** The proxy's own checks rate a backend that has no other owner. */
  private Ownership ofBackend(String proxy, Backend backend, Linker<WorkloadName> linker) {
    Map<String, String> labels = backend.labels();
    String thing =
        "backend %s of %s".formatted(String.join("/", new LinkedHashSet<>(labels.values())), proxy);
    return Stream.concat(
            rules.written().values().stream()
                .filter(one -> isBehind(one, proxy, labels))
                .map(one -> new Ownership(thing, one.component().id(), Basis.FILE.reason())),
            Stream.of(linked(thing, linker.ofBackend(backend), proxy)))
        .findFirst()
        .orElseThrow();
  }

  private static boolean isBehind(
      LoadedComponent written, String proxy, Map<String, String> backend) {
    Mapping wanted = written.source().map().section(BackendChecks.BEHIND).section(proxy);
    return !wanted.keys().isEmpty()
        && wanted.stream()
            .allMatch(
                label ->
                    label
                        .value()
                        .scalars()
                        .anyMatch(one -> one.text().equals(backend.get(label.name()))));
  }

  private Stream<Ownership> ofCalls(FoundWorkload caller, Linker<WorkloadName> linker) {
    return census.inventory().calledBy(List.of(caller.name())).stream()
        .map(
            host ->
                linked(
                    "call of %s to %s".formatted(path(caller.name()), host),
                    linker.ofHost(host, caller.name().namespace()),
                    rules.written().containsKey(host) ? host : "none"));
  }

  private Ownership linked(String thing, Decision<WorkloadName> decision, String otherwise) {
    String found = Text.and(decision.found().stream().map(Ownerships::path).toList());
    return decision
        .only()
        .map(members::get)
        .map(one -> new Ownership(thing, one.id(), decision.reason()))
        .orElseGet(
            () ->
                new Ownership(
                    thing,
                    otherwise,
                    decision.found().isEmpty()
                        ? decision.reason()
                        : "it leads to " + found + ", but not to one component of a template"));
  }

  private static String path(WorkloadName name) {
    return name.namespace() + "/" + name.name();
  }
}
