package dev.panopticon.rules.lint;

import dev.panopticon.rules.internal.inventory.DockerQuestions;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.parameter.ParameterValues;
import dev.panopticon.rules.internal.loader.source.ExtendedFile;
import dev.panopticon.rules.internal.loader.source.ShippedPacks;
import dev.panopticon.rules.internal.suppress.Findings;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.lint.Lint.LintedCluster;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Notes;
import dev.panopticon.rules.problem.Place;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds unused parameters, and defaults that compute a majority by hand. */
record ParameterLint(LintedCluster cluster) {

  void inspect() {
    ParameterReferences inCluster = new ParameterReferences().addAll(cluster.loaded().root());
    Set<String> declared = new LinkedHashSet<>();
    for (LoadedComponent component : cluster.components()) {
      ParameterReferences used =
          inCluster.another().addAll(component.written()).addAll(component.source().map());
      for (ExtendedFile base : component.source().bases()) {
        used.addAll(base.keys());
        base.passed().values().values().forEach(passed -> used.addWords(passed.value()));
      }
      for (Entry given : component.source().with().values()) {
        boolean isInCluster =
            component.parameters().clusterFiles().contains(given.key().place().source());
        (isInCluster ? inCluster : used).addWords(given.value());
      }
      used.addNames(Set.of(DockerQuestions.ENDED)); // Discovery reads it.
      Mapping parameters = component.source().map().section("parameters");
      if ((cluster.isOfFamily(component) && component.source().bases().size() > 1)
          || mayHaveNoInstance(component)) {
        // Only the first `each` of the extended files is kept, and `at-least: 0` replaces their
        // `voters`. What is dropped may have used parameters.
        used.addNames(declaredElsewhere(parameters, component));
      }
      inspect(parameters, component.parameters().places(), used, cluster.findings(component));
      declared.addAll(parameters.keys());
    }
    shadowed(inCluster);
    inspect(
        cluster.loaded().root().section("parameters"),
        Map.of(),
        inCluster.addNames(declared),
        cluster.findings());
  }

  /** Reports values for the whole cluster that every component replaces with its own. */
  private void shadowed(ParameterReferences inCluster) {
    for (Entry entry : cluster.loaded().root().section("parameters")) {
      String name = entry.name();
      List<LoadedComponent> users =
          cluster.components().stream()
              .filter(one -> one.parameters().declared().containsKey(name))
              .toList();
      List<Entry> own =
          users.stream().flatMap(one -> Stream.ofNullable(one.source().with().get(name))).toList();
      if (!users.isEmpty() && own.size() == users.size() && !inCluster.contains(name)) {
        cluster
            .findings()
            .add(
                Code.UNUSED_PARAMETER,
                entry.key().place(),
                "this value of '%s' reaches no component, because 'with' takes precedence; set it in only one of the two places"
                    .formatted(name),
                Notes.related(own.get(0).key().place(), "'with' sets it here"));
      }
    }
  }

  private static boolean mayHaveNoInstance(LoadedComponent component) {
    return component.component().checks().stream()
        .anyMatch(check -> check.isUp() && check.voters().expected() == 0);
  }

  private static Set<String> declaredElsewhere(Mapping parameters, LoadedComponent component) {
    return parameters.stream()
        .map(Entry::key)
        .filter(key -> !key.place().source().equals(component.source().place().source()))
        .map(Scalar::text)
        .collect(Collectors.toSet());
  }

  /**
   * An override may leave a parameter of a shipped pack unused, unless the user has set it for this
   * component.
   */
  private void reportUnused(Entry parameter, Place value, Findings findings) {
    Place declared = parameter.key().place();
    boolean isOfPack = ShippedPacks.contain(declared);
    boolean isForAll =
        cluster
            .loaded()
            .root()
            .section("parameters")
            .get(parameter.name())
            .flatMap(ParameterValues::declaredValue)
            .filter(shared -> shared.place().equals(value))
            .isPresent();
    (isOfPack && (isForAll || ShippedPacks.contain(value)) ? findings.muted() : findings)
        .add(
            Code.UNUSED_PARAMETER,
            isOfPack ? value : declared,
            "the parameter '%s' is not used; remove it, or use it in place of its value"
                .formatted(parameter.name()),
            isOfPack ? Notes.related(declared, "the pack declares it here") : Notes.none());
  }

  private void inspect(
      Mapping parameters, Map<String, Place> values, ParameterReferences used, Findings findings) {
    for (Entry entry : parameters) {
      String name = entry.name();
      if (!used.contains(name)) {
        reportUnused(entry, values.getOrDefault(name, entry.key().place()), findings);
      }
      ParameterValues.declaredValue(entry.value())
          .filter(Scalar.class::isInstance)
          .ifPresent(value -> ExpressionLint.quorum((Scalar) value, cluster.terms(), findings));
    }
  }
}
