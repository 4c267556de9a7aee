package dev.panopticon.prometheus.scrape;

import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Answers queries from the samples of all targets. */
final class ScrapeAnswers {
  private static final int MAX_REMARKS = 10;

  private final Instant at;
  private final RecordedSamples samples;
  private final List<String> aboutAll;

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
    List<Sample> all = new ArrayList<>();
    Set<Labels> missing = new LinkedHashSet<>();
    for (Scraper.Result scrape : scrapes) {
      all.addAll(scrape.samples());
      if (!scrape.isWhole()) {
        Labels target = Labels.of(scrape.target().labels());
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
    problems.forEach(
        (job, each) -> {
          missing.add(job.labels());
          if (each.stream().anyMatch(TargetFiles.Problem::isUnlisted)) {
            unknown.add(job.labels());
          }
        });
    samples = RecordedSamples.of(all, at).lacking(missing);
    aboutAll =
        problems.values().stream().flatMap(List::stream).map(TargetFiles.Problem::text).toList();
  }

  /**
   * Returns the answers to plain selectors.
   *
   * <p>An answer is partial if it could have matched samples of a target that was not scraped.
   * Warnings about a target are attached to the answers that contain its {@code up} series. If
   * there is no such answer, they become remarks of the snapshot.
   */
  Snapshot of(Collection<Query> queries) {
    Map<Query, Answer> plain = samples.fetch(queries).answers();
    Map<Labels, List<String>> unsaid = new LinkedHashMap<>(aboutTargets);
    Map<Query, Answer> answers = new LinkedHashMap<>();
    plain.forEach(
        (query, answer) -> {
          List<Labels> ups = ups(answer);
          ups.forEach(unsaid::remove);
          answers.put(query, withWarnings(answer, ups));
        });
    List<String> remarks = new ArrayList<>(aboutAll);
    unsaid.values().forEach(remarks::addAll);
    return new Snapshot(at, answers, Text.limit(remarks, MAX_REMARKS));
  }

  private Answer withWarnings(Answer answer, List<Labels> ups) {
    List<String> warnings = new ArrayList<>();
    ups.forEach(up -> warnings.addAll(aboutTargets.getOrDefault(up, List.of())));
    return answer instanceof Answer.Samples found
        ? new Answer.Samples(found.samples(), Text.limit(warnings, MAX_REMARKS), missing(found))
        : answer;
  }

  /**
   * If the state of a target or the list of a job's targets is unknown, any series may be missing.
   */
  private List<Labels> missing(Answer.Samples found) {
    return found.missing().stream().anyMatch(unknown::contains)
        ? List.of(Labels.none())
        : found.missing();
  }

  private List<Labels> ups(Answer answer) {
    return answer instanceof Answer.Samples found
        ? found.samples().stream().map(Sample::labels).filter(aboutTargets::containsKey).toList()
        : List.of();
  }
}
