package dev.panopticon.rules.draft;

import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.text.Names;
import dev.panopticon.core.text.Text;
import dev.panopticon.rules.internal.probe.Selectors;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides how many instances to expect, and describes those that are missing. */
final class Sizes {
  // Each inner range is longer than it needs to be, because Prometheus 3 leaves out its start.
  private static final String HOURLY = "max_over_time(min_over_time((%s)[61m:10m])[1d:10m])";
  private static final String MINUTELY = "max_over_time(min_over_time((%s)[330s:1m])[1h:1m])";

  /** Nothing marks the end of a pushed series, so it would overlap its successor for 5 minutes. */
  private static final String RECENT_PUSH = "last_over_time(%s[150s])";

  private static final int MAX_NAMED = 3;

  private final Inventory inventory;
  private final ServerQueries server;
  private final Map<String, Integer> counts = new HashMap<>();

  Sizes(Inventory inventory, ServerQueries server) {
    this.inventory = inventory;
    this.server = server;
  }

  /** Returns the query that counts the targets of some jobs. */
  String countOf(List<Job> jobs) {
    String by = inventory.machineLabel().map(label -> ", " + Names.label(label)).orElse("");
    String series =
        jobs.stream()
            .map(job -> job.pushes() ? Selectors.wrapEach(job.series(), RECENT_PUSH) : job.series())
            .collect(Collectors.joining(" or "));
    return "count(count by (job, instance%s) (%s))".formatted(by, series);
  }

  /**
   * Asks for the counts that {@link #count} returns, all at once.
   *
   * @param queries counting queries that return at most one sample each
   */
  void ask(Collection<String> queries) throws DraftException {
    Map<String, List<Sample>> answers =
        server.askAll(queries.stream().flatMap(Sizes::withPast).toList());
    for (String query : queries) {
      withPast(query)
          .flatMap(asked -> answers.getOrDefault(asked, List.of()).stream())
          .forEach(sample -> counts.merge(query, (int) sample.value(), Math::max));
    }
  }

  private static Stream<String> withPast(String query) {
    return Stream.of(query, HOURLY.formatted(query), MINUTELY.formatted(query));
  }

  /**
   * Returns the current count, or a larger one that lasted for an hour of the last day or for 5
   * minutes of the last hour. Targets that are down are counted; targets that appeared only briefly
   * are not. Without an answer, it is the number of targets of the jobs.
   */
  int count(String query, List<Job> jobs) {
    return Math.max(1, counts.getOrDefault(query, inventory.targets(jobs).size()));
  }

  boolean arePods(List<Job> jobs) {
    return inventory.targets(jobs).stream().anyMatch(Target::isPod);
  }

  /** Returns a fixed number of instances, with a remark on those that are missing. */
  Line fixed(List<Job> jobs, int size) {
    String gone = vanished(jobs, size);
    return new Line(
        Integer.toString(size),
        gone.isEmpty() ? down(jobs) : gone + ": lower this if that was intended");
  }

  /**
   * Returns the minimum for instances that may be scaled, which is a majority of the current ones.
   * One is enough if their requests show whether users are served. But if an instance that dies
   * looks like one that is removed, all are expected, unless they are pods.
   */
  Line minimum(List<Job> jobs) {
    List<Target> targets = inventory.targets(jobs);
    if (expectsAll(jobs)) {
      return fixed(jobs, count(countOf(jobs), jobs));
    }
    boolean isSeenServing = !mayBeDead(jobs) && jobs.stream().allMatch(inventory::hasRequests);
    int least = isSeenServing ? 1 : targets.size() / 2 + 1;
    String down = down(jobs);
    String now =
        least == targets.size() ? "" : "a minimum; there are %d now".formatted(targets.size());
    return new Line(
        Integer.toString(least),
        now.isEmpty() || down.isEmpty() ? now + down : now + ", and " + down);
  }

  /** Returns whether {@link #minimum} needs the {@link #count} of these jobs. */
  boolean expectsAll(List<Job> jobs) {
    return mayBeDead(jobs) && !arePods(jobs);
  }

  private boolean mayBeDead(List<Job> jobs) {
    return jobs.stream().anyMatch(Job::pushes)
        || inventory.targets(jobs).stream().anyMatch(target -> !target.host().isEmpty())
        || inventory.vanished(jobs).stream().anyMatch(one -> one.state() == Target.State.SILENT);
  }

  /** Returns a phrase such as {@code web2 is down}; empty if no expected target is missing. */
  String missing(List<Job> jobs, int size) {
    String gone = inventory.vanished(jobs).isEmpty() ? "" : vanished(jobs, size);
    String down = down(jobs);
    return gone.isEmpty() || down.isEmpty() ? gone + down : down + ", and " + gone;
  }

  private String vanished(List<Job> jobs, int size) {
    long gone = size - inventory.targets(jobs).stream().filter(Target::isCurrent).count();
    if (gone <= 0) {
      return "";
    }
    List<String> names =
        inventory.vanished(jobs).stream().limit(gone).map(Target::name).sorted().toList();
    return (names.size() == gone ? Text.list(names, MAX_NAMED) : Long.toString(gone))
        + " vanished within the last day";
  }

  private String down(List<Job> jobs) {
    List<String> down =
        inventory.targets(jobs).stream()
            .filter(target -> target.state() == Target.State.DOWN)
            .map(Target::name)
            .toList();
    if (down.isEmpty()) {
      return "";
    }
    return down.size() > MAX_NAMED
        ? "%d are down".formatted(down.size())
        : "%s %s down".formatted(String.join(", ", down), Text.plural(down.size(), "is", "are"));
  }
}
