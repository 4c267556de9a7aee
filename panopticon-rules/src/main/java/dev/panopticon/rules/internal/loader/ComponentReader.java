package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Ids;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Group;
import dev.panopticon.core.cluster.Reason;
import dev.panopticon.core.evidence.RecentChange;
import dev.panopticon.core.internal.promql.Matcher;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.Query;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.source.ClusterSource.ComponentSource;
import dev.panopticon.rules.internal.mapping.KeyIndentationHint;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.internal.schema.Level;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Problems;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Reads one component: its checks, dependencies and members. */
final class ComponentReader {
  /** The keys that a check takes from its component, and a component from its cluster. */
  static final List<String> INHERITED =
      List.of("voters", "by", "silent", "for", "recover-for", "unknown-grace", "flapping");

  private static final String VOTERS = "voters";

  private final ComponentSource source;
  private final Mapping cluster;
  private final MappingReader fields;
  private final Context context;
  private final Dependencies dependencies;
  private final PodRunbooks runbooks;
  private final List<LoadedCheck> checks = new ArrayList<>();
  private boolean isMember;

  ComponentReader(
      ComponentSource source, Mapping cluster, Context context, Dependencies dependencies) {
    this.source = source;
    this.cluster = cluster;
    this.runbooks = PodRunbooks.of(source.map(), context);
    this.fields = context.reader(runbooks.adapt(source.map())).allowing(Level.COMPONENT);
    this.context = context;
    this.dependencies = dependencies;
  }

  private static Mapping inherit(Mapping map, Mapping from, List<String> keys) {
    Map<String, Node.Entry> all = new LinkedHashMap<>(map.entries());
    for (String key : keys) {
      Node.Entry entry = from.entries().get(key);
      if (entry != null) {
        all.putIfAbsent(key, entry);
      }
    }
    return WhereReader.inherit(
        new Mapping(all, map.place()), Optional.ofNullable(from.entries().get(WhereReader.KEY)));
  }

  /** Returns the keys that a check inherits from its file or component, and from the cluster. */
  private Mapping around(String check) {
    return inherit(source.keysAround(check), cluster, INHERITED);
  }

  boolean isEnabled() {
    return new CommonKeysReader(fields, context).isEnabled();
  }

  Component read() {
    CommonKeysReader about = new CommonKeysReader(fields, context);
    Component.Builder component =
        Component.builder(source.id())
            .about(about.about())
            .displayGroup(about.group())
            .pages(fields.flag("pages", true))
            .labels(LabelsReader.read(fields, context));
    about.atMost().ifPresent(component::atMost);
    if (fields.flag("machines", false)) {
      component.machines();
    }
    about.holdTimes();
    InitHints.read(fields, context.problems()); // only reports errors
    Stacks.read(fields);
    BackendChecks.checkShapes(fields, context);
    new WhereReader(fields, context).read(); // reports errors even if no check inherits it
    new ExceptReader(fields, context).read();
    fields.map("changes").map(this::changes).ifPresent(component::changes);
    fields.map("checks").ifPresent(checks -> checks(checks, component));
    fields.map(ReasonReader.KEY).map(this::reasons).ifPresent(component::reasons);
    dependencies.read(fields, source, component);
    if (fields.has("members")) {
      group(component);
    } else if (fields.has("combine")) {
      fields.report(
          Code.CONFLICT,
          "combine",
          "'combine' of a component needs 'members'; for a check, write it in the check");
    }
    return component.build();
  }

  private Map<RecentChange.Kind, Query> changes(Mapping written) {
    MappingReader keys = context.reader(written).allowing(Level.CHANGES);
    Mapping around = inherit(source.map(), cluster, List.of());
    WhereReader where = new WhereReader(context.reader(around), context);
    Map<RecentChange.Kind, Query> queries = new EnumMap<>(RecentChange.Kind.class);
    for (RecentChange.Kind kind : RecentChange.Kind.values()) {
      keys.scalar(kind.word()).flatMap(where::query).ifPresent(query -> queries.put(kind, query));
    }
    return queries;
  }

  private List<Reason> reasons(Mapping written) {
    Mapping around = inherit(source.map(), cluster, List.of());
    ReasonReader reader = new ReasonReader(around, context);
    if (!isMember) { // a workload has only some of the checks of its template
      reader.requireChecks(written, Set.copyOf(source.map().section("checks").keys()));
    }
    return reader.read(written);
  }

  /** Returns the family that the component is the template of, if it has the key {@code each}. */
  Optional<Family> family(LoadedComponent template) {
    return new FamilyReader(inherit(source.map(), cluster, INHERITED), context).read(template);
  }

  /** Returns the checks that were read, with their keys. */
  List<LoadedCheck> checks() {
    return checks;
  }

