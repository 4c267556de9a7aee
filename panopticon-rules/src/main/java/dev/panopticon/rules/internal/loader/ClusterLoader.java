package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.rules.internal.loader.parameter.ParameterScopes;
import dev.panopticon.rules.internal.loader.parameter.ParameterValues;
import dev.panopticon.rules.internal.loader.source.ClusterSource;
import dev.panopticon.rules.internal.loader.source.RuleFileKind;
import dev.panopticon.rules.internal.loader.source.SeenFiles;
import dev.panopticon.rules.internal.loader.source.SizeBudget;
import dev.panopticon.rules.internal.loader.source.SourceFiles;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.internal.schema.Level;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Problems;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Loads one cluster from its rule files and reports every problem in them.
 *
 * <p>Parameters can be given values: numbers, texts, lists of texts, durations, or entries of
 * another file.
 */
public final class ClusterLoader {
  private final Problems problems;
  private final Completion completion;
  private SeenFiles seen = new SeenFiles(Map.of(), Map.of());

  /** The last step of loading, which adds what depends on the data. */
  @FunctionalInterface
  public interface Completion {

    /** Returns a cluster with the settings of an empty one, and these components or a discovery. */
    Cluster complete(Cluster empty, List<Component> components, FamilyRules rules);
  }

  /** Returns a loader that reports here. */
  public ClusterLoader(Problems problems, Completion completion) {
    this.problems = problems;
    this.completion = completion;
  }

  /**
   * Loads a cluster file and the files it includes, or a component file as a cluster that has its
   * id and nothing else.
   *
   * @return the cluster, or nothing if the problems say why not
   */
  public Optional<LoadedCluster> load(Path file, Map<String, ?> given) {
    return read(
        new SourceFiles(file, problems),
        files -> files.open(file).map(keys -> StandaloneComponent.asCluster(file, keys)),
        given);
  }

  /**
   * Loads a cluster file on the class path and the files it includes.
   *
   * @param location {@code classpath:rules/cluster.yaml}
   * @return the cluster, or nothing if the problems say why not
   */
  public Optional<LoadedCluster> load(String location, Map<String, ?> given) {
    Path file = SourceFiles.resource(location);
    return read(
        SourceFiles.onClassPath(location, problems),
        files -> files.open(location).map(keys -> StandaloneComponent.asCluster(file, keys)),
        given);
  }

  /**
   * Loads the text of a cluster file or component file, which can only include shipped packs.
   *
   * @param name the name of the text in messages
   */
  public Optional<LoadedCluster> loadText(String name, String text, Map<String, ?> given) {
    return read(
        SourceFiles.ofText(problems),
        files -> files.openLimitedText(name, text).map(StandaloneComponent::asClusterHolding),
        given);
  }

  /**
   * Reports the problems of a generated cluster file that has no includes. It may have any size.
   */
  public void checkText(String name, String text) {
    var _ =
        read(
            new SourceFiles(Path.of(name), problems),
            files -> files.openText(name, text),
            Map.of());
  }

  /** Reports what is wrong with a cluster file and the files it includes. */
  public void check(Path file, Map<String, ?> given) {
    var _ = load(file, given);
  }

  /** Reports what is wrong with a component file, whatever cluster includes it. */
  public void checkComponent(Path file, Map<String, ?> given) {
    new StandaloneComponent(problems).check(file, given);
  }

  /** Returns what the last load saw of the file system. */
  public SeenFiles seen() {
    return seen;
  }

  private Optional<LoadedCluster> read(
      SourceFiles files, Function<SourceFiles, Optional<Mapping>> open, Map<String, ?> given) {
    Map<String, Object> values = ParameterValues.checked(given);
    try {
      return open.apply(files).flatMap(root -> read(root, files, values));
    } catch (Problems.Ended limitExceeded) {
      return Optional.empty();
    } finally {
      seen = files.seen();
    }
  }

