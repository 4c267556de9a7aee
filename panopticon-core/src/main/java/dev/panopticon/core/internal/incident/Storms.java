package dev.panopticon.core.internal.incident;

import dev.panopticon.core.incident.Incident.Alert;
import dev.panopticon.core.incident.Incident.Grouping;
import dev.panopticon.core.rating.Rating;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Promise 7: when many outages of one team begin, the further ones share a group at the pager. */
record Storms(Observation round, List<TrackedIncident> incidents) {

  /** The new incidents of a team that get groups of their own. */
  private static final int MAX_SEPARATE = 2;

  /** A critical alert. */
  record Page(TrackedIncident incident, Alert alert) {

    /** Without the label {@code team}, any of the labels may choose the person. */
    Map<String, String> team() {
      String team = alert.labels().get("team");
      return team == null ? alert.labels() : Map.of("team", team);
    }

    void join(Grouping shared) {
      Grouping own = alert.group();
      incident.put(
          alert,
          new Grouping(
              shared.name(), own.nodes(), own.cause(), own.service(), shared.stormSince()));
    }
  }

  /** Chooses the groups of the alerts that have just become critical. */
  void group(List<Page> raised) {
    raised.stream().collect(Collectors.groupingBy(Page::team)).forEach(this::group);
  }

  private void group(Map<String, String> team, List<Page> raised) {
    List<Page> earlier =
        incidents.stream()
            .flatMap(incident ->
                incident.alerts.values().stream().map(alert -> new Page(incident, alert)))
            .filter(one ->
                one.alert().severity() == Rating.CRITICAL
                    && one.team().equals(team)
                    && !raised.contains(one))
            .toList();
    List<Page> further = new ArrayList<>();
    for (Page page : raised) {
      groups(earlier)
          .filter(one -> one.service().equals(page.alert().group().service()))
          .findFirst()
          .ifPresentOrElse(page::join, () -> further.add(page));
    }
    List<Page> recent =
        Stream.concat(
                further.stream(),
                earlier.stream()
                    .filter(one -> round.isWithin(Times.NEW_INCIDENT, one.incident().pagedAt)))
            .toList();
    if (isStorm(recent) && !further.isEmpty()) {
      Grouping shared =
          groups(earlier).filter(this::takesMore).findFirst().orElseGet(() -> open(further.get(0)));
      further.forEach(page -> page.join(shared));
    }
  }

  /** An incident has two groups if a symptom paged before its cause. Alone, it is no storm. */
  private static boolean isStorm(List<Page> recent) {
    long incidents = recent.stream().map(Page::incident).distinct().count();
    long groups = groups(recent).map(Grouping::service).distinct().count();
    return incidents > 1 && Math.max(incidents, groups) > MAX_SEPARATE;
  }

  private boolean takesMore(Grouping group) {
    return group
        .stormSince()
        .filter(since -> !since.isAfter(round.at) && round.isWithin(Times.STORM, since))
        .isPresent();
  }

  private Grouping open(Page first) {
    Instant since = round.at.truncatedTo(ChronoUnit.SECONDS);
    return new Grouping(
        first.alert().component() + "@" + since, List.of(), "", "", Optional.of(since));
  }

  private static Stream<Grouping> groups(List<Page> pages) {
    return pages.stream().map(one -> one.alert().group());
  }
}
