package dev.panopticon.samples.statuspage.document;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.Subject;
import dev.panopticon.samples.statuspage.archive.Archive;
import dev.panopticon.samples.statuspage.archive.RatingRepository;
import dev.panopticon.samples.statuspage.archive.StoredVoter;
import dev.panopticon.samples.statuspage.archive.VoterValueRepository;
import dev.panopticon.samples.statuspage.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/** The history as JSON: ratings, values of voters and transitions. */
public final class HistoryDocument {
  private static final int MAX_CHANGES = 50;
  private static final int FIRED_DAYS = 30;

  private HistoryDocument() {}

  /** Returns the past ratings of a subject, and for a check also the values of its voters. */
  public static JsonObject of(Archive archive, Subject subject, Instant from, Instant to) {
    JsonObject history =
        JsonObject.of("from", from)
            .with("to", to)
            .with("spans", spans(archive.ratings().spans(subject, from, to)));
    if (subject.isCheck()) {
      history.with("lines", lines(archive, subject, from, to));
    }
    return history;
  }

  /** Returns the past ratings of each component. */
  public static List<JsonObject> components(
      Archive archive, Cluster cluster, Instant from, Instant to) {
    return cluster.components().stream()
        .map(Component::id)
        .map(id ->
            JsonObject.of("id", id)
                .with("spans", spans(archive.ratings().spans(Subject.component(id), from, to))))
        .toList();
  }

  /**
   * Returns how often a check had a warning or was critical in the last 30 days. Only a healthy
   * rating ends a fault, so a gap does not make two of one.
   */
  public static JsonObject fired(Archive archive, Subject check, Instant now) {
    int times = 0;
    int critical = 0;
    Duration length = Duration.ZERO;
    Duration observed = Duration.ZERO;
    Rating worst = Rating.HEALTHY;
    Instant from = now.minus(Duration.ofDays(FIRED_DAYS));
    for (RatingRepository.Span span : archive.ratings().spans(check, from, now)) {
      Duration time = Duration.between(span.from(), span.to());
      boolean isCritical = span.rating().equals(Rating.CRITICAL.word());
      if (!span.rating().equals(RatingRepository.UNSEEN)) {
        observed = observed.plus(time);
      }
      if (span.rating().equals(Rating.HEALTHY.word())) {
        worst = Rating.HEALTHY;
      } else if (isCritical || span.rating().equals(Rating.WARNING.word())) {
        times += worst.isHealthy() ? 1 : 0;
        critical += isCritical && worst != Rating.CRITICAL ? 1 : 0;
        worst = Rating.worst(worst, isCritical ? Rating.CRITICAL : Rating.WARNING);
        length = length.plus(time);
      }
    }
    return JsonObject.of("days", FIRED_DAYS)
        .with("times", times)
        .with("critical", critical)
        .with("length", length)
        .with("observed", observed);
  }

  static List<JsonObject> lines(Archive archive, Subject check, Instant from, Instant to) {
    return archive.numbers().lines(check, from, to).entrySet().stream()
        .map(line -> line(line.getKey(), line.getValue()))
        .toList();
  }

  static List<JsonObject> spans(List<RatingRepository.Span> spans) {
    return spans.stream().map(HistoryDocument::span).toList();
  }

  /** Returns the starts and ends of causes since an instant, newest first. */
  public static JsonObject news(Archive archive, Instant since) {
    return JsonObject.of(
        "changes",
        archive.troubles().news(since, archive.ratings().lastSeen()).stream()
            .map(news ->
                JsonObject.of("at", news.at())
                    .with("rating", news.rating())
                    .with("sentence", news.sentence()))
            .toList());
  }

  private static JsonObject span(RatingRepository.Span span) {
    return JsonObject.of("from", span.from()).with("to", span.to()).with("rating", span.rating());
  }

  private static JsonObject line(String voter, List<VoterValueRepository.Point> points) {
    StoredVoter stored = StoredVoter.parse(voter);
    return JsonObject.of("voter", stored.voter())
        .with("name", stored.name())
        .with("points", points.stream().map(point -> List.of(point.at(), point.number())).toList());
  }

  /** Returns the last changes of a check, newest first. */
  public static List<JsonObject> changes(Archive archive, String component, String check) {
    return archive.ratings().changes(Subject.check(component, check), MAX_CHANGES).stream()
        .map(change ->
            JsonObject.of("at", change.at())
                .with("rating", change.rating())
                .with("value", change.number().isPresent() ? change.number().getAsDouble() : null))
        .toList();
  }

  /**
   * Returns the transitions since an instant, newest first.
   *
   * @param component the id of one component; empty for all
   */
  public static JsonObject transitions(Archive archive, Instant since, String component) {
    return JsonObject.of(
        "transitions",
        archive.transitions(since, component).stream()
            .map(entry ->
                JsonObject.of("at", entry.at())
                    .with("subject", entry.subject())
                    .with("component", entry.subject().component())
                    .with("check", entry.subject().check())
                    .with("from", entry.was())
                    .with("to", entry.became())
                    .with("reason", entry.reason())
                    .with("told", entry.told()))
            .toList());
  }
}
