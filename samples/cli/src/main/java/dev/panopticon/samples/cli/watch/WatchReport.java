package dev.panopticon.samples.cli.watch;

import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.watch.Round;
import dev.panopticon.samples.cli.output.Colours;
import dev.panopticon.samples.cli.status.StatusText;
import java.util.ArrayList;
import java.util.List;

/** Chooses how much {@code watch} reports: root causes, or all details. Not thread-safe. */
final class WatchReport {
  private final boolean isVerbose;

  /** One for each cluster, in the order of the rounds. */
  private final List<CauseChanges> clusters = new ArrayList<>();

  WatchReport(boolean isVerbose) {
    this.isVerbose = isVerbose;
  }

  /** Returns a line for each change since the previous call. */
  List<String> changes(List<Round> rounds) {
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < rounds.size(); i++) {
      if (i == clusters.size()) {
        clusters.add(new CauseChanges());
      }
      Round round = rounds.get(i);
      lines.addAll(isVerbose ? TransitionText.lines(round) : clusters.get(i).next(round));
    }
    return lines;
  }

  /** Returns a status as lines that end with a newline. */
  String status(ClusterStatus status, Colours colours) {
    return isVerbose ? StatusText.whole(status, colours) : StatusText.brief(status, colours);
  }
}
