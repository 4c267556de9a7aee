package dev.panopticon.rules.explain;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Discovery;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.rules.internal.discovery.Discoveries;
import dev.panopticon.rules.internal.loader.LoadedCluster;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.lint.ExactBands;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The effective settings of a cluster after the members of its families were discovered. */
final class DiscoveredSettings {
  private DiscoveredSettings() {}

  /**
   * Returns the settings of the templates, the members and the written components, followed by the
   * result of the discovery and by the owners.
   *
   * @param bands the bands of the checks before discovery
   */
  static List<Setting> of(LoadedCluster rules, Map<String, ExactBands> bands, SampleSource source) {
    Cluster cluster = rules.cluster().discover(source);
    LoadedCluster found = Discoveries.withMembersOf(rules, cluster);
    Map<String, List<String>> members =
        cluster.discovery().map(Discovery::members).orElse(Map.of());
    List<String> problems = cluster.discovery().map(Discovery::problems).orElse(List.of());
    List<LoadedComponent> templates =
        rules.components().stream()
            .filter(one -> members.containsKey(one.component().id()))
            .toList();
    LoadedCluster all =
        new LoadedCluster(
            found.cluster(),
            found.root(),
            found.parameters(),
            Stream.concat(templates.stream(), found.components().stream()).toList(),
            Stream.concat(templates.stream().map(LoadedComponent::source), found.sources().stream())
                .toList(),
            found.written(),
            found.where());
    List<Setting> settings =
        new ArrayList<>(new ClusterSettings(all, withMembers(bands, rules, members)).all());
    List<Setting> result = new ArrayList<>();
    members.forEach(
        (family, ids) -> result.add(Setting.of(family, Text.count(ids.size(), "member"), "")));
    if (!problems.isEmpty()) {
      result.add(Setting.of("problems", String.join("; ", problems), ""));
    }
    if (!result.isEmpty()) {
      settings.add(Setting.group("discovery", result));
    }
    List<Setting> owners =
        Discoveries.ownerships(found, cluster, source).stream()
            .map(one -> Setting.of(one.thing(), one.owner(), one.reason()))
            .toList();
    if (!owners.isEmpty()) {
      settings.add(Setting.group("owners", owners));
    }
    return settings;
  }

  /** A member that the files do not mention has the bands of its template. */
  private static Map<String, ExactBands> withMembers(
      Map<String, ExactBands> bands, LoadedCluster rules, Map<String, List<String>> members) {
    Set<String> written =
        rules.components().stream().map(one -> one.component().id()).collect(Collectors.toSet());
    Map<String, ExactBands> all = new HashMap<>(bands);
    bands.forEach((path, band) -> {
      String[] ids = path.split("/", 2);
      members.getOrDefault(ids[0], List.of()).stream()
          .filter(member -> !written.contains(member))
          .forEach(member -> all.put(member + "/" + ids[1], band));
    });
    return all;
  }
}