  private void checks(Mapping written, Component.Builder component) {
    Mapping checks = KeyIndentationHint.putBack(written, context.problems());
    boolean lacksVoters = !context.hasUnknownVoters() && lacksVoters(checks);
    if (lacksVoters) {
      refuseMissingVoters();
    }
    Context ofChecks = lacksVoters ? context.withUnknownVoters() : context;
    for (Node.Entry entry : checks) {
      String id = entry.name();
      if (!Ids.isId(id)) {
        context.report(
            Code.NAME,
            entry.key().place(),
            "the id of a check must consist of lower-case letters, digits and hyphens, was '"
                + id
                + "'",
            Includes.idNotes(id, entry.key().place()));
      } else if (entry.value() instanceof Mapping check) {
        Context own = ofChecks.of(context.scope().ofCheck(id));
        CounterParameters.insert(check, own)
            .flatMap(keys -> check(entry.key(), keys, own))
            .ifPresent(read -> {
              MeaningConflicts.report(read, mayBeWorkload(), context);
              this.checks.add(read);
            });
      } else {
        context.report(
            Code.SHAPE,
            entry.value().place(),
            "the check '%s' must be a map, found %s".formatted(id, entry.value().shape()));
      }
    }
    List<Check> all = this.checks.stream().map(LoadedCheck::check).toList();
    this.checks.replaceAll(one -> withLeftOutVoters(one, all));
    this.checks.forEach(one -> component.check(one.check()));
    if (isMember || source.map().has(Family.EACH)) {
      return; // the family's own component is unknown if the series of all members are gone
    }
    this.checks.stream()
        .filter(check -> check.check().voters().expected() == 0 && !isExporterExpected(check))
        .forEach(check -> requireExporter(check, checks));
  }

  private LoadedCheck withLeftOutVoters(LoadedCheck loaded, List<Check> all) {
    Check check = loaded.check();
    if (check.exclusion().values().isEmpty()) {
      return loaded;
    }
    ExceptReader except = new ExceptReader(context.reader(loaded.map()), context);
    except.refuseFailureLabels(loaded);
    if (!isMember) { // the template of a family may name one member as a caller of the others
      except.refuseOwnJobs(check);
    }
    List<String> jobs = jobs(check).toList();
    List<Check> scrapes = all.stream().filter(Check::isUp).toList();
    List<Check> own =
        scrapes.stream()
            .filter(up -> jobs.isEmpty() ? scrapes.size() == 1 : jobs(up).anyMatch(jobs::contains))
            .filter(up ->
                up.voters().mayBeMore() || up.voters().expected() == check.voters().expected())
            .toList();
    return new LoadedCheck(
        except.withVoters(check, own, fields.flag("machines", false)), loaded.id(), loaded.map());
  }

  /** A component file that is read without a cluster may become a part of any template. */
  private boolean mayBeWorkload() {
    return isMember || WorkloadTemplate.isOne(source) || context.hasUnknownVoters();
  }

  private Optional<LoadedCheck> check(Scalar id, Mapping check, Context ofChecks) {
    Mapping map = around(id.text());
    Mapping whole =
        ExceptReader.inherit(
            inherit(inherit(withVoters(check), map, INHERITED), map, List.of("runbook")), map);
    Mapping copied = source.map().section(BackendChecks.BACKENDS).section("checks");
    Mapping limited =
        copied.has(id.text())
            ? new ServiceLimits(ofChecks).forOtherBackends(whole, copied.section(id.text()))
            : whole;
    return new CheckReader(id, runbooks.adapt(limited), ofChecks, size(check, map))
        .read()
        .map(new ExceptReader(ofChecks.reader(limited), ofChecks)::withValues)
        .map(read -> AbsentTargets.excuse(read, cluster, context))
        .map(read -> mayBeIdle(whole) ? AbsentTargets.idleWithoutTargets(read) : read)
        .map(read -> new LoadedCheck(read, id, limited));
  }

  /** The voters of a component are its instances, so they say nothing about routes or callers. */
  private static Mapping withVoters(Mapping check) {
    Node by = check.get("by").orElse(new Node.Sequence(List.of(), check.place()));
    boolean isByOthers =
        !UpChecks.isByTarget(by) && !(by instanceof Node.Sequence none && none.items().isEmpty());
    return RequestReader.isRequestCheck(check) && isByOthers && check.get(VOTERS).isEmpty()
        ? check.with(Scalar.of(VOTERS, by.place()), VotersReader.atLeast("1", by.place()))
        : check;
  }

  /** Reads the component as a member of a family. */
  Component readMember() {
    isMember = true;
    return read();
  }

  private VotersReader.Size size(Mapping check, Mapping map) {
    if (VotersReader.isNobody(check)
        || (VotersReader.mayBeNobody(inherit(withVoters(check), map, INHERITED))
            && !isWholeCluster(inherit(check, map, INHERITED)))) {
      return VotersReader.Size.NOBODY;
    }
    return Stream.of(check, map, cluster).anyMatch(CommonKeysReader::allowsMoreVoters)
        ? VotersReader.Size.OR_MORE
        : VotersReader.Size.FIXED;
  }

