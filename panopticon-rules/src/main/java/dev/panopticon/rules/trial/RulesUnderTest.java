package dev.panopticon.rules.trial;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.rules.internal.discovery.Discoveries;
import dev.panopticon.rules.internal.loader.LoadedCluster;
import dev.panopticon.rules.internal.loader.LoadedCluster.WrittenQuery;
import dev.panopticon.rules.internal.loader.source.RootedPath;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.internal.yaml.Node.Sequence;
import dev.panopticon.rules.problem.Problems;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/** Loads the rule file that tests are for, once for each choice of parameters. */
final class RulesUnderTest {
  private final Path file;
  private final Map<String, String> mutatedParameters;
  private final AtomicBoolean isReported = new AtomicBoolean();
  private final Shared shared;

  /** The samples in which the members of families are discovered. */
  private final Optional<SampleSource> members;

  private final Map<Map<String, String>, LoadedCluster> clusters = new ConcurrentHashMap<>();

  /**
   * What the tests of one rule file have in common.
   *
   * @param loaded the rules before discovery, by their parameters
   * @param discovered the rules after discovery, by their parameters and what was found
   */
  private record Shared(
      Map<Map<String, String>, LoadedCluster> loaded,
      Map<List<Object>, LoadedCluster> discovered,
      Map<String, WrittenQuery> written) {
    Shared() {
      this(new ConcurrentHashMap<>(), new ConcurrentHashMap<>(), new ConcurrentHashMap<>());
    }
  }

  private RulesUnderTest(
      Path file,
      Map<String, String> mutatedParameters,
      Shared shared,
      Optional<SampleSource> members) {
    this.shared = shared;
    this.members = members;
    this.file = file;
    this.mutatedParameters = Map.copyOf(mutatedParameters);
  }

  static RulesUnderTest of(Path file) {
    return new RulesUnderTest(file, Map.of(), new Shared(), Optional.empty());
  }

  /** Returns the same rules with another value for a parameter that no test gives. */
  RulesUnderTest withParameter(String name, String value) {
    return new RulesUnderTest(file, Map.of(name, value), new Shared(), members);
  }

  /** Returns the same rules with the members of families that a source has. */
  RulesUnderTest discoveredIn(SampleSource source) {
    return new RulesUnderTest(file, mutatedParameters, shared, Optional.of(source));
  }

  /** Returns whether the errors of these rules are reported for the first time. */
  boolean markReported() {
    return isReported.compareAndSet(false, true);
  }

  Optional<SampleSource> members() {
    return members;
  }

  Path file() {
    return RootedPath.of(file).path();
  }

  /** Returns the cluster with a test's parameters, or nothing where the problems say why not. */
  Optional<Cluster> load(Map<String, Entry> parameters, Problems problems) {
    return loaded(parameters, problems).map(LoadedCluster::cluster);
  }

  /** Returns the same cluster with the keys of its files. */
  Optional<LoadedCluster> loaded(Map<String, Entry> parameters, Problems problems) {
    Map<String, String> key = key(parameters);
    LoadedCluster before = clusters.get(key);
    if (before != null) {
      return Optional.of(before);
    }
    Map<String, Object> given = new LinkedHashMap<>(mutatedParameters);
    given.putAll(parameters);
    Optional<LoadedCluster> loaded =
        Optional.ofNullable(shared.loaded().get(key))
            .or(() -> Discoveries.loader(problems).load(file, given))
            .map(cluster -> shared.loaded().computeIfAbsent(key, first -> remember(cluster)))
            .map(cluster -> discover(cluster, key));
    loaded.ifPresent(cluster -> clusters.put(key, cluster));
    return loaded;
  }

  /** Returns a new record of the changes of packs for a test whose rules have been loaded. */
  PackChanges packChanges(Map<String, Entry> parameters) {
    Map<String, String> key = key(parameters);
    return new PackChanges(
        Objects.requireNonNull(shared.loaded().get(key)),
        Objects.requireNonNull(clusters.get(key)));
  }

  private static Map<String, String> key(Map<String, Entry> parameters) {
    Map<String, String> key = new TreeMap<>();
    parameters.forEach((name, entry) -> key.put(name, text(entry.value())));
    return key;
  }

  private LoadedCluster remember(LoadedCluster cluster) {
    shared.written().putAll(cluster.written());
    return cluster;
  }

  /** Tests that find the same members get the same cluster, so that they share their mutants. */
  private LoadedCluster discover(LoadedCluster rules, Map<String, String> key) {
    if (members.isEmpty() || rules.cluster().discovery().isEmpty()) {
      return rules;
    }
    LoadedCluster found = Discoveries.discover(rules, members.get());
    List<Object> findings = new ArrayList<>(List.of(key, found.cluster().queries()));
    findings.add(found.cluster().discovery().orElseThrow().problems());
    found
        .cluster()
        .components()
        .forEach(one -> findings.add(List.of(one.id(), one.labels(), one.dependencies())));
    return shared.discovered().computeIfAbsent(findings, first -> remember(found));
  }

  /** Returns the queries that {@code where} limits, by their text with its matchers. */
  Map<String, WrittenQuery> written() {
    return shared.written();
  }

  private static String text(Node value) {
    if (value instanceof Sequence list) {
      return list.items().stream().map(RulesUnderTest::text).toList().toString();
    }
    return value instanceof Scalar scalar ? scalar.text().strip() : value.shape();
  }
}
