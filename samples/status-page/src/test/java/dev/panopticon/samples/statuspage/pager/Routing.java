package dev.panopticon.samples.statuspage.pager;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.yaml.snakeyaml.Yaml;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** The configurations of Alertmanager that are tested, for the model and for a real server. */
enum Routing {
  DOCUMENTED(Path.of("../../docs/operate/status-page-setup.md")),
  KUBE_PROMETHEUS(Path.of("src/test/resources/alertmanager/kube-prometheus.yml")),
  DEBIAN(Path.of("src/test/resources/alertmanager/debian.yml"));

  private final JsonNode config;
  private final Route root;
  private final List<InhibitRule> inhibitRules;

  /** The alerts that are sent to a receiver in one notification. */
  record Group(String receiver, Map<String, String> labels) {}

  private record Route(
      List<LabelMatcher> matchers, String receiver, List<String> groupBy, List<Route> children) {}

  private record InhibitRule(
      List<LabelMatcher> source, List<LabelMatcher> target, List<String> equal) {}

  Routing(Path file) {
    config = JsonMapper.shared().valueToTree(new Yaml().load(read(file)));
    root = route(config.path("route"), "", List.of());
    inhibitRules =
        config
            .path("inhibit_rules")
            .valueStream()
            .map(rule ->
                new InhibitRule(
                    matchers(rule.path("source_matchers")),
                    matchers(rule.path("target_matchers")),
                    strings(rule.path("equal"))))
            .toList();
  }

  /** Returns a YAML file, or the block of a docs page that has a route. */
  private static String read(Path file) {
    try {
      return List.of(Files.readString(file).split("```(yaml)?\n", -1)).stream()
          .filter(block -> block.lines().anyMatch("route:"::equals))
          .findFirst()
          .orElseThrow();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private static Route route(JsonNode route, String parentReceiver, List<String> parentGroupBy) {
    String receiver = route.path("receiver").asString(parentReceiver);
    List<String> groupBy = route.has("group_by") ? strings(route.get("group_by")) : parentGroupBy;
    return new Route(
        matchers(route.path("matchers")),
        receiver,
        groupBy,
        route.path("routes").valueStream().map(child -> route(child, receiver, groupBy)).toList());
  }

  private static List<LabelMatcher> matchers(JsonNode list) {
    return strings(list).stream().map(LabelMatcher::parse).toList();
  }

  private static List<String> strings(JsonNode list) {
    return list.valueStream().map(JsonNode::asString).toList();
  }

  /** Returns the group of an alert, by the first route that matches on each level. */
  Group group(Map<String, String> alert) {
    return group(root, alert);
  }

  private static Group group(Route route, Map<String, String> alert) {
    Optional<Route> child =
        route.children().stream()
            .filter(one -> LabelMatcher.allMatch(one.matchers(), alert))
            .findFirst();
    if (child.isPresent()) {
      return group(child.get(), alert);
    }
    Map<String, String> labels = new TreeMap<>(alert);
    labels.keySet().retainAll(route.groupBy());
    return new Group(route.receiver(), labels);
  }

  /** Returns whether a firing alert mutes another. */
  boolean inhibits(Map<String, String> source, Map<String, String> target) {
    return inhibitRules.stream()
        .anyMatch(rule ->
            LabelMatcher.allMatch(rule.source(), source)
                && LabelMatcher.allMatch(rule.target(), target)
                && rule.equal().stream()
                    .allMatch(name ->
                        source.getOrDefault(name, "").equals(target.getOrDefault(name, ""))));
  }

  /** Returns the file for a real server, with short intervals and a webhook for each receiver. */
  String file(URI webhook, Duration interval) {
    JsonNode copy = config.deepCopy();
    shorten(copy.path("route"), interval);
    for (JsonNode receiver : copy.path("receivers")) {
      ((ObjectNode) receiver).withObject("/webhook_configs/0").put("url", webhook.toString());
    }
    return copy.toString();
  }

  /** Returns the configuration in the style of Alertmanager's status, with these intervals. */
  String shown(Duration interval) {
    JsonNode copy = config.deepCopy();
    shorten(copy.path("route"), interval);
    return new Yaml().dumpAsMap(JsonMapper.shared().convertValue(copy, Map.class));
  }

  private static void shorten(JsonNode route, Duration interval) {
    String millis = interval.toMillis() + "ms";
    ((ObjectNode) route).put("group_wait", millis).put("group_interval", millis);
    route.path("routes").forEach(child -> shorten(child, interval));
  }
}