  /** Returns whether a check rates the requests of a component that may have no instance. */
  private static boolean mayBeIdle(Mapping check) {
    return VotersReader.mayBeNobody(check) && RequestReader.isRequestCheck(check);
  }

  private static boolean isWholeCluster(Mapping check) {
    return check.get("by").orElse(null) instanceof Node.Sequence labels && labels.items().isEmpty();
  }

  /** Returns whether another check expects samples of the same job. */
  private boolean isExporterExpected(LoadedCheck check) {
    List<Check> expecting =
        checks.stream()
            .filter(other -> !mayBeIdle(other.map()))
            .map(LoadedCheck::check)
            .filter(other -> other.voters().expected() > 0 && other.atMost().isEmpty())
            .toList();
    return jobs(check.check())
        .anyMatch(job -> expecting.stream().anyMatch(other -> jobs(other).anyMatch(job::equals)));
  }

  /** Returns the jobs that a check names, also in a pattern. */
  private static Stream<String> jobs(Check check) {
    return check.queries().stream()
        .flatMap(query -> QueryFacts.of(query.text()).matchers().stream())
        .filter(one -> one.selectsBy("job"))
        .map(Matcher::value)
        .filter(job -> !job.isEmpty())
        .distinct();
  }

  /**
   * Reports {@code voters: 0} unless other checks find an exporter that is down: without samples,
   * the check would be healthy.
   */
  private void requireExporter(LoadedCheck check, Mapping all) {
    List<Scalar> jobs = fields.scalars("jobs");
    String repair =
        jobs.isEmpty()
            ? "add 'jobs: NAME' to the component"
            : jobs.stream()
                .flatMap(job -> repair(UpChecks.id(job, jobs.size()), all).stream())
                .findFirst()
                .orElse("");
    if (!repair.isEmpty()) {
      context.report(
          Code.VOTERS,
          check.map().keyPlace(VOTERS),
          "with 'voters: 0' a check without samples is healthy, even if its exporter is down: "
              + repair);
    }
  }

  /**
   * Returns advice on making the check of a job detect an exporter that is down, or empty if it
   * already does.
   */
  private Optional<String> repair(String id, Mapping all) {
    if (!(all.get(id).orElse(null) instanceof Mapping keys)) {
      return Optional.of("do not remove '%s'".formatted(id));
    }
    if (!new CommonKeysReader(new MappingReader(keys, new Problems()), context).isEnabled()) {
      return Optional.of("enable '%s'".formatted(id));
    }
    if (keys.has("at-most")) {
      return Optional.of("remove 'at-most' from '%s'".formatted(id));
    }
    boolean isUnwatched =
        checks.stream()
            .filter(one -> one.check().id().equals(id) && VotersReader.mayBeNobody(one.map()))
            .anyMatch(one -> !isExporterExpected(one));
    return VotersReader.isNobody(keys) || isUnwatched
        ? Optional.of("let '%s' expect a voter".formatted(id))
        : Optional.empty();
  }

  /** Returns whether several checks lack their voters, which is reported once. */
  private boolean lacksVoters(Mapping checks) {
    return checks.stream().filter(this::lacksVoters).count() > 1;
  }

  private boolean lacksVoters(Node.Entry check) {
    Mapping map = around(check.name());
    return check.value() instanceof Mapping keys
        && map.get(VOTERS).isEmpty()
        && withVoters(keys).get(VOTERS).isEmpty()
        && !(keys.get("by").or(() -> map.get("by")).orElse(null) instanceof Node.Sequence by
            && by.items().isEmpty());
  }

  private void refuseMissingVoters() {
    fields.report(
        Code.VOTERS,
        "checks",
        "missing number of voters: add 'voters: N' to the component or to the cluster; for single numbers without the label instance, add 'by: whole-cluster' instead");
  }

  private void group(Component.Builder component) {
    List<Scalar> members = fields.someScalars("members");
    Set<String> ids = new HashSet<>();
    for (Scalar member : members) {
      dependencies.add(source.id(), member.text().strip(), member.place());
      if (!ids.add(member.text().strip())) {
        context.report(
            Code.DUPLICATE_ID, member.place(), "duplicate member '%s'".formatted(member.text()));
      }
    }
    boolean hasChecks = fields.map("checks").filter(c -> !c.entries().isEmpty()).isPresent();
    if (hasChecks) {
      fields.report(
          Code.CONFLICT,
          "members",
          "a component has checks or 'members', not both; move the checks to another component");
    }
    if (fields.node("combine").orElse(null) instanceof Mapping map && map.has("exactly")) {
      context.report(
          Code.CONFLICT,
          map.keyPlace("exactly"),
          "'exactly' counts the votes of a check; members are combined by 'healthy' and 'warning'");
    } else if (!members.isEmpty() && ids.size() == members.size() && !hasChecks) {
      new CombinationReader(context, members.size(), /* mayBeMore= */ false)
          .read(fields)
          .ifPresent(votes ->
              component.group(
                  new Group(members.stream().map(m -> m.text().strip()).toList(), votes)));
    }
  }
}
