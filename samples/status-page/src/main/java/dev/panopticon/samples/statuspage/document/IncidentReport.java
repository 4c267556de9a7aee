package dev.panopticon.samples.statuspage.document;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Unit;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.Subject;
import dev.panopticon.samples.statuspage.archive.ActionRepository.Action;
import dev.panopticon.samples.statuspage.archive.Archive;
import dev.panopticon.samples.statuspage.archive.IncidentRepository.DecidingCheck;
import dev.panopticon.samples.statuspage.archive.IncidentRepository.Incident;
import dev.panopticon.samples.statuspage.archive.RatingRepository;
import dev.panopticon.samples.statuspage.archive.RatingRepository.Span;
import dev.panopticon.samples.statuspage.archive.StoredVoter;
import dev.panopticon.samples.statuspage.archive.Story;
import dev.panopticon.samples.statuspage.json.JsonObject;
import dev.panopticon.samples.statuspage.summary.Titles;
import dev.panopticon.samples.statuspage.summary.Words;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** One incident as JSON: votes, components and the actions of people on one axis of time. */
public final class IncidentReport {
  private static final Duration LINK_MARGIN = Duration.ofMinutes(5);

  /** The axis has a margin of this fraction of the incident on each side. */
  private static final int MARGINS = 4;

  private static final String NOT_RECORDED = "Not recorded.";

  private final Archive archive;
  private final Cluster cluster;
  private final Snapshot samples;
  private final Incident incident;
  private final Optional<URI> graphs;
  private final Instant end;
  private final Instant axisFrom;
  private final Instant axisTo;

  private record Event(Instant at, Optional<String> rating, String sentence) {}

  private IncidentReport(
      Archive archive, ClusterStatus status, Incident incident, Instant now, Optional<URI> graphs) {
    this.archive = archive;
    this.graphs = graphs;
    cluster = status.cluster();
    samples = status.scenario().snapshot();
    this.incident = incident;
    end = incident.to().orElse(Collections.max(List.of(now, archive.ratings().lastSeen())));
    Duration margin =
        Duration.between(incident.from(), end)
            .dividedBy(MARGINS)
            .truncatedTo(ChronoUnit.SECONDS)
            .plusSeconds(1);
    axisFrom = incident.from().minus(margin);
    axisTo = Collections.min(List.of(end.plus(margin), archive.ratings().knownUntil(now)));
  }

  /**
   * Returns the document, with the titles, limits and links of the current status.
   *
   * @param graphs the Prometheus server whose pages show the results of queries
   */
  public static JsonObject of(
      Archive archive, ClusterStatus status, Incident incident, Instant now, Optional<URI> graphs) {
    return IncidentDocument.incident(archive, status.cluster().id(), incident, now)
        .withAll(new IncidentReport(archive, status, incident, now, graphs).details());
  }

  private JsonObject details() {
    List<Action> actions =
        archive.actions().between(incident.from(), end).stream().filter(this::isRelated).toList();
    AffectedComponents affected = new AffectedComponents(archive, cluster, incident.from(), end);
    List<Event> events = events(actions);
    Optional<Story> story = archive.incidents().story(incident);
    return JsonObject.of("axis", JsonObject.of("from", axisFrom).with("to", axisTo))
        .with("spans", HistoryDocument.spans(spans(Subject.cluster())))
        .with(
            "overlaps",
            archive.timeline().incidents(incident.from().plusMillis(1), end, 2).size() > 1)
        .with("causes", incident.to().isEmpty() ? List.copyOf(incident.faults()) : List.of())
        .with("check", incident.peak().check().map(this::check))
        .with("components", components(affected.withoutData()))
        .with("withoutData", affected.withoutData())
        .with("gaps", HistoryDocument.spans(affected.gaps()))
        .with("actions", actions.stream().map(this::action).toList())
        .with("events", events.stream().map(IncidentReport::event).toList())
        .with("users", users(story))
        .with("changed", story.map(Story::changed).orElse(""))
        .with("alerted", story.flatMap(Story::alerted))
        .with("alert", alert(story, Instant::toString))
        .with("markdown", markdown(story, events))
        .with("links", links());
  }

  private static String users(Optional<Story> story) {
    return story.map(Story::users).orElse(NOT_RECORDED);
  }

