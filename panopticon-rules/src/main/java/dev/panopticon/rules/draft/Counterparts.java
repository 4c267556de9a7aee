package dev.panopticon.rules.draft;

import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.evidence.Coverage;
import dev.panopticon.core.promql.LabelMatcher;
import dev.panopticon.core.promql.PromqlExpression;
import dev.panopticon.core.promql.PromqlParser;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Selector;
import dev.panopticon.rules.internal.loader.Kind;
import dev.panopticon.rules.internal.loader.LoadedCluster;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.LoadedCluster.WrittenQuery;
import dev.panopticon.rules.internal.loader.UnratedJobs;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Matches the components of a draft with those of an existing cluster file, by the targets that
 * they read.
 */
final class Counterparts {
  static final String STACK = "stack";

  private final ClusterDraft draft;
  private final LoadedCluster file;

  /** The components of the draft that the file should have. */
  private final List<DraftComponent> wanted = new ArrayList<>();

  /** For each component of the file, its matchers of the label {@code job} by their text. */
  private final Map<String, Map<String, Selector>> jobs = new HashMap<>();

  /** The component of the file that stands for a component of the draft, by the draft's id. */
  private final Map<String, LoadedComponent> counterparts = new HashMap<>();

  /** The ids that the components of the draft have or would get in the file. */
  private final Map<String, String> ids = new HashMap<>();

  /** The members of families that have no entry yet. A component with their id adds to them. */
  private final Set<String> members = new HashSet<>();

  /** The labels that select the parts of the jobs on the server. */
  private final Set<String> partLabels = new HashSet<>();

  Counterparts(ClusterDraft draft, LoadedCluster file) {
    this.draft = draft;
    this.file = file;
    draft.inventory().jobs().forEach(job -> partLabels.addAll(job.where().keySet()));
    Mapping written = file.root().section("components");
    file.cluster().components().forEach(one -> jobs.put(one.id(), jobMatchers(one)));
    Set<String> taken = new HashSet<>();
    file.sources().forEach(source -> taken.add(source.id()));
    file.cluster().discovery().ifPresent(all -> all.members().values().forEach(members::addAll));
    members.removeAll(written.keys());
    taken.removeAll(members);
    wanted.addAll(draft.components());
    if (file.cluster().discovery().isEmpty()) {
      draft.families().replaced().forEach(one -> wanted.add(draft.edges().withPosition(one)));
    }
    wanted.removeIf(this::isLeftOut);
    for (DraftComponent component : wanted) {
      Optional<LoadedComponent> counterpart = counterpart(component).or(() -> moved(component));
      if (counterpart.isPresent()) {
        counterparts.put(component.id(), counterpart.get());
        ids.put(component.id(), counterpart.get().component().id());
      } else if (!isDisabled(component)) {
        String id = Ids.free(component.id(), taken);
        taken.add(id);
        ids.put(component.id(), id);
      }
    }
  }

  private boolean isLeftOut(DraftComponent component) {
    Coverage coverage =
        new Coverage(List.of(), UnratedJobs.ignored(file.root()), List.of(), Optional.empty());
    List<LabelMatcher> where = new ArrayList<>(file.where());
    where.removeIf(
        one -> draft.where().containsKey(one.label()) && component.kind() != Kind.MACHINES);
    return draft.inventory().targets(component.jobs()).stream()
        .map(Target::labels)
        .filter(target -> where.stream().allMatch(one -> one.allows(target.value(one.label()))))
        .allMatch(coverage::ignores);
  }

  private Map<String, Selector> jobMatchers(Component component) {
    Map<String, Selector> matchers = new TreeMap<>();
    // `up` says which part of a job is rated. Other checks may also read that of its callers.
    Map<String, String> parts = new HashMap<>();
    component.checks().stream()
        .filter(check -> !component.position().isOfProxy(check))
        .sorted(Comparator.comparing(check -> !check.isUp()))
        .flatMap(check -> check.queries().stream())
        .forEach(
            query ->
                jobMatchers(query).forEach(job -> parts.putIfAbsent(job, partMatchers(query))));
    parts.forEach((job, part) -> matchers.computeIfAbsent("{" + job + part + "}", Selector::parse));
    return matchers;
  }

