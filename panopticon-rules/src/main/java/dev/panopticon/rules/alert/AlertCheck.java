package dev.panopticon.rules.alert;

import dev.panopticon.core.internal.text.Names;
import dev.panopticon.rules.alert.AlertTranslator.Measure;
import dev.panopticon.rules.internal.promql.Queries;
import dev.panopticon.rules.internal.yaml.YamlValues;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A check that replaces an alert, or two that differ in their threshold and severity.
 *
 * @param id the id of the check
 * @param rule the alert
 * @param level how bad it is
 * @param measure what is asked
 * @param critical the threshold of the critical alert that was joined with this one
 */
record AlertCheck(
    String id, AlertRule rule, Level level, Measure measure, Optional<Threshold> critical) {
  private static final String RUNBOOK = "runbook_url";
  private static final String URL = "_url";

  /** A named group in the replacement of {@code label_replace}, which looks like a parameter. */
  private static final Pattern NAMED_GROUP = Pattern.compile("\\$\\{(?![0-9])");

  /** The severity of an alert, as a rating. */
  enum Level {
    CRITICAL,
    WARNING,
    /** It changes no rating. */
    REMARK;

    static final List<String> CRITICAL_WORDS =
        List.of("critical", "crit", "page", "error", "fatal", "emergency", "disaster");

    /** Returns the level of a severity, or nothing where the word is a team's own. */
    static Optional<Level> of(String severity) {
      String word = severity.strip().toLowerCase(Locale.ROOT);
      return switch (word) {
        case "info", "none" -> Optional.of(REMARK);
        case "warning", "warn", "ticket" -> Optional.of(WARNING);
        default -> CRITICAL_WORDS.contains(word) ? Optional.of(CRITICAL) : Optional.empty();
      };
    }
  }

  /** Merges a warning and a critical alert into one check, if both use the same query. */
  Optional<AlertCheck> joined(AlertCheck other) {
    return withInstancesOf(other).joinedWithSameVoters(other.withInstancesOf(this));
  }

  /** If one alert shows that the series of a query have an instance, that holds for both. */
  private AlertCheck withInstancesOf(AlertCheck other) {
    List<String> by = other.measure.by();
    return measure.by().isEmpty() && by.equals(List.of(AlertVoters.INSTANCE))
        ? new AlertCheck(id, rule, level, measure.withBy(by), critical)
        : this;
  }

  private Optional<AlertCheck> joinedWithSameVoters(AlertCheck other) {
    Threshold mine = measure.threshold();
    Threshold others = other.measure.threshold();
    boolean isPair =
        critical.isEmpty()
            && level != other.level
            && level != Level.REMARK
            && other.level != Level.REMARK
            && !measure.isAbsence()
            && !mine.comparison().equals("!=")
            && mine.comparison().equals(others.comparison())
            && measure.withThreshold(others).equals(other.measure)
            && rule.hold().equals(other.rule.hold())
            && rule.keepFiring().equals(other.rule.keepFiring());
    if (!isPair) {
      return Optional.empty();
    }
    Threshold worse = level == Level.CRITICAL ? mine : others;
    Threshold lesser = level == Level.CRITICAL ? others : mine;
    boolean isBeyond =
        mine.comparison().equals("==")
            ? worse.bound() != lesser.bound()
            : !worse.isPassedBy(lesser.bound()) && worse.bound() != lesser.bound();
    return Optional.of(
        isBeyond
            ? new AlertCheck(
                id, rule, Level.WARNING, measure.withThreshold(lesser), Optional.of(worse))
            : new AlertCheck(
                id, rule, Level.CRITICAL, measure.withThreshold(worse), Optional.empty()));
  }

  /** Returns the lines of its keys, without indentation. */
  List<String> lines() {
    List<String> lines = new ArrayList<>();
    texts(lines);
    queries(lines);
    conditions(lines);
    if (!measure.by().isEmpty() && !measure.isUp()) {
      lines.add("combine: worst");
    }
    if (measure.isAbsence()) {
      lines.add("silent: " + (level == Level.CRITICAL ? "critical" : "warning"));
    }
    add("for", rule.hold(), lines);
    add("recover-for", rule.keepFiring(), lines);
    return lines;
  }

  private static void add(String key, String text, List<String> lines) {
    if (!text.isEmpty()) {
      lines.add(key + ": " + YamlValues.restOfLine(text));
    }
  }

  /** Writes a query as a YAML value, escaping anything that would be read as a parameter. */
  private static String yamlQuery(String query) {
    return YamlValues.restOfLine(NAMED_GROUP.matcher(query).replaceAll("\\\\x24{"));
  }

  private static String yamlLabel(String label) {
    return Names.isLabel(label) ? label : YamlValues.doubleQuoted(label);
  }

  private void texts(List<String> lines) {
    Map<String, String> texts = rule.annotations();
    add("title", text("summary").orElse(AlertTexts.title(rule.name())), lines);
    add("description", text("description").or(() -> text("message")).orElse(""), lines);
    add("runbook", runbook().orElse(""), lines);
    List<String> links =
        texts.keySet().stream()
            .filter(key -> key.endsWith(URL) && !key.equals(RUNBOOK) && text(key).isPresent())
            .map(key ->
                "  %s: %s".formatted(linkName(key), YamlValues.restOfLine(text(key).orElseThrow())))
            .toList();
    if (!links.isEmpty()) {
      lines.add("links:");
      lines.addAll(links);
    }
  }

  private Optional<String> runbook() {
    return text(RUNBOOK).or(() -> text("runbook"));
  }

  /** Returns whether the lint misses a runbook here. */
  boolean lacksRunbook() {
    return !isOnlyWarning() && runbook().isEmpty();
  }

  private boolean isOnlyWarning() {
    return critical.isEmpty() && level == Level.WARNING && !measure.isAbsence();
  }

  private static String linkName(String key) {
    return AlertTexts.id(key.substring(0, key.length() - URL.length()));
  }

  private Optional<String> text(String annotation) {
    return Optional.ofNullable(rule.annotations().get(annotation)).flatMap(AlertTexts::plain);
  }

  private void queries(List<String> lines) {
    Optional<String> standIn = measure.presence().map(this::standIn);
    if (standIn.isPresent()) {
      lines.add("query:");
      lines.add("  - " + yamlQuery(measure.query()));
      lines.add("  - " + yamlQuery(standIn.get()));
    } else {
      lines.add("query: " + yamlQuery(measure.query()));
    }
    if (measure.by().isEmpty()) {
      lines.add("by: whole-cluster");
    } else if (!measure.by().equals(List.of(AlertVoters.INSTANCE))) {
      lines.add(
          "by: [%s]"
              .formatted(
                  measure.by().stream()
                      .map(AlertCheck::yamlLabel)
                      .collect(Collectors.joining(", "))));
    }
    if (measure.isAbsence() && !Queries.isCall("count", measure.query())) {
      lines.add("fold: count");
    }
  }

  /** Returns a fallback query with a healthy value for each voter missing from the first query. */
  private String standIn(String presence) {
    List<Threshold> thresholds = new ArrayList<>(List.of(measure.threshold()));
    critical.ifPresent(thresholds::add);
    String number = Threshold.healthyNumber(thresholds);
    if (number.equals("0")) {
      return presence;
    }
    String sum = number.startsWith("-") ? " - " + number.substring(1) : " + " + number;
    return QueryText.asOperandOf("+", presence) + sum;
  }

  private void conditions(List<String> lines) {
    String healthy = measure.threshold().healthy();
    if (level == Level.REMARK) {
      lines.add("healthy: 1 == 1");
      lines.add("expect: " + healthy);
      lines.add("suppress: { PAN-057: this is only a remark }");
      return;
    }
    boolean isOfTwoNumbers = critical.isPresent() && measure.threshold().comparison().equals("==");
    lines.add(
        "healthy: " + healthy + (isOfTwoNumbers ? " && " + critical.orElseThrow().healthy() : ""));
    critical.ifPresent(bound -> lines.add("warning: " + bound.healthy()));
    if (isOnlyWarning()) {
      lines.add("else: warning");
    }
  }
}
