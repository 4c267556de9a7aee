package dev.panopticon.rules.export;

import dev.panopticon.rules.export.ExportOptions.Engine;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The default limits of the systems that load rules, and warnings for files that exceed them. */
final class EngineLimits {
  /** prometheus-operator skips a larger PrometheusRule. */
  static final int OPERATOR_BYTES = 524_288;

  /** The operator measures the rules after it has formatted them again, which needs some room. */
  static final int OBJECT_BYTES = 450_000;

  /** Amazon Managed Service for Prometheus rejects a larger file. */
  static final int AMAZON_BYTES = 1_000_000;

  static final int MIMIR_RULES_PER_GROUP = 20;
  static final int MIMIR_GROUPS = 70;

  private EngineLimits() {}

  /**
   * Returns what the user must know before loading the files of one cluster.
   *
   * @param files the files of either its recording rules or its alerts
   */
  static List<String> ofFiles(Map<String, String> files, ExportOptions options) {
    List<String> warnings = new ArrayList<>();
    if (files.size() > 1) {
      warnings.add(
          format(
              "the rules are split into files of at most %,d bytes; load all of them: %s",
              options.maxFileBytes(), String.join(", ", files.keySet())));
    }
    files.forEach((name, text) -> {
      int bytes = RuleGroups.bytes(text);
      if (bytes > options.maxFileBytes()) {
        warnings.add(
            format(
                "%s has %,d bytes and cannot be split to %,d, because the rules of one check or alert are too long; divide the check or component",
                name, bytes, options.maxFileBytes()));
      } else if (bytes > OPERATOR_BYTES) {
        warnings.add(tooLargeForOthers(name, bytes));
      }
    });
    return warnings;
  }

  private static String tooLargeForOthers(String name, int bytes) {
    return format(
            "%s has %,d bytes; prometheus-operator takes %,d, so use --prometheus-rule there",
            name, bytes, OPERATOR_BYTES)
        + (bytes > AMAZON_BYTES
            ? format("; Amazon takes %,d, so use --engine mimir there", AMAZON_BYTES)
            : "");
  }

  /**
   * Returns a warning if all clusters together have more groups than a tenant of Mimir may have.
   */
  static List<String> ofGroups(int groups, ExportOptions options) {
    return options.engine() == Engine.MIMIR && groups > MIMIR_GROUPS
        ? List.of(
            format(
                "the files have %,d rule groups, and Mimir takes %d for a tenant by default; raise ruler_max_rule_groups_per_tenant, or raise ruler_max_rules_per_rule_group and pass it as --rules-per-group",
                groups, MIMIR_GROUPS))
        : List.of();
  }

  @SuppressWarnings("AnnotateFormatMethod") // Error Prone's annotations are not a dependency
  private static String format(String pattern, Object... values) {
    return String.format(Locale.ROOT, pattern, values);
  }
}
