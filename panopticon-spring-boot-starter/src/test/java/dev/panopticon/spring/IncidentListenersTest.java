package dev.panopticon.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.core.watch.CauseEvent;
import dev.panopticon.core.watch.IncidentEvent;
import dev.panopticon.core.watch.Panopticon;
import dev.panopticon.core.watch.TrackerState;
import dev.panopticon.core.watch.Transition;
import dev.panopticon.core.watch.Watch;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.testing.Polling;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.event.EventListener;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.context.support.GenericApplicationContext;
import org.springframework.core.annotation.Order;

/** How incidents reach an application. The test sets the time of the samples. */
@Timeout(300)
class IncidentListenersTest {
  private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");
  private static final Cluster SHOP =
      RuleFiles.parse(
          "shop.yaml",
          """
          panopticon: 1
          cluster: shop
          voters: 1
          components:
            db: { checks: { up: { query: db_up, healthy: value == 1 } } }
            mail: { checks: { up: { query: mail_up, healthy: value == 1 } } }
          """,
          Map.of());

  private final Chat chat = new Chat();
  private volatile SampleSource samples = samples(NOON, "");
  private final SampleSource source = queries -> samples.fetch(queries);
  private TrackerState saved = TrackerState.empty();

  static class Chat {
    final List<IncidentEvent> incidents = new CopyOnWriteArrayList<>();
    final List<CauseEvent> causes = new CopyOnWriteArrayList<>();

    @EventListener
    void on(IncidentEvent event) {
      incidents.add(event);
    }

    @EventListener
    void on(CauseEvent event) {
      causes.add(event);
    }

    void awaitIncidents(int count) {
      Polling.await(() -> incidents.size() >= count, incidents::toString);
    }
  }

  static class Broken {
    final CompletableFuture<String> repair = new CompletableFuture<>();
    final List<IncidentEvent> taken = new CopyOnWriteArrayList<>();
    volatile boolean hasRefused;

    @EventListener({Transition.class, IncidentEvent.class})
    @Order(1)
    void hang() {
      repair.join();
    }

    @EventListener
    @Order(2)
    void refuse(IncidentEvent event) {
      if (!repair.isDone()) {
        hasRefused = true;
        throw new IllegalStateException("the pager is down");
      }
      taken.add(event);
    }
  }

  @Test
  void story_givesTheSameEventsAsThroughTheLibrary() {
    List<IncidentEvent> ofLibrary = new CopyOnWriteArrayList<>();
    try (Watch watch = configured(Panopticon.of(SHOP, source)).onIncident(ofLibrary::add).start()) {
      playStory(watch);
    }
    samples = samples(NOON, "");
    try (var context = start(beans -> {})) {
      playStory(context.getBean(Watch.class));
    }

    assertThat(chat.incidents)
        .isEqualTo(ofLibrary)
        .map(event -> event.kind() + " " + event.incident().cause())
        .containsExactly("OPENED db", "OPENED mail", "RESOLVED mail", "WORSE db", "RESOLVED db");
  }

  /** The acknowledgement runs out before the repair. */
  private void playStory(Watch watch) {
    play(watch, 3, "db");
    watch
        .tracker()
        .change(state ->
            state.acknowledgedIncident(
                state.incidents().get(0).id(), "Ann", NOON.plus(Duration.ofMinutes(30))));
    play(watch, 9, "db");
    play(watch, 8, "db mail");
    play(watch, 12, "db");
    play(watch, 5, "");
    Polling.await().until(() -> watch.tracker().state().undelivered().isEmpty());
  }

  @Test
  void listenersThatHangOrThrow_delayNoOther_andGetTheEventLater() {
    Broken broken = new Broken();
    try (var context = start(beans -> beans.registerBean(Broken.class, () -> broken))) {
      Watch watch = context.getBean(Watch.class);
      play(watch, 2, "db");
      chat.awaitIncidents(1);
      Polling.await().until(() -> broken.hasRefused && !chat.causes.isEmpty());
      saved = watch.tracker().state();

      broken.repair.complete("");
      play(watch, 2, "db");
      Polling.await().until(() -> watch.tracker().state().undelivered().isEmpty());
    }

    assertThat(chat.incidents).hasSize(1).isEqualTo(broken.taken).isEqualTo(saved.undelivered());
    try (var restarted = start(beans -> {})) {
      chat.awaitIncidents(2);
      assertThat(restarted.isActive()).isTrue();
    }
    assertThat(chat.incidents.get(1)).isEqualTo(chat.incidents.get(0));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void outageDuringStartup_isUndeliveredUntilTheListenersExist(boolean hasOwnMulticaster) {
    Consumer<GenericApplicationContext> slow =
        beans -> {
          if (hasOwnMulticaster) {
            beans.registerBean(
                "applicationEventMulticaster", SimpleApplicationEventMulticaster.class);
          }
          beans.registerBean(
              TrackerState.class,
              () -> {
                Watch watch = beans.getBean(Watch.class);
                play(watch, 8, "db");
                play(watch, 3, "");
                return watch.tracker().state();
              });
        };
    try (var context = start(slow)) {
      chat.awaitIncidents(2);
      assertThat(chat.incidents).isEqualTo(context.getBean(TrackerState.class).undelivered());
    }
  }

  private void play(Watch watch, int minutes, String failing) {
    Polling.await().until(() -> watch.lastRound().isPresent());
    for (int minute = 0; minute < minutes; minute++) {
      Instant at = watch.lastRound().orElseThrow().status().at().plusSeconds(60);
      samples = samples(at, failing);
      Polling.await()
          .pollInterval(Duration.ofMillis(2))
          .until(() -> watch.status().at().equals(at));
    }
  }

  private static SampleSource samples(Instant at, String failing) {
    String text =
        "db_up{instance=\"db1\"} %d%nmail_up{instance=\"mail1\"} %d"
            .formatted(failing.contains("db") ? 0 : 1, failing.contains("mail") ? 0 : 1);
    return RecordedSamples.of(SampleText.parse(text), at);
  }

  private Panopticon configured(Panopticon builder) {
    return builder.every(Duration.ofMillis(5)).from(saved).onProblem(problem -> {});
  }

  private GenericApplicationContext start(Consumer<GenericApplicationContext> more) {
    var context = new AnnotationConfigApplicationContext();
    context.registerBean(Cluster.class, () -> SHOP);
    context.registerBean(SampleSource.class, () -> source);
    context.registerBean(PanopticonCustomizer.class, () -> this::configured);
    context.registerBean(Chat.class, () -> chat);
    more.accept(context);
    context.register(PanopticonAutoConfiguration.class);
    context.refresh();
    return context;
  }
}
