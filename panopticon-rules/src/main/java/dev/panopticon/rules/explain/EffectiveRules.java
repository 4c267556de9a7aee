package dev.panopticon.rules.explain;

import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.rules.internal.discovery.Discoveries;
import dev.panopticon.rules.internal.loader.LoadedCluster;
import dev.panopticon.rules.lint.ExactBands;
import dev.panopticon.rules.lint.Lint;
import dev.panopticon.rules.problem.Problems;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The rules of a cluster as they apply once includes, overrides and parameters have been resolved.
 * Each setting records where its value came from. Instances are immutable; {@link
 * dev.panopticon.rules.RuleFiles#explain} creates them.
 *
 * @param cluster the id of the cluster
 * @param settings the top-level settings of the cluster. The last one has the key {@code
 *     components} and contains the settings of all components.
 */
public record EffectiveRules(String cluster, List<Setting> settings) {
  static final String COMPONENTS = "components";
  static final String CHECKS = "checks";
  static final String PARAMETERS = "parameters";

  /**
   * Creates a listing of a cluster's rules, in which includes, overrides and parameters are already
   * resolved. The list of settings is copied.
   */
  public EffectiveRules {
    Objects.requireNonNull(cluster, "cluster");
    settings = List.copyOf(settings);
  }

  /**
   * Loads a cluster file and returns its rules, with includes, overrides and parameters resolved.
   * The result is empty if the files contain errors. Applications should call {@link
   * dev.panopticon.rules.RuleFiles#explain} instead.
   *
   * @param parameters values for the parameters of the rule files, as described at {@link
   *     dev.panopticon.rules.RuleFiles#load(Path, Map)}
   * @param problems the collection to which errors are added
   */
  public static Optional<EffectiveRules> of(
      Path clusterFile, Map<String, ?> parameters, Problems problems) {
    Map<String, ExactBands> bands = Lint.bands(clusterFile, parameters, new Problems());
    return Discoveries.loader(problems)
        .load(clusterFile, parameters)
        .map(loaded ->
            new EffectiveRules(loaded.cluster().id(), new ClusterSettings(loaded, bands).all()));
  }

  /**
   * Returns the rules of a cluster file, including the members of families found in a source.
   *
   * <p><b>Internal:</b> public only for the other packages of Panopticon. Use {@code
   * RuleFiles.explain}.
   *
   * @hidden
   */
  public static Optional<EffectiveRules> of(
      Path clusterFile, Map<String, ?> parameters, SampleSource source, Problems problems) {
    return Discoveries.loader(problems)
        .load(clusterFile, parameters)
        .map(loaded -> of(loaded, source));
  }

  /**
   * Explains rules that have been loaded, with the members that a source has.
   *
   * @hidden
   */
  @SuppressWarnings("exports")
  public static EffectiveRules of(LoadedCluster loaded, SampleSource source) {
    Map<String, ExactBands> bands = Lint.bands(loaded, new Problems());
    return new EffectiveRules(loaded.cluster().id(), DiscoveredSettings.of(loaded, bands, source));
  }

  /**
   * Returns the paths of all components and checks, in the order of the files. A path has the form
   * {@code component} or {@code component/check}.
   */
  public List<String> paths() {
    List<String> paths = new ArrayList<>();
    for (Setting component : parts(settings, COMPONENTS)) {
      paths.add(component.key());
      for (Setting check : parts(component.parts(), CHECKS)) {
        paths.add(component.key() + "/" + check.key());
      }
    }
    return paths;
  }

  private static List<Setting> parts(List<Setting> settings, String key) {
    return settings.stream()
        .filter(setting -> setting.key().equals(key))
        .flatMap(setting -> setting.parts().stream())
        .toList();
  }

  /**
   * Returns a copy that contains only the given components and checks. A selected check stays
   * nested in its component, and the parameters of that component are kept.
   *
   * @param paths the components and checks to keep, in the form that {@link #paths()} returns
   */
  public EffectiveRules only(Collection<String> paths) {
    List<Setting> left = new ArrayList<>();
    for (Setting component : parts(settings, COMPONENTS)) {
      List<Setting> checks =
          parts(component.parts(), CHECKS).stream()
              .filter(check -> paths.contains(component.key() + "/" + check.key()))
              .toList();
      if (paths.contains(component.key())) {
        left.add(component);
      } else if (!checks.isEmpty()) {
        left.add(narrowed(component, checks));
      }
    }
    return new EffectiveRules(cluster, List.of(settings.get(0), Setting.group(COMPONENTS, left)));
  }

  private static Setting narrowed(Setting component, List<Setting> checks) {
    List<Setting> parts = new ArrayList<>();
    component.parts().stream()
        .filter(setting -> setting.key().equals(PARAMETERS))
        .forEach(parts::add);
    parts.add(Setting.group(CHECKS, checks));
    return component.withParts(parts);
  }

  /**
   * Formats the rules like a rule file, with the origin of each value in a comment at the end of
   * its line. Control characters and invisible formatting characters are escaped as <code>
   * &#92;uXXXX</code>.
   */
  public String text() {
    return SettingText.print(settings);
  }
}
