package dev.panopticon.rules.explain;

import dev.panopticon.core.cluster.Group;
import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.rules.explain.CheckSettings.CombinationSettings;
import dev.panopticon.rules.explain.CheckSettings.KeySettings;
import dev.panopticon.rules.explain.ClusterSettings.ParameterSettings;
import dev.panopticon.rules.internal.loader.LoadedCluster;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.lint.ExactBands;
import dev.panopticon.rules.problem.Place;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The effective settings of a component and its checks. */
final class ComponentSettings {
  private static final String DEPENDS_ON = "depends-on";
  private static final String FOUND = "discovered";

  private final LoadedComponent loaded;
  private final LoadedCluster cluster;
  private final Origins origins;
  private final Map<String, ExactBands> bands;
  private final Mapping map;
  private final Mapping written;

  ComponentSettings(
      LoadedComponent loaded,
      LoadedCluster cluster,
      Origins origins,
      Map<String, ExactBands> bands) {
    this.loaded = loaded;
    this.cluster = cluster;
    this.origins = origins;
    this.bands = bands;
    this.map = loaded.source().map();
    this.written = loaded.written();
  }

  Setting all() {
    KeySettings keys = new KeySettings(map, written, origins);
    keys.add("extends");
    keys.add(loaded.component().about());
    keys.add(
        "group", "stack", "behind", "machines", "needs", "at-most", "pages", "jobs", "suppress");
    map.scalar("each").ifPresent(workload -> keys.add("each"));
    origins.override(id()).ifPresent(keys::addRemoved);
    List<Setting> settings = new ArrayList<>(keys.settings());
    for (String key : List.of("each", "calls", "changes")) {
      map.map(key).ifPresent(search -> settings.add(search(key, search)));
    }
    map.map("reasons").ifPresent(reasons -> settings.add(reasons(reasons)));
    labels().ifPresent(settings::add);
    map.map(EffectiveRules.PARAMETERS)
        .map(declared ->
            new ParameterSettings(origins, loaded.parameters(), loaded.source().with())
                .of(declared, written.section(EffectiveRules.PARAMETERS)))
        .ifPresent(settings::add);
    Setting edges = dependencies(map.section(DEPENDS_ON));
    if (map.has(DEPENDS_ON) || !edges.parts().isEmpty()) {
      settings.add(edges);
    }
    loaded.component().group().ifPresent(group -> group(group, settings));
    List<Setting> checks = checks();
    if (!checks.isEmpty()) {
      settings.add(Setting.group(EffectiveRules.CHECKS, checks));
    }
    return new Setting(id(), "", origin(), settings);
  }

  /** Returns the keys of {@code each}, {@code calls} or {@code changes}. */
  private Setting reasons(Mapping reasons) {
    return Setting.group(
        "reasons",
        reasons.keys().stream()
            .map(id -> group(id, reasons.section(id), written.section("reasons").section(id)))
            .toList());
  }

  private Setting search(String key, Mapping search) {
    return group(key, search, written.section(key));
  }

  private Setting group(String key, Mapping search, Mapping asWritten) {
    KeySettings keys = new KeySettings(search, asWritten, origins);
    keys.add(search.keys().toArray(String[]::new));
    return Setting.group(key, keys.settings());
  }

  /** Returns the labels in effect, with those that are inherited from the cluster. */
  private Optional<Setting> labels() {
    Map<String, String> all = new TreeMap<>(cluster.cluster().labels());
    all.putAll(loaded.component().labels());
    List<Setting> labels = new ArrayList<>();
    all.forEach((name, value) -> {
      Mapping owner = loaded.component().labels().containsKey(name) ? map : cluster.root();
      String origin =
          owner
              .map("labels")
              .flatMap(own -> own.get(name))
              .map(node -> origins.of(node.place(), Optional.empty()))
              .orElse(FOUND);
      labels.add(Setting.of(name, value.isEmpty() ? "removed" : SettingText.line(value), origin));
    });
    return Optional.of(Setting.group("labels", labels)).filter(group -> !labels.isEmpty());
  }

  private String id() {
    return loaded.component().id();
  }

  /** A component that the cluster file holds itself is named there. */
  private String origin() {
    Place named = loaded.source().place();
    Place own = map.keyPlace("component");
    return own.source().equals(named.source())
        ? Origins.line(named)
        : "%s, included at %s".formatted(Origins.line(own), Origins.line(named));
  }