  /** Says when the incident was alerted, or why it was not. */
  private String alert(Optional<Story> story, Function<Instant, String> time) {
    if (story.isEmpty()) {
      return NOT_RECORDED;
    }
    String obstacle = story.get().obstacle();
    Optional<Instant> alerted = story.get().alerted();
    if (alerted.isPresent()) {
      return "Alertmanager accepted it at %s, %s after the start. %s"
          .formatted(
              time.apply(alerted.get()),
              Words.duration(Duration.between(incident.from(), alerted.get())),
              obstacle)
          .strip();
    }
    if (!obstacle.isEmpty()) {
      return "None from this page. " + obstacle;
    }
    return incident.to().isEmpty()
        ? "No new alert so far."
        : "None. It ended before a new alert was sent.";
  }

  private List<String> markdown(Optional<Story> story, List<Event> events) {
    String length = Words.duration(Duration.between(incident.from(), end));
    boolean isRemoved = !archive.removals().unrecovered(incident).isEmpty();
    Duration unseen =
        archive.ratings().unseen(incident.from(), axisTo.isBefore(end) ? axisTo : end);
    IncidentMarkdown report =
        new IncidentMarkdown(
                "Incident %s in %s"
                    .formatted(incident.id(), Titles.of(cluster.about(), cluster.id())))
            .item("Cause", incident.peak().headline())
            .item("Worst rating", incident.peak().rating().word())
            .item("Start", IncidentMarkdown.time(incident.from()))
            .item(
                "End",
                incident.to().map(IncidentMarkdown::time).orElse("still open")
                    + ", after "
                    + length
                    + (isRemoved ? ", by removal from the rules; no recovery was seen" : ""))
            .item("Without a record", unseen.toSeconds() == 0 ? "" : Words.duration(unseen))
            .item("What users got", users(story))
            .item(
                "What changed",
                story
                    .map(one -> one.changed().isEmpty() ? "Not known." : one.changed())
                    .orElse(NOT_RECORDED))
            .item("Alert", alert(story, IncidentMarkdown::time));
    if (!events.isEmpty()) {
      report.section("Timeline");
      events.forEach(event -> report.item(IncidentMarkdown.time(event.at()), event.sentence()));
    }
    return report.lines();
  }

  /** An acknowledgement is of faults that existed when it was given. */
  private boolean isRelated(Action action) {
    return switch (action.kind()) {
      case ACKNOWLEDGEMENT ->
          incident.involved().isEmpty()
              || (!action.from().isBefore(incident.from())
                  && action.covers().stream().anyMatch(incident::involves));
      case SILENCE ->
          action.covers().isEmpty() || action.covers().stream().anyMatch(incident::involves);
      // Work on anything may turn out to be the reason.
      case MAINTENANCE -> true;
    };
  }

  private List<Span> spans(Subject subject) {
    return archive.ratings().spans(subject, axisFrom, axisTo);
  }

  private JsonObject check(DecidingCheck check) {
    Subject subject = check.subject();
    List<Span> rated = spans(subject);
    Optional<Check> rule =
        cluster.component(subject.component()).stream()
            .flatMap(component -> component.checks().stream())
            .filter(one -> one.id().equals(subject.check()))
            .findFirst();
    return JsonObject.of("component", subject.component())
        .with("check", subject.check())
        .with("title", rule.map(one -> Titles.of(one.about(), one.id())).orElse(subject.check()))
        .with("lines", HistoryDocument.lines(archive, subject, axisFrom, axisTo))
        .with("bands", rule.map(Check::bands).map(CheckDocument::bands))
        .with("unit", rule.flatMap(Check::unit).map(Unit::name))
        .with("queries", rule.map(this::queries).orElse(List.of()))
        .with("needed", check.needed())
        .with("expected", check.expected())
        .with(
            "voters",
            check.voters().stream()
                .map(StoredVoter::parse)
                .map(voter ->
                    JsonObject.of("voter", voter.voter())
                        .with("name", voter.name())
                        .withAll(course(archive.troubles().spans(subject, voter.voter(), rated))))
                .toList());
  }

