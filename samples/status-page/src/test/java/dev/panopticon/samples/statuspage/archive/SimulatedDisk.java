package dev.panopticon.samples.statuspage.archive;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.h2.api.Trigger;

/**
 * A database in memory whose writes can be made to fail. Creating one is slow, so each thread keeps
 * one for each page, which is emptied for each use.
 */
public final class SimulatedDisk {
  private static final ThreadLocal<Map<String, SimulatedDisk>> OF_THREAD =
      ThreadLocal.withInitial(HashMap::new);

  /** The disks of a thread fail together, because a trigger does not know its disk. */
  private static final ThreadLocal<Boolean> IS_WRITABLE = ThreadLocal.withInitial(() -> true);

  private final Database database = Database.inMemory();
  private final List<String> tables =
      database.read(
          "select table_name from information_schema.tables where table_schema = 'PUBLIC'",
          row -> row.getString(1));

  /** Is called by the database before each change. */
  public static final class Refusal implements Trigger {
    @Override
    public void fire(Connection connection, Object[] before, Object[] after) throws SQLException {
      if (!IS_WRITABLE.get()) {
        throw new SQLException("No space left on device");
      }
    }
  }

  private SimulatedDisk() {
    forEachTable(
        "create trigger refuse_%1$s before insert, update, delete on %1$s call '"
            + Refusal.class.getName()
            + "'");
  }

  /** Returns the disk of a page, empty and writable. Replicas must have different names. */
  public static SimulatedDisk empty(String page) {
    SimulatedDisk disk = OF_THREAD.get().computeIfAbsent(page, first -> new SimulatedDisk());
    IS_WRITABLE.set(true);
    disk.forEachTable("delete from %s");
    return disk;
  }

  private void forEachTable(String statement) {
    database.write(() -> {
      for (String table : tables) {
        database.update(statement.formatted(table));
      }
    });
  }

  /** Opens the archive, as a page does when it starts. */
  public Archive open(Clock clock) {
    return Archive.of(database, Duration.ofMinutes(2), clock);
  }

  public void setWritable(boolean isWritable) {
    IS_WRITABLE.set(isWritable);
  }
}
