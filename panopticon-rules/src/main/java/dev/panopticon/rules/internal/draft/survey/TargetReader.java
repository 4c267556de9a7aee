package dev.panopticon.rules.internal.draft.survey;

import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.rules.internal.draft.site.RefusalException;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.inventory.Target;
import dev.panopticon.rules.internal.inventory.Target.State;
import dev.panopticon.rules.internal.probe.Selectors;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Asks a server for the targets that it has now, and for those that vanished within a day. */
record TargetReader(ServerQueries server, Optional<String> machineLabel) {
  /** The seconds since the last sample of each series, unless it was brief. */
  private static final String ENDED =
      "((time() - max_over_time(timestamp(%1$s)[1d:5m]))"
          + " and count_over_time(%1$s[1d:5m]) > 2)";

  /** As long as the source takes an instance that pushes for present. */
  private static final String PUSHING = "group without () (last_over_time(%s[3m]))";

  /**
   * The series that ended within the last hour without a staleness marker. Prometheus writes one
   * when it removes a target. Without it, the last sample stays visible while it ages.
   */
  private static final String FADED = "(max_over_time((time() - timestamp(%1$s))[1h:1m]) > 200)";

  private static final double HOUR_SECONDS = 3600;

  /**
   * Returns the current targets by job and instance, and then the others, the most recent first.
   *
   * @param presence the metric that shows their presence
   * @param series that metric, limited to the targets to read
   */
  List<Target> read(String presence, String series) throws RefusalException {
    boolean isScraped = presence.equals(Job.UP);
    String ended = Selectors.wrapEach(series, ENDED);
    String faded = Selectors.wrapEach(series, FADED);
    String current = isScraped ? series + " * 1" : Selectors.wrapEach(series, PUSHING);
    Map<String, List<Sample>> answers =
        server.askAll(isScraped ? List.of(current, ended, faded) : List.of(current, ended));
    List<Target> all = new ArrayList<>();
    for (Sample sample : answers.getOrDefault(current, List.of())) {
      all.add(target(presence, sample, sample.value() == 1 ? State.UP : State.DOWN));
    }
    all.sort(
        Comparator.comparing(Target::job)
            .thenComparing(Target::name)
            .thenComparing(Target::instance)
            .thenComparing(Target::isUp)
            .thenComparing(target -> target.labels().toString()));
    Set<Labels> silent =
        answers.getOrDefault(faded, List.of()).stream()
            .map(TargetReader::labels)
            .collect(Collectors.toSet());
    answers.getOrDefault(ended, List.of()).stream()
        .sorted(
            Comparator.comparingDouble(Sample::value).thenComparing(one -> one.labels().toString()))
        .forEach(sample -> {
          boolean isSilent =
              isScraped ? silent.contains(labels(sample)) : sample.value() <= HOUR_SECONDS;
          all.add(target(presence, sample, isSilent ? State.SILENT : State.GONE));
        });
    Map<List<String>, Target> distinct = new LinkedHashMap<>();
    all.forEach(target -> distinct.putIfAbsent(target.identity(), target));
    return List.copyOf(distinct.values());
  }

  Target target(String presence, Sample sample, State state) {
    Labels labels = labels(sample);
    String host = machineLabel.map(labels::value).orElse("");
    return new Target(Job.whole(labels.value("job"), presence), labels, host, state);
  }

  private static Labels labels(Sample sample) {
    return sample.labels().without(List.of(Labels.NAME));
  }
}
