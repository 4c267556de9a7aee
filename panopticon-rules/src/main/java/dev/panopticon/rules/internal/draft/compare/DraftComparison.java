package dev.panopticon.rules.internal.draft.compare;

import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.internal.text.PodNames;
import dev.panopticon.rules.internal.counter.Metric;
import dev.panopticon.rules.internal.counter.ServiceCounter;
import dev.panopticon.rules.internal.draft.pack.Pack;
import dev.panopticon.rules.internal.draft.part.Draft;
import dev.panopticon.rules.internal.draft.part.Edge;
import dev.panopticon.rules.internal.draft.part.Following;
import dev.panopticon.rules.internal.draft.part.Links;
import dev.panopticon.rules.internal.draft.part.Part;
import dev.panopticon.rules.internal.draft.part.Size;
import dev.panopticon.rules.internal.draft.print.DraftText;
import dev.panopticon.rules.internal.draft.print.PartKeys;
import dev.panopticon.rules.internal.draft.print.ValueText;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.inventory.Target;
import dev.panopticon.rules.internal.inventory.WorkloadName;
import dev.panopticon.rules.internal.loader.LoadedCluster;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** Compares a draft with an existing cluster file, and proposes what to add to the file. */
public final class DraftComparison {
  private final Draft draft;
  private final WrittenFile file;
  private final Counterparts counterparts;
  private final NewEntries entries;
  private final BiPredicate<Job, List<String>> lacksAll;

  /**
   * Compares a draft with a file.
   *
   * @param lacksAll whether a job is known to have none of some metrics now
   */
  public DraftComparison(
      Draft draft, LoadedCluster loaded, BiPredicate<Job, List<String>> lacksAll) {
    this.draft = draft;
    this.file = new WrittenFileReader(loaded, draft.site()).read();
    this.counterparts = new Counterparts(draft, file);
    this.entries = new NewEntries(draft, file, counterparts);
    this.lacksAll = lacksAll;
  }

  /** Returns the lines to add for new jobs. */
  public List<String> added() {
    return entries.added();
  }

