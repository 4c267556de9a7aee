package dev.panopticon.samples.cli.watch;

import dev.panopticon.samples.cli.output.Shell;
import dev.panopticon.samples.cli.status.WatchedClusters;
import java.util.List;
import java.util.Optional;

/** The output of {@code watch}, for a terminal or a pipe. */
sealed interface WatchView extends AutoCloseable permits WatchLines, WatchScreen {

  /** Returns the view for a terminal or for a pipe. */
  static WatchView of(Shell shell, boolean isVerbose) {
    WatchReport report = new WatchReport(isVerbose);
    return shell.hasScreen() ? WatchScreen.open(shell, report) : new WatchLines(shell, report);
  }

  /**
   * Shows a round.
   *
   * @param advice what to do about unanswered queries or wrong rules; may be empty
   */
  void show(WatchedClusters.Result seen, Optional<String> advice);

  /** Shows the warnings about the rules that are in effect, before a round. */
  void warn(List<String> warnings);

  @Override
  void close();
}
