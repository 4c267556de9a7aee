package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.internal.traffic.FailureGuard;
import dev.panopticon.core.internal.traffic.RatedRequests;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.rules.internal.expression.ExpressionCompiler;
import dev.panopticon.rules.internal.expression.ExpressionNode;
import dev.panopticon.rules.internal.expression.ExpressionNode.Extent;
import dev.panopticon.rules.internal.expression.ExpressionNode.Label;
import dev.panopticon.rules.internal.loader.parameter.ParameterScope;
import dev.panopticon.rules.internal.loader.parameter.ParameterValues;
import dev.panopticon.rules.internal.loader.source.ClusterSource.ComponentSource;
import dev.panopticon.rules.internal.loader.source.ShippedPacks;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Problems;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A loaded cluster with the keys of its files.
 *
 * @param cluster the cluster
 * @param root the cluster file
 * @param parameters the parameters that it declares
 * @param components the enabled components, in their order. Before discovery, these include the
 *     templates of families, and the members that the files change
 * @param sources the keys of all components, also of disabled ones, in their order
 * @param written the queries that {@code where} limits, by their text with its matchers
 * @param where the matchers of the cluster's own {@code where}
 * @param fleet the clusters of a file with the key {@code fleet}; the other values are then the
 *     rules that they share
 */
public record LoadedCluster(
    Cluster cluster,
    Mapping root,
    ParameterScope parameters,
    List<LoadedComponent> components,
    Collection<ComponentSource> sources,
    Map<String, WrittenQuery> written,
    List<LabelMatcher> where,
    Optional<FleetFile> fleet) {

  /** Creates the rules of a single cluster. */
  public LoadedCluster(
      Cluster cluster,
      Mapping root,
      ParameterScope parameters,
      List<LoadedComponent> components,
      Collection<ComponentSource> sources,
      Map<String, WrittenQuery> written,
      List<LabelMatcher> where) {
    this(cluster, root, parameters, components, sources, written, where, Optional.empty());
  }

  /** Copies the components. */
  public LoadedCluster {
    components = List.copyOf(components);
    sources = List.copyOf(sources);
    written = Map.copyOf(written);
    where = List.copyOf(where);
  }

  LoadedCluster with(Cluster other, Optional<FleetFile> clusters) {
    return new LoadedCluster(
        other, root, parameters, components, sources, written, where, clusters);
  }

  /**
   * A query before it is limited by {@code where}.
   *
   * @param source gives its text. The members of a large site would need much memory to keep it
   * @param where the matchers that are added to it
   */
  public record WrittenQuery(Supplier<String> source, List<LabelMatcher> where) {
    /** Copies the matchers. */
    public WrittenQuery {
      where = List.copyOf(where);
    }

    /** Takes a finished text, which is the same in all clusters of a fleet. */
    public WrittenQuery(String text, List<LabelMatcher> where) {
      this(text.intern()::toString, where);
    }

    /** Returns its text, with the values of its parameters. */
    public String text() {
      return source.get();
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof WrittenQuery that
          && text().equals(that.text())
          && where.equals(that.where);
    }

    @Override
    public int hashCode() {
      return text().hashCode();
    }

    @Override
    public String toString() {
      return text() + " where " + where;
    }

    /** Returns whether a sample may belong to its answer: an aggregation drops labels. */
    public boolean mayHave(Labels series) {
      return where.stream()
          .allMatch(matcher ->
              series.value(matcher.label()).isEmpty()
                  || matcher.allows(series.value(matcher.label())));
    }
  }

  /**
   * A loaded component with the keys of its file.
   *
   * @param component the component
   * @param source its keys, overrides applied, and how it is included
   * @param parameters the parameters that it declares
   * @param checks the enabled checks, in their order
   */
  public record LoadedComponent(
      Component component,
      ComponentSource source,
      ParameterScope parameters,
      List<LoadedCheck> checks) {
    /** Copies the checks. */
    public LoadedComponent {
      checks = List.copyOf(checks);
    }

    /** Returns this component with other parameters, from which nothing was read yet. */
    public LoadedComponent with(ParameterScope others) {
      return new LoadedComponent(component, source, others, checks);
    }

    /** Returns the same keys with another component. */
    public LoadedComponent with(Component other) {
      return new LoadedComponent(other, source, parameters, checks);
    }

    /**
     * Returns where a parameter gets its value. A default that only names another parameter is
     * changed where that one is set.
     */
    public Optional<Place> origin(Scalar parameter) {
      String name = parameter.text().strip();
      Map<String, Place> places = parameters.places();
      return source
          .map()
          .section("parameters")
          .get(name)
          .flatMap(ParameterValues::declaredValue)
          .filter(value -> value.place().equals(places.get(name)))
          .flatMap(value -> value instanceof Scalar other ? origin(other) : Optional.empty())
          .or(() -> Optional.ofNullable(places.get(name)));
    }

    /** Returns its keys as its own file has them. */
    public Mapping written() {
      return source.written();
    }
  }

  /**
   * A loaded check with its keys.
   *
   * @param check the check
   * @param id its id, with its place
   * @param map its keys, overrides applied, with those that it inherits
   */
  public record LoadedCheck(Check check, Scalar id, Mapping map) {
    public static final List<String> EXPRESSIONS =
        List.of("value", "valid", "healthy", "warning", "expect", "idle", "undercount");

    /** Returns whether a shipped pack has written all its queries. */
    public boolean isShipped() {
      // A counter from a parameter appears in the user's file, but its key is still in the pack.
      return isRequestCheck()
          ? Stream.of("requests", "durations", "steady", "targets", "retried", "unless")
              .filter(map::has)
              .map(map::keyPlace)
              .allMatch(ShippedPacks::contain)
          : QueryLocation.of(this).stream().allMatch(query -> ShippedPacks.contain(query.place()));
    }

    /** Returns whether it is written as a counter and limits. */
    public boolean isRequestCheck() {
      return RequestReader.isRequestCheck(map);
    }

    /**
     * Returns the key of today's pack, such as {@code requests}, that a key of this check stands in
     * for, if an override has brought that back from an earlier release.
     */
    public Optional<String> restoredFor(String key) {
      return Optional.ofNullable(map.entries().get(key))
          .flatMap(entry -> ReleasedChecks.replaced(id, entry));
    }

    /** Returns the other forms that its pack has had for it in earlier releases. */
    public List<Mapping> releasedForms() {
      return ReleasedChecks.releasedForms(id);
    }

    /** Returns what it counts as failed, if it is a check on failed requests. */
    public Optional<FailureGuard> guard() {
      return check.requests().flatMap(RatedRequests::guard);
    }

    /** Returns the labels of samples that its expressions read, by where each name stands. */
    public Map<Place, String> readLabels() {
      Map<Place, String> labels = new LinkedHashMap<>();
      for (String key : EXPRESSIONS) {
        if (map.get(key).orElse(null) instanceof Scalar text && text.text().contains("labels")) {
          new ExpressionCompiler(new Problems())
              .term(text).stream()
                  .flatMap(ExpressionNode::all)
                  .filter(Label.class::isInstance)
                  .map(Label.class::cast)
                  .forEach(label -> labels.put(place(label, text), label.name()));
        }
      }
      return labels;
    }

    private static Place place(Label label, Scalar text) {
      Extent extent = label.extent();
      String written = text.text().substring(extent.offset(), extent.offset() + extent.length());
      int begin = written.lastIndexOf(label.name());
      return begin < 0
          ? text.place(extent.offset(), extent.length())
          : text.place(extent.offset() + begin, label.name().length());
    }
  }
}
