package dev.panopticon.samples.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/** Collects results in a Markdown page with their targets. */
final class Results {
  private final StringBuilder text = new StringBuilder();

  /** When and where this run takes place. */
  private final String run =
      "%s; %s, %d processors, %s %s; Java %s; load before the run: %s"
          .formatted(
              LocalDate.now(ZoneOffset.UTC),
              processor(),
              Runtime.getRuntime().availableProcessors(),
              property("os.name"),
              property("os.arch"),
              property("java.version"),
              load());

  private static String property(String name) {
    return System.getProperty(name, "unknown");
  }

  private static String load() {
    double load =
        java.lang.management.ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();
    return "%.1f".formatted(load);
  }

  private static String processor() {
    try (var lines = Files.lines(Path.of("/proc/cpuinfo"))) {
      return lines
          .filter(line -> line.startsWith("model name"))
          .map(line -> line.substring(line.indexOf(':') + 1).strip())
          .findFirst()
          .orElse("unknown processor");
    } catch (IOException elsewhere) {
      return "unknown processor";
    }
  }

  /** Starts a table. */
  void section(String title) {
    text.append("\n## ").append(title).append("\n\n").append(run).append("\n\n");
    text.append("| what | measured | target | |\n|---|---|---|---|\n");
  }

  /** Adds a row without a target. */
  void row(String what, String measured) {
    text.append("| %s | %s | | |\n".formatted(what, measured));
  }

  /** Adds a number with a minimum. */
  void atLeast(String what, double measured, double target, String unit) {
    judge(what, number(measured) + unit, "at least " + number(target) + unit, measured >= target);
  }

  /** Adds a number with a maximum. */
  void atMost(String what, double measured, double target, String unit) {
    judge(what, number(measured) + unit, "at most " + number(target) + unit, measured <= target);
  }

  /** Adds a row with a target. */
  void judge(String what, String measured, String target, boolean isMet) {
    text.append(
        "| %s | %s | %s | %s |\n".formatted(what, measured, target, isMet ? "met" : "**missed**"));
  }

  /** Returns a number with a sensible number of digits. */
  static String number(double number) {
    String format =
        number >= 100 || number == Math.rint(number) ? "%,.0f" : number >= 10 ? "%.1f" : "%.2f";
    return String.format(Locale.ROOT, format, number);
  }

  /** Returns the median of some numbers. */
  static double median(double... numbers) {
    return Arrays.stream(numbers).sorted().toArray()[numbers.length / 2];
  }

  /** Returns a page in which these sections replace those with the same title, or are appended. */
  String mergedInto(String page) {
    Map<String, String> sections = new LinkedHashMap<>();
    for (String section : (page + text).split("(?=\n## )", -1)) {
      sections.put(section.strip().lines().findFirst().orElse(""), section);
    }
    return String.join("", sections.values());
  }

  String text() {
    return text.toString();
  }
}
