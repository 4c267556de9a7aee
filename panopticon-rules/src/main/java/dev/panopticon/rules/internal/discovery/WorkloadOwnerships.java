package dev.panopticon.rules.internal.discovery;

import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.rules.internal.inventory.Backend;
import dev.panopticon.rules.internal.inventory.Basis;
import dev.panopticon.rules.internal.inventory.Census;
import dev.panopticon.rules.internal.inventory.Decision;
import dev.panopticon.rules.internal.inventory.FoundWorkload;
import dev.panopticon.rules.internal.inventory.Linker;
import dev.panopticon.rules.internal.inventory.Questions;
import dev.panopticon.rules.internal.inventory.Target;
import dev.panopticon.rules.internal.inventory.WorkloadName;
import dev.panopticon.rules.internal.loader.FamilyRules;
import dev.panopticon.rules.internal.loader.WorkloadRules;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Says what the templates for workloads own, for {@link Ownerships}. */
final class WorkloadOwnerships {

  private final FamilyRules rules;
  private final WorkloadRules workloads;
  private final Census census;
  private final WorkloadFindings findings;
  private final Linker<WorkloadName> linker;
  private final Map<WorkloadName, WorkloadMember> members = new HashMap<>();

  WorkloadOwnerships(FamilyRules rules, Census census, WorkloadFindings findings) {
    this.rules = rules;
    this.workloads = rules.workloads().orElseThrow();
    this.census = census;
    this.findings = findings;
    this.linker = Linker.of(census.workloads());
    for (WorkloadMember member : findings.members()) {
      member.choice().workloads().forEach(one -> members.put(WorkloadName.of(one), member));
    }
  }

  Stream<Ownership> ofWorkloads() {
    return census.workloads().stream().map(this::ofWorkload);
  }

  Stream<Ownership> ofCalls() {
    return census.workloads().stream().flatMap(this::ofCaller);
  }

  /** Returns the owner of a backend, which is its proxy unless it leads to a workload. */
  Ownership ofBackend(String thing, Backend backend, String proxy) {
    Decision<WorkloadName> linked = linker.ofBackend(backend, census.routes());
    String host = backend.labels().values().stream().findFirst().orElse("");
    return findings
        .onDocker()
        .ownerOf(host)
        .filter(any -> linked.only().isEmpty())
        .map(
            id -> new Ownership(thing, id, "guess: by the names of the projects that it may reach"))
        .orElseGet(() -> linked(thing, linked, proxy));
  }

  /**
   * Returns the owner of a target, under the name of its workload.
   *
   * @param otherwise its owner if no template rates it
   */
  Ownership ofTarget(Target target, Ownership otherwise) {
    Decision<Workload> workload = census.inventory().owners().decide(target.labels());
    WorkloadName name = workload.only().map(WorkloadName::of).orElse(null);
    if (name == null) {
      return otherwise;
    }
    String thing = otherwise.thing() + " on " + path(name);
    WorkloadMember member = members.get(name);
    Questions questions = workloads.questions();
    if (member != null
        && member.choice().reads(target.job().label())
        && !questions.isIgnored().or(questions.isTaken()).test(target.labels())) {
      return new Ownership(thing, member.id(), workload.reason());
    }
    return otherwise.owner().equals(Ownership.NONE) && isIgnored(name)
        ? Ownership.ignored(thing)
        : otherwise.of(thing);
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
      return Ownership.ignored(thing);
    }
    return found.state().isWanted()
        ? new Ownership(thing, "the checks on all workloads", "no template fits")
        : new Ownership(thing, Ownership.NONE, "fact: Kubernetes wants no pods of it");
  }

  private boolean isIgnored(WorkloadName name) {
    return rules.excludes(name) || workloads.basic(name).isEmpty();
  }

  private Stream<Ownership> ofCaller(FoundWorkload caller) {
    return census.inventory().calledBy(List.of(caller.name())).stream()
        .map(host ->
            linked(
                "call of %s to %s".formatted(path(caller.name()), host),
                linker.ofHost(host, caller.name().namespace()),
                rules.written().containsKey(host) ? host : Ownership.NONE));
  }

  private Ownership linked(String thing, Decision<WorkloadName> decision, String otherwise) {
    String found = Text.and(decision.found().stream().map(WorkloadOwnerships::path).toList());
    return decision
        .only()
        .map(members::get)
        .map(one -> new Ownership(thing, one.id(), decision.reason()))
        .orElseGet(() ->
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
