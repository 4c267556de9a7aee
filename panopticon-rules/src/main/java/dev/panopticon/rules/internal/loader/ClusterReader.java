package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.check.About;
import dev.panopticon.core.check.Ids;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.evidence.Coverage;
import dev.panopticon.core.evidence.StuckPods;
import dev.panopticon.core.evidence.SwitchedOff;
import dev.panopticon.core.evidence.UnratedKubernetes;
import dev.panopticon.core.internal.machine.HostNames;
import dev.panopticon.core.internal.machine.ReplacedPods;
import dev.panopticon.core.internal.machine.UnreadyPods;
import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.parameter.ParameterScope;
import dev.panopticon.rules.internal.loader.parameter.ParameterScopes;
import dev.panopticon.rules.internal.loader.parameter.ParameterValues;
import dev.panopticon.rules.internal.loader.source.ClusterSource;
import dev.panopticon.rules.internal.loader.source.ClusterSource.ComponentSource;
import dev.panopticon.rules.internal.loader.source.SizeBudget;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.internal.schema.Level;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.internal.yaml.Node.Sequence;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Problems;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads a cluster and its components from their keys. */
final class ClusterReader {
  private static final String VOTERS = "voters";

  private final ClusterSource source;
  private final MemberChanges changes;
  private final Dependencies dependencies;
  private final MappingReader fields;
  private final ParameterScopes parameters;
  private final Context context;
  private final Problems problems;

  ClusterReader(
      ClusterSource source,
      MemberChanges changes,
      ParameterScopes parameters,
      SizeBudget budget,
      Problems problems) {
    this.source = source;
    this.changes = changes;
    this.dependencies = new Dependencies(problems);
    this.fields = new MappingReader(source.root(), problems);
    this.parameters = parameters;
    this.context = new Context(problems, parameters.shared(), budget);
    this.problems = problems;
  }

  /** Returns the cluster, or nothing if anything in its files is wrong. */
  Optional<LoadedCluster> read(ClusterLoader.Completion completion) {
    List<LabelMatcher> where = new WhereReader(fields, context).read();
    About about = about();
    String hostLabel = hostLabel();
    Map<String, String> labels = LabelsReader.read(fields, context);
    fields.scalars(JobScope.IGNORED); // only reports errors
    Set<String> ignored = JobScope.ignored(source.root());
    FamilyRules rules = components(hostLabel, JobScope.read(source.root(), fields, where));
    List<LoadedComponent> members = changedMembers(rules);
    checkDependencies(rules);
    List<LoadedComponent> components =
        Stream.of(rules.workloadTemplates(), rules.written().values().stream(), members.stream())
            .flatMap(all -> all)
            .toList();
    Optional<String> id = id();
    if (components.isEmpty() && !problems.hasErrors()) {
      problems.add(
          Code.MISSING_KEY,
          fields.place(),
          "the cluster has no components: add some with 'include'");
    }
    Optional<Duration> together = new CommonKeysReader(fields, context).together();
    boolean downgradesUnneeded = fields.flag("downgrade-unneeded", false);
    if (id.isEmpty() || problems.hasErrors()) {
      return Optional.empty();
    }
    if (rules.templates().isEmpty()) {
      components =
          Stacks.withGuesses(
              components.stream()
                  .map(
                      one -> one.with(Components.withoutEdgesTo(rules.disabled(), one.component())))
                  .toList(),
              Map.of(),
              Set.of());
    }
    List<Component> rated = components.stream().map(LoadedComponent::component).toList();
    Cluster cluster =
        Cluster.of(id.get(), List.of())
            .withDisabled(disabled(rules, components))
            .withCoverage(
                new Coverage(
                    fields.has(JobScope.IGNORED) ? JobScope.targets(where) : List.of(),
                    ignored,
                    unmeasured(rules, components),
                    ofPods(UnreadyPods.QUERY, components, where),
                    ofPods(StuckPods.QUERY, components, where),
                    ofPods(ReplacedPods.QUERY, components, where),
                    rules
                        .workloads()
                        .flatMap(all -> all.questions().docker())
                        .map(any -> Query.of(ParsedQuery.addMatchers(where, HostNames.QUERY))),
                    fields.has(JobScope.IGNORED) && !hasKubernetes(components)
                        ? Optional.of(ofSite(UnratedKubernetes.QUERY, where))
                        : Optional.empty(),
                    UnmeasuredChecks.neededMetrics(components)))
            .withAbout(about)
            .withHostLabel(hostLabel)
            .withLabels(labels);
    if (together.isPresent()) {
      cluster = cluster.withTogether(together.get());
    }
    if (downgradesUnneeded) {
      cluster = cluster.withUnneededDowngraded();
    }
    return Optional.of(
        new LoadedCluster(
            completion.complete(cluster, rated, rules.forDiscovery()),
            source.root(),
            parameters.ofClusterFile(),
            components,
            Stream.concat(
                    source.components().values().stream(),
                    members.stream().map(LoadedComponent::source))
                .toList(),
            context.written(),
            where));
  }

