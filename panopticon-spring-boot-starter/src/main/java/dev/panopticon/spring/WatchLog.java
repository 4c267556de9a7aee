package dev.panopticon.spring;

import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.internal.fatal.FatalErrors;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.VisibleText;
import dev.panopticon.core.watch.CauseEvent;
import dev.panopticon.core.watch.Transition;
import dev.panopticon.rules.RuleWatch.Reload;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the events of a watch, one line each, without stack traces. */
final class WatchLog {
  private static final Logger LOG = LoggerFactory.getLogger(WatchLog.class);

  private WatchLog() {}

  static void transition(Transition transition) {
    LOG.debug("{}", VisibleText.of(transition.toString()));
  }

  static void cause(CauseEvent event) {
    Cause cause = event.cause();
    if (event.kind() == CauseEvent.Kind.ENDED) {
      LOG.info("{}: the fault is over", cause.id());
      return;
    }
    String line =
        VisibleText.of(
            Stream.of(
                    cause.id(),
                    "is",
                    cause.rating().word() + ":",
                    cause.sentence(),
                    cause.change(),
                    cause.effects())
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(" ")));
    if (cause.rating() == Rating.CRITICAL) {
      LOG.warn("{}", line);
    } else {
      LOG.info("{}", line);
    }
  }

  /** A fatal error also reaches the handler for uncaught exceptions, as without the starter. */
  static void problem(Throwable problem) {
    LOG.warn("{}", VisibleText.of(problem.toString()));
    FatalErrors.escalate(problem);
  }

  static void alerting(String problem) {
    LOG.warn("{}", VisibleText.of(problem));
  }

  static void reload(Reload reload) {
    if (reload instanceof Reload.Taken) {
      LOG.info("the changed rule files are in effect");
    }
  }
}
