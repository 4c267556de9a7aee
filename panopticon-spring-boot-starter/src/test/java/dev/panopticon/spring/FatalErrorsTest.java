package dev.panopticon.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.watch.Transition;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.testing.Uncaught;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.event.EventListener;

/** The starter's own handler of problems does not keep fatal errors from the application. */
class FatalErrorsTest {
  private static final String RULES =
      """
      panopticon: 1
      cluster: shop
      components:
        db: { voters: 1, checks: { up: { query: db_up, healthy: value == 1 } } }
      """;

  static class Listener {
    final OutOfMemoryError error = new OutOfMemoryError("made up");

    @EventListener
    void on(Transition transition) {
      throw error;
    }
  }

  @Test
  void outOfMemory_inAnEventListener_reachesTheHandlerForUncaughtExceptions() {
    Listener listener = new Listener();
    try (Uncaught uncaught = Uncaught.collect();
        var context = new AnnotationConfigApplicationContext()) {
      context.registerBean(Cluster.class, () -> RuleFiles.parse("shop.yaml", RULES, Map.of()));
      context.registerBean(
          SampleSource.class, () -> SampleSource.ofExposition("db", "db1", () -> "db_up 0\n"));
      context.registerBean(Listener.class, () -> listener);
      context.register(PanopticonAutoConfiguration.class);
      context.refresh();

      uncaught.await(listener.error);
      assertThat(uncaught.received()).containsOnly(listener.error);
    }
  }

  @Test
  void ordinaryException_isOnlyLogged() {
    try (Uncaught uncaught = Uncaught.collect()) {
      WatchLog.problem(new IllegalStateException("the mail server is down"));

      assertThat(uncaught.received()).isEmpty();
    }
  }
}
