package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.check.NodeMaintenance;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Set;

/**
 * A maintenance window that recurs at a local time.
 *
 * @param days the days on which it begins
 * @param to its end, which is on the next day if it is earlier than its start
 */
record RecurringWindow(Set<DayOfWeek> days, LocalTime from, LocalTime to, ZoneId zone) {
  /** A week, and a day more, so that a weekly window always has a last and a next time. */
  private static final int DAYS_AROUND = 8;

  /** Returns its times in the week before and the week after an instant. */
  List<NodeMaintenance> around(Instant now, String node, String comment) {
    LocalDate today = LocalDate.ofInstant(now, zone);
    return today
        .minusDays(DAYS_AROUND)
        .datesUntil(today.plusDays(DAYS_AROUND))
        .filter(day -> days.contains(day.getDayOfWeek()))
        .map(day -> on(day, node, comment))
        .toList();
  }

  /**
   * If the clocks skip the start, the whole window moves, as the job that it is for does. If they
   * repeat an hour, it includes both.
   */
  private NodeMaintenance on(LocalDate day, String node, String comment) {
    LocalDateTime written = day.atTime(from);
    ZonedDateTime start = written.atZone(zone);
    Duration skipped = Duration.between(written, start.toLocalDateTime());
    LocalDateTime end = day.plusDays(to.isAfter(from) ? 0 : 1).atTime(to).plus(skipped);
    return new NodeMaintenance(
        node, start.toInstant(), end.atZone(zone).withLaterOffsetAtOverlap().toInstant(), comment);
  }
}
