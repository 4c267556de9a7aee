package dev.panopticon.core.cluster;

import static dev.panopticon.core.cluster.HangingExporters.target;

import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Selector;
import dev.panopticon.core.sample.Snapshot;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Takes a probe that outlasts its scrape for a failed one. Such a scrape has no samples, as if the
 * exporter were dead. But it is alive if it answers for another address of the same job. The
 * snapshot then gets the samples that the exporter would have sent, had it given up in time.
 *
 * @param scrapes the selectors of {@code up} in the components that probe addresses
 * @param selectors the queries of all checks that select one of those samples
 */
record TimedOutProbes(Set<Query> scrapes, Map<Query, Selector> selectors) {
  private static final String DURATION = "probe_duration_seconds";

  static TimedOutProbes of(Cluster cluster) {
    Set<Query> scrapes =
        cluster.components().stream()
            .flatMap(TimedOutProbes::scrapes)
            .collect(Collectors.toCollection(LinkedHashSet::new));
    Map<Query, Selector> selectors = new LinkedHashMap<>();
    for (Component component : scrapes.isEmpty() ? List.<Component>of() : cluster.components()) {
      component.checks().stream()
          .flatMap(check -> check.queries().stream())
          .filter(query ->
              scrapes.contains(query)
                  || Stream.of(Conventions.PROBE_SUCCESS, DURATION)
                      .anyMatch(QueryFacts.of(query.text())::isSelectorOf))
          .filter(query -> CountedTargets.isPlain(query.text()))
          .forEach(query -> selectors.put(query, Selector.parse(query.text())));
    }
    return new TimedOutProbes(scrapes, selectors);
  }

  private static Stream<Query> scrapes(Component component) {
    return component.checks().stream().anyMatch(Signs::isBlackboxProbe)
        ? HangingExporters.scrapes(component)
        : Stream.empty();
  }

  /** Returns a snapshot in which those probes have been scraped, and have failed. */
  Snapshot asFailed(Snapshot snapshot) {
    List<Sample> results = results(snapshot);
    if (results.isEmpty()) {
      return snapshot;
    }
    Map<Query, Answer> answers = new LinkedHashMap<>(snapshot.answers());
    selectors.forEach((query, selector) -> {
      List<Sample> added = results.stream().filter(one -> selector.matches(one.labels())).toList();
      if (!added.isEmpty()) {
        answers.computeIfPresent(query, (same, answer) -> with(added, answer));
      }
    });
    return snapshot.with(answers);
  }

  /** Without a staleness marker, the result of the last probe is still there. */
  private static Answer with(List<Sample> added, Answer answer) {
    if (answer instanceof Answer.Samples found) {
      List<Sample> all = new ArrayList<>(found.samples());
      added.forEach(one -> all.removeIf(old -> target(old).equals(target(one))));
      all.addAll(added);
      return found.with(all);
    }
    return answer instanceof Answer.Failed failed && failed.trouble() == Answer.Trouble.NO_DATA
        ? Answer.of(added)
        : answer;
  }

  private List<Sample> results(Snapshot snapshot) {
    Map<Labels, Sample> timedOut = new LinkedHashMap<>();
    scrapes.forEach(up ->
        HangingExporters.timedOut(up, snapshot).forEach(one -> timedOut.put(target(one), one)));
    if (timedOut.isEmpty()) {
      return List.of();
    }
    Set<String> jobs = new HashSet<>();
    Set<List<String>> answered = new HashSet<>();
    for (Query up : scrapes) {
      HangingExporters.samples(snapshot.answer(up)).stream()
          .filter(one -> one.value() == 1)
          .forEach(one -> {
            jobs.add(one.labels().value("job"));
            answered.add(probe(one));
          });
    }
    return timedOut.values().stream()
        // If the same probe is made elsewhere, the job has several exporters, and this one is cut
        // off.
        .filter(one -> jobs.contains(one.labels().value("job")) && !answered.contains(probe(one)))
        .flatMap(one ->
            Stream.of(
                sample(one, "up", 1),
                sample(one, Conventions.PROBE_SUCCESS, 0),
                sample(one, DURATION, one.value())))
        .toList();
  }

  private static Sample sample(Sample ofTarget, String metric, double value) {
    return new Sample(ofTarget.labels().with(Labels.NAME, metric), value, ofTarget.epochMillis());
  }

  private static List<String> probe(Sample sample) {
    return Stream.of("job", "instance", "module").map(sample.labels()::value).toList();
  }
}
