package dev.panopticon.samples.statuspage.document;

import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.Subject;
import dev.panopticon.samples.statuspage.archive.Archive;
import dev.panopticon.samples.statuspage.archive.ArchiveException;
import dev.panopticon.samples.statuspage.archive.RatingRepository;
import dev.panopticon.samples.statuspage.json.JsonObject;
import dev.panopticon.samples.statuspage.live.LiveCluster;
import dev.panopticon.samples.statuspage.summary.Advice;
import dev.panopticon.samples.statuspage.summary.Headline;
import dev.panopticon.samples.statuspage.summary.Summary;
import dev.panopticon.samples.statuspage.summary.Words;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** All clusters of the page as JSON, the worst first. */
public final class ClustersDocument {
  private static final Duration SHOWN = Duration.ofHours(24);

  private ClustersDocument() {}

  /**
   * One cluster.
   *
   * @param live its watch
   * @param summary its last round
   * @param archive its history
   * @param stored its acknowledgements and the state of its alerts
   */
  public record Entry(LiveCluster live, Summary summary, Archive archive, StoredState stored) {
    Rating rating() {
      return summary.status().rating();
    }
  }

  /** A cluster with what people have done about its faults. */
  private record Row(Entry entry, Summary summary, StoredState stored, CauseDocument causes) {
    static Row of(Entry entry) {
      StoredState stored = entry.stored();
      CauseDocument causes = new CauseDocument(entry.live().plan(), entry.summary(), stored);
      return new Row(entry, entry.summary().openFirst(causes::isOpen), stored, causes);
    }

    Rating rating() {
      return entry.rating();
    }

    List<Cause> open() {
      return summary.causes().stream().filter(causes::isOpen).toList();
    }
  }

  /** Returns the document of one or more clusters. */
  public static JsonObject of(List<Entry> clusters) {
    Instant now = clusters.get(0).live().now();
    List<Row> sorted =
        clusters.stream()
            .map(Row::of)
            .sorted(
                Comparator.comparing(Row::rating)
                    .thenComparing(row -> !row.open().isEmpty())
                    .reversed()
                    .thenComparing(one -> one.summary().title(), String.CASE_INSENSITIVE_ORDER))
            .toList();
    Row worst = sorted.get(0);
    boolean areAllHealthy = worst.rating().isHealthy() && sorted.size() > 1;
    return JsonObject.of("now", now)
        .with("interval", worst.entry().live().interval())
        .with("rating", worst.rating())
        .with(
            "headline",
            areAllHealthy
                ? "All %d clusters work".formatted(sorted.size())
                : Headline.of(worst.summary()).text())
        .with("detail", counts(sorted))
        .with("from", now.minus(SHOWN))
        .with("to", now)
        .with("clusters", sorted.stream().map(one -> cluster(one, now)).toList());
  }

  private static String counts(List<Row> sorted) {
    List<String> parts = new ArrayList<>();
    sorted.stream()
        .collect(Collectors.groupingBy(Row::rating, LinkedHashMap::new, Collectors.counting()))
        .forEach((rating, count) ->
            parts.add(
                count
                    + (parts.isEmpty() ? " of " + Text.count(sorted.size(), "cluster") : "")
                    + " "
                    + Words.rated(rating, count)));
    return String.join(", ", parts) + ".";
  }

  private static JsonObject cluster(Row row, Instant now) {
    Entry entry = row.entry();
    Summary summary = row.summary();
    StoredState stored = row.stored();
    CauseDocument causes = row.causes();
    Optional<Cause> cause =
        Stream.concat(row.open().stream(), summary.causes().stream()).findFirst();
    return JsonObject.of("id", summary.status().cluster().id())
        .with("title", summary.title())
        .with("rating", entry.rating())
        .with("state", summary.state())
        .with("headline", Headline.of(summary).text())
        .with("cause", cause.map(summary::headline).orElse(""))
        .with("consequence", cause.flatMap(causes::advice).map(Advice::consequence).orElse(""))
        .withAll(StatusDocument.since(summary.round().since(Subject.cluster())))
        .with("at", summary.status().at())
        .with("staleAfter", entry.live().staleAfter())
        .with("components", summary.status().components().size())
        .with("acknowledgement", cause.flatMap(causes::acknowledgement))
        .with("causes", summary.causes().stream().map(causes::brief).toList())
        .with("lastKnown", LastKnownDocument.of(summary, entry.archive()))
        .withAll(stored.alerting())
        .with("incident", stored.incident(summary))
        .with("spans", spans(entry.archive().ratings(), now));
  }

  /** One archive that fails must not hide the ratings of all clusters. */
  private static List<JsonObject> spans(RatingRepository ratings, Instant now) {
    try {
      return HistoryDocument.spans(
          ratings.spans(Subject.cluster(), now.minus(SHOWN), ratings.knownUntil(now)));
    } catch (ArchiveException unreadable) {
      return List.of();
    }
  }
}
