package dev.panopticon.samples.statuspage.archive;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;
import org.h2.api.ErrorCode;
import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;
import org.h2.message.DbException;
import org.h2.mvstore.FileStore;
import org.h2.mvstore.MVStoreException;
import org.jspecify.annotations.Nullable;

/** An embedded database with a single connection, which threads use in turn. */
final class Database implements AutoCloseable {
  private static final int MIN_USED_PERCENT = 50;
  private static final int MAX_MOVED_BYTES = 4 << 20;

  private final Connector connector;

  private Database(Connector connector) {
    this.connector = connector;
  }

  /** Converts a row to a value. */
  @FunctionalInterface
  interface Reading<T> {
    T of(ResultSet row) throws SQLException;
  }

  /** The changes of a transaction. */
  @FunctionalInterface
  interface Work {
    void run() throws SQLException;
  }

  /**
   * Opens or creates the database in a file. A damaged file is replaced, and on a full disk the
   * database is opened later.
   *
   * @throws ArchiveException if it cannot be opened, such as where another process has it open
   */
  static Database open(DatabaseFile file) {
    return new Database(Connector.open(file));
  }

  /** Creates a database that is lost when it is closed. */
  static Database inMemory() {
    return new Database(Connector.inMemory());
  }

  private ArchiveException failed(String what, SQLException bad) {
    connector.failed(bad);
    return new ArchiveException(
        "the database cannot be %s: %s".formatted(what, DatabaseFailure.describe(bad)), bad);
  }

  /** Runs a transaction. */
  synchronized void write(Work work) {
    try {
      Connection used = connector.forWriting();
      try {
        work.run();
        used.commit();
      } catch (SQLException | RuntimeException bad) {
        rollback(used);
        throw bad;
      }
    } catch (SQLException bad) {
      throw failed("written", bad);
    }
  }

  /** Runs a transaction and, if it succeeds, an action before any other transaction begins. */
  synchronized void write(Work work, Runnable committed) {
    write(work);
    committed.run();
  }

  /** Returns a number that changes whenever the database is opened again, or is replaced. */
  synchronized int openings() {
    return connector.openings();
  }

  /**
   * Moves rows out of nearly empty parts of the file, so that these are used again. H2 does that by
   * itself only if it may delay writes, and has no statement for it. The next commit writes them.
   */
  synchronized void compact() {
    try {
      SessionLocal session =
          (SessionLocal) connector.forWriting().unwrap(JdbcConnection.class).getSession();
      session.getDatabase().getStore().getMvStore().compact(MIN_USED_PERCENT, MAX_MOVED_BYTES);
    } catch (SQLException bad) {
      throw failed("written", bad);
    } catch (MVStoreException | DbException bad) {
      throw failed("written", new SQLException(bad.getMessage(), bad));
    }
  }

  /** Gives up the megabyte that H2 keeps for its next write, and most of its cache. */
  synchronized void saveMemory() {
    try {
      SessionLocal session =
          (SessionLocal) connector.forReading().unwrap(JdbcConnection.class).getSession();
      FileStore<?> file = session.getDatabase().getStore().getMvStore().getFileStore();
      file.setCacheSize(1);
      var _ = file.getWriteBuffer(); // takes it out of the pool
    } catch (SQLException | MVStoreException | DbException broken) {
      // The next read or write reports it.
    }
  }

  private static void rollback(Connection connection) {
    try {
      connection.rollback();
    } catch (SQLException broken) {
      // The first failure is reported, and a broken connection has nothing to roll back.
    }
  }

  /** Runs a query and returns its converted rows. */
  synchronized <T> List<T> read(String sql, Reading<T> reading, @Nullable Object... values) {
    try (PreparedStatement statement = connector.forReading().prepareStatement(sql)) {
      fill(statement, values);
      List<T> all = new ArrayList<>();
      try (ResultSet rows = statement.executeQuery()) {
        while (rows.next()) {
          all.add(convert(rows, reading));
        }
      }
      return all;
    } catch (SQLException bad) {
      throw failed("read", bad);
    }
  }

  /** Only a damaged file has rows that this program would not have written. */
  private static <T> T convert(ResultSet row, Reading<T> reading) throws SQLException {
    try {
      return reading.of(row);
    } catch (IllegalArgumentException
        | IndexOutOfBoundsException
        | NoSuchElementException garbled) {
      throw new SQLException("a row is damaged", "", ErrorCode.FILE_CORRUPTED_1, garbled);
    }
  }

  /** Changes rows and returns their number; must run in {@link #write}. */
  int update(String sql, @Nullable Object... values) throws SQLException {
    try (PreparedStatement statement = connector.forWriting().prepareStatement(sql)) {
      fill(statement, values);
      return statement.executeUpdate();
    }
  }

  /** Adds a row and returns its id; must run in {@link #write}. */
  long insert(String sql, @Nullable Object... values) throws SQLException {
    try (PreparedStatement statement =
        connector.forWriting().prepareStatement(sql, Statement.RETURN_GENERATED_KEYS)) {
      fill(statement, values);
      statement.executeUpdate();
      try (ResultSet keys = statement.getGeneratedKeys()) {
        keys.next();
        return keys.getLong(1);
      }
    }
  }

  /** Runs the same statement for many rows; must run in {@link #write}. */
  void updateAll(String sql, List<@Nullable Object[]> rows) throws SQLException {
    if (rows.isEmpty()) {
      return;
    }
    try (PreparedStatement statement = connector.forWriting().prepareStatement(sql)) {
      for (@Nullable Object[] row : rows) {
        fill(statement, row);
        statement.addBatch();
      }
      statement.executeBatch();
    }
  }

  /** Adds the rows of a table of another database; must run in {@link #write}. */
  void copy(Database other, String table, String... columns) throws SQLException {
    String names = String.join(", ", columns);
    List<@Nullable Object[]> rows =
        other.read(
            "select %s from %s order by _rowid_".formatted(names, table),
            row -> {
              @Nullable Object[] values = new Object[columns.length];
              for (int column = 0; column < values.length; column++) {
                values[column] = row.getObject(column + 1);
              }
              return values;
            });
    updateAll(
        "insert into %s (%s) values (?%s)"
            .formatted(table, names, ", ?".repeat(columns.length - 1)),
        rows);
  }

  private static void fill(PreparedStatement statement, @Nullable Object... values)
      throws SQLException {
    for (int place = 0; place < values.length; place++) {
      Object value = values[place];
      statement.setObject(
          place + 1, value instanceof Instant instant ? (Object) instant.toEpochMilli() : value);
    }
  }

  /** Returns the instant in a column, or empty for null. */
  static Optional<Instant> instant(ResultSet row, int column) throws SQLException {
    long millis = row.getLong(column);
    return row.wasNull() ? Optional.empty() : Optional.of(Instant.ofEpochMilli(millis));
  }

  @Override
  public synchronized void close() {
    try {
      connector.close();
    } catch (SQLException bad) {
      throw new ArchiveException(
          "the database cannot be closed: " + DatabaseFailure.describe(bad), bad);
    }
  }
}
