package dev.panopticon.rules.internal.discovery;

import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.evidence.Position;
import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.internal.text.PodNames;
import dev.panopticon.rules.internal.inventory.Decision;
import dev.panopticon.rules.internal.inventory.DockerService;
import dev.panopticon.rules.internal.inventory.Owners;
import dev.panopticon.rules.internal.inventory.WorkloadName;
import dev.panopticon.rules.internal.loader.BackendChecks;
import dev.panopticon.rules.internal.loader.Components;
import dev.panopticon.rules.internal.loader.Dependencies;
import dev.panopticon.rules.internal.loader.Family;
import dev.panopticon.rules.internal.loader.FamilyRules;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.LoadedCluster.WrittenQuery;
import dev.panopticon.rules.internal.loader.MemberChanges;
import dev.panopticon.rules.internal.loader.MemberReader;
import dev.panopticon.rules.internal.loader.Overrides;
import dev.panopticon.rules.internal.loader.Stacks;
import dev.panopticon.rules.internal.loader.TestNamespaces;
import dev.panopticon.rules.internal.loader.WhereReader;
import dev.panopticon.rules.internal.loader.WorkloadRules;
import dev.panopticon.rules.internal.loader.WorkloadStandIns;
import dev.panopticon.rules.internal.loader.WorkloadTemplate;
import dev.panopticon.rules.internal.loader.parameter.ParameterScope;
import dev.panopticon.rules.internal.loader.source.ClusterSource.ComponentSource;
import dev.panopticon.rules.internal.loader.source.PackHeader;
import dev.panopticon.rules.internal.words.Ids;
import dev.panopticon.rules.internal.words.Words;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.problem.Problems;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * All that decides what the component of a workload is like. It is read like a written component
 * that says the same.
 */
record WorkloadMember(String id, WorkloadChoice choice, WorkloadPlaces.Placement placement) {

  /** The keys of a template that only apply to the workloads which it fits. */
  private static final List<String> OWN_KEYS =
      List.of(
          "at-most",
          "behind",
          "depends-on",
          "description",
          "group",
          "init",
          "labels",
          "pages",
          "stack",
          "title");

  /** Returns the ids under which the files can say something about it, the most specific last. */
  List<String> names() {
    return Stream.of(choice.name().id(), choice.name().longId(), id).distinct().toList();
  }

  /**
   * Returns its component, or the first error in the rules for it.
   *
   * @param templates what has been read for members that differ only in their names
   */
  Member expand(FamilyRules rules, Map<WorkloadMember, Optional<MemberValues.Template>> templates) {
    if (choice.docker().isPresent()) {
      return read(isWritten(rules) ? withoutWritten(rules) : rules);
    }
    MemberValues values = new MemberValues(hasOwnRules(rules) ? List.of() : replaceable(rules));
    WorkloadMember general = with(values::hide);
    TestNamespaces tests = rules.workloads().orElseThrow().tests();
    if (general.id.equals(id)
        || tests.contain(general.choice.name().namespace())
            != tests.contain(choice.name().namespace())) {
      return read(rules);
    }
    return templates
        .computeIfAbsent(general, key -> MemberValues.Template.of(key.read(rules)))
        .map(values::fill)
        .orElseGet(() -> read(rules));
  }

  /** Returns whether its checks go to a component that the files have for its targets. */
  boolean isWritten(FamilyRules rules) {
    return WorkloadRules.isWhole(rules.written().get(id));
  }

  private FamilyRules withoutWritten(FamilyRules rules) {
    Map<String, LoadedComponent> others = new LinkedHashMap<>(rules.written());
    others.remove(id);
    return rules.with(others);
  }

  boolean hasOwnRules(FamilyRules rules) {
    return !choice.canaries().isEmpty()
        || names().stream()
            .anyMatch(
                one -> rules.reader().changes().isChanged(one) || rules.written().containsKey(one));
  }

