package dev.panopticon.samples.statuspage.archive;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.internal.incident.ShownIncident;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.VisibleText;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.Subject;
import dev.panopticon.samples.statuspage.summary.CheckText;
import dev.panopticon.samples.statuspage.summary.Headline;
import dev.panopticon.samples.statuspage.summary.Nodes;
import dev.panopticon.samples.statuspage.summary.Summary;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Stores the incidents of the tracker. Thread-safe. */
public final class IncidentRepository {
  private static final int MAX_INCIDENTS = 200;
  private static final int MAX_VOTERS = 12;
  private static final Duration NODES_SETTLING = Duration.ofMinutes(5);
  private static final Duration MAX_ALERT_LEAD = Duration.ofMinutes(15);
  private static final DateTimeFormatter NAME =
      DateTimeFormatter.ofPattern("uuuuMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

  private final Database database;

  IncidentRepository(Database database) {
    this.database = database;
  }

  /**
   * The life of one cause. Older versions stored one incident for all causes of a period.
   *
   * @param number the key in the database
   * @param id the name in its address, which never changes
   * @param from the time of its first snapshot
   * @param to the time of the first snapshot after it; empty while it is open
   * @param peak the moment at which it had its worst rating first
   * @param faults the ids of the causes and components that kept it open in its last round
   * @param involved the ids of all that caused it or suffered from it; empty if an older version
   *     stored it
   */
  public record Incident(
      long number,
      String id,
      Instant from,
      Optional<Instant> to,
      Peak peak,
      Set<String> faults,
      Set<String> involved) {
    boolean isDueTo(String cause) {
      return faults.contains(cause) || peak.rootCauses().contains(cause);
    }

    /** Returns whether a component or the source may have had a part in it. */
    public boolean involves(String component) {
      return involved.isEmpty() || involved.contains(component);
    }
  }

  /**
   * The worst moment of an incident.
   *
   * @param rating the rating that the cluster had because of it
   * @param sentence the description of the status
   * @param headline the cause in a few words
   * @param rootCauses the ids of the root causes
   * @param check the worst check of the cause, if it has votes
   */
  public record Peak(
      Rating rating,
      String sentence,
      String headline,
      List<String> rootCauses,
      Optional<DecidingCheck> check) {
    /** Copies the ids. */
    public Peak {
      rootCauses = List.copyOf(rootCauses);
    }
  }

  /**
   * The check whose votes the page of an incident shows.
   *
   * @param subject the check
   * @param needed the number of votes that keep it from being critical, if it counts votes
   * @param expected the number of its voters
   * @param voters the worst voters, each as the line of a {@link StoredVoter}
   */
  public record DecidingCheck(
      Subject subject, Optional<Integer> needed, int expected, List<String> voters) {
    /** Copies the names. */
    public DecidingCheck {
      voters = List.copyOf(voters);
    }
  }

  /** Gives ids and news to the incidents that an older page stored; part of a transaction. */
  void migrate(TroubleRepository troubles) throws SQLException {
    for (Incident old : where("name is null order by id")) {
      name(old.number(), old.from(), old.peak().headline());
      troubles.addNews(old.from(), old.peak().rating(), old.peak().headline());
      if (old.to().isPresent()) {
        troubles.addNews(old.to().get(), Rating.HEALTHY, "Everything is healthy again");
      }
    }
  }

  /** Saves a round; part of a transaction. Earlier rounds may have been skipped, or have failed. */
  void save(Summary summary, Alerting alerting, Instant at) throws SQLException {
    List<Incident> unclaimed = new ArrayList<>(open());
    List<ShownIncident> unstored = new ArrayList<>();
    for (var tracked : summary.round().state().incidents()) {
      ShownIncident now = new ShownIncident(tracked, summary.status());
      Optional<Incident> row =
          now.lasts()
              ? where(
                      "id = (select incident from incident_tracked where tracked = ?)",
                      tracked.id())
                  .stream()
                  .findFirst()
              : Optional.empty();
      if (row.isPresent()) {
        unclaimed.remove(row.get());
        update(row.get(), now, summary, alerting);
      } else if (now.lasts() && shownCause(now, summary).isPresent()) {
        unstored.add(now);
      }
    }
    unclaimed.removeAll(inherited(unstored, unclaimed, summary, alerting, at));
    for (Incident over : unclaimed) {
      if (isTracked(over)
          || over.faults().stream().noneMatch(id -> isHidden(id, summary.status()))) {
        end(over, alerting, at);
      }
    }
  }

  /** Gives rows to new incidents, and returns those that they continue from an older version. */
  private List<Incident> inherited(
      List<ShownIncident> unstored,
      List<Incident> open,
      Summary summary,
      Alerting alerting,
      Instant at)
      throws SQLException {
    List<Incident> continued = new ArrayList<>();
    for (ShownIncident now : unstored) {
      Optional<Incident> old =
          open.stream()
              .filter(one -> one.faults().contains(now.incident().cause()) && !isTracked(one))
              .findFirst();
      old.ifPresent(continued::add);
      Incident row = old.isPresent() ? old.get() : begin(now, summary, at);
      database.update(
          "merge into incident_tracked values (?, ?)", now.incident().id(), row.number());
      update(row, now, summary, alerting);
    }
    return continued;
  }

  private boolean isTracked(Incident row) {
    return !database
        .read("select 1 from incident_tracked where incident = ?", any -> true, row.number())
        .isEmpty();
  }

  private static boolean isHidden(String component, ClusterStatus status) {
    return status.component(component).stream()
        .flatMap(one -> one.troubled().stream())
        .anyMatch(check -> !check.measured().isAnswered());
  }

  private void update(Incident row, ShownIncident now, Summary summary, Alerting alerting)
      throws SQLException {
    if (row.to().isPresent()) {
      database.update("update incident set to_at = null where id = ?", row.number());
    }
    if (isPeak(row, now) && shownCause(now, summary).isPresent()) {
      describe(row.number(), peak(summary, now));
    }
    Set<String> involved = new TreeSet<>(row.involved());
    if (!involved.isEmpty()) { // an older version did not store them
      involved.addAll(involved(now));
    }
    if (!now.faults().equals(row.faults()) || !involved.equals(row.involved())) {
      track(row.number(), now.faults(), involved);
    }
    tell(
        row.number(),
        Story.of(summary, involved(now), shownCause(now, summary))
            .with(alerting, now.faults(), row.from()));
  }

  /** More targets of a node are often lost in the rounds after the first. */
  private static boolean isPeak(Incident row, ShownIncident now) {
    boolean isClearer =
        !row.faults().contains(now.incident().cause())
            || (now.cause().filter(Cause::isNodes).isPresent()
                && now.status().at().isBefore(row.from().plus(NODES_SETTLING)));
    return now.rating().isWorseThan(row.peak().rating())
        || (isClearer && now.rating() == row.peak().rating());
  }

  /** Returns its cause as the page shows it. Without samples, only the source is shown. */
  private static Optional<Cause> shownCause(ShownIncident now, Summary summary) {
    return now.cause()
        .flatMap(cause ->
            summary.causes().stream().filter(one -> one.id().equals(cause.id())).findFirst());
  }

  private Incident begin(ShownIncident now, Summary summary, Instant at) throws SQLException {
    long number = add(at, Optional.empty(), peak(summary, now));
    track(number, now.faults(), involved(now));
    return where("id = ?", number).get(0);
  }

  private void end(Incident one, Alerting alerting, Instant at) throws SQLException {
    database.update("update incident set to_at = ? where id = ?", at, one.number());
    // The alert of its last round was sent after that round.
    Story last = Story.EMPTY.with(alerting, one.faults(), one.from());
    if (last.alerted().isPresent() && story(one).isPresent()) {
      tell(one.number(), last);
    }
  }

  /** Adds to the story of an incident. */
  private void tell(long number, Story more) throws SQLException {
    Story before = story(number).orElse(Story.EMPTY);
    Story story = before.and(more);
    if (!story.equals(before)) {
      database.update(
          "merge into incident_story values (?, ?, ?, ?, ?, ?)",
          number,
          story.harm(),
          story.users(),
          story.changed(),
          story.alerted().orElse(null),
          story.obstacle());
    }
  }

  /** Returns the story of an incident; empty if it ended under an older version. */
  public Optional<Story> story(Incident incident) {
    return story(incident.number());
  }

  private Optional<Story> story(long number) {
    return database
        .read(
            "select harm, users, changed, alerted_at, obstacle from incident_story"
                + " where incident = ?",
            row ->
                new Story(
                    row.getDouble(1),
                    row.getString(2),
                    row.getString(3),
                    Database.instant(row, 4),
                    row.getString(5)),
            number)
        .stream()
        .findFirst();
  }

  private static Set<String> involved(ShownIncident now) {
    Set<String> ids = new TreeSet<>(now.faults());
    now.cause().map(Cause::components).ifPresent(ids::addAll);
    now.cause().map(Cause::affected).ifPresent(ids::addAll);
    return ids;
  }

  private void track(long number, Set<String> faults, Set<String> involved) throws SQLException {
    database.update(
        "merge into incident_cause values (?, ?, ?)",
        number,
        String.join(",", faults),
        String.join(",", involved));
  }

  /** The headline of the page is about the worst cause, so others have their own sentence. */
  private static Peak peak(Summary summary, ShownIncident now) {
    Cause cause = shownCause(now, summary).orElseThrow();
    boolean isWorst = cause.id().equals(summary.causes().get(0).id());
    return new Peak(
        now.rating(),
        isWorst ? Headline.of(summary).sentence() : summary.headline(cause) + ".",
        summary.headline(cause),
        cause.roots().isEmpty()
            ? cause.components()
            : cause.roots().stream().map(RootCause::id).toList(),
        summary
            .worst(cause)
            .flatMap(component ->
                component
                    .worst()
                    .flatMap(
                        check -> deciding(summary.round(), component.component().id(), check))));
  }

  private static Optional<DecidingCheck> deciding(
      Round round, String component, CheckStatus check) {
    Stream<String> heard =
        check.voters().stream()
            .sorted(Comparator.comparing(VoterStatus::rating).reversed())
            .map(StoredVoter::print);
    List<String> voters =
        Stream.concat(
                Nodes.missingVoters(round, component, check).stream().map(VisibleText::of), heard)
            .limit(MAX_VOTERS)
            .sorted()
            .toList();
    return check
        .votes()
        .map(votes ->
            new DecidingCheck(
                Subject.check(component, check.check().id()),
                CheckText.needed(check),
                votes.expected(),
                voters));
  }

  /** Adds an incident and returns its number. */
  private long add(Instant from, Optional<Instant> to, Peak peak) throws SQLException {
    long number =
        database.insert(
            "insert into incident (from_at, to_at, worst, sentence, causes)"
                + " values (?, ?, '', '', '')",
            from,
            to.orElse(null));
    name(number, from, peak.headline());
    describe(number, peak);
    return number;
  }

  private void name(long number, Instant from, String headline) throws SQLException {
    String name = NAME.format(from);
    boolean isTaken =
        !database.read("select 1 from incident_detail where name = ?", row -> true, name).isEmpty()
            || find(name).isPresent();
    database.update(
        "insert into incident_detail (incident, name, headline) values (?, ?, ?)",
        number,
        isTaken ? name + "-" + number : name,
        headline);
  }

  private void describe(long number, Peak peak) throws SQLException {
    database.update(
        "update incident set worst = ?, sentence = ?, causes = ? where id = ?",
        peak.rating().word(),
        peak.sentence(),
        String.join(",", peak.rootCauses()),
        number);
    Optional<DecidingCheck> check = peak.check();
    database.update(
        "update incident_detail set headline = ?, subject = ?, needed = ?, expected = ?,"
            + " voters = ? where incident = ?",
        peak.headline(),
        check.map(one -> one.subject().toString()).orElse(null),
        check.flatMap(DecidingCheck::needed).orElse(null),
        check.map(DecidingCheck::expected).orElse(null),
        check.map(one -> String.join("\n", one.voters())).orElse(null),
        number);
  }

  /**
   * Adds the incidents of a replay; part of a transaction. An open one continues as the incident of
   * the first round that has the same cause, which keeps its id.
   *
   * @param first the time of the first round
   */
  void prepend(IncidentRepository past, Instant first) throws SQLException {
    List<Incident> ofFirstRound = new ArrayList<>(where("from_at = ? order by id", first));
    for (Incident one : past.where("true order by id")) {
      Optional<Incident> continued =
          ofFirstRound.stream()
              .filter(next -> one.to().isEmpty() && haveOneCause(one, next))
              .findFirst();
      if (continued.isEmpty()) {
        long number = add(one.from(), one.to().or(() -> Optional.of(first)), one.peak());
        track(number, one.faults(), one.involved());
        tell(number, past.story(one).orElse(Story.EMPTY));
        continue;
      }
      Incident next = continued.get();
      ofFirstRound.remove(next);
      tell(next.number(), past.story(one).orElse(Story.EMPTY));
      database.update("update incident set from_at = ? where id = ?", one.from(), next.number());
      if (!next.peak().rating().isWorseThan(one.peak().rating())) {
        describe(next.number(), one.peak());
      }
      Set<String> involved = new TreeSet<>(next.involved());
      involved.addAll(one.involved());
      track(next.number(), next.faults(), involved);
    }
  }

  private static boolean haveOneCause(Incident earlier, Incident later) {
    return !Collections.disjoint(earlier.faults(), later.faults())
        || !Collections.disjoint(earlier.faults(), later.peak().rootCauses());
  }

  /** Deletes entries that ended before an instant; part of a transaction. */
  void deleteBefore(Instant before) throws SQLException {
    database.update("delete from incident where to_at < ?", before);
    for (String table :
        List.of(
            "incident_detail",
            "incident_cause",
            "incident_story",
            "incident_alias",
            "incident_tracked")) {
      // With "not in", H2 would read all incidents again for each row.
      database.update(
          "delete from "
              + table
              + " part where not exists (select 1 from incident i where i.id = part.incident)");
    }
  }

  /** Returns the incidents that are open or ended after an instant, newest first. */
  public List<Incident> since(Instant since) {
    return where("to_at is null or to_at >= ? order by from_at desc limit " + MAX_INCIDENTS, since);
  }

  List<Incident> open() {
    return where("to_at is null order by id");
  }

  /** Returns the open incident of the first of some causes that has one, or else the newest. */
  public static Optional<Incident> ofFirst(List<Cause> causes, List<Incident> open) {
    return causes.stream()
        .flatMap(cause -> open.stream().filter(one -> one.faults().contains(cause.id())))
        .findFirst()
        .or(() -> open.stream().reduce((earlier, later) -> later));
  }

  /**
   * Returns the incident of the alert for a component that began at an instant. A hold time can put
   * the start of the alert before that of the incident.
   */
  public Optional<Incident> ofAlert(String component, Instant start) {
    Comparator<Incident> nearest =
        Comparator.comparing((Incident one) -> !one.isDueTo(component))
            .thenComparing(one -> one.from().isAfter(start))
            .thenComparing(one -> Duration.between(one.from(), start).abs());
    return where("(to_at is null or to_at > ?) and from_at < ?", start, start.plus(MAX_ALERT_LEAD))
        .stream()
        .filter(one -> one.involves(component))
        .min(nearest);
  }

  /** Returns the incident with an id, or the one that it became part of. */
  public Optional<Incident> find(String id) {
    return Stream.concat(
            database
                .read(
                    "select incident from incident_alias where alias = ?",
                    row -> row.getLong(1),
                    id)
                .stream(),
            database
                .read(
                    "select incident from incident_detail where name = ?",
                    row -> row.getLong(1),
                    id)
                .stream())
        .flatMap(number -> where("id = ?", number).stream())
        .findFirst();
  }

  /** An incident of an older version continues with its root causes, and any lost nodes. */
  private List<Incident> where(String condition, Object... values) {
    return database.read(
        "select id, coalesce(name, ''), from_at, to_at, worst, sentence,"
            + " coalesce(headline, trim(trailing '.' from sentence)), causes,"
            + " subject, needed, expected, voters,"
            + " coalesce(faults, causes || ',"
            + Cause.NODES
            + "'), coalesce(involved, '')"
            + " from incident i left join incident_detail d on d.incident = i.id"
            + " left join incident_cause c on c.incident = i.id where "
            + condition,
        IncidentRepository::incident,
        values);
  }

  private static Incident incident(ResultSet row) throws SQLException {
    String subject = row.getString(9);
    Optional<DecidingCheck> check =
        subject == null
            ? Optional.empty()
            : Optional.of(
                new DecidingCheck(
                    Subject.parse(subject),
                    Optional.ofNullable(row.getObject(10, Integer.class)),
                    row.getInt(11),
                    row.getString(12).lines().toList()));
    Peak peak =
        new Peak(
            rating(row.getString(5)),
            row.getString(6),
            row.getString(7),
            List.of(row.getString(8).split(",")),
            check);
    return new Incident(
        row.getLong(1),
        row.getString(2),
        Instant.ofEpochMilli(row.getLong(3)),
        Database.instant(row, 4),
        peak,
        ids(row.getString(13)),
        ids(row.getString(14)));
  }

  private static Set<String> ids(String list) {
    return list.isEmpty()
        ? Set.of()
        : Collections.unmodifiableSet(new TreeSet<>(List.of(list.split(",", -1))));
  }

  /** Returns the rating with a stored name. */
  static Rating rating(String word) {
    return Arrays.stream(Rating.values())
        .filter(rating -> rating.word().equals(word))
        .findFirst()
        .orElse(Rating.UNKNOWN);
  }
}
