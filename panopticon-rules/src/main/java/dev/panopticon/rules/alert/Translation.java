package dev.panopticon.rules.alert;

import dev.panopticon.core.internal.promql.PromqlException;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.rules.alert.AlertCheck.Level;
import dev.panopticon.rules.alert.AlertRule.Group;
import dev.panopticon.rules.alert.AlertTranslator.Measure;
import dev.panopticon.rules.alert.AlertTranslator.NoCheckException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Turns groups of alerts into components, and records what became of each alert. */
final class Translation {
  private static final int MAX_QUERY_LENGTH = 4_000;

  private static final int MAX_TITLE_LENGTH = 200;

  /** Leaves room for indentation and a joined threshold, within the limit of rule files. */
  private static final int MAX_LINE_LENGTH = 9_500;

  /** Names that no component may have. */
  private static final Set<String> RESERVED = Set.of("cluster", "source");

  /**
   * What the user has asked for.
   *
   * @param withInfo whether alerts of severity info become remarks
   * @param severityLabel the label that has the severity, if it is not a common one
   */
  record Options(boolean withInfo, Optional<String> severityLabel) {}

  /** An id that a group could get from one of its names. */
  private record Candidate(int rank, String id) {
    static Stream<Candidate> of(Group group) {
      return IntStream.range(0, group.names().size())
          .mapToObj(rank -> new Candidate(rank, Translation.id(group.names().get(rank))));
    }
  }

  private final Options options;
  private final Map<AlertRule, String> rejected;
  private final Map<String, ImportedComponent> components = new LinkedHashMap<>();
  private final List<String> remarks = new ArrayList<>();
  private int alerts;
  private int leftOut;

  /**
   * Translates the alerts of some files.
   *
   * @param rejected the alerts whose checks are known not to load, with the loader's message
   */
  Translation(List<AlertFile> files, Options options, Map<AlertRule, String> rejected) {
    this.options = options;
    this.rejected = rejected;
    Map<Candidate, Long> uses =
        files.stream()
            .flatMap(file -> file.groups().stream())
            .flatMap(Candidate::of)
            .collect(Collectors.groupingBy(name -> name, Collectors.counting()));
    for (AlertFile file : files) {
      if (file.isUnrelated()) {
        remarks.add(file.path() + ": ignored, because it has no Prometheus rules");
      }
      file.groups().forEach(group -> add(group, name(group, uses)));
      alerts += file.unusable().size();
      file.unusable().forEach(alert -> leaveOut(alert.name(), alert.reason()));
    }
  }

  List<ImportedComponent> components() {
    return List.copyOf(components.values());
  }

  boolean isComplete() {
    return leftOut == 0;
  }

  List<String> report() {
    List<String> report = new ArrayList<>(remarks);
    report.add(
        "%s: %d taken, %d left out"
            .formatted(Text.count(alerts, "alert"), alerts - leftOut, leftOut));
    return report;
  }

  private static String id(String group) {
    String id = AlertTexts.id(group.replaceFirst("(?i)(?<=.)[._-](?:rules?|alerts?)$", ""));
    return RESERVED.contains(id) ? id + "-alerts" : id;
  }

  /** Returns the first name of a group that no other one has. */
  private static String name(Group group, Map<Candidate, Long> uses) {
    return Candidate.of(group)
        .filter(name -> uses.getOrDefault(name, 0L) == 1)
        .map(Candidate::id)
        .findFirst()
        .orElse(id(group.names().get(0)));
  }

  private void add(Group group, String id) {
    List<AlertCheck> checks = new ArrayList<>();
    group.alerts().forEach(alert -> add(alert, checks));
    if (!checks.isEmpty()) {
      String own = free(id, components.keySet());
      Optional<String> title =
          AlertTexts.plain(Text.abbreviate(group.names().get(0), MAX_TITLE_LENGTH))
              .filter(name -> !name.matches("\\p{ASCII}*"));
      components.put(own, new ImportedComponent(own, title, checks));
    }
  }

