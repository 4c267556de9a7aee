package dev.panopticon.rules.internal.draft.compare;

import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.Query;
import dev.panopticon.rules.internal.draft.compare.WrittenPart.JobSelector;
import dev.panopticon.rules.internal.draft.pack.Pack;
import dev.panopticon.rules.internal.draft.part.Draft;
import dev.panopticon.rules.internal.draft.part.Part;
import dev.panopticon.rules.internal.draft.split.SharedJobs;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.inventory.Target;
import dev.panopticon.rules.internal.words.Ids;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Matches the components of a draft with those of an existing cluster file, by the targets that
 * they read.
 */
final class Counterparts {

  private final Draft draft;
  private final WrittenFile file;

  /** The components of the draft that the file should have. */
  private final List<Part> wanted = new ArrayList<>();

  /** Those of them that the file leaves to discovery. */
  private final List<Part> followed = new ArrayList<>();

  /** The component of the file that stands for a component of the draft, by the draft's id. */
  private final Map<String, WrittenPart> counterparts = new HashMap<>();

  /** The ids that the components of the draft have or would get in the file. */
  private final Map<String, String> ids = new HashMap<>();

  Counterparts(Draft draft, WrittenFile file) {
    this.draft = draft;
    this.file = file;
    Set<String> taken = new HashSet<>(file.ids());
    taken.removeAll(file.unwrittenMembers());
    wanted.addAll(file.hasFamilies() ? draft.parts() : draft.withReplaced());
    wanted.removeIf(this::isLeftOut);
    for (Part component : wanted) {
      Optional<WrittenPart> counterpart = counterpart(component).or(() -> moved(component));
      if (counterpart.isPresent()) {
        counterparts.put(component.id(), counterpart.get());
        ids.put(component.id(), counterpart.get().id());
      } else if (isFollowed(component)) {
        followed.add(component);
        ids.put(component.id(), component.id());
      } else if (!isDisabled(component)) {
        String id = Ids.free(component.id(), taken);
        taken.add(id);
        ids.put(component.id(), id);
      }
    }
  }

  /** While kube-state-metrics does not answer, any pod may belong to a workload. */
  private boolean isFollowed(Part part) {
    return file.followsWorkloads()
        && (draft.follows(part)
            || part.packs().stream().anyMatch(Pack::isTemplate)
            || (draft.following().isEmpty() && draft.site().arePods(part.jobs())));
  }

  private boolean isLeftOut(Part component) {

    List<LabelMatcher> where = new ArrayList<>(file.where());
    where.removeIf(
        one -> draft.site().where().containsKey(one.label()) && component.kind() != Kind.MACHINES);
    return draft.site().targets(component.jobs()).stream()
        .map(Target::labels)
        .filter(target -> where.stream().allMatch(one -> one.allows(target.value(one.label()))))
        .allMatch(file.coverage()::ignores);
  }

  /** Prefers the component with the same base pack, then the one with the same id. */
  private Optional<WrittenPart> counterpart(Part component) {
    Job job = component.job();
    boolean needsItsOwn = job.usesGateway() || SharedJobs.isShared(job.label());
    return askingAbout(component).stream()
        .filter(one ->
            !needsItsOwn
                || !ratesMore(one, component)
                || isNamesake(one, component)
                || (!one.part().selection().where().isEmpty() && one.lacksLabelOf(component)))
        .min(
            Comparator.comparing((WrittenPart one) ->
                    component.packs().stream()
                        .limit(1)
                        .noneMatch(pack -> one.part().has(pack.name())))
                .thenComparing(one -> !isNamesake(one, component)));
  }

  /** Returns the namesake in the same job whose {@code where} no longer selects any target. */
  private Optional<WrittenPart> moved(Part component) {
    Job job = component.job();
    String whole = Job.whole(job.label(), Job.UP).matchers();
    return file.parts().stream()
        .filter(one ->
            isNamesake(one, component) && !job.where().isEmpty() && one.part().jobs().isEmpty())
        .filter(one ->
            one.selectors().values().stream()
                .anyMatch(own -> own.isOfPart() && own.job().equals(whole)))
        .findFirst();
  }

  private boolean isNamesake(WrittenPart old, Part component) {
    return ids(component).contains(old.id());
  }

  /** Returns the id of a component, and those that earlier releases gave it. */
  private Set<String> ids(Part component) {
    Set<String> ids = new HashSet<>(Set.of(component.id()));
    for (Pack pack : component.packs()) {
      for (Job job : component.jobs()) {
        if (pack.idFor(job.name(), /* isUsual= */ false).equals(component.id())) {
          ids.add(Ids.formerlyOfJob(pack.id(), job.name()));
          if (pack.kind() == Kind.PROBE
              && wanted.stream().filter(one -> one.has(pack.name())).count() == 1) {
            ids.add(pack.id());
          }
        }
      }
    }
    return ids;
  }

