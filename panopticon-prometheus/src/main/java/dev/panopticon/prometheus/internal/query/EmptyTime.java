package dev.panopticon.prometheus.internal.query;

import dev.panopticon.core.internal.lazy.Memoized;
import dev.panopticon.core.internal.promql.StoreLimits;
import dev.panopticon.core.internal.promql.StoredForms;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Finds the steps of a replay at which a server has no sample of any series that some queries read.
 * An empty day costs one query for every 50 selectors. Only a complete, empty answer counts as
 * evidence, so the steps of a server that fails are read like any others.
 */
public final class EmptyTime {
  private static final Duration DAY = Duration.ofDays(1);

  /** Long enough to find a job that is being scraped, and cheap for the server. */
  private static final Duration RECENT = Duration.ofMinutes(5);

  /** The most that a query adds to each selector. */
  private static final int OVERHEAD_BYTES = 40;

  private final Duration step;
  private final BiFunction<Query, Instant, Answer> server;

  /** The selectors of each request, with those of {@code up} first. Empty if they are not known. */
  private final Supplier<List<List<String>>> groups;

  /**
   * Prepares a search.
   *
   * @param server answers a query for one step
   */
  public EmptyTime(
      Collection<Query> queries, Duration step, BiFunction<Query, Instant, Answer> server) {
    this.step = step;
    this.server = server;
    this.groups = new Memoized<>(() -> groups(queries));
  }

  /** Returns whether there is no sample in the day that ends with a step. */
  public boolean coversDayUntil(Instant at) {
    return !groups.get().isEmpty()
        && DataHistory.isEmpty(ask(groups.get().get(0), RECENT, at))
        && groups.get().stream().allMatch(group -> DataHistory.isEmpty(ask(group, DAY, at)));
  }

  /** Returns the number of steps after this one that pass without a sample, up to a maximum. */
  public long stepsAfter(Instant at, long max) {
    long found = 0;
    while (found < max && !groups.get().isEmpty()) {
      Instant start = at.plus(step.multipliedBy(found));
      long asked = Math.min(max - found, DAY.dividedBy(step));
      long empty = asked;
      for (List<String> group : groups.get()) {
        empty = stepsAfter(start, empty, group);
      }
      found += empty;
      if (empty < asked) {
        break;
      }
    }
    return found;
  }

  /** Tries all the steps, then only the first, and then bisects. */
  private long stepsAfter(Instant start, long max, List<String> group) {
    long empty = 0;
    long filled = max + 1;
    long tried = max;
    while (empty + 1 < filled) {
      Duration length = step.multipliedBy(tried);
      Answer answer = ask(group, length, start.plus(length));
      if (answer instanceof Answer.Failed) {
        break;
      }
      if (DataHistory.isEmpty(answer)) {
        empty = tried;
      } else {
        filled = tried;
      }
      tried = empty == 0 ? 1 : (empty + filled) / 2;
    }
    return empty;
  }

  private Answer ask(List<String> group, Duration length, Instant end) {
    String range = "[" + length.plusMillis(999).toSeconds() + "s]";
    String text =
        group.stream()
            .map(selector -> "count(last_over_time(" + selector + range + "))")
            .collect(Collectors.joining(" or "));
    return server.apply(Query.of(text), end);
  }

  private static List<List<String>> groups(Collection<Query> queries) {
    Set<String> selectors = new LinkedHashSet<>(DataHistory.selectors(queries));
    if (selectors.isEmpty()) {
      return List.of();
    }
    for (Query query : queries) {
      StoredForms.of(query.text()).forEach(form -> selectors.add(form.selector()));
    }
    List<List<String>> groups = new ArrayList<>();
    List<String> group = new ArrayList<>();
    int bytes = 0;
    for (String selector : selectors) {
      int size = selector.getBytes(StandardCharsets.UTF_8).length + OVERHEAD_BYTES;
      // The first selector nearly always decides, so it is asked alone.
      if (groups.size() < 2
          || group.size() == StoreLimits.MAX_LISTED
          || bytes + size > StoreLimits.MAX_QUERY_BYTES) {
        group = new ArrayList<>();
        groups.add(group);
        bytes = 0;
      }
      group.add(selector);
      bytes += size;
    }
    return groups;
  }
}