  private List<JsonObject> queries(Check check) {
    Instant to = end.plus(LINK_MARGIN);
    Duration length = Duration.between(incident.from().minus(LINK_MARGIN), to);
    return CheckDocument.queries(check.question(), samples, graphs, length, Optional.of(to));
  }

  private List<JsonObject> components(List<String> withoutData) {
    Set<String> ids = new LinkedHashSet<>(incident.peak().rootCauses());
    cluster.order().forEach(component -> ids.add(component.id()));
    withoutData.forEach(ids::remove);
    ids.removeIf(id -> !incident.involves(id));
    List<JsonObject> troubled = new ArrayList<>();
    for (String id : ids) {
      List<Span> spans = spans(Subject.component(id));
      if (spans.stream().anyMatch(this::isTrouble)) {
        troubled.add(
            JsonObject.of("id", id).with("title", Titles.of(cluster, id)).withAll(course(spans)));
      }
    }
    return troubled;
  }

  /** Returns the spans, and the first healthy moment after the last trouble of the incident. */
  private JsonObject course(List<Span> spans) {
    Optional<Instant> recovered =
        spans.stream()
            .filter(this::isTrouble)
            .map(Span::to)
            .max(Comparator.naturalOrder())
            .flatMap(last ->
                spans.stream()
                    .filter(span -> isHealthy(span) && !span.from().isBefore(last))
                    .map(Span::from)
                    .findFirst());
    return JsonObject.of("spans", HistoryDocument.spans(spans)).with("recovered", recovered);
  }

  private boolean isTrouble(Span span) {
    return !isHealthy(span)
        && !span.rating().equals(RatingRepository.UNSEEN)
        && span.to().isAfter(incident.from())
        && span.from().isBefore(end);
  }

  private static boolean isHealthy(Span span) {
    return span.rating().equals(Rating.HEALTHY.word());
  }

  private JsonObject action(Action action) {
    return JsonObject.of("kind", kind(action))
        .with("by", action.by())
        .with("comment", action.comment())
        .with("what", what(action))
        .with("from", action.from())
        .with("to", action.to())
        .with("endedBy", action.endedBy());
  }

  private static String kind(Action action) {
    return action.kind().name().toLowerCase(Locale.ROOT);
  }

  private String what(Action action) {
    return Text.and(action.covers().stream().map(id -> Titles.of(cluster, id)).toList());
  }

  private List<Event> events(List<Action> actions) {
    List<Event> events = new ArrayList<>();
    archive
        .troubles()
        .news(incident, end)
        .forEach(news ->
            events.add(0, new Event(news.at(), Optional.of(news.rating()), news.sentence() + ".")));
    for (Action action : actions) {
      events.add(new Event(action.from(), Optional.empty(), sentence(action)));
      if (!action.endedBy().isEmpty()) {
        events.add(
            new Event(
                action.to().orElseThrow(),
                Optional.empty(),
                "%s ended the %s of %s.".formatted(action.endedBy(), kind(action), what(action))));
      }
    }
    events.sort(Comparator.comparing(Event::at));
    return events;
  }

  private static JsonObject event(Event event) {
    return JsonObject.of("at", event.at())
        .with("kind", event.rating().isPresent() ? "change" : "action")
        .with("rating", event.rating())
        .with("sentence", event.sentence());
  }

  private String sentence(Action action) {
    String deed =
        switch (action.kind()) {
          case ACKNOWLEDGEMENT ->
              " acknowledged %s after %s"
                  .formatted(
                      what(action),
                      Words.duration(Duration.between(incident.from(), action.from())));
          case SILENCE -> " silenced the alerts of " + what(action);
          case MAINTENANCE -> " began maintenance of " + what(action);
        };
    return action.by()
        + deed
        + (action.comment().isEmpty() ? "." : ": “" + action.comment() + "”.");
  }

  /** Of links with the same name, that of the worst cause counts. */
  private List<JsonObject> links() {
    Map<String, String> links = new LinkedHashMap<>();
    incident.peak().rootCauses().stream()
        .flatMap(id -> cluster.component(id).stream())
        .forEach(cause -> cause.about().links().forEach(links::putIfAbsent));
    cluster.about().links().forEach(links::putIfAbsent);
    return Links.of(links, incident.from().minus(LINK_MARGIN), end.plus(LINK_MARGIN));
  }
}