  /** Returns the paths of the components, members and checks that the files switch off. */
  private Set<String> disabled(FamilyRules rules, List<LoadedComponent> components) {
    Set<String> paths = new HashSet<>(rules.disabled());
    paths.addAll(changes.excluded());

    for (LoadedComponent one : components) {
      for (Entry check : one.source().map().section("checks")) {
        if (check.value() instanceof Mapping keys && MemberChanges.isDisabled(keys)) {
          paths.add(one.component().id() + "/" + check.name());
        }
      }
    }
    return paths;
  }

  private List<SwitchedOff> unmeasured(FamilyRules rules, List<LoadedComponent> components) {
    Stream<String> written =
        source.components().values().stream()
            .filter(one -> CommonKeysReader.isUnmeasured(one.map()))
            .map(ComponentSource::id);
    return Stream.concat(
            Stream.concat(written, changes.unmeasured().stream())
                .distinct()
                .map(id -> new SwitchedOff(id, List.of())),
            components.stream()
                .flatMap(one -> UnmeasuredChecks.of(one, rules.reader().defaults()).stream()))
        .toList();
  }

  /** Returns a query if the site is a Kubernetes. */
  private static Optional<Query> ofPods(
      String query, List<LoadedComponent> components, List<LabelMatcher> where) {
    return hasKubernetes(components) ? Optional.of(ofSite(query, where)) : Optional.empty();
  }

  private static boolean hasKubernetes(List<LoadedComponent> components) {
    return components.stream()
        .anyMatch(one ->
            one.source().map().has(Stacks.KEY)
                && one.parameters().values().containsKey("kubernetes_state_job"));
  }

  /** The query covers all namespaces, as nodes have none. */
  private static Query ofSite(String query, List<LabelMatcher> where) {
    List<LabelMatcher> matchers =
        where.stream().filter(one -> !Conventions.NAMESPACE_LABELS.contains(one.label())).toList();
    return Query.of(ParsedQuery.addMatchers(matchers, query));
  }

  private About about() {
    CommonKeysReader about = new CommonKeysReader(fields, context);
    about.holdTimes();
    return about.about();
  }

  /** Reads the components that are written in full, and the templates of families. */
  private FamilyRules components(String hostLabel, Optional<JobScope> warned) {
    Optional<JobScope> unratedWithin = warned;
    Optional<Node> voters = voters();
    boolean hasUnknownVoters = fields.has(VOTERS) && voters.isEmpty();
    Mapping defaults = defaults(voters);
    Map<String, LoadedComponent> components = new LinkedHashMap<>();
    Map<String, Family> families = new LinkedHashMap<>();
    Set<String> disabled = new LinkedHashSet<>();
    for (ComponentSource component : source.components().values()) {
      ParameterScope scope = parameters.of(component);
      if (isFamily(component)) {
        scope = scope.withName(ParameterScope.NAME_REFERENCE);
      }
      Context own = context.of(scope).withHostLabel(hostLabel);
      ComponentReader reader =
          new ComponentReader(
              component, defaults, hasUnknownVoters ? own.withUnknownVoters() : own, dependencies);
      if (reader.isEnabled()) {
        LoadedComponent loaded =
            new LoadedComponent(reader.read(), component, scope, reader.checks());
        components.put(component.id(), loaded);
        reader.family(loaded).ifPresent(family -> families.put(component.id(), family));
      } else {
        disabled.add(component.id());
        ParameterScope values = scope;
        unratedWithin = unratedWithin.map(jobs -> jobs.without(component, values));
      }
    }
    new BackendChecks(components, defaults, dependencies, context.withHostLabel(hostLabel))
        .addAll(disabled);
    Optional<WorkloadRules> workloads = WorkloadRules.takeFrom(components, fields, context);
    return new FamilyRules(
        families,
        components,
        disabled,
        new MemberReader(changes, parameters, defaults, hostLabel, /* isLenient= */ false),
        unratedWithin,
        workloads,
        Optional.empty());
  }

