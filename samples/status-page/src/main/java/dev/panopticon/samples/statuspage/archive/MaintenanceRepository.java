package dev.panopticon.samples.statuspage.archive;

import dev.panopticon.core.check.NodeMaintenance;
import dev.panopticon.core.watch.Maintenance;
import dev.panopticon.samples.statuspage.archive.ActionRepository.Action;
import dev.panopticon.samples.statuspage.archive.ActionRepository.Kind;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The maintenance windows of components and nodes. Thread-safe.
 *
 * <p>They are held in memory, so that rounds never wait for the database. What an operator changes
 * takes effect only once it is saved.
 */
public final class MaintenanceRepository {
  private final Database database;
  private final ActionRepository actions;

  /** Only changed together with a transaction, so by one thread at a time. */
  private volatile List<Window> stored = List.of();

  private volatile List<Window> fromFile = List.of();
  private volatile boolean isLoaded;

  MaintenanceRepository(Database database, ActionRepository actions) {
    this.actions = actions;
    this.database = database;
  }

  /**
   * A maintenance window of a component or a node.
   *
   * @param id the number, or 0 if it is from the maintenance file; ignored when it is added
   * @param component the id of the component; empty for a node
   * @param node the name of the node; empty for a component
   * @param period its start and end
   * @param by the name of the person
   * @param comment a comment; may be empty
   */
  public record Window(
      long id,
      Optional<String> component,
      Optional<String> node,
      Period period,
      String by,
      String comment) {

    /** Returns whether it is from the maintenance file, and can only be ended there. */
    public boolean isFromFile() {
      return id == 0;
    }

    Maintenance maintenance() {
      String reason = by.isEmpty() || comment.isEmpty() ? by + comment : by + ": " + comment;
      return component.isPresent()
          ? Maintenance.ofComponent(component.get(), period.from(), period.to(), reason)
          : Maintenance.ofNode(node.orElseThrow(), period.from(), period.to(), reason);
    }
  }

  /**
   * A period of time.
   *
   * @param from the start, inclusive
   * @param to the end, exclusive
   */
  public record Period(Instant from, Instant to) {

    /** Returns whether an instant is in this period. */
    public boolean contains(Instant at) {
      return !at.isBefore(from) && at.isBefore(to);
    }
  }

  /** Reads the stored windows, unless that was done before. */
  void load() {
    if (!isLoaded) {
      stored =
          database.read(
              "select id, component, node, from_at, to_at, given_by, comment from maintenance",
              MaintenanceRepository::window);
      isLoaded = true;
    }
  }

  /**
   * Adds a window.
   *
   * @param actor the name for the record of actions
   * @throws IllegalArgumentException if it ends before it starts
   * @throws ArchiveException if it cannot be saved; it then has no effect
   */
  public Window add(Window added, String actor) {
    var _ = added.maintenance();
    List<Window> next = new ArrayList<>();
    database.write(
        () -> {
          load();
          long last = stored.stream().mapToLong(Window::id).max().orElse(0);
          long id = Math.max(last, actions.lastId(Kind.MAINTENANCE)) + 1;
          next.add(
              new Window(
                  id,
                  added.component(),
                  added.node(),
                  added.period(),
                  added.by(),
                  added.comment()));
          next.addAll(stored);
          insert(next.get(0), actor);
        },
        () -> stored = List.copyOf(next));
    return next.get(0);
  }

  private void insert(Window window, String actor) throws SQLException {
    database.update(
        "insert into maintenance (id, component, node, from_at, to_at, given_by, comment)"
            + " overriding system value values (?, ?, ?, ?, ?, ?, ?)",
        window.id(),
        window.component().orElse(null),
        window.node().orElse(null),
        window.period().from(),
        window.period().to(),
        window.by(),
        window.comment());
    actions.add(
        window.id(),
        new Action(
            Kind.MAINTENANCE,
            List.of(window.component().or(window::node).orElseThrow()),
            actor,
            window.comment(),
            window.period().from(),
            Optional.of(window.period().to()),
            ""));
  }

  /**
   * Ends a window, and returns whether it existed.
   *
   * @throws ArchiveException if that cannot be saved; it then stays in effect
   */
  public boolean end(long id, Instant now, String actor) {
    List<Window> found = new ArrayList<>();
    database.write(
        () -> {
          load();
          stored.stream().filter(window -> window.id() == id).forEach(found::add);
          delete(id, now, actor);
        },
        () -> stored = stored.stream().filter(window -> window.id() != id).toList());
    return !found.isEmpty();
  }

  private void delete(long id, Instant now, String actor) throws SQLException {
    database.update("delete from maintenance where id = ?", id);
    actions.end(Kind.MAINTENANCE, id, now, actor);
  }

  /**
   * Makes the table hold exactly the windows in memory; part of a transaction. It can have others
   * if a transaction reached the file although it failed, and lacks them if the file was replaced.
   */
  void save(Instant now) throws SQLException {
    load();
    Set<Long> others =
        new HashSet<>(database.read("select id from maintenance", row -> row.getLong(1)));
    for (Window window : stored) {
      if (!others.remove(window.id())) {
        insert(window, window.by());
      }
    }
    for (long id : others) {
      delete(id, now, "");
    }
  }

  /** Replaces the windows of the maintenance file. Those without a start begin at the epoch. */
  public void replaceFromFile(List<NodeMaintenance> windows) {
    fromFile =
        windows.stream()
            .filter(window -> window.to().isAfter(Instant.EPOCH))
            .map(window ->
                new Window(
                    0,
                    Optional.empty(),
                    Optional.of(window.node()),
                    new Period(RatingRepository.max(window.from(), Instant.EPOCH), window.to()),
                    "",
                    window.comment()))
            .toList();
  }

  /** Returns all windows, the latest first. */
  public List<Window> all() {
    return Stream.concat(stored.stream(), fromFile.stream())
        .sorted(
            Comparator.comparing((Window window) -> window.period().from())
                .thenComparingLong(Window::id)
                .reversed())
        .toList();
  }

  /** Returns the windows that have not ended, as a watch takes them. */
  public List<Maintenance> planned(Instant now) {
    return all().stream()
        .filter(window -> window.period().to().isAfter(now))
        .map(Window::maintenance)
        .toList();
  }

  private static Window window(ResultSet row) throws SQLException {
    Window window =
        new Window(
            row.getLong(1),
            Optional.ofNullable(row.getString(2)),
            Optional.ofNullable(row.getString(3)),
            new Period(Instant.ofEpochMilli(row.getLong(4)), Instant.ofEpochMilli(row.getLong(5))),
            row.getString(6),
            row.getString(7));
    var _ = window.maintenance(); // rejects a damaged row
    return window;
  }

  /** Deletes windows that ended before an instant; part of a transaction. */
  void deleteBefore(Instant before) throws SQLException {
    database.update("delete from maintenance where to_at < ?", before);
    stored = stored.stream().filter(window -> !window.period().to().isBefore(before)).toList();
  }
}
