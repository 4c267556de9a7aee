package dev.panopticon.core.watch;

import dev.panopticon.core.cluster.ClusterStatus;

/** Logs what the rules of a watch do not measure, whenever that changes. */
final class UnmeasuredLog {
  private static final System.Logger LOG = System.getLogger(Watch.class.getName());

  private volatile String last = "";

  void report(ClusterStatus status) {
    String sentence = LOG.isLoggable(System.Logger.Level.WARNING) ? status.unmeasured() : "";
    if (!sentence.isEmpty() && !sentence.equals(last)) {
      last = sentence;
      LOG.log(System.Logger.Level.WARNING, status.cluster().id() + ": " + sentence);
    }
  }
}
