package dev.panopticon.samples.statuspage.archive;

import dev.panopticon.core.watch.AcknowledgedFaults;
import dev.panopticon.core.watch.Round;
import dev.panopticon.samples.statuspage.archive.AcknowledgementRepository.Acknowledgement;
import dev.panopticon.samples.statuspage.archive.ActionRepository.Action;
import dev.panopticon.samples.statuspage.archive.ActionRepository.Kind;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The rows of acknowledgements, and their record among the actions. */
final class AcknowledgementTable {
  private static final String WITHOUT_ACKNOWLEDGEMENT =
      " from acknowledged_faults where acknowledgement not in (select id from acknowledgement)";

  private final Database database;
  private final ActionRepository actions;

  AcknowledgementTable(Database database, ActionRepository actions) {
    this.database = database;
    this.actions = actions;
  }

  /**
   * An acknowledgement with all that is stored about it.
   *
   * @param faults what it covers; empty if an older version stored it
   * @param actor the name for the record of actions
   * @param silencedAt when this process first saw its silence
   * @param endedAt when it ended
   * @param endedBy the person who ended it; empty if it ended by itself
   */
  record Entry(
      Acknowledgement given,
      Optional<AcknowledgedFaults> faults,
      String actor,
      Optional<Instant> silencedAt,
      Optional<Instant> endedAt,
      String endedBy) {
    static Entry of(Acknowledgement given, Optional<AcknowledgedFaults> faults, String actor) {
      return new Entry(given, faults, actor, Optional.empty(), Optional.empty(), "");
    }

    long id() {
      return given.id();
    }

    boolean hasEnded() {
      return endedAt.isPresent();
    }

    boolean covers(Round round, Instant now) {
      return !given.isExpired(now)
          && faults
              .filter(seen -> seen.isOverIn(round) || !seen.exceededIn(round).isEmpty())
              .isEmpty();
    }

    Entry with(AcknowledgedFaults covered) {
      Acknowledgement current =
          new Acknowledgement(
              id(),
              covered.components(),
              given.by(),
              given.comment(),
              given.at(),
              given.until(),
              given.isSilenced());
      return new Entry(current, Optional.of(covered), actor, silencedAt, endedAt, endedBy);
    }

    Entry silenced(boolean isSilenced, Instant now) {
      Optional<Instant> first = isSilenced ? silencedAt.or(() -> Optional.of(now)) : silencedAt;
      return new Entry(given.with(id(), isSilenced), faults, actor, first, endedAt, endedBy);
    }

    Entry ended(Instant at, String by) {
      return new Entry(given, faults, actor, silencedAt, Optional.of(at), by);
    }
  }

  /**
   * Returns the stored acknowledgements, the oldest first, with the components they still cover.
   */
  List<Entry> read() {
    return rows().stream().map(entry -> entry.faults().map(entry::with).orElse(entry)).toList();
  }

  private List<Entry> rows() {
    return database.read(
        "select a.id, coalesce(o.covers, a.component), a.given_by, a.comment, a.at, a.until_at,"
            + " f.faults, coalesce(o.given_by, a.given_by) from acknowledgement a"
            + " left join operator_action o on o.kind = 'ACKNOWLEDGEMENT' and o.ref = a.id"
            + " left join acknowledged_faults f on f.acknowledgement = a.id order by a.id",
        row ->
            Entry.of(
                new Acknowledgement(
                    row.getLong(1),
                    List.of(row.getString(2).split(",")),
                    row.getString(3),
                    row.getString(4),
                    Instant.ofEpochMilli(row.getLong(5)),
                    Database.instant(row, 6),
                    false),
                Optional.ofNullable(row.getString(7)).map(AcknowledgedFaults::parse),
                row.getString(8)));
  }

  /** Returns the faults of the acknowledgements that have ended, by their ids. */
  Map<Long, AcknowledgedFaults> readRemembered() {
    return database
        .read(
            "select acknowledgement, faults" + WITHOUT_ACKNOWLEDGEMENT,
            row -> Map.entry(row.getLong(1), AcknowledgedFaults.parse(row.getString(2))))
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  /** Keeps the faults of exactly these ended acknowledgements; part of a transaction. */
  void replaceRemembered(Map<Long, AcknowledgedFaults> ended) throws SQLException {
    if (!ended.equals(readRemembered())) {
      database.update("delete" + WITHOUT_ACKNOWLEDGEMENT);
      for (Map.Entry<Long, AcknowledgedFaults> one : ended.entrySet()) {
        write(one.getKey(), one.getValue());
      }
    }
  }

  void write(long id, AcknowledgedFaults faults) throws SQLException {
    database.update("merge into acknowledged_faults values (?, ?)", id, faults.toString());
  }

  /** Returns an id that is above a given one and above all recorded ones. */
  long nextId(long last) {
    return Math.max(last, actions.lastId(Kind.ACKNOWLEDGEMENT)) + 1;
  }

  /**
   * Makes the table hold exactly these entries; part of a transaction. It can have others if a
   * transaction reached the file although it failed, and lacks them if the file was replaced.
   */
  void replaceAll(List<Entry> entries, Instant now) throws SQLException {
    Set<Long> others =
        new HashSet<>(database.read("select id from acknowledgement", row -> row.getLong(1)));
    for (Entry entry : entries) {
      others.remove(entry.id());
      write(entry);
      if (entry.silencedAt().isPresent() && !entry.given().isSilenced()) {
        actions.end(Kind.SILENCE, entry.id(), now, "");
      }
    }
    for (long id : others) {
      delete(id, now, "");
    }
  }

  /** Adds, updates or ends an entry; part of a transaction. */
  void write(Entry entry) throws SQLException {
    Acknowledgement given = entry.given();
    int added =
        database.update(
            "insert into acknowledgement (id, component, given_by, comment, at, until_at)"
                + " overriding system value select ?, ?, ?, ?, ?, ?"
                + " where not exists (select 1 from acknowledgement where id = ?)",
            given.id(),
            given.components().get(0),
            given.by(),
            given.comment(),
            given.at(),
            given.until().orElse(null),
            given.id());
    if (added > 0) {
      actions.add(
          given.id(),
          action(Kind.ACKNOWLEDGEMENT, given, entry.actor(), given.comment(), given.at()));
    }
    if (entry.faults().isPresent()) {
      write(given.id(), entry.faults().get());
    }
    if (given.isSilenced()) {
      Instant from = entry.silencedAt().orElse(given.at());
      actions.resume(given.id(), action(Kind.SILENCE, given, given.by(), "", from));
    }
    if (entry.endedAt().isPresent()) {
      delete(given.id(), entry.endedAt().get(), entry.endedBy());
    }
  }

  private static Action action(
      Kind kind, Acknowledgement given, String by, String comment, Instant from) {
    return new Action(kind, given.components(), by, comment, from, given.until(), "");
  }

  private void delete(long id, Instant at, String by) throws SQLException {
    database.update("delete from acknowledgement where id = ?", id);
    database.update("delete from acknowledged_faults where acknowledgement = ?", id);
    actions.end(Kind.ACKNOWLEDGEMENT, id, at, by);
    actions.end(Kind.SILENCE, id, at, "");
  }
}