  private boolean isFamily(ComponentSource component) {
    return !new MappingReader(component.map(), problems).isMissing(Family.EACH, Level.COMPONENT);
  }

  /** Checks the changes to single members, and returns each as the member that it would give. */
  private List<LoadedComponent> changedMembers(FamilyRules rules) {
    List<LoadedComponent> families = rules.templates();
    List<LoadedComponent> members = new ArrayList<>();
    for (String id : families.isEmpty() ? List.<String>of() : changes.ids()) {
      LoadedComponent member = rules.reader().check(id, families, dependencies, problems);
      if (!source.components().containsKey(id)) {
        members.add(member);
      }
    }
    return members;
  }

  /** In a cluster with families, a dependency on an unknown component may be one on a member. */
  private void checkDependencies(FamilyRules rules) {
    boolean hasFamilies =
        rules.workloads().isPresent()
            || rules.written().values().stream().anyMatch(one -> isFamily(one.source()));
    Set<String> disabled = new HashSet<>(rules.disabled());
    if (hasFamilies) {
      disabled.addAll(changes.excluded());
    }
    dependencies.refuseFamilies(
        rules.templates().stream().map(one -> one.component().id()).collect(Collectors.toSet()));
    dependencies.check(source.components().keySet(), disabled, source.isComplete() && !hasFamilies);
  }

  /**
   * Returns the keys of the cluster for components to inherit. The files of components do not know
   * its parameters, so they get the values.
   */
  private Mapping defaults(Optional<Node> voters) {
    Mapping defaults = source.root().without(VOTERS);
    Entry written = source.root().entries().get(VOTERS);
    if (written != null && voters.isPresent()) {
      defaults = defaults.with(written.key(), voters.get());
    }
    Entry excused = source.root().entries().get(AbsentTargets.KEY);
    if (excused != null) {
      Optional<Scalar> query =
          AbsentTargets.read(fields, context)
              .map(one -> Scalar.of(one.text(), excused.key().place()));
      defaults =
          query.isPresent()
              ? defaults.with(excused.key(), query.get())
              : defaults.without(AbsentTargets.KEY);
    }
    for (String key : CommonKeysReader.TIMES) {
      Entry entry = source.root().entries().get(key);
      if (entry != null
          && entry.value() instanceof Scalar text
          && context.parameters(text).get(text.text().strip()) instanceof Duration duration) {
        defaults =
            defaults.with(entry.key(), Scalar.of(Durations.printSetting(duration), text.place()));
      }
    }
    return defaults;
  }

  /** Returns the voters that components inherit, if there are any and they are right. */
  private Optional<Node> voters() {
    Optional<Node> written = fields.node(VOTERS);
    if (written.isEmpty() || written.get() instanceof Sequence) {
      return written;
    }
    if (written.get() instanceof Mapping size) {
      return VotersReader.inherited(size, context);
    }
    Optional<Scalar> text = fields.scalar(VOTERS);
    return text.isEmpty() ? Optional.empty() : voters(text.get());
  }

  private Optional<Node> voters(Scalar text) {
    Place place = text.place();
    if (context.parameters(text).get(text.text().strip()) instanceof List<?> names) {
      return ParameterValues.isStandIn(names)
          ? Optional.empty()
          : Optional.of(new Sequence(List.copyOf(VotersReader.scalars(names, place)), place));
    }
    if (VotersReader.isAny(text, context)) {
      return Optional.of(VotersReader.atLeast("1", place));
    }
    return VotersReader.isShare(text, problems)
        ? Optional.empty()
        : context.constant(text).map(number -> Scalar.of(SampleText.number(number), place));
  }

  private Optional<String> id() {
    if (fields.isMissing("cluster", Level.CLUSTER)) {
      problems.add(
          Code.MISSING_KEY, fields.place(), "missing id of the cluster: add 'cluster: ID'");
    }
    Optional<Scalar> id = fields.scalar("cluster");
    if (id.isPresent() && !Ids.isId(id.get().text().strip())) {
      problems.add(
          Code.NAME,
          id.get().place(),
          "the id of a cluster must consist of lower-case letters, digits and hyphens, was '%s'"
              .formatted(id.get().text()));
    }
    return id.map(scalar -> scalar.text().strip());
  }

  private String hostLabel() {
    List<String> labels =
        fields.scalar("host-label").isPresent()
            ? new VotersReader(fields, context).labels("host-label")
            : List.of();
    return labels.isEmpty() ? "instance" : labels.get(0);
  }
}