  private static Stream<String> jobMatchers(Query query) {
    return PromqlParser.parse(query.text()).all().stream()
        .filter(PromqlExpression.Selector.class::isInstance)
        .flatMap(selector -> ((PromqlExpression.Selector) selector).matchers().stream())
        .filter(matcher -> matcher.label().equals("job") && !matcher.operator().startsWith("!"))
        .map(matcher -> "job" + matcher.operator() + matcher.value());
  }

  /** Returns the matchers by which {@code where} limits a query to a part of a shared job. */
  private String partMatchers(Query query) {
    WrittenQuery written = file.written().get(query.text());
    List<LabelMatcher> where = written == null ? List.of() : written.where();
    return where.stream()
        .filter(
            matcher ->
                SharedJobs.selectsParts(matcher.label()) || partLabels.contains(matcher.label()))
        .filter(matcher -> !draft.where().containsKey(matcher.label()))
        .map(matcher -> "," + matcher)
        .collect(Collectors.joining());
  }

  /** Prefers the component with the same base pack, then the one with the same id. */
  private Optional<LoadedComponent> counterpart(DraftComponent component) {
    Job job = component.jobs().get(0);
    boolean needsItsOwn = job.usesGateway() || SharedJobs.isShared(job.label());
    return askingAbout(component).stream()
        .filter(
            one ->
                !needsItsOwn
                    || !ratesMore(one, component)
                    || isNamesake(one, component)
                    || (one.source().map().has(TargetKeys.WHERE) && lacksLabel(one, component)))
        .min(
            Comparator.comparing(
                    (LoadedComponent one) ->
                        component.packs().stream().limit(1).noneMatch(pack -> uses(one, pack)))
                .thenComparing(one -> !isNamesake(one, component)));
  }

  /**
   * Returns whether a part of a job is selected by a label that a component of the file does not
   * use.
   */
  static boolean lacksLabel(LoadedComponent old, DraftComponent component) {
    return !component.jobs().get(0).where().keySet().stream()
        .allMatch(old.source().map().section(TargetKeys.WHERE)::has);
  }

  /** Returns the namesake in the same job whose {@code where} no longer selects any target. */
  private Optional<LoadedComponent> moved(DraftComponent component) {
    Job job = component.jobs().get(0);
    String start = "{" + Job.whole(job.label(), Job.UP).matchers() + ",";
    return file.components().stream()
        .filter(
            one ->
                isNamesake(one, component)
                    && !job.where().isEmpty()
                    && !reads(one, draft.inventory().jobs()))
        .filter(
            one ->
                jobs.getOrDefault(one.component().id(), Map.of()).keySet().stream()
                    .anyMatch(text -> text.startsWith(start)))
        .findFirst();
  }

  private static boolean isNamesake(LoadedComponent old, DraftComponent component) {
    return old.component().id().equals(component.id());
  }

  List<LoadedComponent> askingAbout(DraftComponent component) {
    return file.components().stream().filter(one -> reads(one, component.jobs())).toList();
  }

  private boolean matchesAny(Selector selector, Collection<Job> among) {
    return draft.inventory().targets(among).stream()
        .anyMatch(target -> selector.matches(target.labels()));
  }

  /** Returns whether a component of the file rates other parts of a shared job as well. */
  boolean ratesMore(LoadedComponent old, DraftComponent component) {
    List<String> labels = Job.labels(component.jobs());
    List<Job> others =
        draft.inventory().jobs().stream()
            .filter(job -> labels.contains(job.label()) && !component.jobs().contains(job))
            .toList();
    return reads(old, others);
  }

  static boolean uses(LoadedComponent component, Pack pack) {
    return component.checks().stream()
        .map(check -> check.id().place().source().name())
        .anyMatch(name -> name.replaceFirst(".*[:/]", "").equals(pack.about().file()));
  }

  /** Earlier versions named a component after its pack or its job. */
  private boolean isDisabled(DraftComponent component) {
    Set<String> names = new HashSet<>(Set.of(component.id()));
    component.packs().stream().limit(1).forEach(pack -> names.add(pack.about().component()));
    component.jobs().forEach(job -> names.add(Ids.of(job.name())));
    return file.sources().stream()
        .anyMatch(one -> names.contains(one.id()) && file.cluster().component(one.id()).isEmpty());
  }

