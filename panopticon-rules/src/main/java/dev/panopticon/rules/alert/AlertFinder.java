package dev.panopticon.rules.alert;

import dev.panopticon.rules.alert.AlertFile.Unusable;
import dev.panopticon.rules.alert.AlertRule.Group;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.internal.yaml.Node.Sequence;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Problem;
import dev.panopticon.rules.problem.Problems;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the alerts of a file, wherever they are.
 *
 * <p>Besides rule files and {@code PrometheusRule} manifests, teams keep alerts in the values of
 * Helm charts, in patches, and as YAML text in a ConfigMap or an Argo CD Application. Instead of
 * knowing each of these formats, this class searches the whole document for maps that look like an
 * alert.
 */
final class AlertFinder {
  private static final int MAX_DOCUMENTS = 1_000;
  private static final int MAX_RULES = 20_000;

  // Aliases can multiply the size and the depth of a document.
  private static final int MAX_VALUES = 5_000_000;
  private static final int MAX_DEPTH = 200;
  private static final int CHARACTERS_OF_A_VALUE = 20;

  private static final String GROUPS = "groups";
  private static final String RULES = "rules";
  private static final String ALERT = "alert";
  private static final String EXPR = "expr";
  private static final String RECORD = "record";

  /** Kubernetes and its tools keep copies of a manifest under these keys. */
  private static final Set<String> COPIES = Set.of("metadata", "status");

  private static final String GRAFANA =
      "Grafana's alerts cannot be imported; write each query and its threshold as a check with"
          + " 'query' and 'healthy', or as a Prometheus alerting rule";

  private static final String OBJECTIVE =
      "it is a service level objective; import the rules that Sloth or Pyrra generates from it";

  private final Path file;
  private final Problems problems;
  private final AlertRuleReader reader;
  private final List<Group> groups = new ArrayList<>();
  private final List<Unusable> unusable = new ArrayList<>();
  private boolean hasRules;
  private int documents;
  private int rules;
  private int values;
  private int depth;

  AlertFinder(Path file, Problems problems) {
    this.file = file;
    this.problems = problems;
    this.reader = new AlertRuleReader(problems);
  }

  List<Group> groups() {
    return groups;
  }

  List<Unusable> unusable() {
    return unusable;
  }

  /** Returns whether there are alerts, recording rules, or an empty list of groups. */
  boolean hasRules() {
    return hasRules || !groups.isEmpty() || !unusable.isEmpty();
  }

  void searchFile(String text) {
    for (YamlDocument document : YamlDocument.split(file.toString(), text)) {
      Problems syntax = new Problems();
      Optional<Node> root = parse(document, syntax);
      if (root.isPresent()) {
        validate(root.get());
        search(root.get(), "");
      } else if (YamlDocument.looksLikeRules(document.text()) || !document.alertNames().isEmpty()) {
        document
            .templateAction()
            .ifPresentOrElse(
                place ->
                    problems.add(
                        Code.SYNTAX,
                        place,
                        "this is a template of Helm or a similar tool, not YAML: "
                            + YamlDocument.RENDER),
                () -> problems.addAll(syntax));
      }
    }
  }

  /** Searches a string that contains YAML. Alerts that cannot be read are left out. */
  private void searchText(Scalar text, String key) {
    String name =
        "%s:%d, in '%s'".formatted(text.place().source().name(), text.place().line(), key);
    for (YamlDocument document : YamlDocument.split(name, text.text())) {
      Problems syntax = new Problems();
      Optional<Node> root = parse(document, syntax);
      if (root.isPresent()) {
        search(root.get(), key.replaceFirst("\\.(?:ya?ml|json)$", ""));
      } else {
        Problem first = syntax.sorted().get(0);
        String reason =
            document.templateAction().isPresent()
                ? "%s: it is in a template; %s".formatted(name, YamlDocument.RENDER)
                : first.place() + ": " + first.message();
        document.alertNames().forEach(alert -> leaveOut(alert, reason, text.place()));
      }
    }
  }

