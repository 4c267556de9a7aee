package dev.panopticon.rules.internal.draft.measure;

import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.rules.internal.draft.part.Count;
import dev.panopticon.rules.internal.draft.part.Draft;
import dev.panopticon.rules.internal.draft.part.MissingTargets;
import dev.panopticon.rules.internal.draft.part.Part;
import dev.panopticon.rules.internal.draft.part.Value;
import dev.panopticon.rules.internal.draft.site.RefusalException;
import dev.panopticon.rules.internal.draft.site.Site;
import dev.panopticon.rules.internal.draft.survey.ServerQueries;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Measures each {@link Count}. It takes the current number, or a larger one that lasted for an hour
 * of the last day or for 5 minutes of the last hour. Targets that are down are counted; targets
 * that appeared only briefly are not.
 */
public final class Sizes {

  // Each inner range is longer than it needs to be, because Prometheus 3 leaves out its start.
  private static final String HOURLY = "max_over_time(min_over_time((%s)[61m:10m])[1d:10m])";

  private static final String MINUTELY = "max_over_time(min_over_time((%s)[330s:1m])[1h:1m])";

  private static final int USUAL_REPLICAS = 3;
  private static final int MAX_RETIRED = 200;

  private Sizes() {}

  /** Returns a draft that has numbers in place of its counts. All are asked for at once. */
  public static Draft measure(ServerQueries server, Draft draft) throws RefusalException {
    Map<String, List<Sample>> answers =
        server.askAll(
            draft.withReplaced().stream()
                .flatMap(part -> part.counts().stream())
                .map(count -> query(count, draft.site()))
                .flatMap(Sizes::withPast)
                .toList());
    return draft.map(part -> withNumbers(part, draft.site(), answers));
  }

  /** Returns the query without the retired instances, or as many of them as fit into it. */
  private static String query(Count count, Site site) {
    List<String> retired =
        count.jobs().stream()
            .flatMap(job -> site.facts(job).retired().stream())
            .limit(MAX_RETIRED)
            .toList();
    return retired.isEmpty()
        ? count.query()
        : ParsedQuery.addMatchers(new LabelMatcher("instance", retired).negated(), count.query());
  }

  private static Stream<String> withPast(String query) {
    return Stream.of(query, HOURLY.formatted(query), MINUTELY.formatted(query));
  }

  private static Part withNumbers(Part part, Site site, Map<String, List<Sample>> answers) {
    Part measured = part.withCounts(List.of());
    for (Count count : part.counts()) {
      int number =
          Math.max(
              1,
              withPast(query(count, site))
                  .flatMap(query -> answers.getOrDefault(query, List.of()).stream())
                  .mapToInt(sample -> (int) sample.value())
                  .max()
                  .orElse(site.targets(count.jobs()).size()));
      MissingTargets targets = new MissingTargets(site.inventory());
      // Several probes may share one target, so their number alone shows no loss.
      String missing =
          part.kind() == Kind.PROBE && site.inventory().vanished(count.jobs()).isEmpty()
              ? targets.down(count.jobs())
              : targets.remark(count.jobs(), number);
      String name = count.parameter();
      measured =
          switch (count.use()) {
            case SIZE -> measured.withSize(part.size().withNumber(number, missing));
            case INSTANCES -> measured.withParameter(name, Value.of(number).because(missing));
            case COPIES -> measured.withParameter(name, copies(part, name, number));
            case OTHER -> measured.withParameter(name, Value.of(number));
          };
    }
    return measured;
  }

  private static Value copies(Part part, String parameter, int instances) {
    String what = part.parameter(one -> one.name().equals(parameter)).orElseThrow().description();
    return Value.of(Math.min(instances, USUAL_REPLICAS)).because("a guess: " + what);
  }
}
