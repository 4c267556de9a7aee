package dev.panopticon.rules.explain;

import dev.panopticon.core.check.About;
import dev.panopticon.rules.internal.loader.LoadedCluster;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.parameter.ParameterScope;
import dev.panopticon.rules.internal.loader.parameter.ParameterValues;
import dev.panopticon.rules.internal.loader.source.ClusterSource.ComponentSource;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.lint.ExactBands;
import dev.panopticon.rules.problem.Place;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The effective settings of a cluster and its components. */
final class ClusterSettings {
  private static final List<String> DESCRIPTIVE_KEYS =
      List.of(
          "cluster", "extends", "title", "description", "runbook", "links", "labels", "host-label");

  private final LoadedCluster loaded;
  private final Map<String, ExactBands> bands;
  private final Mapping root;
  private final Origins origins;

  ClusterSettings(LoadedCluster loaded, Map<String, ExactBands> bands) {
    this.loaded = loaded;
    this.bands = bands;
    this.root = loaded.root();
    this.origins = new Origins(loaded);
  }

  List<Setting> all() {
    List<Setting> settings = new ArrayList<>();
    About about = loaded.cluster().about();
    Map<String, String> texts =
        Map.of(
            "title", about.title(),
            "description", about.description(),
            "runbook", about.runbook(),
            "links", SettingText.map(about.links()),
            "labels", SettingText.map(loaded.cluster().labels()));
    for (String key : DESCRIPTIVE_KEYS) {
      Optional<Node> value = root.get(key);
      value.ifPresent(node ->
          settings.add(
              Setting.of(
                  key,
                  SettingText.line(texts.getOrDefault(key, SettingText.of(node))),
                  Origins.line(node.place()))));
      if (key.equals("host-label") && value.isEmpty()) {
        settings.add(Setting.of(key, loaded.cluster().hostLabel(), Origins.BUILT_IN));
      }
    }
    for (String key : List.of("together", "downgrade-unneeded")) {
      root.get(key)
          .ifPresent(node -> settings.add(Setting.of(key, text(node), Origins.line(node.place()))));
    }
    root.map(EffectiveRules.PARAMETERS)
        .ifPresent(declared ->
            settings.add(
                new ParameterSettings(origins, loaded.parameters(), Map.of())
                    .of(declared, declared)));
    settings.add(Setting.group(EffectiveRules.COMPONENTS, components()));
    return settings;
  }

  /** A parameter may stand for a duration. */
  private String text(Node node) {
    Object parameter = loaded.parameters().values().get(SettingText.of(node));
    return parameter == null
        ? SettingText.of(node)
        : SettingText.computed(SettingText.of(parameter), node);
  }

  private List<Setting> components() {
    Map<String, LoadedComponent> enabled = new LinkedHashMap<>();
    loaded.components().forEach(one -> enabled.put(one.component().id(), one));
    List<Setting> components = new ArrayList<>();
    for (ComponentSource source : loaded.sources()) {
      LoadedComponent component = enabled.get(source.id());
      if (component != null) {
        components.add(new ComponentSettings(component, loaded, origins, bands).all());
      } else {
        Place place = source.map().get("enabled").map(Node::place).orElse(source.place());
        components.add(Setting.of(source.id(), "disabled", origins.of(place, Optional.empty())));
      }
    }
    for (Entry change : root.section("override")) {
      if (change.value().isNull() && !change.name().contains("/")) {
        components.add(Setting.of(change.name(), "removed", Origins.line(change.key().place())));
      }
    }
    return components;
  }

  /**
   * The effective values of parameters.
   *
   * @param with the values of the include, which override those of the file
   */
  record ParameterSettings(Origins origins, ParameterScope known, Map<String, Entry> with) {

    /**
     * Returns the parameters that a file declares.
     *
     * @param written the declarations before overrides
     */
    Setting of(Mapping declared, Mapping written) {
      List<Setting> parameters = new ArrayList<>();
      for (String name : declared.keys()) {
        Object value = known.values().get(name);
        Place place = known.places().get(name);
        if (value != null && place != null) {
          Optional<Node> before = byDefault(written, name);
          String text = SettingText.of(value);
          String shown =
              Optional.ofNullable(with.get(name))
                  .map(Entry::value)
                  .or(() -> byDefault(declared, name))
                  .filter(node -> node.place().equals(place))
                  .map(node -> SettingText.computed(text, node))
                  .orElse(text);
          parameters.add(Setting.of(name, shown, origins.ofParameter(place, before)));
        }
      }
      return Setting.group(EffectiveRules.PARAMETERS, parameters);
    }

    private static Optional<Node> byDefault(Mapping declared, String name) {
      return declared.get(name).flatMap(ParameterValues::declaredValue);
    }
  }
}
