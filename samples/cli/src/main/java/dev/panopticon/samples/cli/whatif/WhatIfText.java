package dev.panopticon.samples.cli.whatif;

import dev.panopticon.core.insight.Difference.Changed;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.VisibleText;
import dev.panopticon.samples.cli.output.Colours;
import dev.panopticon.samples.cli.status.StatusText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** Prints a what-if result as text: changed ratings, reasons and the remaining fault tolerance. */
final class WhatIfText {
  private final WhatIfResult outlook;
  private final Colours colours;

  private WhatIfText(WhatIfResult outlook, Colours colours) {
    this.outlook = outlook;
    this.colours = colours;
  }

  /** Returns the result as lines that end with a newline. */
  static String print(WhatIfResult outlook, Colours colours) {
    WhatIfText text = new WhatIfText(outlook, colours);
    List<String> lines = new ArrayList<>();
    lines.add(text.headline());
    if (!outlook.supposed().isEmpty()) {
      text.addBlock(lines, text.changes());
      text.addBlock(lines, StatusText.reasons(outlook.then(), colours));
    }
    text.addBlock(lines, text.tolerance());
    return String.join("\n", lines) + "\n";
  }

  private void addBlock(List<String> lines, List<String> block) {
    if (!block.isEmpty()) {
      lines.add("");
      lines.addAll(block);
    }
  }

  private String headline() {
    String now = "%s: %s".formatted(outlook.now().cluster().id(), headword(outlook.now().rating()));
    return outlook.supposed().isEmpty()
        ? now
        : "%s, would be %s %s"
            .formatted(
                now,
                headword(outlook.then().rating()),
                VisibleText.of(outlook.supposed().toString()));
  }

  private String headword(Rating rating) {
    return colours.paint(rating, rating.word().toUpperCase(Locale.ROOT));
  }

  private List<String> changes() {
    List<Changed> all = outlook.changes();
    Set<String> changed = all.stream().map(Changed::what).collect(Collectors.toSet());
    List<Changed> changes = all.stream().filter(change -> isTold(change, changed)).toList();
    if (changes.isEmpty()) {
      return List.of("  no rating would change");
    }
    int width = changes.stream().mapToInt(change -> change.what().length()).max().orElse(0);
    return changes.stream().map(change -> change(change, width)).toList();
  }

  /**
   * Leaves out the checks of components that change themselves, as the reasons name those checks.
   */
  private static boolean isTold(Changed change, Set<String> changed) {
    String component = change.what().replaceFirst("/.*", "");
    return component.equals(change.what()) || !changed.contains(component);
  }

  private String change(Changed change, int width) {
    return "  %s%s  %s -> %s"
        .formatted(
            change.what(),
            " ".repeat(width - change.what().length()),
            colours.paint(change.before(), change.before().word()),
            colours.paint(change.after(), change.after().word()));
  }

  /** Returns the fault tolerance, which a critical cluster does not have. */
  private List<String> tolerance() {
    if (outlook.then().rating() == Rating.CRITICAL) {
      return List.of();
    }
    List<String> lines = new ArrayList<>();
    lines.add(outlook.supposed().isEmpty() ? "what can be lost now:" : "what could be lost then:");
    outlook.tolerance().explain().lines().forEach(line -> lines.add("  " + line));
    return lines;
  }
}
