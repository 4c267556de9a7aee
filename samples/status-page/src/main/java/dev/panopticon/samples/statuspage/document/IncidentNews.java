package dev.panopticon.samples.statuspage.document;

import dev.panopticon.core.rating.Rating;
import dev.panopticon.samples.statuspage.archive.Archive;
import dev.panopticon.samples.statuspage.archive.IncidentRepository.Incident;
import dev.panopticon.samples.statuspage.archive.TroubleRepository.News;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Selects the news of one incident. News does not name its cause, so it is matched with the
 * recorded periods of causes. If two causes get the same rating in the same round, both reports
 * list both.
 */
final class IncidentNews {
  private static final int MAX_OVERLAPPING = 50;

  private record Step(Instant at, String rating) {}

  private IncidentNews() {}

  /** Returns the news until an instant that is not that of another incident, the newest first. */
  static List<News> of(Archive archive, Incident incident, Instant end) {
    Set<Step> foreign = new HashSet<>();
    archive.timeline().incidents(incident.from(), end.plusMillis(1), MAX_OVERLAPPING).stream()
        .filter(id -> !id.equals(incident.id()))
        .flatMap(id -> archive.incidents().find(id).stream())
        .forEach(other -> foreign.addAll(steps(archive, other, end)));
    foreign.removeAll(steps(archive, incident, end));
    return archive.troubles().news(incident.from(), end).stream()
        .filter(news -> !foreign.contains(new Step(news.at(), news.rating())))
        .toList();
  }

  /** Returns when the causes of an incident began, changed their rating, and ended. */
  private static Set<Step> steps(Archive archive, Incident incident, Instant until) {
    String healthy = Rating.HEALTHY.word();
    Set<Step> steps = new HashSet<>();
    steps.add(new Step(incident.from(), incident.peak().rating().word()));
    incident.to().ifPresent(end -> steps.add(new Step(end, healthy)));
    Set<String> causes = new HashSet<>(incident.faults());
    causes.addAll(incident.peak().rootCauses());
    for (String cause : causes) {
      archive
          .timeline()
          .asCause(cause, incident.from(), incident.to().orElse(until).plusMillis(1))
          .forEach(
              span -> {
                steps.add(new Step(span.from(), span.rating()));
                steps.add(new Step(span.to(), healthy));
              });
    }
    return steps;
  }
}