  /** Returns the lines to print; empty if there are no differences. */
  public List<String> lines() {
    List<String> replaced = new ArrayList<>();
    List<String> connected = new ArrayList<>();
    List<String> edits = new ArrayList<>();
    for (Part part : counterparts.wanted()) {
      WrittenPart old = counterparts.of(part.id());
      if (old == null) {
        continue;
      }
      if (hasLostCounter(part, old)) {
        edits.addAll(newCounter(part, old));
      } else if (lacksPack(part, old) || countsContainers(part, old)) {
        replaced.add("  # " + old.at().component());
        replaced.addAll(entries.text(part));
      } else if (file.isOlder()) {
        connected.addAll(missingEdges(part, old.part()));
      }
      edits(part, old).stream().filter(one -> !edits.contains(one)).forEach(edits::add);
    }
    List<String> lines = new ArrayList<>();
    if (!file.hasFamilies()) {
      section(
          lines,
          "services can be found by their calls; add these lines under `components`:",
          draft.familyOfCalls().stream()
              .flatMap(
                  family -> DraftText.entry(family.template(), draft.site(), Set.of()).stream())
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
    if (file.isOlder() && draft.hasServices()) {
      section(lines, "add this at the top:", DraftText.DOWNGRADE.lines().toList());
    }
    if (!file.hasHostLabel()) {
      section(
          lines,
          "machines count as one; add this at the top:",
          draft.site().machineLabel().map(DraftText::hostLabel).stream().toList());
    }
    lines.addAll(edits);
    lines.addAll(webServers());

    for (String job : counterparts.gone()) {
      lines.add("no targets any more: " + PodNames.abbreviate(job));
      file.parts().stream()
          .filter(one -> one.selectors().containsKey(job))
          .forEach(one -> lines.addAll(removal(one)));
    }
    return lines;
  }

  private List<String> edits(Part part, WrittenPart old) {
    List<String> edits = new ArrayList<>();
    Links written = old.part().links();
    Links links = entries.links(part);
    String proxies = ValueText.of(PartKeys.proxies(links));
    String id = old.id();
    String at = old.at().component();
    // The backend of one part does not measure a component that still rates several.
    boolean isMeasured = links.isBehindProxy() && !counterparts.ratesMore(old, part);
    if (isMeasured
        && !written.stacks().isEmpty()
        && !written.isBehindProxy()
        && !file.unwrittenMembers().contains(id)) {
      edits.add("%s: a proxy measures %s; add `behind: %s`".formatted(at, id, proxies));
    } else if (isMeasured && hasLostBackend(written, links)) {
      edits.add(
          "%s: the backend of %s has another name; write `behind: %s`"
              .formatted(old.at().behind(), id, proxies));
    }
    String where = ValueText.of(part.selection().value());
    if (!counterparts.ratesMore(old, part)) {
      differentCount(part, old.part())
          .ifPresent(one -> edits.add(one + "; if that is intended, change it at " + at));
    } else if (counterparts.isMainPart(part, old)) {
      edits.add(
          "%s: %s rates several namespaces, teams or services as one; write `where: %s` to keep %s, check its numbers and runbook, and update again"
              .formatted(at, id, where, part.id()));
    }
    if (!part.selection().where().isEmpty()
        && !old.part().selection().where().isEmpty()
        && counterparts.hasUnreadTarget(part)) {
      edits.add(
          "%s: %s has new instances; write `where: %s`".formatted(old.at().where(), id, where));
    }
    return edits;
  }

  private List<String> removal(WrittenPart old) {
    String id = old.id();
    if (!old.part().jobs().isEmpty()) {
      return List.of(
          "  %s: name the new job in %s, or disable the checks that read it"
              .formatted(old.at().component(), id));
    }
    List<String> lines = new ArrayList<>();
    lines.add(
        "  %s: if %s is retired, delete it; if its job was renamed, change that"
            .formatted(old.at().component(), id));
    file.mentions().getOrDefault(id, List.of()).stream()
        .map(place -> "  %s: then delete %s here too".formatted(place, id))
        .distinct()
        .forEach(lines::add);
    return lines;
  }

  /** Returns whether a service is up, but has none of the counters that the file reads. */
  private boolean hasLostCounter(Part part, WrittenPart old) {
    Job job = part.job();
    List<String> read = old.requests().metrics();
    if (read.isEmpty()
        || !part.isApplication()
        || old.requests().lacksCounter()
        || draft.site().targets(List.of(job)).stream().noneMatch(Target::isUp)
        || draft.site().applications().metrics(job).stream()
            .map(Metric::name)
            .anyMatch(read::contains)
        || (!old.requests().isTold() && !draft.site().hasRequests(job))) {
      return false;
    }
    // The search for counters does not read every metric.
    return lacksAll.test(job, read);
  }

  private List<String> newCounter(Part part, WrittenPart old) {

    String start = "%s: the counter of %s is gone; ".formatted(old.at().counter(), old.id());
    if (draft.lacksRequests(part)) {
      return List.of(start + "no other fits, so name the new one after its first requests");
    }
    List<ServiceCounter> all = draft.site().applications().counters(part.job());
    Optional<ServiceCounter> counter = draft.site().applications().counter(part.job());
    if (!old.requests().isTold() || counter.isEmpty()) {
      return Stream.concat(
              Stream.of(start + "take `extends` and `with` from this:"),
              entries.text(part).stream())
          .toList();
    }
    List<String> lines = new ArrayList<>(List.of(start + "write this under `with`:"));
    PartKeys.counter(counter.get(), all)
        .forEach((name, value) -> lines.add("      " + name + ": " + ValueText.line(value)));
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
  private static boolean hasLostBackend(Links old, Links current) {
    for (Map.Entry<String, Map<String, List<String>>> proxy : current.proxies().entrySet()) {
      List<String> names = proxy.getValue().values().stream().flatMap(List::stream).toList();
      if (old.proxies().getOrDefault(proxy.getKey(), Map.of()).values().stream()
          .anyMatch(values -> Collections.disjoint(values, names))) {
        return true;
      }
    }
    return false;
  }

  /** A service may have gained request metrics since the file was written. */
  private boolean lacksPack(Part part, WrittenPart old) {
    if (part.lacksCounter()) {
      return false;
    }
    if (old.requests().lacksCounter() && !draft.lacksRequests(part)) {
      return true;
    }
    List<WrittenPart> asking = counterparts.askingAbout(part);
    boolean hasUnratedRequests =
        part.kind() == Kind.SERVICE && !draft.lacksRequests(part) && !old.requests().hasSymptoms();
    return (file.isOlder() || hasUnratedRequests)
        && part.packs().stream()
            .filter(pack -> !pack.suitsAnyJob())
            .anyMatch(pack -> asking.stream().noneMatch(one -> one.part().has(pack.name())));
  }

  /** The template for Docker rates each service, instead of the number of all containers. */
  private boolean countsContainers(Part part, WrittenPart old) {
    return part.packs().stream().anyMatch(Pack::isTemplate)
        && old.part().has("containers")
        && !file.followsWorkloads();
  }

  private List<String> missingEdges(Part part, Part old) {
    Map<String, Edge> missing = new LinkedHashMap<>(entries.links(part).edges());
    missing.values().removeIf(edge -> edge.impact().equals(Impact.none()));
    missing.keySet().removeAll(old.links().edges().keySet());
    return missing.isEmpty() ? List.of() : DraftText.override(old.id(), missing, draft.site());
  }

  /** A component that scales only differs if it has fewer targets than its minimum. */
  private Optional<String> differentCount(Part part, Part old) {
    int size =
        part.size().scales()
            ? Math.max(part.size().number(), draft.site().targets(part.jobs()).size())
            : part.size().number();
    String name =
        part.packs().stream().allMatch(Pack::suitsAnyJob)
                || (part.size().scales() && part.kind() != Kind.MACHINES)
            ? "voters of " + old.id()
            : part.packs().get(0).about().voters();
    // Nothing but their number shows that a machine has vanished.
    boolean isCounted = part.kind() == Kind.MACHINES && part.size().number() == size;
    int expected = old.size().number();
    boolean differs = (old.size().scales() && !isCounted) ? expected > size : expected != size;
    return differs && size > 0 && !old.size().equals(Size.NONE)
        ? Optional.of(
            "different count: %s: %d, and the server has had %d".formatted(name, expected, size))
        : Optional.empty();
  }

  /** Proposes to leave to their workloads the web servers that the file takes for proxies. */
  private List<String> webServers() {
    Following following = draft.following().filter(any -> file.followsWorkloads()).orElse(null);
    if (following == null) {
      return List.of();
    }
    Map<Part, WorkloadName> all = new LinkedHashMap<>();
    draft.parts().stream()
        .filter(one -> following.has(one) && one.packs().get(0).kind() == Kind.PROXY)
        .forEach(one -> all.put(one, following.workloads().get(one.id())));
    following.sidecars().forEach(one -> all.put(one.part(), one.workload()));
    List<String> lines = new ArrayList<>();
    all.forEach((part, workload) ->
        counterparts.askingAbout(part).stream()
            .filter(old -> old.part().has(part.packs().get(0).name()))
            .forEach(old ->
                lines.add(
                    "%s: %s is part of the workload %s in %s; to rate it with that name and team, delete this component and update again"
                        .formatted(
                            old.at().component(),
                            old.id(),
                            workload.name(),
                            workload.namespace()))));
    return lines;
  }
}