  /** Returns the names that make no difference to how it is read. */
  private List<String> replaceable(FamilyRules rules) {
    WorkloadRules workloads = rules.workloads().orElseThrow();
    WorkloadName name = choice.name();
    String system = workloads.template(choice.template()).loaded().component().about().title();
    List<String> all = new ArrayList<>();
    var _ =
        with(one -> {
          all.add(one);
          return one;
        });
    Set<String> telling = new HashSet<>(Set.of(Position.ALL));
    Stream.concat(Stream.of(name.name()), choice.workloads().stream().map(Workload::name))
        .filter(PodNames::mayBeCut)
        .forEach(telling::add);
    if (isNamedAfterSystem(workloads.template(choice.template()))) {
      Stream.of(name.name(), name.namespace())
          .filter(one -> mentions(one, system))
          .forEach(telling::add);
    }
    if (workloads.tests().contain(name.namespace())) {
      telling.add(name.namespace());
    }
    all.removeAll(telling);
    return all;
  }

  /** Returns a copy with other names, and without the dependencies, which are added later. */
  private WorkloadMember with(UnaryOperator<String> rename) {
    Map<String, Map<String, Set<String>>> behind = new TreeMap<>();
    placement
        .behind()
        .forEach((proxy, labels) -> behind.put(proxy, WorkloadChoice.renamed(labels, rename)));
    return new WorkloadMember(
        rename.apply(id),
        choice.with(rename),
        new WorkloadPlaces.Placement(
            placement.kind(),
            new Decision<>(placement.stack().found().stream().map(rename).toList(), ""),
            placement.hosts().stream()
                .map(rename)
                .collect(Collectors.toCollection(LinkedHashSet::new)),
            behind,
            Map.of(),
            /* isWorker= */ false));
  }

  private Member read(FamilyRules rules) {
    return Member.attempt((written, problems) -> {
      WorkloadTemplate template = rules.workloads().orElseThrow().template(choice.template());
      MemberReader reader = rules.reader();
      LoadedComponent loaded =
          readWith(template, choice.job(), choice.isBasic(), rules, written, problems);
      List<LoadedCheck> added = new ArrayList<>();
      for (WorkloadChoice.Further other : choice.further()) {
        readWith(
                rules.workloads().orElseThrow().template(other.template()),
                other.job(),
                /* isBasic= */ false,
                rules,
                written,
                problems)
            .checks()
            .stream()
            .filter(one -> one.guard().isPresent() && one.check().voters().by().isEmpty())
            .forEach(
                one -> added.add(Member.renamed(one, other.prefix() + "-" + one.check().id())));
      }
      for (WorkloadChoice.Sidecar sidecar : choice.sidecars()) {
        added.addAll(
            new WorkloadMember(id, choice.onlyWith(sidecar), placement)
                .checksAsSidecar(rules, written, problems));
      }
      List<LoadedCheck> own =
          Optional.ofNullable(rules.written().get(id))
              .filter(any -> !choice.isRemoved())
              .map(LoadedComponent::checks)
              .orElse(List.of());
      added.addAll(own);
      Map<String, LoadedComponent> around = new HashMap<>(rules.written());
      around.put(id, withChecks(loaded, added, withKeysOf(own, loaded.source())));
      new BackendChecks(
              around,
              reader.defaults(),
              new Dependencies(problems),
              reader.context(loaded.parameters(), written, problems))
          .addTo(id, rules.disabled());
      return checks().finished(Objects.requireNonNull(around.get(id)), template, rules);
    });
  }

  /** Returns the checks of a sidecar. The settings of the workload are for its main template. */
  private List<LoadedCheck> checksAsSidecar(
      FamilyRules rules, Map<String, WrittenQuery> written, Problems problems) {
    WorkloadTemplate template = rules.workloads().orElseThrow().template(choice.template());
    return rules
        .reader()
        .read(
            checks()
                .withoutChecks(
                    withFindings(template, problems), template, choice.job(), /* isBasic= */ false),
            filled(template.loaded().parameters(), template, choice.job()),
            new Dependencies(problems),
            written,
            problems)
        .checks()
        .stream()
        .filter(one ->
            List.of(WorkloadTemplate.Subject.TARGETS, WorkloadTemplate.Subject.REQUESTS)
                .contains(template.subject(one.check().id())))
        .map(one -> Member.renamed(one, template.id() + "-" + one.check().id()))
        .toList();
  }

