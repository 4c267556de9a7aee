package dev.panopticon.samples.cli.watch;

import dev.panopticon.core.sample.VisibleText;
import dev.panopticon.samples.cli.output.Shell;
import dev.panopticon.samples.cli.status.WatchedClusters;
import java.util.List;
import java.util.Optional;

/** Prints a line for each change to pipes and files, and everything else to standard error. */
final class WatchLines implements WatchView {
  private final Shell shell;
  private final WatchReport report;
  private List<String> lastWarnings = List.of();
  private Optional<String> lastAdvice = Optional.empty();

  WatchLines(Shell shell, WatchReport report) {
    this.report = report;
    this.shell = shell;
  }

  @Override
  public void show(WatchedClusters.Result seen, Optional<String> advice) {
    report.changes(seen.rounds()).forEach(shell.out()::println);
    seen.rounds().forEach(round -> round.remarks().forEach(this::tell));
    if (!advice.equals(lastAdvice)) {
      advice.ifPresent(this::tell);
    }
    lastAdvice = advice;
  }

  @Override
  public void warn(List<String> warnings) {
    if (!warnings.equals(lastWarnings)) {
      warnings.forEach(this::tell);
    }
    lastWarnings = warnings;
  }

  private void tell(String remark) {
    shell.err().println("panopticon watch: " + VisibleText.of(remark));
  }

  @Override
  public void close() {
    shell.out().flush();
  }
}
