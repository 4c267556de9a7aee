package dev.panopticon.rules.live;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.loader.LoadedCluster;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.QueryLocation;
import dev.panopticon.rules.internal.loader.source.ShippedPacks;
import dev.panopticon.rules.internal.probe.NearMisses;
import dev.panopticon.rules.internal.promql.Answers;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.problem.Place;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds the jobs that a component without targets may mean. */
record OtherJobs(LoadedCluster loaded, SampleSource source, Snapshot snapshot) {
  /** Returns whether a check of {@code up} finds none of the targets that it expects. */
  boolean lacksTargets(LoadedComponent component) {
    return component.component().checks().stream()
        .filter(one -> one.isUp() && one.voters().expected() > 0)
        .anyMatch(up -> up.queries().stream().map(snapshot::answer).allMatch(Answers::isEmpty));
  }

  /**
   * Returns the series that a component may mean: not the targets of another in place of its own.
   */
  List<Labels> candidates(LoadedComponent component, List<Labels> series) {
    if (!lacksTargets(component)) {
      return series;
    }
    Map<String, List<Labels>> rated =
        loaded.cluster().components().stream()
            .filter(other -> !other.id().equals(component.component().id()))
            .flatMap(other -> other.checks().stream())
            .filter(Check::isUp)
            .flatMap(up -> Answers.samples(snapshot, up.queries()))
            .map(target -> target.labels().without(List.of(Labels.NAME)))
            .collect(Collectors.groupingBy(target -> target.value("job")));
    return series.stream()
        .filter(one -> !isOf(one, rated.getOrDefault(one.value("job"), List.of())))
        .toList();
  }

  /** Returns whether a series agrees with one of the targets in all labels that both have. */
  private static boolean isOf(Labels series, List<Labels> targets) {
    return targets.stream()
        .anyMatch(target ->
            target.asMap().keySet().stream()
                .filter(series.asMap()::containsKey)
                .allMatch(label -> series.value(label).equals(target.value(label))));
  }

  /**
   * A warning about a component's job.
   *
   * @param place where the parameter is set, or the component if the job is its default
   */
  record WrongJob(Place place, String message) {}

  /** Returns one warning for all queries of a component, if they only ask for the wrong job. */
  Optional<WrongJob> wrongJob(LoadedComponent component) {
    List<QueryLocation> queries =
        component.checks().stream().flatMap(check -> QueryLocation.of(check).stream()).toList();
    List<String> wanted =
        queries.stream()
            .map(q -> q.wanted().get("job"))
            .filter(Objects::nonNull)
            .distinct()
            .toList();
    if (wanted.size() != 1
        || !queries.stream().allMatch(this::isEmpty)
        || !(component.written().get("parameters").orElse(null) instanceof Mapping parameters)) {
      return Optional.empty();
    }
    for (Entry parameter : parameters) {
      List<Labels> series = parameter.value() instanceof Mapping keys ? foundBy(keys) : List.of();
      List<String> all = NearMisses.values("job", series);
      if (!all.isEmpty() && !all.contains(wanted.get(0))) {
        String advice =
            advice(parameter.name(), NearMisses.values("job", candidates(component, series)));
        Place place =
            component
                .origin(parameter.key())
                .filter(origin -> !ShippedPacks.contain(origin))
                .orElse(component.source().place());
        String message =
            "'%s' has no samples in the job \"%s\"; %s"
                .formatted(component.component().id(), wanted.get(0), advice);
        return Optional.of(new WrongJob(place, message));
      }
    }
    return Optional.empty();
  }

  private static String advice(String parameter, List<String> jobs) {
    if (jobs.isEmpty()) {
      return "other components rate all jobs with its metrics, so remove it if it is retired, or correct `%s`"
          .formatted(parameter);
    }
    String more = jobs.size() == 1 ? "" : ", or another of %d such jobs".formatted(jobs.size());
    return "%1$s has its metrics: set the parameter `%2$s: %1$s`%3$s"
        .formatted(OtherLabels.shown(jobs.get(0)), parameter, more);
  }

  private boolean isEmpty(QueryLocation location) {
    return Answers.isEmpty(snapshot.answer(location.query()));
  }

  /** Returns the series of the jobs that a parameter may name; none if it is a number. */
  private List<Labels> foundBy(Mapping parameter) {
    if (!(parameter.get("found-by").orElse(null) instanceof Scalar selector)
        || !parameter.text("type").matches("text|list")) {
      return List.of();
    }
    Query query = Query.of(selector.text());
    return Answers.samples(source.fetch(List.of(query)).answer(query)).stream()
        .map(Sample::labels)
        .toList();
  }
}