  /** Returns the root of a document, or nothing if it has any error. */
  private Optional<Node> parse(YamlDocument document, Problems syntax) {
    if (++documents > MAX_DOCUMENTS) {
      problems.end(
          Place.whole(document.source()),
          "the file has more than %d documents with rules".formatted(MAX_DOCUMENTS));
    }
    try {
      return document.parse(syntax).filter(root -> !syntax.hasErrors());
    } catch (Problems.Ended tooMany) {
      return Optional.empty();
    }
  }

  /** Reports a wrong structure in a rule file or a manifest of rules, as Prometheus would. */
  private void validate(Node document) {
    if (!(document instanceof Mapping root)) {
      return;
    }
    if (root.get("items").orElse(null) instanceof Sequence items) {
      items.items().stream()
          .filter(Mapping.class::isInstance)
          .forEach(item -> validateManifest((Mapping) item));
    } else {
      validateManifest(root);
    }
  }

  private void validateManifest(Mapping root) {
    Mapping owner =
        root.get("spec").orElse(null) instanceof Mapping spec && root.get(GROUPS).isEmpty()
            ? spec
            : root;
    Optional<Node> all = owner.get(GROUPS);
    if (all.isEmpty() || !text(root, "kind").map(kind -> kind.endsWith("Rule")).orElse(true)) {
      return;
    }
    hasRules = true;
    for (Mapping group : reader.list(GROUPS, all.get())) {
      for (Mapping rule :
          group.get(RULES).map(list -> reader.list(RULES, list)).orElse(List.of())) {
        countValue(rule);
        if (isOfGrafana(rule)) {
          problems.add(Code.SHAPE, owner.keyPlace(GROUPS), GRAFANA);
        } else if (rule.has(ALERT)) {
          var _ = new MappingReader(rule, problems).text(ALERT); // reports a list or a map
        } else if (rule.get(RECORD).isEmpty()) {
          problems.add(Code.MISSING_KEY, rule.place(), "a rule needs 'alert' or 'record'");
        }
      }
    }
  }

  /** Searches a value. The key above it names the alerts in it, unless their group has a name. */
  private void search(Node node, String key) {
    countValue(node);
    if (++depth > MAX_DEPTH) {
      problems.end(node.place(), "values are nested more than %d deep".formatted(MAX_DEPTH));
    }
    if (node instanceof Scalar text) {
      if (YamlDocument.looksLikeRules(text.text())) {
        searchText(text, key);
      } else {
        String reason = "%s: it is encoded in base64; decode '%s' into a file, and import that";
        YamlDocument.encodedAlertNames(text.text())
            .forEach(alert -> leaveOut(alert, reason.formatted(text.place(), key), text.place()));
      }
    } else if (node instanceof Mapping map && !isAlert(reader.merged(map), key)) {
      searchMap(reader.merged(map), key);
    } else {
      searchRules(node, "", Mapping.empty(node.place()), key);
    }
    depth--;
  }

  private void searchMap(Mapping map, String key) {
    if (isOfGrafana(map)) {
      leaveOut(text(map, "title").orElse(""), GRAFANA, map.place());
      return;
    }
    Optional<String> objective = objective(map);
    if (objective.isPresent()) {
      leaveOut(objective.get(), OBJECTIVE, map.place());
    }
    if (text(map, "name").filter(name -> name.endsWith("].alert")).isPresent()) {
      leaveOut(
          text(map, "value").orElse(""),
          "it is set by parameters of a Helm chart; " + YamlDocument.RENDER,
          map.place());
    }
    hasRules |= map.has(RECORD) && map.has(EXPR);
    boolean isManifest = map.has("kind");
    for (Node.Entry entry : map) {
      String name = entry.name();
      if (isManifest && COPIES.contains(name)) {
        continue;
      }
      if (entry.value() instanceof Sequence
          || (entry.value() instanceof Mapping && (name.equals(RULES) || name.equals("alerts")))) {
        searchRules(entry.value(), name, map, key);
      } else {
        search(entry.value(), name);
      }
    }
  }

