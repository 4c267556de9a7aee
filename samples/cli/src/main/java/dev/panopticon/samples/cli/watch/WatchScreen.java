package dev.panopticon.samples.cli.watch;

import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.sample.VisibleText;
import dev.panopticon.core.watch.Round;
import dev.panopticon.samples.cli.output.Colours;
import dev.panopticon.samples.cli.output.Shell;
import dev.panopticon.samples.cli.output.TerminalSize;
import dev.panopticon.samples.cli.status.StatusText;
import dev.panopticon.samples.cli.status.WatchedClusters;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/**
 * Fills the screen of a terminal with the current statuses and the latest transitions below, until
 * it is closed or the process ends.
 */
final class WatchScreen implements WatchView {
  /** Switches to the alternate screen, hides the cursor, and turns line wrapping off. */
  private static final String ENTER = "\u001b[?1049h\u001b[?25l\u001b[?7l";

  private static final String LEAVE = "\u001b[?7h\u001b[?25h\u001b[?1049l";
  private static final String TOP = "\u001b[H";
  private static final String END_OF_LINE = "\u001b[K\n";
  private static final String CLEAR_BELOW = "\u001b[J";
  private static final int MAX_TRANSITIONS = 200;

  private final Shell shell;
  private final WatchReport report;
  private final Colours colours;
  private final Deque<String> transitions = new ArrayDeque<>();
  private final Thread atExit = new Thread(this::leave, "panopticon-screen");
  private List<String> warnings = List.of();
  private int rounds;
  private boolean isLeft;

  private WatchScreen(Shell shell, WatchReport report) {
    this.report = report;
    this.shell = shell;
    this.colours = Colours.of(shell);
  }

  /** Takes over the terminal, and restores it at the end or after an interrupt. */
  static WatchScreen open(Shell shell, WatchReport report) {
    WatchScreen screen = new WatchScreen(shell, report);
    Runtime.getRuntime().addShutdownHook(screen.atExit);
    shell.out().print(ENTER);
    return screen;
  }

  @Override
  public void show(WatchedClusters.Result seen, Optional<String> advice) {
    rounds++;
    report.changes(seen.rounds()).forEach(line -> transitions.addFirst(colours.paintFirst(line)));
    while (transitions.size() > MAX_TRANSITIONS) {
      transitions.removeLast();
    }
    int room = Math.max(1, TerminalSize.of(shell.env()).rows() - 1);
    List<String> headlines = headlines(seen);
    List<String> lines = fitted(statuses(seen, advice), room);
    draw(lines.containsAll(headlines) ? lines : cut(headlines, room));
  }

  @Override
  public void warn(List<String> warnings) {
    this.warnings = warnings;
  }

  /** Returns the headlines, worst first, which are shown if there is no room for more. */
  private List<String> headlines(WatchedClusters.Result seen) {
    return seen.statuses().stream()
        .sorted(Comparator.comparing(ClusterStatus::rating).reversed())
        .map(status -> StatusText.headline(status, colours))
        .toList();
  }

  private List<String> statuses(WatchedClusters.Result seen, Optional<String> advice) {
    List<String> lines = new ArrayList<>();
    lines.add("panopticon watch: round %d, press Ctrl-C to stop".formatted(rounds));
    advice.ifPresent(lines::add);
    for (Round round : seen.rounds()) {
      lines.add("");
      lines.addAll(report.status(round.status(), colours).lines().toList());
      round.remarks().forEach(remark -> lines.add("remark: " + VisibleText.of(remark)));
    }
    lines.addAll(warnings);
    return lines;
  }

  /** Gives transitions the space that the statuses leave, but at least a third of the screen. */
  private List<String> fitted(List<String> statuses, int room) {
    List<String> below = new ArrayList<>();
    if (!transitions.isEmpty()) {
      below.addAll(List.of("", "transitions, newest first:"));
      transitions.forEach(line -> below.add("  " + line));
    }
    int shownBelow = Math.min(below.size(), Math.max(room - statuses.size(), room / 3));
    List<String> lines = cut(statuses, room - shownBelow);
    lines.addAll(below.subList(0, shownBelow));
    return lines;
  }

  private static List<String> cut(List<String> lines, int most) {
    if (lines.size() <= most) {
      return new ArrayList<>(lines);
    }
    List<String> cut = new ArrayList<>(lines.subList(0, Math.max(1, most - 1)));
    if (cut.size() < most) {
      cut.add(
          "... %d more lines: `panopticon status` shows all".formatted(lines.size() - most + 1));
    }
    return cut;
  }

  private synchronized void draw(List<String> lines) {
    if (!isLeft) {
      String text = String.join(END_OF_LINE, lines) + END_OF_LINE;
      shell.out().print(TOP + text + CLEAR_BELOW);
      shell.out().flush();
    }
  }

  private synchronized void leave() {
    if (!isLeft) {
      isLeft = true;
      shell.out().print(LEAVE);
      shell.out().flush();
    }
  }

  @Override
  public void close() {
    leave();
    try {
      Runtime.getRuntime().removeShutdownHook(atExit);
    } catch (IllegalStateException processEnds) {
      // The hook runs already, and does nothing.
    }
  }
}
