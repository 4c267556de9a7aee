package dev.panopticon.rules.internal.discovery;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.HoldTimes;
import dev.panopticon.core.check.Meaning;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.evidence.Position;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.internal.text.PodNames;
import dev.panopticon.rules.internal.inventory.Decision;
import dev.panopticon.rules.internal.inventory.Owners;
import dev.panopticon.rules.internal.inventory.Sign;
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
import dev.panopticon.rules.internal.loader.RequestReader;
import dev.panopticon.rules.internal.loader.Stacks;
import dev.panopticon.rules.internal.loader.TestNamespaces;
import dev.panopticon.rules.internal.loader.UpChecks;
import dev.panopticon.rules.internal.loader.WhereReader;
import dev.panopticon.rules.internal.loader.WorkloadRules;
import dev.panopticon.rules.internal.loader.WorkloadStandIns;
import dev.panopticon.rules.internal.loader.WorkloadTemplate;
import dev.panopticon.rules.internal.loader.parameter.ParameterScope;
import dev.panopticon.rules.internal.loader.source.ClusterSource.ComponentSource;
import dev.panopticon.rules.internal.loader.source.ShippedPacks;
import dev.panopticon.rules.internal.promql.Queries;
import dev.panopticon.rules.internal.words.Ids;
import dev.panopticon.rules.internal.words.Words;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.problem.Problems;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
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
import java.util.function.Predicate;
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
    WorkloadMember unused =
        with(
            one -> {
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
            Map.of()));
  }

  private Member read(FamilyRules rules) {
    return Member.attempt(
        (written, problems) -> {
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
          Optional.ofNullable(rules.written().get(id))
              .filter(any -> !choice.isRemoved())
              .ifPresent(own -> added.addAll(own.checks()));
          Map<String, LoadedComponent> around = new HashMap<>(rules.written());
          around.put(id, withChecks(loaded, added));
          new BackendChecks(
                  around,
                  reader.defaults(),
                  new Dependencies(problems),
                  reader.context(loaded.parameters(), written, problems))
              .addTo(id, rules.disabled());
          return finished(
              Objects.requireNonNull(around.get(id)),
              template,
              rules.workloads().orElseThrow().tests());
        });
  }

  /** Returns the checks of a sidecar. The settings of the workload are for its main template. */
  private List<LoadedCheck> checksAsSidecar(
      FamilyRules rules, Map<String, WrittenQuery> written, Problems problems) {
    WorkloadTemplate template = rules.workloads().orElseThrow().template(choice.template());
    return rules
        .reader()
        .read(
            withoutChecks(
                withFindings(template, problems), template, choice.job(), /* isBasic= */ false),
            filled(template.loaded().parameters(), template, choice.job()),
            new Dependencies(problems),
            written,
            problems)
        .checks()
        .stream()
        .filter(
            one ->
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
        withoutChecks(source, template, job, isBasic),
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
    keys.put(WhereReader.KEY, choice.where());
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

  /** The runbook of a shipped pack for services starts with a command for a machine. */
  private ComponentSource withLogCommand(WorkloadTemplate template) {
    ComponentSource source = template.loaded().source();
    if (template.kind() != Kind.SERVICE
        || choice.workloads().size() > 1
        || !choice.workloads().stream().allMatch(Owners::isCounted)
        || source.map().get("runbook").filter(one -> ShippedPacks.contain(one.place())).isEmpty()) {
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

  /**
   * Leaves out the checks that have nothing to read. The limits of those on requests still apply to
   * the counts of a proxy.
   */
  private ComponentSource withoutChecks(
      ComponentSource source, WorkloadTemplate template, String job, boolean isBasic) {
    Mapping checks = source.map().section("checks");
    for (String check : checks.keys()) {
      WorkloadTemplate.Subject subject = template.subject(check);
      boolean isOfOtherProgram =
          isBasic
              && !template.isPlain()
              && (subject == WorkloadTemplate.Subject.REQUESTS
                  || (subject == WorkloadTemplate.Subject.TARGETS && !UpChecks.isId(check)));
      if ((isOfOtherProgram || !applies(subject, source, template))
          && !(subject == WorkloadTemplate.Subject.REQUESTS
              && source.map().has(BackendChecks.BEHIND))) {
        checks = checks.without(check);
      } else if (subject == WorkloadTemplate.Subject.REQUESTS
          && job.equals(choice.job())
          && template.id().equals(choice.template())) {
        checks =
            checks.with(
                Objects.requireNonNull(checks.entries().get(check)).key(),
                withoutUnused(checks.section(check)));
      }
    }
    return source.withMap(source.map().with(Scalar.of("checks", checks.place()), checks));
  }

  private Mapping withoutUnused(Mapping check) {
    Mapping keys = check;
    for (Node.Entry entry : check) {
      List<Node> used = entry.value().items().stream().filter(one -> !isUnused(one)).toList();
      if (List.of(RequestReader.REQUESTS, RequestReader.STEADY).contains(entry.name())
          && !used.isEmpty()
          && used.size() < entry.value().items().size()) {
        keys = keys.with(entry.key(), new Node.Sequence(used, entry.value().place()));
      }
    }
    return keys;
  }

  private boolean isUnused(Node counter) {
    String text =
        counter instanceof Mapping keys
            ? keys.text("counter")
            : counter instanceof Scalar one ? one.text() : "";
    return choice.unused().contains(Sign.metric(text)) && Queries.selectors(text).size() == 1;
  }

  private boolean applies(
      WorkloadTemplate.Subject subject, ComponentSource source, WorkloadTemplate template) {
    Predicate<String> isTold =
        name ->
            !Objects.equals(source.with().get(name), template.loaded().source().with().get(name));
    return switch (subject) {
      case REMOVAL -> choice.wasRemoved();
      case DEPLOYMENT -> !choice.isRemoved() && choice.has(Workload.DEPLOYMENT);
      case STATEFUL_SET -> !choice.isRemoved() && choice.has(Workload.STATEFUL_SET);
      case CONTROLLER ->
          !choice.isRemoved() && !choice.workloads().stream().allMatch(Owners::isCounted);
      case SCRAPED_PODS ->
          !choice.job().isEmpty() && choice.workloads().stream().allMatch(Owners::isCounted);
      case CALLERS ->
          !placement.hosts().isEmpty() || Stream.of("service_names", "http_names").anyMatch(isTold);
      case REQUESTS ->
          !choice.job().isEmpty() && (!template.isPlain() || isTold.test("service_requests"));
      case TARGETS -> !choice.job().isEmpty();
      case OTHER -> !choice.isRemoved();
    };
  }

  private static LoadedComponent withChecks(LoadedComponent loaded, List<LoadedCheck> added) {
    Map<String, LoadedCheck> checks = new LinkedHashMap<>();
    Stream.concat(loaded.checks().stream(), added.stream())
        .forEach(one -> checks.put(one.check().id(), one));
    return new LoadedComponent(
        Components.withChecks(
            checks.values().stream().map(LoadedCheck::check).toList(), loaded.component()),
        loaded.source(),
        loaded.parameters(),
        List.copyOf(checks.values()));
  }

  private static boolean hasUsers(Collection<Check> checks) {
    return checks.stream().anyMatch(Signs::isOfUsers);
  }

  /**
   * Without a sign of users, failed scrapes and restarts say no more than missing pods do, so they
   * wait as long. A hold time that the team wrote stays.
   */
  private static Check withHoldTimeOfPods(Check check, LoadedComponent loaded) {
    Duration ofPods =
        loaded.component().checks().stream()
            .filter(Signs::isReadiness)
            .map(one -> one.holdTimes().worse())
            .min(Comparator.naturalOrder())
            .orElse(Duration.ZERO);
    HoldTimes own = check.holdTimes();
    boolean isAsShipped =
        loaded.checks().stream()
            .filter(one -> one.check().id().equals(check.id()))
            .allMatch(
                one ->
                    one.map().get("for").stream()
                        .allMatch(time -> ShippedPacks.contain(time.place())));
    return isAsShipped
            && (check.isUp() || check.id().equals("restarts"))
            && own.worse().compareTo(ofPods) < 0
        ? Check.builder(check.id(), check.question(), check.voters(), check.bands())
            .settingsOf(check)
            .holdTimes(new HoldTimes(ofPods, own.better(), own.unknownGrace(), own.flapping()))
            .build()
        : check;
  }

  private LoadedComponent finished(
      LoadedComponent loaded, WorkloadTemplate template, TestNamespaces tests) {
    Component read = loaded.component();
    boolean countsRequests =
        (!choice.isBasic() || template.isPlain())
            && applies(WorkloadTemplate.Subject.REQUESTS, loaded.source(), template);
    Map<String, Check> checks = new LinkedHashMap<>();
    for (Check check : read.checks()) {
      boolean isUncounted =
          !countsRequests && template.subject(check.id()) == WorkloadTemplate.Subject.REQUESTS;
      boolean expectsLife =
          check.meaning() == Meaning.TRAFFIC
              || (read.position().isOfProxy(check) && check.meaning() != Meaning.REQUESTS);
      if (!isUncounted && !(choice.wasRemoved() && expectsLife)) {
        Check own =
            choice.isRemoved() && check.isSymptom() ? SharedChecks.whileCalled(check) : check;
        if (template.subject(check.id()) == WorkloadTemplate.Subject.DEPLOYMENT
            && !choice.canaries().isEmpty()) {
          own = SharedChecks.sparing(choice.canaries(), own);
        }
        checks.put(
            check.id(),
            tests.contain(choice.name().namespace()) ? TestNamespaces.limited(own) : own);
      }
    }
    if (template.isPlain() && placement.kind() != Kind.STORE && !hasUsers(checks.values())) {
      checks.replaceAll((id, check) -> withHoldTimeOfPods(check, loaded));
    }
    Component component =
        Components.copy(
                read,
                List.copyOf(checks.values()),
                choice.isRemoved() ? List.of() : read.dependencies())
            .labels(Map.of("team", read.labels().getOrDefault("team", choice.team())))
            .build();
    return new LoadedComponent(
        component,
        loaded.source(),
        loaded.parameters(),
        loaded.checks().stream()
            .flatMap(
                one ->
                    Stream.ofNullable(checks.get(one.check().id()))
                        .map(check -> new LoadedCheck(check, one.id(), one.map())))
            .toList());
  }
}