  /**
   * Searches a list of rules, a map of rules by their names, or a single rule.
   *
   * @param key the key of the rules in their group
   * @param groupKey the key above the group
   */
  private void searchRules(Node all, String key, Mapping group, String groupKey) {
    List<AlertRule> alerts = new ArrayList<>();
    if (all instanceof Mapping map && !isAlert(reader.merged(map), key)) {
      for (Node.Entry entry : reader.merged(map)) {
        Mapping rule = entry.value() instanceof Mapping keys ? reader.merged(keys) : null;
        if (rule != null && text(rule, EXPR).isPresent() && rule.get(RECORD).isEmpty()) {
          add(text(rule, ALERT).orElse(entry.name()), rule, group, alerts);
        } else {
          search(entry.value(), entry.name());
        }
      }
    } else {
      for (Node item : all.items()) {
        Mapping rule = item instanceof Mapping keys ? reader.merged(keys) : null;
        if (rule != null && isAlert(rule, key)) {
          add(text(rule, ALERT).orElseThrow(), rule, group, alerts);
        } else {
          search(item, key.equals(GROUPS) || key.isEmpty() ? groupKey : key);
        }
      }
    }
    if (!alerts.isEmpty()) {
      groups.add(new Group(names(text(group, "name").orElse(groupKey)), alerts));
    }
  }

  private void add(String name, Mapping rule, Mapping group, List<AlertRule> alerts) {
    if (Stream.of(rule, group).anyMatch(map -> text(map, "enabled").equals(Optional.of("false")))) {
      leaveOut(name, "it is switched off with 'enabled: false'", rule.place());
      return;
    }
    Problems mistakes = new Problems();
    Optional<AlertRule> alert = reader.alert(name, rule, group, mistakes);
    if (mistakes.hasErrors()) {
      Problem first = mistakes.sorted().get(0);
      leaveOut(name, first.place() + ": " + first.message(), rule.place());
    } else {
      countRule(rule.place());
      alert.ifPresent(alerts::add);
    }
  }

  private void leaveOut(String name, String reason, Place place) {
    countRule(place);
    unusable.add(new Unusable(name, reason));
  }

  private void countRule(Place place) {
    if (++rules > MAX_RULES) {
      problems.end(place, "the file has more than %d rules; split it".formatted(MAX_RULES));
    }
  }

  private void countValue(Node node) {
    values += 1 + (node instanceof Scalar text ? text.text().length() / CHARACTERS_OF_A_VALUE : 0);
    if (values > MAX_VALUES) {
      problems.end(
          node.place(), "with its aliases, the file has more than %d values".formatted(MAX_VALUES));
    }
  }

  private static boolean isAlert(Mapping map, String key) {
    return text(map, ALERT).isPresent() && (map.has(EXPR) || key.equals(RULES));
  }

  private static boolean isOfGrafana(Mapping map) {
    return text(map, "title").isPresent()
        && map.has("condition")
        && map.get("data").orElse(null) instanceof Sequence;
  }

  /** Returns the name of an objective from which Sloth or Pyrra generates alerts. */
  private static Optional<String> objective(Mapping map) {
    if (map.get("alerting").orElse(null) instanceof Mapping alerting
        && Stream.of("pageAlert", "page_alert", "ticketAlert", "ticket_alert")
            .anyMatch(key -> alerting.has(key) || map.has("sli"))) {
      return text(alerting, "name").or(() -> text(map, "name"));
    }
    return text(map, "kind").equals(Optional.of(YamlDocument.PYRRA))
            && map.get("metadata").orElse(null) instanceof Mapping metadata
        ? text(metadata, "name")
        : Optional.empty();
  }

  private static Optional<String> text(Mapping map, String key) {
    return map.scalar(key).map(value -> value.text().strip());
  }

  private List<String> names(String name) {
    Path path = file.toAbsolutePath();
    int last = path.getNameCount() - 1;
    String stem = path.getName(last).toString().replaceFirst("\\.(?:[a-z]+\\.)?[a-z]+$", "");
    return List.of(
        name.isEmpty() ? stem : name, stem, path.getName(Math.max(0, last - 1)) + "-" + stem);
  }
}
