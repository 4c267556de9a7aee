package dev.panopticon.rules.internal.draft.choose;

import dev.panopticon.core.evidence.Kind;
import dev.panopticon.rules.internal.draft.pack.Pack;
import dev.panopticon.rules.internal.draft.pack.Pack.Parameter;
import dev.panopticon.rules.internal.draft.part.Part;
import dev.panopticon.rules.internal.draft.site.Site;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.words.Ids;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Chooses the packs that know the metrics of a server. */
final class PackChoice {

  private final Site site;
  private final Collection<Pack> packs;
  private final List<Part> choices = new ArrayList<>();
  private final Set<Job> taken = new TreeSet<>();

  private PackChoice(Site site) {
    this.site = site;
    this.packs = site.catalogue().packs();
  }

  /** Returns a component for each system and each service that a pack knows. */
  static List<Part> of(Site site) {
    List<Pack> packs = site.catalogue().packs();
    PackChoice choice = new PackChoice(site);
    packs.stream().filter(Pack::isSystem).forEach(choice::addSystems);
    packs.forEach(choice::addSingleServers);
    choice.addServices();
    return choice.choices.stream().map(new PackParameters(site, choice.choices)::fill).toList();
  }

  private void addSystems(Pack pack) {
    Optional<Parameter> first = pack.parameters().stream().filter(Parameter::isJob).findFirst();
    Set<Job> jobs = mainJobs(pack);
    if (first.isEmpty() || jobs.isEmpty()) {
      return;
    }
    pack.parameters().forEach(parameter -> taken.addAll(site.matches().jobs(parameter)));
    if (first.get().type().equals("list")) {
      add(pack.id(), site.catalogue().withAdditions(pack), List.copyOf(jobs));
      return;
    }
    List<Pack> chosen = new ArrayList<>(site.catalogue().withAdditions(pack));
    if (site.matches().jobs(first.get()).isEmpty()) {
      chosen.removeIf(one -> one.isAddition() && mainJobs(one).isEmpty());
    }
    Collection<List<Job>> clusters =
        jobs.stream()
            .collect(Collectors.groupingBy(Job::title, TreeMap::new, Collectors.toList()))
            .values();
    for (List<Job> roles : clusters) {
      Job job = roles.get(0);
      boolean isUsual = clusters.size() == 1 || job.title().equals(first.get().byDefault());
      add(pack.idFor(job.name(), isUsual), chosen, roles);
    }
  }

  /**
   * Without its first job, two others show a system. Many collectors scrape the kubelets and
   * kube-state-metrics, but no API server.
   */
  private Set<Job> mainJobs(Pack pack) {
    List<Set<Job>> all = pack.selectors().stream().map(site.matches()::jobs).toList();
    List<Set<Job>> found = all.stream().filter(jobs -> !jobs.isEmpty()).toList();
    if (!found.isEmpty() && !all.get(0).isEmpty()) {
      return all.get(0);
    }
    return found.size() < 2 ? Set.of() : found.get(found.size() - 1);
  }

  /** A pack that is found by the metrics of replicas may also suit a server that has none. */
  private void addSingleServers(Pack pack) {
    Set<Job> jobs = site.matches().jobs(pack.hints().single());
    for (Job job : jobs) {
      if (site.targets(Set.of(job)).size() == 1 && taken.add(job)) {
        String id = pack.idFor(job.name(), jobs.size() == 1);
        add(id, site.catalogue().withAdditions(pack), List.of(job));
      }
    }
  }

  /** The packs of services suit any program, so they only get jobs that no other pack knows. */
  private void addServices() {
    List<List<Pack>> candidates =
        packs.stream()
            .filter(pack -> pack.kind() == Kind.SERVICE && !pack.isAddition())
            .map(site.catalogue()::withAdditions)
            .toList();
    for (Job job : site.jobs()) {
      Optional<Pack> rating =
          candidates.stream()
              .flatMap(List::stream)
              .filter(pack -> site.matches().hasAny(job, pack.hints().requests()))
              .max(Comparator.comparing(Pack::isAddition));
      List<Pack> chosen = new ArrayList<>();
      for (List<Pack> group : candidates) {
        if (rating.filter(group::contains).isPresent()) {
          chosen.addAll(0, usable(group, job));
        } else if (group.stream().anyMatch(pack -> site.matches().isKnown(job, pack))) {
          usable(group, job).stream()
              .filter(pack -> rating.isEmpty() || pack.hints().requests().isEmpty())
              .forEach(chosen::add);
        }
      }
      site.applications().pack().ifPresent(pack -> addByShape(pack, job, rating, chosen));
      if (!chosen.isEmpty() && taken.add(job)) {
        add(Ids.of(job.name()), chosen, List.of(job));
      }
    }
  }

  /** An addition needs its metrics, unless they appear with the first request. */
  private List<Pack> usable(List<Pack> group, Job job) {
    return group.stream()
        .filter(pack ->
            !pack.isAddition()
                || !pack.hints().requests().isEmpty()
                || site.matches().isKnown(job, pack))
        .toList();
  }

  /**
   * Adds the pack that is told its counter, unless another one rates the job's requests rightly.
   *
   * @param known the pack that knows a request counter of the job by name
   */
  private void addByShape(Pack pack, Job job, Optional<Pack> known, List<Pack> chosen) {
    Counters counters = new Counters(site);
    boolean isFound = site.applications().counter(job).isPresent();
    // A pack's own counter may appear with the first request, so it does not give way to a guess.
    boolean isBetter = chosen.isEmpty() ? isFound : site.hasRequests(job);
    if (known
        .map(one -> counters.countsProbes(one, job) || counters.hasMore(one, job))
        .orElse(isBetter)) {
      chosen.removeIf(one -> !one.hints().requests().isEmpty());
      chosen.add(0, pack);
    } else if (known
        .filter(one -> counters.worksElsewhere(one, job) || site.hasRenamedCounter(job))
        .isPresent()) {
      chosen.add(pack);
    }
  }

  private void add(String id, List<Pack> chosen, List<Job> jobs) {
    if (!chosen.isEmpty()) {
      choices.add(
          Part.of(
              Ids.free(id, choices.stream().map(Part::id).toList()),
              chosen.get(0).kind(),
              chosen,
              jobs));
    }
  }
}