  /**
   * Of the parts of a job that a component of the file rates as one, it keeps one in its own stack.
   */
  boolean isMainPart(DraftComponent part, LoadedComponent old) {
    List<DraftComponent> parts =
        wanted.stream()
            .filter(one -> old.equals(counterparts.get(one.id())) && lacksLabel(old, one))
            .toList();
    Line stack = Line.of(old.source().map().text(STACK));
    return parts.size() > 1
        && parts.stream()
            .filter(one -> stack.equals(one.keys().get(STACK)))
            .findFirst()
            .orElse(parts.get(0))
            .equals(part);
  }

  boolean hasUnreadTarget(DraftComponent component) {
    List<Selector> read =
        askingAbout(component).stream()
            .flatMap(one -> jobs.getOrDefault(one.component().id(), Map.of()).values().stream())
            .toList();
    Job job = component.jobs().get(0);
    return (read.isEmpty() || job.listsInstances() || job.selectsPods())
        && draft.inventory().targets(component.jobs()).stream()
            .anyMatch(target -> read.stream().noneMatch(one -> one.matches(target.labels())));
  }

  /** Returns whether a component of the file reads a target of one of some jobs. */
  boolean reads(LoadedComponent old, Collection<Job> among) {
    return jobs.getOrDefault(old.component().id(), Map.of()).values().stream()
        .anyMatch(selector -> matchesAny(selector, among));
  }

  /** Returns the jobs of the file that have no targets, as selectors. */
  List<String> gone() {
    Map<String, Selector> all = new TreeMap<>();
    jobs.values().forEach(all::putAll);
    counterparts.values().stream()
        .filter(moved -> !reads(moved, draft.inventory().jobs()))
        .forEach(
            moved ->
                all.keySet()
                    .removeAll(jobs.getOrDefault(moved.component().id(), Map.of()).keySet()));
    all.values().removeIf(selector -> matchesAny(selector, draft.inventory().jobs()));
    return all.keySet().stream().filter(this::isNeeded).toList();
  }

  /** Returns whether a check needs targets of a job; a managed Kubernetes has no schedulers. */
  private boolean isNeeded(String job) {
    PromqlExpression.Selector selector = (PromqlExpression.Selector) PromqlParser.parse(job);
    String matcher = job.substring(1, selector.matchers().get(0).end());
    // A new file would read such a job too, and only switch off the check on its scrapes.
    boolean isOptional = wanted.stream().flatMap(this::absentDefaults).anyMatch(matcher::equals);
    return file.cluster().components().stream()
        .flatMap(component -> component.checks().stream())
        .filter(
            check ->
                !isOptional
                    || check.queries().stream()
                        .anyMatch(one -> one.text().startsWith("up{" + matcher)))
        .map(check -> check.question().inputs().get(0).alternatives())
        .anyMatch(queries -> queries.stream().allMatch(query -> query.text().contains(matcher)));
  }

  /**
   * Returns matchers for the further jobs of a component's packs that the server has under no name.
   */
  private Stream<String> absentDefaults(DraftComponent component) {
    return component.packs().stream()
        .flatMap(pack -> pack.parameters().stream())
        .filter(one -> Inventory.isJob(one) && draft.inventory().jobs(one).isEmpty())
        .map(one -> Job.whole(one.byDefault(), Job.UP).matchers());
  }

  List<DraftComponent> wanted() {
    return wanted;
  }

  Map<String, String> ids() {
    return ids;
  }

  /** Returns the component of the file for an id of the draft, or null if it has none. */
  @Nullable LoadedComponent of(String id) {
    return counterparts.get(id);
  }

  boolean isUnwrittenMember(String id) {
    return members.contains(id);
  }

  /** Returns whether a component of the file uses a selector that {@link #gone} has returned. */
  boolean selects(LoadedComponent old, String selector) {
    return jobs.getOrDefault(old.component().id(), Map.of()).containsKey(selector);
  }
}
