package dev.panopticon.samples.cli.status;

import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.VisibleText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Prints a paragraph for each cause: what broke, what changed, what to do, and its effects. */
final class CauseText {
  private static final int MAX_OTHER_FAULTS = 3;
  private static final int MAX_CAUSES = 10;

  private record Paragraph(Rating rating, List<String> lines) {}

  private CauseText() {}

  /**
   * Returns the lines about the worst causes, and counts the others.
   *
   * @param hint returns further advice for a cause
   */
  static List<String> of(ClusterStatus status, Function<RootCause, Optional<String>> hint) {
    List<Cause> all =
        status.causes().stream().sorted(Comparator.comparing(Cause::rating).reversed()).toList();
    List<Cause> causes = all.size() > MAX_CAUSES + 1 ? all.subList(0, MAX_CAUSES) : all;
    // With several outages, every fault and first step comes before any other detail.
    boolean areSeveral = causes.stream().filter(CauseText::isCriticalComponent).count() > 1;
    List<Paragraph> paragraphs = new ArrayList<>();
    List<Paragraph> postponed = new ArrayList<>();
    for (Cause cause : causes) {
      List<String> details = new ArrayList<>(List.of(cause.effects()));
      Text.limit(cause.otherFaults(), MAX_OTHER_FAULTS)
          .forEach(other -> details.add((cause.isNodes() ? "As a result: " : "Also: ") + other));
      cause.roots().stream().findFirst().flatMap(hint).ifPresent(details::add);
      if (areSeveral && isCriticalComponent(cause)) {
        if (details.stream().anyMatch(line -> !line.isEmpty())) {
          String heading = "More about " + VisibleText.of(cause.id()) + ":";
          postponed.add(paragraph(cause.rating(), heading, details));
        }
        details.clear();
      }
      details.addAll(0, List.of(cause.change(), cause.firstStep()));
      paragraphs.add(paragraph(cause.rating(), cause.sentence(), details));
    }
    paragraphs.addAll(postponed);
    paragraphs.sort(Comparator.comparing(Paragraph::rating).reversed());
    List<String> lines = new ArrayList<>();
    paragraphs.forEach(paragraph -> lines.addAll(paragraph.lines()));
    if (causes.size() < all.size()) {
      lines.add("There are %d more root causes.".formatted(all.size() - causes.size()));
    }
    return lines;
  }

  private static boolean isCriticalComponent(Cause cause) {
    return cause.rating() == Rating.CRITICAL && !cause.isNodes();
  }

  private static Paragraph paragraph(Rating rating, String fault, List<String> details) {
    List<String> lines = new ArrayList<>(List.of(fault));
    details.stream().filter(line -> !line.isEmpty()).forEach(line -> lines.add("  " + line));
    return new Paragraph(rating, lines);
  }
}