  /** Returns the id, with a number appended if it is already in use. */
  private static String free(String id, Set<String> taken) {
    String free = id;
    for (int i = 2; taken.contains(free); i++) {
      free = id + "-" + i;
    }
    return free;
  }

  private void add(AlertRule alert, List<AlertCheck> checks) {
    alerts++;
    AlertSeverity severity = AlertSeverity.of(alert, options.severityLabel());
    try {
      AlertVoters voters = AlertVoters.of(alert.annotations().values().stream());
      List<Measure> measures = new AlertTranslator(voters).measures(alert.expression().text());
      Optional<String> obstacle = obstacle(alert, severity, measures);
      if (obstacle.isPresent()) {
        leaveOut(alert.name(), obstacle.get());
      } else {
        measures.forEach(measure -> add(alert, severity, measure, checks));
        severity.remark().ifPresent(remark -> remarks.add(alert.name() + ": " + remark));
      }
    } catch (NoCheckException reason) {
      leaveOut(alert.name(), reason.reason());
    } catch (PromqlException wrong) {
      leaveOut(
          alert.name(),
          AlertTranslator.hasPlaceholder(alert.expression().text())
              ? AlertTranslator.PLACEHOLDER_REASON
              : "%s: not PromQL: %s".formatted(alert.expression().place(), wrong.getMessage()));
    }
  }

  /** Returns why an alert is left out although its expression can be translated. */
  private Optional<String> obstacle(
      AlertRule alert, AlertSeverity severity, List<Measure> measures) {
    if (measures.stream().anyMatch(measure -> measure.query().length() > MAX_QUERY_LENGTH)) {
      return Optional.of("its query has more than %d characters".formatted(MAX_QUERY_LENGTH));
    }
    if (measures.stream()
        .map(measure -> new AlertCheck("", alert, severity.level(), measure, Optional.empty()))
        .flatMap(check -> check.lines().stream())
        .anyMatch(line -> line.length() > MAX_LINE_LENGTH)) {
      return Optional.of(
          "its check would have a line of more than %d characters".formatted(MAX_LINE_LENGTH));
    }
    if (severity.level() == Level.REMARK && !options.withInfo()) {
      return Optional.of(
          "%s %s, and nothing is rated below warning; --info takes it as a remark"
              .formatted(severity.label(), severity.word()));
    }
    return Optional.ofNullable(rejected.get(alert))
        .map(message -> "its check would not load: " + message);
  }

  private void leaveOut(String alert, String reason) {
    leftOut++;
    remarks.add("%s: left out: %s".formatted(alert, reason));
  }

  private void add(
      AlertRule alert, AlertSeverity severity, Measure measure, List<AlertCheck> checks) {
    Level level = severity.level();
    Measure asked = level == Level.REMARK ? measure.withoutAbsence() : measure;
    Set<String> taken = checks.stream().map(AlertCheck::id).collect(Collectors.toSet());
    String id = checkId(alert.name());
    boolean isOfOther =
        checks.stream().anyMatch(one -> one.id().equals(id) && !one.rule().equals(alert));
    String own =
        isOfOther && !severity.word().isEmpty() ? id + "-" + AlertTexts.id(severity.word()) : id;
    AlertCheck check =
        new AlertCheck(free(own, taken), alert, level, asked, /* critical= */ Optional.empty());
    for (int i = 0; i < checks.size(); i++) {
      Optional<AlertCheck> joined = checks.get(i).joined(check);
      if (joined.isPresent()) {
        checks.set(i, joined.get());
        remarks.add("%s: joined with %s".formatted(alert.name(), joined.get().id()));
        return;
      }
    }
    checks.add(check);
    if (asked.isUp() && level == Level.CRITICAL) {
      remarks.add(
          alert.name()
              + ": critical only if a majority is down; fewer instances down are a warning");
    }
  }

  /** The ids {@code up} and {@code up-JOB} are reserved for the checks that {@code jobs} adds. */
  private static String checkId(String alert) {
    return AlertTexts.id(alert).replaceFirst("^up(?=-|$)", "alert-up");
  }
}