  private Setting dependencies(Mapping needs) {
    Map<String, Impact> impacts = new LinkedHashMap<>();
    loaded.component().dependencies().forEach(edge -> impacts.put(edge.on(), edge.impact()));
    Mapping before = written.section(DEPENDS_ON);
    List<Setting> edges = new ArrayList<>();
    for (Entry entry : needs) {
      String name = entry.name();
      Optional<Scalar> bound =
          Optional.ofNullable(loaded.source().bind().get(name))
              .map(Entry::value)
              .filter(Scalar.class::isInstance)
              .map(Scalar.class::cast);
      String target = bound.map(id -> id.text().strip()).orElse(name);
      String origin = origins.of(entry.value().place(), before.get(name));
      Impact impact = impacts.remove(target);
      edges.add(
          impact == null
              ? Setting.of(
                  name,
                  "left out",
                  cluster.cluster().isDisabled(target)
                      ? "it is disabled"
                      : "optional role without a binding")
              : Setting.of(
                  target,
                  impact.word() + " (" + effect(impact) + ")",
                  bound
                      .map(id ->
                          "%s, role %s bound at %s"
                              .formatted(origin, name, Origins.line(id.place())))
                      .orElse(origin)));
    }
    impacts.forEach((target, impact) ->
        edges.add(
            Setting.of(
                target, impact.word() + " (" + effect(impact) + ")", implied(target, impact))));
    KeySettings removed = new KeySettings(needs, before, origins);
    origins
        .override(id())
        .flatMap(override -> override.map(DEPENDS_ON))
        .ifPresent(removed::addRemoved);
    edges.addAll(removed.settings());
    return Setting.group(DEPENDS_ON, edges);
  }

  /** Returns the origin of a dependency that the component does not list. */
  private String implied(String target, Impact impact) {
    if (impact.equals(Impact.soft()) && map.has("backends")) {
      return "'behind' of " + target;
    }
    if (!map.has("stack")) {
      return FOUND;
    }
    return (cluster.cluster().discovery().isPresent() ? FOUND + ", or " : "")
        + "guessed from its stack";
  }

  private static String effect(Impact impact) {
    if (impact.equals(Impact.maybe())) {
      return "not counted, but can explain a failing symptom";
    }
    Map<Rating, List<String>> changed = new EnumMap<>(Rating.class);
    for (Rating rating : List.of(Rating.CRITICAL, Rating.UNKNOWN, Rating.WARNING)) {
      changed.computeIfAbsent(impact.passes(rating), to -> new ArrayList<>()).add(rating.word());
    }
    if (changed.keySet().equals(Set.of(Rating.HEALTHY))) {
      return "not counted";
    }
    List<String> effects = new ArrayList<>();
    changed.forEach((to, from) -> {
      List<String> others = from.stream().filter(word -> !word.equals(to.word())).toList();
      if (!others.isEmpty()) {
        String verb = Text.plural(others.size(), "becomes", "become");
        effects.add(0, "%s %s %s".formatted(String.join(" and ", others), verb, to.word()));
      }
    });
    return effects.isEmpty() ? "passed on unchanged" : String.join(", ", effects);
  }

  private void group(Group group, List<Setting> settings) {
    KeySettings keys = new KeySettings(map, written, origins);
    keys.add("members");
    settings.addAll(keys.settings());
    settings.add(
        new CombinationSettings(map, written, origins)
            .of(group.combination(), group.members().size()));
  }

  private List<Setting> checks() {
    Map<String, LoadedCheck> enabled = new LinkedHashMap<>();
    loaded.checks().forEach(check -> enabled.put(check.check().id(), check));

    Mapping now = map.section(EffectiveRules.CHECKS);
    Mapping before = written.section(EffectiveRules.CHECKS);
    List<Setting> checks = new ArrayList<>();
    for (Entry entry : now) {
      String id = entry.name();
      Mapping own = before.section(id);
      LoadedCheck check = enabled.get(id);
      if (check == null) {
        checks.add(disabled(id, entry, own));
      } else {
        checks.add(
            new CheckSettings(check, loaded, own, origins)
                .all(
                    cluster.cluster().hostLabel(),
                    Optional.ofNullable(bands.get(id() + "/" + id))));
      }
    }
    for (String id : before.keys()) {
      origins
          .removed(id(), id)
          .ifPresent(place -> checks.add(Setting.of(id, "removed", Origins.line(place))));
    }
    return checks;
  }

  private Setting disabled(String id, Entry entry, Mapping own) {
    Node enabled =
        entry.value() instanceof Mapping keys ? keys.get("enabled").orElse(keys) : entry.value();
    return Setting.of(id, "disabled", origins.of(enabled.place(), own.get("enabled")));
  }
}
