package dev.panopticon.samples.statuspage.archive;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.watch.Subject;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The past values of at most six voters of each check, at intervals and whenever the rating of a
 * voter changes. Thread-safe.
 *
 * <p>Most values stay the same, and are written only once a minute. One row records each time in
 * between, at which they are repeated when they are read. An empty row ends that.
 */
public final class VoterValueRepository {
  private static final int MAX_VOTERS = 6;
  private static final int MAX_POINTS = 500;

  private static final Duration INCIDENT_MARGIN = Duration.ofMinutes(5);

  /** A value that stays the same is written only this often, which keeps the file small. */
  private static final Duration REPEATED_FOR = Duration.ofMinutes(1);

  /** The subject of the rows that only record a time. */
  private static final String TIMES = "*";

  private final Database database;
  private final Map<String, Row> written = new HashMap<>();
  private final Map<String, List<Object>> rated = new HashMap<>();
  private Instant last = Instant.EPOCH;

  private record Row(Instant at, String voters) {
    boolean isRepeatedAt(Instant time) {
      return time.isAfter(at)
          && (voters.isEmpty()
              || time.toEpochMilli() - at.toEpochMilli() < REPEATED_FOR.toMillis());
    }
  }

  VoterValueRepository(Database database) {
    this.database = database;
  }

  /**
   * The value of a voter at an instant.
   *
   * @param at the instant
   * @param number the value, which may be infinite
   */
  public record Point(Instant at, double number) {}

  /**
   * Saves the values that have changed a rating, and all others if the last ones are this old; part
   * of a transaction.
   */
  void save(ClusterStatus status, Instant at, Duration apart) throws SQLException {
    boolean isDue = at.isBefore(last) || !at.isBefore(last.plus(apart));
    List<@Nullable Object[]> rows = new ArrayList<>();
    for (ComponentStatus component : status.components()) {
      for (CheckStatus check : component.checks()) {
        String subject = Subject.check(component.component().id(), check.check().id()).toString();
        if (hasChanged(subject, check) || isDue) {
          String voters = voters(check);
          Row before = written.get(subject);
          if (!isDue
              || before == null
              || !before.voters().equals(voters)
              || !before.isRepeatedAt(at)) {
            written.put(subject, new Row(at, voters));
            rows.add(new @Nullable Object[] {subject, at, voters});
          }
        }
      }
    }
    database.updateAll("merge into numbers values (?, ?, ?)", rows);
    if (isDue) {
      database.update("merge into numbers values (?, ?, '')", TIMES, at);
      last = at;
    }
  }

  /** Writes all values again, as the last round was not saved. */
  void forgetLast() {
    written.clear();
  }

  /** Returns whether a rating changed since the last round, so that no spike is left out. */
  private boolean hasChanged(String subject, CheckStatus check) {
    List<Object> now = new ArrayList<>();
    now.add(check.rating());
    for (VoterStatus voter : check.voters()) {
      now.add(voter.voter());
      now.add(voter.rating());
    }
    return !now.equals(rated.put(subject, now));
  }

  /** Returns a line for each voter, with its value and its name. */
  private static String voters(CheckStatus check) {
    StringBuilder text = new StringBuilder();
    check.voters().stream()
        .filter(voter -> voter.value().isPresent())
        .sorted(
            Comparator.comparing(VoterStatus::rating).reversed().thenComparing(VoterStatus::voter))
        .limit(MAX_VOTERS)
        .forEach(voter ->
            text.append(voter.value().getAsDouble())
                .append(' ')
                .append(StoredVoter.print(voter))
                .append('\n'));
    return text.toString();
  }

  /**
   * Deletes older entries, except those that the page of an incident shows: the values of its
   * deciding check, with a margin on each side. Part of a transaction.
   */
  void deleteBefore(Instant before) throws SQLException {
    deleteBefore(before, "n.subject <> ?", "d.subject = n.subject");
    deleteBefore(before, "n.subject = ?", "true");
  }

  private void deleteBefore(Instant before, String ofRows, String ofIncidents) throws SQLException {
    database.update(
        """
        delete from numbers n where at < ? and %s and not exists (
          select 1 from incident_detail d join incident i on i.id = d.incident where %s
          and n.at between from_at - (coalesce(to_at, ?) - from_at) / 4 - ?
          and coalesce(to_at + (to_at - from_at) / 4 + ?, n.at))
        """
            .formatted(ofRows, ofIncidents),
        before,
        TIMES,
        before,
        INCIDENT_MARGIN.plus(REPEATED_FOR).toMillis(),
        INCIDENT_MARGIN.toMillis());
  }

  /**
   * Returns the values of a check by {@link StoredVoter}, oldest first. It contains the voters that
   * were saved last. Long lines are reduced to the minimum and maximum of each section.
   */
  public Map<String, List<Point>> lines(Subject check, Instant from, Instant to) {
    NavigableMap<Instant, Row> stored = new TreeMap<>();
    read(check.toString(), from.minus(REPEATED_FOR), to).forEach(row -> stored.put(row.at(), row));
    NavigableMap<Instant, Row> rows =
        new TreeMap<>(stored.tailMap(from.truncatedTo(ChronoUnit.MILLIS)));
    for (Row time : read(TIMES, from, to)) {
      Map.Entry<Instant, Row> earlier = stored.floorEntry(time.at());
      if (earlier != null && earlier.getValue().isRepeatedAt(time.at())) {
        rows.put(time.at(), new Row(time.at(), earlier.getValue().voters()));
      }
    }
    Map<String, List<Point>> lines = new LinkedHashMap<>();
    rows.descendingMap().values().forEach(row -> add(row, lines));
    lines.values().forEach(points -> points.sort(Comparator.comparing(Point::at)));
    lines.replaceAll((voter, points) -> thinned(points));
    return lines;
  }

  private List<Row> read(String subject, Instant from, Instant to) {
    return database.read(
        "select at, voters from numbers where subject = ? and at between ? and ?",
        row -> new Row(Instant.ofEpochMilli(row.getLong(1)), row.getString(2)),
        subject,
        from,
        to);
  }

  /** Returns the minimum and maximum of each section, and the last point. */
  private static List<Point> thinned(List<Point> points) {
    if (points.size() <= MAX_POINTS) {
      return points;
    }
    int length = (points.size() * 2 + MAX_POINTS - 1) / MAX_POINTS;
    Set<Point> kept = new TreeSet<>(Comparator.comparing(Point::at));
    for (int from = 0; from < points.size(); from += length) {
      List<Point> run = points.subList(from, Math.min(points.size(), from + length));
      kept.add(Collections.min(run, Comparator.comparingDouble(Point::number)));
      kept.add(Collections.max(run, Comparator.comparingDouble(Point::number)));
    }
    kept.add(points.get(points.size() - 1));
    return List.copyOf(kept);
  }

  private static void add(Row row, Map<String, List<Point>> lines) {
    for (String line : row.voters().lines().toList()) {
      int space = line.indexOf(' ');
      String voter = line.substring(space + 1);
      if (lines.containsKey(voter) || lines.size() < MAX_VOTERS) {
        lines
            .computeIfAbsent(voter, _ -> new ArrayList<>())
            .add(new Point(row.at(), Double.parseDouble(line.substring(0, space))));
      }
    }
  }
}
