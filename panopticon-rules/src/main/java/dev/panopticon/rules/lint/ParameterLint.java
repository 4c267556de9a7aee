package dev.panopticon.rules.lint;

import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.suppress.Findings;
import dev.panopticon.rules.internal.suppress.SuppressionScope;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.lint.Lint.LintedCluster;
import dev.panopticon.rules.problem.Code;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds unused parameters, and defaults that compute a majority by hand. */
final class ParameterLint {
  private final LintedCluster cluster;
  private final Findings findings;

  ParameterLint(LintedCluster cluster, Findings findings) {
    this.cluster = cluster;
    this.findings = findings;
  }

  void inspect() {
    ParameterReferences inCluster = new ParameterReferences().addAll(cluster.loaded().root());
    Set<String> declared = new LinkedHashSet<>();
    for (LoadedComponent component : cluster.components()) {
      ParameterReferences used =
          new ParameterReferences().addAll(component.written()).addAll(component.source().map());
      component.source().bases().forEach(base -> used.addAll(base.keys()));
      for (Entry given : component.source().with().values()) {
        boolean isInCluster =
            given.key().place().source().equals(component.source().place().source());
        (isInCluster ? inCluster : used).addWords(given.value());
      }
      Optional<Mapping> parameters = parameters(component.source().map());
      if ((cluster.isOfFamily(component) && component.source().bases().size() > 1)
          || mayHaveNoInstance(component)) {
        // Only the first `each` of the extended files is kept, and `at-least: 0` replaces their
        // `voters`. What is dropped may have used parameters.
        parameters.ifPresent(map -> used.addNames(declaredElsewhere(map, component)));
      }
      parameters.ifPresent(map -> inspect(map, used, cluster.spot(component)));
      parameters.ifPresent(map -> declared.addAll(map.entries().keySet()));
    }
    parameters(cluster.loaded().root())
        .ifPresent(map -> inspect(map, inCluster.addNames(declared), cluster.spot()));
  }

  private static boolean mayHaveNoInstance(LoadedComponent component) {
    return component.component().checks().stream()
        .anyMatch(check -> check.isUp() && check.voters().expected() == 0);
  }

  private static Set<String> declaredElsewhere(Mapping parameters, LoadedComponent component) {
    return parameters.entries().values().stream()
        .map(Entry::key)
        .filter(key -> !key.place().source().equals(component.source().place().source()))
        .map(Scalar::text)
        .collect(Collectors.toSet());
  }

  private static Optional<Mapping> parameters(Mapping map) {
    return map.get("parameters").filter(Mapping.class::isInstance).map(Mapping.class::cast);
  }

  private void inspect(Mapping parameters, ParameterReferences used, SuppressionScope spot) {
    for (Entry entry : parameters.entries().values()) {
      String name = entry.key().text();
      if (!used.contains(name)) {
        findings.add(
            Code.UNUSED_PARAMETER,
            spot,
            entry.key().place(),
            "the parameter '%s' is not used; remove it, or use it in place of its value"
                .formatted(name));
      }
      ParameterReferences.value(entry)
          .filter(Scalar.class::isInstance)
          .ifPresent(
              value -> ExpressionLint.quorum((Scalar) value, cluster.terms(), spot, findings));
    }
  }
}
