package dev.panopticon.rules.internal.draft.part;

import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.evidence.Workload;
import dev.panopticon.rules.internal.counter.ServiceCounter;
import dev.panopticon.rules.internal.counter.Shapes;
import dev.panopticon.rules.internal.draft.pack.Pack;
import dev.panopticon.rules.internal.draft.pack.Pack.Parameter;
import dev.panopticon.rules.internal.draft.site.JobFacts;
import dev.panopticon.rules.internal.draft.site.Site;
import dev.panopticon.rules.internal.inventory.Backend;
import dev.panopticon.rules.internal.inventory.Candidate;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.inventory.Linker;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A system or service of a site, which becomes one component of the cluster file.
 *
 * @param id its id
 * @param kind its part in serving requests
 * @param packs the packs that it extends, with the base pack first; empty if no pack knows its job
 * @param jobs the jobs that it rates, with the main one first
 * @param size how many instances it expects
 * @param selection which targets of those jobs are its own
 * @param workloads the Kubernetes workloads that are rated with it
 * @param counter the counter that {@code service.yaml} is told
 * @param counts the numbers that are still to be measured
 * @param links its stacks and dependencies
 * @param settings all else that the file says about it
 */
public record Part(
    String id,
    Kind kind,
    List<Pack> packs,
    List<Job> jobs,
    Size size,
    Selection selection,
    List<Workload> workloads,
    Optional<ServiceCounter> counter,
    List<Count> counts,
    Links links,
    Settings settings) {

  /** Copies the collections. */
  public Part {
    packs = List.copyOf(packs);
    jobs = List.copyOf(jobs);
    workloads = List.copyOf(workloads);
    counts = List.copyOf(counts);
  }

  /** Returns a part of which nothing else is decided yet. */
  public static Part of(String id, Kind kind, List<Pack> packs, List<Job> jobs) {
    return new Part(
        id,
        kind,
        packs,
        jobs,
        Size.NONE,
        Selection.ALL,
        List.of(),
        Optional.empty(),
        List.of(),
        Links.NONE,
        Settings.NONE);
  }

  /** Returns the linker that finds the owners of hosts and backends among some parts. */
  public static Linker<Part> linker(List<Part> parts, Site site) {
    return new Linker<>(
        parts.stream().map(one -> Candidate.of(one, one.names(), site.targets(one.jobs))).toList());
  }

  private List<String> names() {
    return Stream.concat(Stream.of(id), jobs.stream().map(Job::name)).toList();
  }

  /** Returns its backends, if it is a proxy. */
  public List<Backend> backends(Site site) {
    String pack =
        packs.stream()
            .filter(one -> !one.backends().isEmpty())
            .map(Pack::name)
            .findFirst()
            .orElse(Shapes.PACK);
    return site.inventory().backends(pack, jobs);
  }

  /** Returns its main job. */
  public Job job() {
    return jobs.get(0);
  }

  /**
   * Returns whether it rates a job. Kubernetes, for example, rates several besides its main one.
   */
  public boolean rates(Job job, Site site) {
    return jobs.contains(job)
        || (kind == Kind.PLATFORM && site.matches().isKnown(job, packs.get(0)));
  }

  /** Returns whether it is a store, or an unknown system behind an exporter. */
  public boolean isStore(Site site) {
    return kind == Kind.STORE
        || (kind == Kind.UNKNOWN && !isApplication() && site.facts(job()).connection().isPresent());
  }

  /** Returns whether none of its targets has answered a scrape within the last week. */
  public boolean wasNeverUp(Site site) {
    return !jobs.isEmpty() && jobs.stream().map(site::facts).allMatch(JobFacts::wasNeverUp);
  }

  /** Returns the first parameter of its packs that passes a test. */
  public Optional<Parameter> parameter(Predicate<Parameter> test) {
    return packs.stream().flatMap(pack -> pack.parameters().stream()).filter(test).findFirst();
  }

  /** Returns whether one of its packs has a parameter. */
  public boolean declares(String parameter) {
    return packs.stream().anyMatch(pack -> pack.declares(parameter));
  }

  /** Returns whether the component extends the pack with this name. */
  public boolean has(String pack) {
    return packs.stream().anyMatch(one -> one.name().equals(pack));
  }

  /** Returns whether its targets are addresses that it probes. */
  public boolean probesAddresses() {
    return packs.stream().anyMatch(pack -> pack.kind() == Kind.PROBE);
  }

  /** Returns whether it is a service, with or without a counter of requests. */
  public boolean isApplication() {
    return kind == Kind.SERVICE || (kind == Kind.UNKNOWN && has(Shapes.PACK));
  }

  /** Returns whether it has the pack for any service, but no counter to tell it. */
  public boolean lacksCounter() {
    return has(Shapes.PACK) && counter.isEmpty();
  }

  /** Returns whether both are stores of the same pack. */
  public boolean isSameSystem(Part other) {
    return kind == Kind.STORE && other.has(packs.get(0).name());
  }

  /** Returns whether every pod may need it. */
  public boolean isUsedByPods() {
    return packs.stream().anyMatch(pack -> pack.hints().isUsedByPods());
  }

  /** Returns the id that a check of one of its packs has in this component. */
  public String idOf(String pack, String check) {
    return checkIds(packs).getOrDefault(pack + "/" + check, check);
  }

  /** Returns the ids that the checks of packs get in one component, by {@code PACK/CHECK}. */
  public static Map<String, String> checkIds(List<Pack> packs) {
    Map<String, String> ids = new LinkedHashMap<>();
    for (Pack pack : packs) {
      for (String check : pack.checks()) {
        if (!check.equals("up")) {
          ids.put(
              pack.name() + "/" + check,
              ids.containsValue(check) ? pack.name() + "-" + check : check);
        }
      }
    }
    return ids;
  }

  /** Returns a copy with one more pack. A part that had none keeps its id as its title. */
  public Part withPack(Pack added) {
    Part both = withPacks(Stream.concat(packs.stream(), Stream.of(added)).toList());
    return packs.isEmpty() ? both.withKey("title", Value.name(id)) : both;
  }

  /**
   * Returns a copy with a pack that suits any job, if that pack is on the class path.
   *
   * @param setUp gives the pack what it needs besides the job
   */
  public Part withPack(Site site, String name, UnaryOperator<Part> setUp) {
    Pack pack = site.catalogue().named(name).orElse(null);
    if (pack == null) {
      return this;
    }
    Part added = withPack(pack);
    return setUp.apply(
        pack.parameterEndingIn("_job")
            .filter(parameter -> !declares(parameter))
            .map(parameter -> added.withParameter(parameter, Value.name(job().label())))
            .orElse(added));
  }

  /** Returns a copy with one more number to measure. */
  public Part withCount(Count added) {
    return withCounts(Stream.concat(counts.stream(), Stream.of(added)).toList());
  }

  /** Returns a copy with a value for a parameter. */
  public Part withParameter(String name, Value value) {
    return withSettings(settings.withParameters(put(settings.parameters(), name, value)));
  }

  /** Returns a copy with a value for a key of the component. */
  public Part withKey(String key, Value value) {
    return withSettings(settings.withKeys(put(settings.keys(), key, value)));
  }

  /** Returns a copy that also suppresses the problem with this code. */
  public Part suppressing(String code, Value reason) {
    Map<String, Value> before =
        settings.keys().get("suppress") instanceof Value.Fields codes ? codes.values() : Map.of();
    return withKey("suppress", new Value.Fields(put(before, code, reason)));
  }

  /** Returns a copy with these keys for a check, and no others. */
  public Part withCheck(String check, Map<String, Value> keys) {
    return withSettings(settings.withChecks(put(settings.checks(), check, keys)));
  }

  /** Returns a copy in which a check has another value for one key. */
  public Part withCheckKey(String check, String key, Value value) {
    return withCheck(check, put(settings.checks().getOrDefault(check, Map.of()), key, value));
  }

  /** Returns a copy in which a check is switched off. */
  public Part withoutCheck(String check, String why) {
    return withCheckKey(check, "enabled", Value.of(false).because(why));
  }

  private static <V> Map<String, V> put(Map<String, V> map, String key, V value) {
    Map<String, V> more = new LinkedHashMap<>(map);
    more.put(key, value);
    return Collections.unmodifiableMap(more);
  }

  /** Returns a copy with another id. */
  public Part withId(String other) {
    return new Part(
        other, kind, packs, jobs, size, selection, workloads, counter, counts, links, settings);
  }

  /** Returns a copy with another kind. */
  public Part withKind(Kind other) {
    return new Part(
        id, other, packs, jobs, size, selection, workloads, counter, counts, links, settings);
  }

  /** Returns a copy with other packs. */
  public Part withPacks(List<Pack> other) {
    return new Part(
        id, kind, other, jobs, size, selection, workloads, counter, counts, links, settings);
  }

  /** Returns a copy with some of its packs, and without the parameters of the others. */
  public Part withOnly(List<Pack> kept) {
    Part smaller = withPacks(kept);
    Map<String, Value> declared = new LinkedHashMap<>(settings.parameters());
    declared.keySet().removeIf(name -> !smaller.declares(name));
    return smaller
        .withSettings(settings.withParameters(declared))
        .withSize(
            size.withParameters(size.parameters().stream().filter(smaller::declares).toList()));
  }

  /** Returns a copy with other jobs. */
  public Part withJobs(List<Job> other) {
    return new Part(
        id, kind, packs, other, size, selection, workloads, counter, counts, links, settings);
  }

  /** Returns a copy with another size. */
  public Part withSize(Size other) {
    return new Part(
        id, kind, packs, jobs, other, selection, workloads, counter, counts, links, settings);
  }

  /** Returns a copy with another selection. */
  public Part withSelection(Selection other) {
    return new Part(
        id, kind, packs, jobs, size, other, workloads, counter, counts, links, settings);
  }

  /** Returns a copy with other workloads. */
  public Part withWorkloads(List<Workload> other) {
    return new Part(
        id, kind, packs, jobs, size, selection, other, counter, counts, links, settings);
  }

  /** Returns a copy with another counter. */
  public Part withCounter(Optional<ServiceCounter> other) {
    return new Part(
        id, kind, packs, jobs, size, selection, workloads, other, counts, links, settings);
  }

  /** Returns a copy with other counts. */
  public Part withCounts(List<Count> other) {
    return new Part(
        id, kind, packs, jobs, size, selection, workloads, counter, other, links, settings);
  }

  /** Returns a copy with other links. */
  public Part withLinks(Links other) {
    return new Part(
        id, kind, packs, jobs, size, selection, workloads, counter, counts, other, settings);
  }

  /** Returns a copy with other settings. */
  public Part withSettings(Settings other) {
    return new Part(
        id, kind, packs, jobs, size, selection, workloads, counter, counts, links, other);
  }
}
