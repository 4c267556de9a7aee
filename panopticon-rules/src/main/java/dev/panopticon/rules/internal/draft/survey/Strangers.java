package dev.panopticon.rules.internal.draft.survey;

import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.rules.internal.inventory.Target;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Finds the programs that share a job with a system. The exporter of a dead system lacks the metric
 * by which its pack is found, but still has others with the same first word, such as {@code
 * redis_up}.
 */
final class Strangers {

  /** The JMX exporter has only metrics of its own while it cannot reach its system. */
  private static final String JMX = "jmx";

  private Strangers() {}

  /** Returns their jobs and instances. A query that fails proves nothing. */
  static Set<List<String>> find(
      ServerQueries server, List<Target> targets, Map<List<String>, Set<String>> systems) {
    List<String> queries = new ArrayList<>();
    for (List<Target> job :
        Target.byJob(targets.stream().filter(one -> one.isUp() && !one.isPod()).toList())) {
      Set<String> prefixes = new TreeSet<>();
      List<String> doubtful = new ArrayList<>();
      for (Target target : job) {
        Set<String> own = systems.getOrDefault(Target.key(target.labels()), Set.of());
        own.stream()
            .flatMap(selector -> QueryFacts.of(selector).selectors().stream())
            .forEach(one ->
                prefixes.add(one.name().map(name -> name.replaceFirst("[_:].*", "")).orElse(".*")));
        if (own.isEmpty()) {
          doubtful.add(target.instance());
        }
      }
      if (!prefixes.isEmpty() && !doubtful.isEmpty()) {
        prefixes.add(JMX);
        String selected =
            job.get(0).job().matchers() + "," + new LabelMatcher("instance", doubtful);
        queries.add(
            "up{%1$s} unless on (job, instance) last_over_time({__name__=~\"(%2$s)[_:].+\",%1$s}[1d])"
                .formatted(selected, String.join("|", prefixes)));
      }
    }
    return server.tryToAsk(queries).orElse(List.of()).stream()
        .map(sample -> Target.key(sample.labels()))
        .collect(Collectors.toSet());
  }
}
