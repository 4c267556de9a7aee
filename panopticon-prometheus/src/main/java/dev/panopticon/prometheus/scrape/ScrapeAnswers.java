package dev.panopticon.prometheus.scrape;

import dev.panopticon.core.internal.engine.ScrapeMemory;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** Answers queries from the samples of all targets. */
final class ScrapeAnswers {
  private static final int MAX_REMARKS = 10;

  private final Instant at;
  private final List<Sample> all = new ArrayList<>();
  private final RecordedSamples samples;
  private final List<String> aboutAll;

  /** Whether each target or job gave all its samples, by its labels. */
  private final Map<Labels, Boolean> areScraped = new LinkedHashMap<>();

  /** The labels of jobs and targets that have no samples, not even {@code up}. */
  private final Set<Labels> unknown = new LinkedHashSet<>();

  /** The warnings about each target, keyed by its {@code up} series. */
  private final Map<Labels, List<String>> aboutTargets = new LinkedHashMap<>();

  /**
   * Collects the samples and warnings of all scrapes.
   *
   * @param problems the problems with the target files of each job; such a job may have more
   *     targets
   */
  ScrapeAnswers(
      List<Scraper.Result> scrapes,
      Map<ScrapeJob, List<TargetFiles.Problem>> problems,
      Instant at) {
    this.at = at;
    Set<Labels> missing = new LinkedHashSet<>();
    for (Scraper.Result scrape : scrapes) {
      all.addAll(scrape.samples());
      Labels target = Labels.of(scrape.target().labels());
      areScraped.put(target, true);
      if (!scrape.isWhole()) {
        missing.add(target);
        if (scrape.samples().isEmpty()) {
          unknown.add(target);
        }
      }
      if (!scrape.remarks().isEmpty()) {
        aboutTargets
            .computeIfAbsent(scrape.target().series("up"), up -> new ArrayList<>())
            .addAll(scrape.remarks());
      }
    }
    problems.forEach((job, each) -> {
      missing.add(job.labels());
      if (each.stream().anyMatch(TargetFiles.Problem::isUnlisted)) {
        unknown.add(job.labels());
      }
    });
    missing.forEach(target -> areScraped.put(target, false));
    samples = RecordedSamples.of(all, at).lacking(missing);
    aboutAll =
        problems.values().stream().flatMap(List::stream).map(TargetFiles.Problem::text).toList();
  }

  /**
   * Stores the scrapes, and returns the answers.
   *
   * <p>An answer is partial if it could have matched samples of a target that was not scraped.
   * Warnings about a target are attached to the answers that contain its {@code up} series. If
   * there is no such answer, they become remarks of the snapshot.
   */
  Snapshot of(WantedQueries queries, ScrapeMemory.Poll poll, BooleanSupplier isLate) {
    Map<Query, Answer> found = new LinkedHashMap<>(samples.fetch(queries.present()).answers());
    RememberedAnswers.of(poll, all, areScraped, isLate)
        .forEach((text, answer) -> found.put(Query.of(text), answer));
    Map<Labels, List<String>> unsaid = new LinkedHashMap<>(aboutTargets);
    Map<Query, Answer> answers = new LinkedHashMap<>();
    found.forEach((query, answer) -> {
      List<Labels> ups = ups(answer);
      ups.forEach(unsaid::remove);
      answers.put(query, withWarnings(answer, ups));
    });
    List<String> remarks = new ArrayList<>(aboutAll);
    unsaid.values().forEach(remarks::addAll);
    return new Snapshot(at, answers, Text.limit(remarks, MAX_REMARKS));
  }

  private Answer withWarnings(Answer answer, List<Labels> ups) {
    if (!(answer instanceof Answer.Samples found)) {
      return answer;
    }
    List<String> warnings = new ArrayList<>(found.warnings());
    ups.forEach(up -> warnings.addAll(aboutTargets.getOrDefault(up, List.of())));
    List<String> few = Text.limit(warnings, MAX_REMARKS);
    // If the state of a target or the list of a job's targets is unknown, any series may be
    // missing.
    return found.missing().stream().anyMatch(unknown::contains)
        ? new Answer.Samples(found.samples(), few, /* isPartial= */ true)
        : new Answer.Samples(found.samples(), few, found.missing()).withGap(found.gap());
  }

  private List<Labels> ups(Answer answer) {
    return answer instanceof Answer.Samples found
        ? found.samples().stream().map(Sample::labels).filter(aboutTargets::containsKey).toList()
        : List.of();
  }
}
