package dev.panopticon.rules.draft;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Dependency;
import dev.panopticon.core.evidence.Coverage;
import dev.panopticon.core.promql.LabelMatcher;
import dev.panopticon.core.promql.MatcherInserter;
import dev.panopticon.core.promql.PromqlExpression;
import dev.panopticon.core.promql.PromqlParser;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Selector;
import dev.panopticon.core.text.Names;
import dev.panopticon.rules.internal.loader.Kind;
import dev.panopticon.rules.internal.loader.LoadedCluster;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.LoadedCluster.WrittenQuery;
import dev.panopticon.rules.internal.loader.UnratedJobs;
import dev.panopticon.rules.internal.promql.Queries;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.YamlValues;
import dev.panopticon.rules.problem.Place;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Compares a draft with an existing cluster file, and proposes what to add to the file. */
final class DraftComparison {
  private static final String STACK = "stack";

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

  /**
   * Whether the file uses neither {@code extends} nor {@code downgrade-unneeded}. If it does, a
   * missing pack or dependency is taken as the user's choice.
   */
  private final boolean isOlder;

  /** The members of families that have no entry yet. A component with their id adds to them. */
  private final Set<String> members = new HashSet<>();

  /** The labels that select the parts of the jobs on the server. */
  private final Set<String> partLabels = new HashSet<>();