  private LoadedComponent readWith(
      WorkloadTemplate template,
      String job,
      boolean isBasic,
      FamilyRules rules,
      Map<String, WrittenQuery> written,
      Problems problems) {
    MemberReader reader = rules.reader();
    ComponentSource source =
        reader
            .changes()
            .applyToWorkload(
                id, names(), choice.name().namespace(), withFindings(template, problems), problems);
    LoadedComponent addition = rules.written().get(id);
    if (addition != null
        && MemberChanges.reaches(addition.source().map(), choice.name().namespace())) {
      Mapping keys =
          addition.source().map().without("checks").without(WhereReader.KEY).without("parameters");
      source = source.withMap(source.map().overriddenBy(keys));
    }
    boolean hasOwnValues =
        choice.size() > 0 || names().stream().anyMatch(reader.changes()::isChanged);
    ParameterScope scope =
        hasOwnValues
            ? reader.parameters().ofChanged(source, problems)
            : template.loaded().parameters();
    return reader.read(
        checks().withoutChecks(source, template, job, isBasic),
        filled(scope, template, job),
        new Dependencies(problems),
        written,
        problems);
  }

  /** Adds what discovery has found, unless the template says otherwise. */
  private ComponentSource withFindings(WorkloadTemplate template, Problems problems) {
    ComponentSource whole = withLogCommand(template);
    ComponentSource source =
        choice.isBasic()
            ? whole.withMap(
                OWN_KEYS.stream().reduce(whole.map(), Mapping::without, (one, other) -> other))
            : whole;
    Map<String, Object> keys =
        new HashMap<>(
            Map.of(Stacks.KEY, placement.stack().found().get(0), "title", title(template)));
    keys.keySet().removeIf(key -> WorkloadStandIns.isWritten(source.map().get(key), source));
    if (choice.docker().isEmpty()) {
      keys.put(WhereReader.KEY, choice.where());
    } else if (choice.docker().get().service().isOfSwarm()
        && source.map().section("checks").has("containers")) {
      keys.put("checks", Map.of("containers", Map.of("combine", "best")));
    }
    if (!WorkloadStandIns.isWritten(source.map().section("init").get("kind"), source)) {
      keys.put("init", Map.of("kind", placement.kind().name().toLowerCase(Locale.ROOT)));
    }
    if (!placement.behind().isEmpty()) {
      keys.put(BackendChecks.BEHIND, placement.behind());
    }
    Map<String, Integer> sizes = new HashMap<>();
    WorkloadStandIns.sizeParameters(source)
        .forEach(parameter -> sizes.put(parameter, Math.max(1, choice.size())));
    return Overrides.change(source, WorkloadStandIns.keys(keys, source.place()), problems)
        .withValues(WorkloadStandIns.keys(sizes, source.place()).entries());
  }

  /** Replaces a default runbook that starts with the log of a service on a machine. */
  private ComponentSource withLogCommand(WorkloadTemplate template) {
    ComponentSource source = template.loaded().source();
    if (template.kind() != Kind.SERVICE
        || choice.workloads().size() > 1
        || !choice.workloads().stream().allMatch(Owners::isCounted)
        || !source.map().text("runbook").matches("(?s)First: (`journalctl|read the log) .*")
        || source.map().get("runbook").filter(one -> PackHeader.isDefault(one.place())).isEmpty()) {
      return source;
    }
    Workload only = choice.workloads().iterator().next();
    String runbook =
        choice.isRemoved()
            ? source.map().section("checks").section("removed").text("runbook")
            : "First: `kubectl -n %s logs --since=10m %s/%s`, then look at the last release."
                .formatted(
                    only.namespace(),
                    only.is(Workload.DEPLOYMENT) ? "deploy" : only.kind(),
                    only.name());
    Mapping changed = WorkloadStandIns.keys(Map.of("runbook", runbook), source.place());
    return source
        .withMap(source.map().overriddenBy(changed))
        .withBases(
            source.bases().stream()
                .map(base -> base.keys().has(Family.EACH) ? base : base.overriddenBy(changed))
                .toList());
  }

