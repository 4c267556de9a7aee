package dev.panopticon.rules.internal.loader;

import dev.panopticon.rules.internal.expression.ExpressionCompiler;
import dev.panopticon.rules.internal.loader.LoadedCluster.WrittenQuery;
import dev.panopticon.rules.internal.loader.parameter.ParameterScope;
import dev.panopticon.rules.internal.loader.source.SizeBudget;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Notes;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Problems;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The shared state of the readers of one component or cluster.
 *
 * @param problems collects the problems
 * @param compiler compiles expressions
 * @param scope the parameters that texts may name
 * @param budget limits what parameters add to queries
 * @param written collects the queries that {@code where} limits, by their text with its matchers
 * @param hostLabel the label that names the host of a sample
 * @param hasUnknownVoters whether a check need not say its voters: that their number is missing is
 *     reported already, or only a cluster can tell it
 */
record Context(
    Problems problems,
    ExpressionCompiler compiler,
    ParameterScope scope,
    SizeBudget budget,
    Map<String, WrittenQuery> written,
    String hostLabel,
    boolean hasUnknownVoters) {
  Context(Problems problems, ParameterScope scope, SizeBudget budget) {
    this(
        problems,
        new ExpressionCompiler(problems),
        scope,
        budget,
        new HashMap<>(),
        HostGroupings.INSTANCE,
        /* hasUnknownVoters= */ false);
  }

  /** Returns this context with other parameters. */
  Context of(ParameterScope component) {
    return new Context(problems, compiler, component, budget, written, hostLabel, hasUnknownVoters);
  }

  /** Returns this context for checks that need not say their voters. */
  Context withUnknownVoters() {
    return new Context(
        problems, compiler, scope, budget, written, hostLabel, /* hasUnknownVoters= */ true);
  }

  /** Returns this context for a cluster with another host label. */
  Context withHostLabel(String label) {
    return new Context(problems, compiler, scope, budget, written, label, hasUnknownVoters);
  }

  /**
   * Returns whether a place is in a component file, which may have been written for any cluster.
   */
  boolean isInPack(Place place) {
    return place.source().isFile() && !scope.clusterFiles().contains(place.source());
  }

  /** Returns the place where a parameter gets its value, if known. */
  Optional<Place> valuePlace(String parameter) {
    return Optional.ofNullable(scope.places().get(parameter));
  }

  /** Returns the parameters that are in scope for a scalar. */
  Map<String, Object> parameters(Scalar text) {
    return scope.at(text.place());
  }

  /** Returns the parameters that are in scope at a place. */
  Map<String, Object> parameters(Place place) {
    return scope.at(place);
  }

  /** Evaluates an expression of parameters, and reports its errors. */
  Optional<Double> constant(Scalar text) {
    return compiler.constant(text, parameters(text));
  }

  MappingReader reader(Mapping map) {
    return new MappingReader(map, problems);
  }

  void report(Code code, Place place, String message) {
    problems.add(code, place, message);
  }

  void report(Code code, Place place, String message, Notes notes) {
    problems.add(code, place, message, notes);
  }
}
