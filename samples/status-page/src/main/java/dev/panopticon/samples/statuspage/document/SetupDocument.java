package dev.panopticon.samples.statuspage.document;

import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Problem;
import dev.panopticon.samples.statuspage.json.JsonObject;
import dev.panopticon.samples.statuspage.live.LiveCluster;
import dev.panopticon.samples.statuspage.live.RuleState;
import dev.panopticon.samples.statuspage.summary.Summary;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The state of the source and of the rule files as JSON, for those who repair them. */
final class SetupDocument {
  private static final int MAX_PROBLEMS = 20;

  private SetupDocument() {}

  /** Returns the source; if it has no data, with the jobs that it lacks and those that it has. */
  static JsonObject source(LiveCluster live, Summary summary) {
    Map<String, Set<String>> missing = new LinkedHashMap<>();
    Map<String, List<Sample>> present = new TreeMap<>();
    if (summary.state() == Summary.State.NO_DATA) {
      live.targets()
          .forEach(up ->
              present.computeIfAbsent(up.labels().value("job"), job -> new ArrayList<>()).add(up));
      for (Component component : summary.status().cluster().components()) {
        jobs(component)
            .filter(job -> !present.containsKey(job))
            .forEach(job ->
                missing.computeIfAbsent(job, none -> new LinkedHashSet<>()).add(component.id()));
      }
    }
    return JsonObject.of("name", live.plan().sourceName())
        .with("address", live.plan().polled().server().map(Links::server).orElse(""))
        .with("error", summary.sourceError())
        .with(
            "missing",
            missing.entrySet().stream()
                .map(job -> JsonObject.of("job", job.getKey()).with("components", job.getValue()))
                .toList())
        .with(
            "others",
            present.entrySet().stream().map(job -> job(job.getKey(), job.getValue())).toList());
  }

  private static Stream<String> jobs(Component component) {
    return component.checks().stream()
        .flatMap(check -> check.queries().stream())
        .flatMap(query -> QueryFacts.of(query.text()).jobs().stream());
  }

  private static JsonObject job(String name, List<Sample> targets) {
    return JsonObject.of("job", name)
        .with("up", targets.stream().filter(up -> up.value() == 1).count())
        .with("targets", targets.size());
  }

  /** Returns the time of the rules in force, and the problems of newer ones. */
  static JsonObject rules(RuleState rules) {
    return JsonObject.of("loaded", rules.loaded())
        .with("refused", rules.problems().isEmpty() ? null : rules.changed())
        .with(
            "problems",
            rules.problems().stream().limit(MAX_PROBLEMS).map(SetupDocument::problem).toList());
  }

  private static JsonObject problem(Problem problem) {
    Place place = problem.place();
    int last = place.line() == 0 ? 0 : Math.min(place.line() + 1, place.source().lineCount());
    return JsonObject.of("file", place.source().name())
        .with("line", place.line())
        .with("column", place.column())
        .with("length", place.length())
        .with("message", problem.message())
        .with(
            "lines",
            IntStream.rangeClosed(Math.max(1, place.line() - 2), last)
                .mapToObj(
                    line -> JsonObject.of("line", line).with("text", place.source().line(line)))
                .toList());
  }
}