  private String title(WorkloadTemplate template) {
    WorkloadName name = choice.name();
    String own = id.equals(name.id()) ? name.name() : name.name() + " in " + name.namespace();
    String system = template.loaded().component().about().title();
    return isNamedAfterSystem(template) && !mentions(own, system) ? system + " " + own : own;
  }

  /** Returns whether a name has the usual word for a system, as "postgres" is for PostgreSQL. */
  private static boolean mentions(String name, String systemTitle) {
    String word = Ids.words(systemTitle).get(0);
    return name.contains(Words.SYSTEM_NAMES.getOrDefault(word, word));
  }

  private boolean isNamedAfterSystem(WorkloadTemplate template) {
    return template.kind() != Kind.SERVICE && !template.isPlain() && !choice.isBasic();
  }

  /**
   * The check on callers takes the job for a host name. With a single name, the queries of all
   * workloads can be merged.
   */
  private ParameterScope filled(ParameterScope scope, WorkloadTemplate template, String job) {
    String name = choice.name().name();
    if (choice.docker().isPresent()) {
      DockerService service = choice.docker().get().service();
      return scope
          .withName(id)
          .replacing(
              Map.of(
                  WorkloadStandIns.CONTAINERS,
                  choice.docker().get().containers(),
                  WorkloadStandIns.MACHINES,
                  service.isOfSwarm() ? 1 : WorkloadStandIns.MACHINES,
                  WorkloadStandIns.COMMAND,
                  service.command()));
    }
    ParameterScope placed =
        scope
            .withName(name)
            .replacing(
                Map.of(
                    WorkloadStandIns.NAMESPACE, choice.name().namespace(),
                    WorkloadStandIns.WORKLOADS,
                        choice.workloads().stream()
                            .map(Workload::name)
                            .distinct()
                            .sorted()
                            .toList(),
                    WorkloadStandIns.HOSTS, List.copyOf(placement.hosts())));
    ParameterScope ofCallers =
        placed.replacing(
            Map.of(WorkloadStandIns.JOB, placement.hosts().stream().findFirst().orElse(name)));
    return placed
        .replacing(Map.of(WorkloadStandIns.JOB, job.isEmpty() ? name : job))
        .withOwnScope(template.checks(WorkloadTemplate.Subject.CALLERS), ofCallers);
  }

  private static ComponentSource withKeysOf(List<LoadedCheck> checks, ComponentSource source) {
    Mapping keys = source.map().section("checks");
    for (LoadedCheck check : checks) {
      keys = keys.with(check.id(), check.map());
    }
    return checks.isEmpty()
        ? source
        : source.withMap(source.map().with(Scalar.of("checks", keys.place()), keys));
  }

  private static LoadedComponent withChecks(
      LoadedComponent loaded, List<LoadedCheck> added, ComponentSource source) {
    Map<String, LoadedCheck> checks = new LinkedHashMap<>();
    Stream.concat(loaded.checks().stream(), added.stream())
        .forEach(one -> checks.put(one.check().id(), one));
    return new LoadedComponent(
        Components.withChecks(
            checks.values().stream().map(LoadedCheck::check).toList(), loaded.component()),
        source,
        loaded.parameters(),
        List.copyOf(checks.values()));
  }

  private MemberChecks checks() {
    return new MemberChecks(choice, placement);
  }

  /** The metrics of a status page that has just started still say that it is down. */
  LoadedComponent limitedIfOwn(LoadedComponent loaded, FamilyRules rules) {
    Component read = loaded.component();
    return rules.ownWorkload().equals(Optional.of(choice.name()))
        ? loaded.with(
            Components.withChecks(
                read.checks().stream().map(TestNamespaces::limited).toList(), read))
        : loaded;
  }
}
