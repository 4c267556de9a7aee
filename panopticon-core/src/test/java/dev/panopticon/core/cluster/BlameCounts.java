package dev.panopticon.core.cluster;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Counts the events in which each blame rule was used, and those that change without it. */
public final class BlameCounts {
  /** The system property that asks for the counts. */
  public static final String PROPERTY = "blame.counts";

  private final Map<List<Enum<?>>, List<String>> events = new HashMap<>();

  /** Starts without any event. */
  public BlameCounts() {}

  private enum Column {
    RIGHT,
    WRONG,
    WORSE_WITHOUT,
    BETTER_WITHOUT,
    OTHER_PAGES
  }

  /**
   * What became of an event.
   *
   * @param isMisblamed whether it has a wrong cause or a second alarm
   * @param details its verdict and its pages
   */
  public record Outcome(boolean isRight, boolean isMisblamed, String details) {}

  /** Counts an event for a rule. */
  public void add(Enum<?> rule, String event, boolean isUsed, Outcome usual, Outcome without) {
    if (isUsed && (usual.isRight() || usual.isMisblamed())) {
      events(rule, usual.isRight() ? Column.RIGHT : Column.WRONG).add(event);
    }
    if (usual.isRight() != without.isRight()) {
      events(rule, usual.isRight() ? Column.WORSE_WITHOUT : Column.BETTER_WITHOUT).add(event);
    } else if (!usual.equals(without)) {
      events(rule, Column.OTHER_PAGES).add(event);
    }
  }

  private List<String> events(Enum<?> rule, Column column) {
    return events.computeIfAbsent(List.of(rule, column), first -> new ArrayList<>());
  }

  /** Returns a table of the counts, and then the events behind all but the first column. */
  public String text() {
    StringBuilder table = new StringBuilder("| rule |");
    StringBuilder lists = new StringBuilder();
    List.of(Column.values()).forEach(column -> table.append(" " + title(column) + " |"));
    table.append("\n|---|---|---|---|---|---|\n");
    for (Enum<?> rule : BlameTrials.rules()) {
      table.append("| " + title(rule) + " |");
      for (Column column : Column.values()) {
        List<String> own = events(rule, column);
        table.append(" " + own.size() + " |");
        if (column != Column.RIGHT && !own.isEmpty()) {
          lists.append("%s, %s: %s%n".formatted(title(rule), title(column), own));
        }
      }
      table.append('\n');
    }
    return table + "\n" + lists;
  }

  private static String title(Enum<?> constant) {
    String name = constant.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    return constant instanceof Veto ? "veto: " + name : name;
  }
}