  List<WrittenPart> askingAbout(Part component) {
    return file.parts().stream().filter(one -> one.reads(component.jobs())).toList();
  }

  private boolean matchesAny(JobSelector selector, Collection<Job> among) {
    return draft.site().targets(among).stream().anyMatch(selector::matches);
  }

  /** Returns whether a component of the file rates other parts of a shared job as well. */
  boolean ratesMore(WrittenPart old, Part component) {
    List<String> labels = Job.labels(component.jobs());
    List<Job> others =
        draft.site().jobs().stream()
            .filter(job -> labels.contains(job.label()) && !component.jobs().contains(job))
            .toList();
    return old.reads(others);
  }

  /** Earlier versions named a component after its pack or its job. */
  private boolean isDisabled(Part component) {
    Set<String> names = ids(component);
    component.packs().stream().limit(1).forEach(pack -> names.add(pack.about().component()));
    component.jobs().forEach(job -> names.add(Ids.of(job.name())));
    return names.stream()
        .anyMatch(id -> file.ids().contains(id) && file.cluster().component(id).isEmpty());
  }

  /**
   * Of the parts of a job that a component of the file rates as one, it keeps one in its own stack.
   */
  boolean isMainPart(Part part, WrittenPart old) {
    List<Part> parts =
        wanted.stream()
            .filter(one -> old.equals(counterparts.get(one.id())) && old.lacksLabelOf(one))
            .toList();

    return parts.size() > 1
        && parts.stream()
            .filter(one -> one.links().stacks().equals(old.part().links().stacks()))
            .findFirst()
            .orElse(parts.get(0))
            .equals(part);
  }

  boolean hasUnreadTarget(Part component) {
    List<JobSelector> read =
        askingAbout(component).stream().flatMap(one -> one.selectors().values().stream()).toList();
    Job job = component.job();
    return (read.isEmpty() || job.listsInstances() || job.selectsPods())
        && draft.site().targets(component.jobs()).stream()
            .anyMatch(target -> read.stream().noneMatch(one -> one.matches(target)));
  }

  /** Returns the jobs of the file that have no targets, as selectors. */
  List<String> gone() {
    Map<String, JobSelector> all = new TreeMap<>();
    file.parts().forEach(one -> all.putAll(one.selectors()));
    counterparts.values().stream()
        .filter(moved -> moved.part().jobs().isEmpty())
        .forEach(moved -> all.keySet().removeAll(moved.selectors().keySet()));
    all.values()
        .removeIf(
            selector -> matchesAny(selector, draft.site().jobs()) || !isNeeded(selector.job()));
    return List.copyOf(all.keySet());
  }

  /** Returns whether a check needs targets of a job; a managed Kubernetes has no schedulers. */
  private boolean isNeeded(String matcher) {
    // A new file would read such a job too, and only switch off the check on its scrapes.
    boolean isOptional = wanted.stream().flatMap(this::absentDefaults).anyMatch(matcher::equals);
    return file.cluster().components().stream()
        .flatMap(component -> component.checks().stream())
        .filter(check ->
            !isOptional || check.queries().stream().anyMatch(one -> startsWithUp(matcher, one)))
        .map(check -> check.question().inputs().get(0).alternatives())
        .anyMatch(queries ->
            queries.stream().allMatch(query -> selecting(matcher, query).findAny().isPresent()));
  }

  /** Returns the selectors of a query that have a matcher. */
  private static Stream<PromqlExpression.Selector> selecting(String matcher, Query query) {
    return QueryFacts.of(query.text()).selectors().stream()
        .filter(one -> one.normalizedMatchers().contains(matcher));
  }

  private static boolean startsWithUp(String matcher, Query query) {
    QueryFacts facts = QueryFacts.of(query.text());
    return facts.startsWith(Job.UP)
        && facts.selectors().stream()
            .limit(1)
            .anyMatch(up -> up.normalizedMatchers().contains(matcher));
  }

  /**
   * Returns matchers for the further jobs of a component's packs that the server has under no name.
   */
  private Stream<String> absentDefaults(Part component) {
    return component.packs().stream()
        .flatMap(pack -> pack.parameters().stream())
        .filter(one -> one.isJob() && draft.site().matches().jobs(one).isEmpty())
        .map(one -> Job.whole(one.byDefault(), Job.UP).matchers());
  }

  List<Part> followed() {
    return followed;
  }

  List<Part> wanted() {
    return wanted;
  }

  Map<String, String> ids() {
    return ids;
  }

  /** Returns the component of the file for an id of the draft, or null if it has none. */
  @Nullable WrittenPart of(String id) {
    return counterparts.get(id);
  }
}
