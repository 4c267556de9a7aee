package dev.panopticon.rules.internal.draft.survey;

import dev.panopticon.core.sample.Sample;
import dev.panopticon.rules.internal.draft.pack.Catalogue;
import dev.panopticon.rules.internal.draft.site.PackMatches;
import dev.panopticon.rules.internal.draft.site.RefusalException;
import dev.panopticon.rules.internal.draft.survey.PackSelectors.Found;
import dev.panopticon.rules.internal.inventory.Inventory;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.inventory.Target;
import dev.panopticon.rules.internal.inventory.Target.State;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Completes the scraped jobs with those that push, and finds the packs that know each job. */
final class JobSurvey {
  private final TargetReader reader;
  private final Catalogue catalogue;
  private final Map<String, String> unrated;
  private final Map<Job, List<Target>> targets = new TreeMap<>();
  private final Map<Job, List<Target>> vanished = new HashMap<>();
  private final Map<List<String>, Job> owners = new HashMap<>();
  private final Map<String, Set<Job>> found = new HashMap<>();
  private final Set<Job> knownFromThePast = new TreeSet<>();
  private final Set<String> leftOut = new TreeSet<>();

  /** Creates a survey that adds the reason for each job that it cannot rate to a map. */
  JobSurvey(TargetReader reader, Catalogue catalogue, Map<String, String> unrated) {
    this.reader = reader;
    this.catalogue = catalogue;
    this.unrated = unrated;
  }

  /**
   * Uses the metrics of now, then asks for those of the last day in jobs that nothing was found
   * for: the exporter of a server that is down has little to say.
   */
  Inventory run(List<Target> scraped, List<Target> split, List<Found> now) throws RefusalException {
    add(split);
    attribute(now, targets.keySet());
    PushedJobs pushed = PushedJobs.of(reader, scraped);
    add(pushed.targets());
    owners.values().removeIf(pushed::isBatch);
    attribute(now, targets.keySet());
    Set<String> complete = new TreeSet<>(Job.labels(targets.keySet()));
    unknown().forEach(job -> complete.remove(job.label()));
    List<Found> past = new PackSelectors(reader.server(), catalogue).lastDay(complete, now);
    add(pushed.findOthers(past));
    pushed.unrated().forEach(job -> unrated.put(job, "its series name no instance of their own"));
    List<String> ofRequests = catalogue.ofRequests();
    unrated.putAll(
        StrayInstances.find(
            reader,
            scraped,
            now.stream()
                .filter(one -> ofRequests.contains(one.selector()))
                .map(Found::labels)
                .toList()));
    if (!pushed.areAll()) {
      unrated.put(
          "any job that pushes only unknown metrics",
          "the server does not list them, or takes too long");
    }
    attribute(now, targets.keySet());
    knownFromThePast.addAll(unknown());
    attribute(past, knownFromThePast);
    findUnscrapable();
    return inventory();
  }

  /** Adds jobs. One whose targets all fell silent is an outage; any other may have been removed. */
  private void add(List<Target> all) {
    for (List<Target> ofJob : Target.byJob(all)) {
      Job job = ofJob.get(0).job();
      List<Target> current = ofJob.stream().filter(Target::isCurrent).toList();
      List<Target> silent = ofJob.stream().filter(one -> one.state() == State.SILENT).toList();
      if (current.isEmpty() && silent.isEmpty()) {
        unrated.put(job.title(), "its targets vanished within the last day");
        continue;
      }
      if (job.pushes()) {
        targets.computeIfPresent(
            Job.whole(job.label(), Job.UP), (was, old) -> old.get(0).isCurrent() ? old : null);
      }
      unrated.remove(job.title());
      targets.put(job, current.isEmpty() ? silent : current);
      vanished.put(job, ofJob.stream().filter(one -> !one.isCurrent()).toList());
      if (job.where().isEmpty()) {
        owners.put(List.of(job.label()), job);
      } else if (!job.usesGateway()) {
        ofJob.forEach(target -> owners.put(Target.key(target.labels()), job));
      }
    }
  }

  private void attribute(List<Found> all, Set<Job> candidates) {
    Inventory known = inventory();
    for (Found one : all) {
      known
          .jobOf(one.labels())
          .filter(candidates::contains)
          .ifPresent(job -> found.computeIfAbsent(one.selector(), key -> new TreeSet<>()).add(job));
    }
  }

  private Set<Job> unknown() {
    Set<Job> unknown = new TreeSet<>(targets.keySet());
    Set<String> ofSingles = catalogue.ofSingles();
    found.forEach((selector, jobs) -> {
      if (!ofSingles.contains(selector)) {
        unknown.removeAll(jobs);
      }
    });
    return unknown;
  }

  private void findUnscrapable() throws RefusalException {
    List<String> queries =
        catalogue.packs().stream()
            .map(pack -> pack.hints().leftOut())
            .filter(one -> !one.isEmpty())
            .toList();
    for (List<Sample> jobs : reader.server().askAll(queries).values()) {
      leftOut.addAll(ServerQueries.values(jobs, "job"));
    }
    leftOut.retainAll(Job.labels(targets.keySet()));
  }

  private Inventory inventory() {
    return new Inventory(targets, vanished, owners);
  }

  /** Returns which packs know the jobs that {@link #run} has found. */
  PackMatches matches() {
    return new PackMatches(found, knownFromThePast, leftOut);
  }
}