  private Optional<LoadedCluster> read(Mapping root, SourceFiles files, Map<String, Object> given) {
    if (!isCluster(root)) {
      return Optional.empty();
    }
    Optional<ClusterFiles> merged = ClusterFiles.of(root, files, problems);
    if (merged.isEmpty()) {
      return Optional.empty();
    }
    new MappingReader(merged.get().keys(), problems).allowing(Level.CLUSTER);
    ClusterSource written = new Includes(merged.get(), files, problems).read();
    if (written.root().has(FleetFile.KEY)) {
      return readFleet(merged.get(), written, files, given);
    }
    if (written.root().has(FleetFile.CLUSTERS) && written.root().has("cluster")) {
      problems.add(
          Code.MISSING_KEY,
          written.root().keyPlace(FleetFile.CLUSTERS),
          "'clusters' needs the label that tells them apart; add 'fleet: cluster'");
    }
    return readCluster(written, given, files.budget(), problems);
  }

  /** Returns the shared rules of a fleet, or those of the cluster that the caller selects. */
  private Optional<LoadedCluster> readFleet(
      ClusterFiles merged, ClusterSource written, SourceFiles files, Map<String, Object> given) {
    Map<String, Object> values = new LinkedHashMap<>(given);
    Object selected = values.remove(FleetFile.PARAMETER);
    Scalar label = new MappingReader(written.root(), problems).scalar(FleetFile.KEY).orElse(null);
    if (label != null && !LabelNames.isValid(label)) {
      problems.add(
          Code.NAME,
          label.place(),
          "'fleet' must be the name of a label, such as 'cluster', was '%s'"
              .formatted(label.text()));
    }
    LoadedCluster shared = readCluster(written, values, files.budget(), problems).orElse(null);
    if (shared == null || label == null) {
      return Optional.empty();
    }
    FleetFile fleet =
        new FleetFile(
            label,
            shared.where(),
            written,
            (one, own) -> readCluster(one, values, new SizeBudget(own), own));
    fleet.readClusters(merged, files, problems);
    if (problems.hasErrors()) {
      return Optional.empty();
    }
    return selected == null
        ? Optional.of(shared.with(shared.cluster(), Optional.of(fleet)))
        : select(fleet, selected);
  }

  /** A rule test gives its parameters as entries of its file. */
  private Optional<LoadedCluster> select(FleetFile fleet, Object selected) {
    if (selected instanceof Node.Entry entry) {
      return new MappingReader(
              Mapping.empty(entry.key().place()).with(entry.key(), entry.value()), problems)
          .scalar(entry.name())
          .flatMap(name -> fleet.cluster(name.text().strip(), problems));
    }
    return fleet.cluster(selected.toString(), problems);
  }

  private Optional<LoadedCluster> readCluster(
      ClusterSource written, Map<String, Object> given, SizeBudget budget, Problems problems) {
    MemberChanges changes = new MemberChanges(written, problems);
    ClusterSource overridden = Overrides.apply(changes.rest(), problems).withRoot(written.root());
    ClusterSource adapted = Dependencies.withDefaultRoles(overridden);
    ParameterScopes parameters = ParameterScopes.resolve(adapted, given, problems);
    return new ClusterReader(adapted, changes, parameters, budget, problems).read(completion);
  }

  /** Returns whether a file can be read as a cluster; a mistyped key does not prevent that. */
  private boolean isCluster(Mapping root) {
    RuleFileKind kind = RuleFileKind.ofKeys(root.keys());
    if (kind == RuleFileKind.TESTS) {
      problems.add(
          Code.MISSING_KEY,
          root.keyPlace(kind.id()),
          "not a cluster file: this is a test file; run it with 'panopticon test', or load the cluster file in its 'rules'");
      return false;
    }
    new MappingReader(root, problems).allowing(Level.CLUSTER).requireFormat();
    return true;
  }
}