  DraftComparison(ClusterDraft draft, LoadedCluster file) {
    this.draft = draft;
    this.file = file;
    draft.inventory().jobs().forEach(job -> partLabels.addAll(job.where().keySet()));
    Mapping written = file.root().section("components");
    this.isOlder =
        !file.root().has("downgrade-unneeded")
            && written.keys().stream().noneMatch(id -> written.section(id).has("extends"));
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
      Optional<LoadedComponent> counterpart = counterpart(component);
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
    Coverage coverage = new Coverage(List.of(), UnratedJobs.ignored(file.root()), List.of());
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
  private static boolean lacksLabel(LoadedComponent old, DraftComponent component) {
    return !component.jobs().get(0).where().keySet().stream()
        .allMatch(old.source().map().section(TargetKeys.WHERE)::has);
  }

  private static boolean isNamesake(LoadedComponent old, DraftComponent component) {
    return old.component().id().equals(component.id());
  }

  private List<LoadedComponent> askingAbout(DraftComponent component) {
    return file.components().stream().filter(one -> reads(one, component.jobs())).toList();
  }

  private boolean matchesAny(Selector selector, Collection<Job> among) {
    return draft.inventory().targets(among).stream()
        .anyMatch(target -> selector.matches(target.labels()));
  }

  /** Returns whether a component of the file rates other parts of a shared job as well. */
  private boolean ratesMore(LoadedComponent old, DraftComponent component) {
    List<String> labels = Job.labels(component.jobs());
    List<Job> others =
        draft.inventory().jobs().stream()
            .filter(job -> labels.contains(job.label()) && !component.jobs().contains(job))
            .toList();
    return reads(old, others);
  }

  private static boolean uses(LoadedComponent component, Pack pack) {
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

  /** Returns the entries for the jobs that are new, each after an empty line. */
  List<String> added() {
    return wanted.stream()
        .filter(one -> ids.containsKey(one.id()) && !counterparts.containsKey(one.id()))
        .flatMap(one -> Stream.concat(Stream.of(""), text(one).stream()))
        .toList();
  }

  /** Returns the lines to print; empty if there are no differences. */
  List<String> lines() {
    List<String> replaced = new ArrayList<>();
    List<String> connected = new ArrayList<>();
    List<String> edits = new ArrayList<>();
    for (DraftComponent component : wanted) {
      LoadedComponent old = counterparts.get(component.id());
      if (old == null) {
        continue;
      }
      if (hasLostCounter(component, old)) {
        edits.addAll(newCounter(component, old));
      } else if (lacksPack(component, old)) {
        replaced.add("  # " + at(old.source().place()));
        replaced.addAll(text(component));
      } else if (isOlder) {
        connected.addAll(missingEdges(component, old.component()));
      }
      edits(component, old).stream().filter(one -> !edits.contains(one)).forEach(edits::add);
    }
    List<String> lines = new ArrayList<>();
    if (file.cluster().discovery().isEmpty()) {
      section(
          lines,
          "services can be found by their calls; add these lines under `components`:",
          draft.families().ofCalls().stream()
              .flatMap(family -> DraftText.print(family, Map.of(), Map.of()).lines())
              .toList());
    }
    section(
        lines,
        "new jobs; run `panopticon init --update`, or add these lines under `components`:",
        added().stream().filter(line -> !line.isEmpty()).toList());
    section(
        lines,
        "more can be rated; put these under `components`, in place of the include or component of"
            + " the same name:",
        replaced);
    section(lines, "new dependencies; add these lines under `override`:", connected);
    if (isOlder && draft.hasServices()) {
      section(lines, "add this at the top:", DraftText.DOWNGRADE.lines().toList());
    }
    if (file.root().get("host-label").isEmpty()) {
      section(
          lines,
          "machines count as one; add this at the top:",
          draft.inventory().machineLabel().map(DraftText::hostLabel).stream().toList());
    }
    lines.addAll(edits);

    for (String job : gone()) {
      lines.add("no targets any more: " + job);
      file.components().stream()
          .filter(one -> jobs.getOrDefault(one.component().id(), Map.of()).containsKey(job))
          .forEach(one -> lines.addAll(removal(one)));
    }
    return lines;
  }

  private List<String> edits(DraftComponent component, LoadedComponent old) {
    List<String> edits = new ArrayList<>();
    Mapping keys = old.source().map();
    String id = old.component().id();
    String at = at(old.source().place());
    Line proxies = behind(component).orElse(null);
    if (proxies != null && keys.has(STACK) && !keys.has(Edges.BEHIND) && !members.contains(id)) {
      edits.add("%s: a proxy measures %s; add `behind: %s`".formatted(at, id, proxies));
    } else if (proxies != null && hasLostBackend(old, proxies)) {
      edits.add(
          "%s: the backend of %s has another name; write `behind: %s`"
              .formatted(at(keys.keyPlace(Edges.BEHIND)), id, proxies));
    }
    String where = component.keys().getOrDefault(TargetKeys.WHERE, Line.of("")).yaml();
    if (!ratesMore(old, component)) {
      differentCount(component, old.component())
          .ifPresent(one -> edits.add(one + "; if that is intended, change it at " + at));
    } else if (isMainPart(component, old)) {
      edits.add(
          "%s: %s rates several namespaces, teams or services as one; write `where: %s`, and update again"
              .formatted(at, id, where));
    }
    if (!where.isEmpty() && keys.has(TargetKeys.WHERE) && hasUnreadTarget(component)) {
      edits.add(
          "%s: %s has new instances; write `where: %s`"
              .formatted(at(keys.keyPlace(TargetKeys.WHERE)), id, where));
    }
    return edits;
  }

  /**
   * Of the parts of a job that a component of the file rates as one, it keeps one in its own stack.
   */
  private boolean isMainPart(DraftComponent part, LoadedComponent old) {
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

  private boolean hasUnreadTarget(DraftComponent component) {
    List<Selector> read =
        askingAbout(component).stream()
            .flatMap(one -> jobs.getOrDefault(one.component().id(), Map.of()).values().stream())
            .toList();
    return component.jobs().get(0).where().containsKey("instance")
        && draft.inventory().targets(component.jobs()).stream()
            .anyMatch(target -> read.stream().noneMatch(one -> one.matches(target.labels())));
  }

  /** Returns whether a component of the file reads a target of one of some jobs. */
  private boolean reads(LoadedComponent old, Collection<Job> among) {
    return jobs.getOrDefault(old.component().id(), Map.of()).values().stream()
        .anyMatch(selector -> matchesAny(selector, among));
  }

  private static String at(Place place) {
    return place.source().name().replaceFirst(".*[/\\\\]", "") + ":" + place.line();
  }

  private List<String> removal(LoadedComponent old) {
    String id = old.component().id();
    if (reads(old, draft.inventory().jobs())) {
      return List.of(
          "  %s: name the new job in %s, or disable the checks that read it"
              .formatted(at(old.source().place()), id));
    }
    List<String> lines = new ArrayList<>();
    lines.add(
        "  %s: if %s is retired, delete it; if its job was renamed, change that"
            .formatted(at(old.source().place()), id));
    file.sources().stream()
        .flatMap(one -> Stream.of("depends-on", Edges.BEHIND, "bind").map(one.map()::section))
        .filter(edges -> edges.has(id))
        .map(edges -> "  %s: then delete %s here too".formatted(at(edges.keyPlace(id)), id))
        .distinct()
        .forEach(lines::add);
    return lines;
  }

  /** Returns whether a service is up, but has none of the counters that the file reads. */
  private boolean hasLostCounter(DraftComponent component, LoadedComponent old) {
    Job job = component.jobs().get(0);
    List<String> read =
        old.checks().stream()
            .filter(one -> one.isRequestCheck() && one.check().id().matches("(service-)?requests"))
            .flatMap(one -> one.check().queries().stream())
            .flatMap(query -> Queries.selectors(query.text()).stream())
            .flatMap(selector -> selector.name().stream())
            .filter(name -> !name.equals(Job.UP))
            .distinct()
            .toList();
    if (read.isEmpty()
        || !component.isApplication()
        || lacksCounter(old)
        || draft.inventory().targets(List.of(job)).stream().noneMatch(Target::isUp)
        || draft.inventory().applications().metrics(job).stream()
            .map(Metric::name)
            .anyMatch(read::contains)
        || (!old.source().with().containsKey(Applications.REQUESTS)
            && !draft.inventory().hasRequests(job))) {
      return false;
    }
    // The search for counters does not read every metric.
    List<String> queries =
        read.stream()
            .map(name -> MatcherInserter.insert(job.matchers(), Names.selector(name)))
            .map("count(last_over_time(%s[5m]))"::formatted)
            .toList();
    return draft.server().tryToAsk(queries).filter(List::isEmpty).isPresent();
  }

  private List<String> newCounter(DraftComponent component, LoadedComponent old) {
    Entry told = old.source().with().get(Applications.REQUESTS);
    String start =
        "%s: the counter of %s is gone; "
            .formatted(
                at(told == null ? old.source().place() : told.key().place()), old.component().id());
    if (draft.lacksRequests(component)) {
      return List.of(start + "no other fits, so name the new one after its first requests");
    }
    Map<String, Line> counter =
        draft.inventory().applications().parameters(component.jobs().get(0));
    if (told == null || counter.isEmpty()) {
      return Stream.concat(
              Stream.of(start + "take `extends` and `with` from this:"), text(component).stream())
          .toList();
    }
    List<String> lines = new ArrayList<>(List.of(start + "write this under `with`:"));
    counter.forEach((name, value) -> lines.add("      " + name + ": " + value));
    return lines;
  }

  private static void section(List<String> lines, String heading, List<String> content) {
    if (!content.isEmpty()) {
      lines.add(heading);
      lines.addAll(content);
    }
  }

  private List<String> text(DraftComponent component) {
    String id = ids.getOrDefault(component.id(), component.id());
    Map<String, Line> shared = new HashMap<>(component.parameters());
    Mapping written = file.root().section("parameters");
    shared.entrySet().removeIf(one -> !written.text(one.getKey()).equals(one.getValue().yaml()));
    DraftComponent placed =
        stack(component).map(own -> component.withKey(STACK, own)).orElse(component);
    DraftComponent linked =
        behind(component)
            .map(own -> placed.withKey(Edges.BEHIND, own))
            .orElse(placed.withoutKey(Edges.BEHIND));
    return DraftText.print(linked.withId(id), edges(component), shared).lines().toList();
  }

  /** The user may have renamed or divided a stack, so a component joins those of its neighbours. */
  private Optional<Line> stack(DraftComponent component) {
    List<String> names =
        wanted.stream()
            .filter(DraftComponent::isApplication)
            .filter(one -> Objects.equals(one.keys().get(STACK), component.keys().get(STACK)))
            .flatMap(
                one ->
                    Stream.ofNullable(counterparts.get(one.id()))
                        .filter(old -> !lacksLabel(old, one)))
            .flatMap(old -> old.source().map().get(STACK).stream())
            .flatMap(Node::scalars)
            .map(Node.Scalar::text)
            .distinct()
            .toList();
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Line(
                YamlValues.names(names), names.size() > 1 ? "keep those that it belongs to" : ""));
  }

  /**
   * Returns whether a label under {@code behind} has none of the values that the server has now.
   */
  private static boolean hasLostBackend(LoadedComponent old, Line current) {
    List<String> words = List.of(current.yaml().split("[\\s,\\[\\]{}]+", -1));
    Mapping proxies = old.source().map().section(Edges.BEHIND);
    return proxies.keys().stream()
        .filter(proxy -> words.contains(proxy + ":"))
        .flatMap(proxy -> proxies.section(proxy).stream())
        .anyMatch(
            label ->
                label
                    .value()
                    .scalars()
                    .noneMatch(value -> words.contains(YamlValues.name(value.text()))));
  }

  /** Returns the proxies of a service with the ids of the file, if they have checks by backend. */
  private Optional<Line> behind(DraftComponent component) {
    Map<String, String> proxies = new TreeMap<>();
    draft
        .edges()
        .behind(component)
        .forEach(
            (proxy, labels) -> {
              String id = ids.get(proxy);
              LoadedComponent old = counterparts.get(proxy);
              if (id != null && (old == null || old.source().map().has("backends"))) {
                proxies.put(id, labels);
              }
            });
    return proxies.isEmpty() ? Optional.empty() : Optional.of(Line.of(YamlValues.map(proxies)));
  }

  /** Returns the dependencies of a component, with the ids of the file. */
  private Map<String, Line> edges(DraftComponent component) {
    Map<String, Line> edges = new LinkedHashMap<>();
    draft
        .edges()
        .from(component.id())
        .forEach((to, impact) -> edges.put(ids.getOrDefault(to, ""), impact));
    edges.keySet().removeIf(id -> id.isEmpty() || id.equals(ids.get(component.id())));
    // No guess follows for a store that has no stack.
    for (DraftComponent store : wanted) {
      LoadedComponent old = counterparts.get(store.id());
      if (component.isApplication()
          && store.isStore()
          && old != null
          && !old.source().map().has(STACK)
          && draft.edges().areInOneStack(component, store)) {
        edges.putIfAbsent(old.component().id(), Line.of("maybe"));
      }
    }
    return edges;
  }

  /** A service may have gained request metrics since the file was written. */
  private boolean lacksPack(DraftComponent component, LoadedComponent old) {
    if (component.lacksCounter()) {
      return false;
    }
    if (lacksCounter(old) && !draft.lacksRequests(component)) {
      return true;
    }
    List<LoadedComponent> asking = askingAbout(component);
    boolean hasUnratedRequests =
        component.kind() == Kind.SERVICE
            && !draft.lacksRequests(component)
            && old.component().checks().stream().noneMatch(Check::isSymptom);
    return (isOlder || hasUnratedRequests)
        && component.packs().stream()
            .anyMatch(pack -> asking.stream().noneMatch(one -> uses(one, pack)));
  }

  private boolean lacksCounter(LoadedComponent old) {
    return draft.inventory().applications().pack().stream()
        .flatMap(pack -> pack.parameters().stream())
        .filter(parameter -> parameter.name().equals(Applications.REQUESTS))
        .anyMatch(one -> one.byDefault().equals(old.parameters().values().get(one.name())));
  }

  private List<String> missingEdges(DraftComponent component, Component old) {
    Map<String, Line> missing = edges(component);
    missing.values().removeIf(impact -> impact.yaml().equals("none"));
    old.dependencies().stream().map(Dependency::on).forEach(missing::remove);
    if (missing.isEmpty()) {
      return List.of();
    }
    List<String> lines = new ArrayList<>(List.of("  " + old.id() + ":", "    depends-on:"));
    missing.forEach((to, impact) -> lines.add("      " + to + ": " + impact));
    return lines;
  }

  /** A component that scales only differs if it has fewer targets than its minimum. */
  private Optional<String> differentCount(DraftComponent component, Component old) {
    int size =
        component.scales()
            ? Math.max(component.size(), draft.inventory().targets(component.jobs()).size())
            : component.size();
    String name =
        component.packs().isEmpty() || (component.scales() && component.kind() != Kind.MACHINES)
            ? "voters of " + old.id()
            : component.packs().get(0).about().voters();
    // Nothing but their number shows that a machine has vanished.
    boolean isCounted = component.kind() == Kind.MACHINES && component.size() == size;
    return old.checks().stream()
        .filter(check -> size > 0 && check.id().equals("up"))
        .map(Check::voters)
        .filter(voters -> !voters.by().isEmpty()) // one exporter may report on all members
        .filter(
            voters ->
                (voters.mayBeMore() && !isCounted)
                    ? voters.expected() > size
                    : voters.expected() != size)
        .findFirst()
        .map(
            voters ->
                "different count:  %s: %d, and the server has had %d"
                    .formatted(name, voters.expected(), size));
  }

  /** Returns the jobs of the file that have no targets, as selectors. */
  private List<String> gone() {
    Map<String, Selector> all = new TreeMap<>();
    jobs.values().forEach(all::putAll);
    all.values().removeIf(selector -> matchesAny(selector, draft.inventory().jobs()));
    return all.keySet().stream().filter(this::isNeeded).toList();
  }

  /** Returns whether a check needs targets of a job; a managed Kubernetes has no schedulers. */
  private boolean isNeeded(String job) {
    PromqlExpression.Selector selector = (PromqlExpression.Selector) PromqlParser.parse(job);
    String matcher = job.substring(1, selector.matchers().get(0).end());
    return file.cluster().components().stream()
        .flatMap(component -> component.checks().stream())
        .map(check -> check.question().inputs().get(0).alternatives())
        .anyMatch(queries -> queries.stream().allMatch(query -> query.text().contains(matcher)));
  }
}
