package dev.panopticon.rules.draft;

import static dev.panopticon.rules.draft.Counterparts.STACK;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Dependency;
import dev.panopticon.core.promql.MatcherInserter;
import dev.panopticon.core.text.Names;
import dev.panopticon.core.text.PodNames;
import dev.panopticon.rules.internal.loader.Kind;
import dev.panopticon.rules.internal.loader.LoadedCluster;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.promql.Queries;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.YamlValues;
import dev.panopticon.rules.problem.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Compares a draft with an existing cluster file, and proposes what to add to the file. */
final class DraftComparison {
  private final ClusterDraft draft;
  private final LoadedCluster file;
  private final Counterparts counterparts;
  private final NewEntries entries;

  /**
   * Whether the file uses neither {@code extends} nor {@code downgrade-unneeded}. If it does, a
   * missing pack or dependency is taken as the user's choice.
   */
  private final boolean isOlder;

  DraftComparison(ClusterDraft draft, LoadedCluster file) {
    this.draft = draft;
    this.file = file;
    this.counterparts = new Counterparts(draft, file);
    this.entries = new NewEntries(draft, file, counterparts);
    Mapping written = file.root().section("components");
    this.isOlder =
        !file.root().has("downgrade-unneeded")
            && written.keys().stream().noneMatch(id -> written.section(id).has("extends"));
  }

  List<String> added() {
    return entries.added();
  }

  /** Returns the lines to print; empty if there are no differences. */
  List<String> lines() {
    List<String> replaced = new ArrayList<>();
    List<String> connected = new ArrayList<>();
    List<String> edits = new ArrayList<>();
    for (DraftComponent component : counterparts.wanted()) {
      LoadedComponent old = counterparts.of(component.id());
      if (old == null) {
        continue;
      }
      if (hasLostCounter(component, old)) {
        edits.addAll(newCounter(component, old));
      } else if (lacksPack(component, old)) {
        replaced.add("  # " + at(old.source().place()));
        replaced.addAll(entries.text(component));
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

    for (String job : counterparts.gone()) {
      lines.add("no targets any more: " + PodNames.abbreviate(job));
      file.components().stream()
          .filter(one -> counterparts.selects(one, job))
          .forEach(one -> lines.addAll(removal(one)));
    }
    return lines;
  }

  private List<String> edits(DraftComponent component, LoadedComponent old) {
    List<String> edits = new ArrayList<>();
    Mapping keys = old.source().map();
    String id = old.component().id();
    String at = at(old.source().place());
    // The backend of one part does not measure a component that still rates several.
    Line proxies =
        entries
            .behind(component)
            .filter(any -> !counterparts.ratesMore(old, component))
            .orElse(null);
    if (proxies != null
        && keys.has(STACK)
        && !keys.has(Edges.BEHIND)
        && !counterparts.isUnwrittenMember(id)) {
      edits.add("%s: a proxy measures %s; add `behind: %s`".formatted(at, id, proxies));
    } else if (proxies != null && hasLostBackend(old, proxies)) {
      edits.add(
          "%s: the backend of %s has another name; write `behind: %s`"
              .formatted(at(keys.keyPlace(Edges.BEHIND)), id, proxies));
    }
    String where = component.keys().getOrDefault(TargetKeys.WHERE, Line.of("")).yaml();
    if (!counterparts.ratesMore(old, component)) {
      differentCount(component, old.component())
          .ifPresent(one -> edits.add(one + "; if that is intended, change it at " + at));
    } else if (counterparts.isMainPart(component, old)) {
      edits.add(
          "%s: %s rates several namespaces, teams or services as one; write `where: %s` to keep %s, check its numbers and runbook, and update again"
              .formatted(at, id, where, component.id()));
    }
    if (!where.isEmpty() && keys.has(TargetKeys.WHERE) && counterparts.hasUnreadTarget(component)) {
      edits.add(
          "%s: %s has new instances; write `where: %s`"
              .formatted(at(keys.keyPlace(TargetKeys.WHERE)), id, where));
    }
    return edits;
  }

  private static String at(Place place) {
    return place.source().name().replaceFirst(".*[/\\\\]", "") + ":" + place.line();
  }

  private List<String> removal(LoadedComponent old) {
    String id = old.component().id();
    if (counterparts.reads(old, draft.inventory().jobs())) {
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
              Stream.of(start + "take `extends` and `with` from this:"),
              entries.text(component).stream())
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

  /** A service may have gained request metrics since the file was written. */
  private boolean lacksPack(DraftComponent component, LoadedComponent old) {
    if (component.lacksCounter()) {
      return false;
    }
    if (lacksCounter(old) && !draft.lacksRequests(component)) {
      return true;
    }
    List<LoadedComponent> asking = counterparts.askingAbout(component);
    boolean hasUnratedRequests =
        component.kind() == Kind.SERVICE
            && !draft.lacksRequests(component)
            && old.component().checks().stream().noneMatch(Check::isSymptom);
    return (isOlder || hasUnratedRequests)
        && component.packs().stream()
            .anyMatch(pack -> asking.stream().noneMatch(one -> Counterparts.uses(one, pack)));
  }

  private boolean lacksCounter(LoadedComponent old) {
    return draft.inventory().applications().pack().stream()
        .flatMap(pack -> pack.parameters().stream())
        .filter(parameter -> parameter.name().equals(Applications.REQUESTS))
        .anyMatch(one -> one.byDefault().equals(old.parameters().values().get(one.name())));
  }

  private List<String> missingEdges(DraftComponent component, Component old) {
    Map<String, Line> missing = entries.edges(component);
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
}
