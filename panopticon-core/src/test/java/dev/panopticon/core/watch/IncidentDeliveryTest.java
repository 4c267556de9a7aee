package dev.panopticon.core.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.watch.IncidentEvent.Kind;
import dev.panopticon.testing.Polling;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Polls are 15 simulated seconds apart, and most listeners run on the test's thread. */
class IncidentDeliveryTest {
  private static final Cluster RULES = Given.cluster(component("a"), component("b"));

  private final List<Throwable> problems = new CopyOnWriteArrayList<>();
  private final Queue<Runnable> jobs = new ArrayDeque<>();
  private final ManualClock clock = new ManualClock();
  private final Chat chat = new Chat();
  private StatusTracker tracker;
  private IncidentDelivery delivery;
  private TrackerState saved;
  private long seconds;

  IncidentDeliveryTest() {
    start(TrackerState.empty(), chat);
  }

  @Test
  void refusedEvent_isOfferedWithAGrowingDelay_untilItIsTaken() {
    chat.refuses = event -> seconds < 500;
    poll(60, "a");

    assertThat(chat.calls)
        .containsExactly(15L, 30L, 45L, 60L, 75L, 105L, 150L, 225L, 345L, 465L, 585L);
    assertThat(chat.heard).containsExactly("OPENED a");
    assertThat(problems).hasSize(10);
    assertThat(saved.undelivered()).isEmpty();
  }

  @Test
  void outageThatEndsWhileTheChatIsDown_arrivesInOrder() {
    chat.refuses = event -> seconds < 1800;
    poll(40, "a");
    poll(100, "");

    assertThat(chat.heard).containsExactly("OPENED a", "RESOLVED a");
  }

  @Test
  void eventThatAlwaysFails_holdsUpNoOtherIncidentOrListener() {
    Chat other = new Chat();
    delivery.add(other, new QueuedWorker());
    chat.refuses = event -> event.incident().cause().equals("a");
    poll(40, "a");
    poll(1, "ab");

    assertThat(chat.heard).containsExactly("OPENED b");
    assertThat(other.heard).containsExactly("OPENED a", "OPENED b");
    assertThat(tracker.state().undelivered())
        .map(one -> one.incident().cause())
        .containsExactly("a");
  }

  @Test
  void restarts_offerOnlyWhatWasNotTaken() {
    chat.refuses = event -> event.incident().cause().equals("a");
    poll(40, "ab");
    start(saved, chat);
    poll(2, "ab");
    chat.refuses = event -> false;
    start(saved, chat);
    poll(2, "ab");
    start(saved, chat);
    poll(2, "ab");

    assertThat(chat.heard).containsExactly("OPENED b", "OPENED a");
  }

  @Test
  void listenersThatAreAddedLater_getTheRestoredEvents() {
    chat.refuses = event -> true;
    poll(1, "a");
    start(saved);
    poll(2, "ab");

    for (Chat late : List.of(new Chat(), new Chat())) {
      delivery.add(late, new QueuedWorker());
      assertThat(tracker.state().undelivered()).hasSize(2);
      poll(1, "ab");
      assertThat(late.heard).containsExactly("OPENED a", "OPENED b");
    }
  }

  @Test
  void roundThatIsNeverPublished_losesNoEvent() {
    track("a");
    assertThat(tracker.state().undelivered()).hasSize(1);
    poll(2, "a");

    assertThat(chat.heard).containsExactly("OPENED a");
    assertThat(saved.undelivered()).isEmpty();
  }

  @Test
  void watchWithoutAListener_keepsNoEvents() {
    start(TrackerState.empty());
    poll(1, "a");

    assertThat(tracker.state().undelivered()).isEmpty();
  }

  @Test
  void callThatHangs_isInterrupted_andRepeatedEvenIfTheSourceIsStuck() {
    Semaphore called = new Semaphore(0);
    AtomicBoolean hangs = new AtomicBoolean(true);
    Panopticon builder =
        Panopticon.of(Given.cluster(component("a")), queries -> Given.single(0, "critical"))
            .with(clock)
            .onProblem(problems::add)
            .onIncident(event -> {
              called.release();
              if (hangs.getAndSet(false)) {
                ManualClock.acquire(new Semaphore(0));
              }
            });
    try (Watch watch = builder.start()) {
      clock.awaitRound();
      ManualClock.acquire(called);
      while (clock.nanos() < IncidentDelivery.MAX_CALL.toNanos()) {
        clock.round();
      }
      Polling.await(
          () -> problems.stream().anyMatch(one -> one.getCause() instanceof InterruptedException),
          problems::toString);
      clock.round();
      Polling.await(() -> watch.tracker().state().undelivered().isEmpty(), problems::toString);
    }

    assertThat(called.availablePermits()).isOne();
  }

  @Test
  void fullBacklog_keepsWhatIsOpen_andTheEndOfWhatWasTold() {
    IncidentEvent model = track("a").incidentEvents().get(0);
    List<IncidentEvent> events =
        new ArrayList<>(
            List.of(event(model, Kind.OPENED, "open"), event(model, Kind.RESOLVED, "told")));
    for (int i = 0; i < 700; i++) {
      events.add(event(model, Kind.OPENED, "brief" + i));
      events.add(event(model, Kind.RESOLVED, "brief" + i));
      events.add(event(model, Kind.WORSE, "open"));
    }
    IncidentBacklog backlog = new IncidentBacklog();
    for (int i = 0; i < events.size(); i++) {
      backlog.add(new IncidentBacklog.Entry(i, events.get(i)));
    }

    int dropped = backlog.trim().size();

    assertThat(backlog.entries().map(one -> one.event().kind() + " " + one.event().incident().id()))
        .hasSizeLessThanOrEqualTo(IncidentBacklog.MAX_EVENTS)
        .hasSize(events.size() - dropped)
        .startsWith("OPENED open", "WORSE open", "RESOLVED told")
        .endsWith("OPENED brief699", "RESOLVED brief699");
  }

  private static IncidentEvent event(IncidentEvent model, Kind kind, String id) {
    Incident incident =
        new Incident(
            id,
            "a",
            Given.NOON,
            Given.NOON,
            "",
            List.of(),
            model.alerts(),
            List.of(),
            Optional.empty());
    return new IncidentEvent(kind, incident, model.alerts());
  }

  private static Component.Builder component(String id) {
    return Component.builder(id).check(Given.check(id, "c", Given.times(0, 0, 0, 0)));
  }

  private void start(TrackerState state, Chat... listeners) {
    tracker = StatusTracker.of(state);
    delivery = new IncidentDelivery(tracker, new ProblemHandler(Optional.of(problems::add)), clock);
    List.of(listeners).forEach(one -> delivery.add(one, new QueuedWorker()));
  }

  private Round track(String failing) {
    seconds += 15;
    Map<Query, Answer> answers = new HashMap<>();
    for (String id : List.of("a", "b")) {
      answers.put(
          Given.query(id, "c"), Given.answer(failing.contains(id) ? "critical" : "healthy"));
    }
    return tracker.track(RULES, Given.snapshot(Given.at(seconds), answers)).orElseThrow();
  }

  private void poll(int times, String failing) {
    for (int i = 0; i < times; i++) {
      delivery.enqueue(track(failing), round -> saved = round.state());
      delivery.offer(Given.at(seconds));
      while (!jobs.isEmpty()) {
        jobs.remove().run();
      }
    }
  }

  private final class Chat implements Consumer<IncidentEvent> {
    final List<String> heard = new ArrayList<>();
    final List<Long> calls = new ArrayList<>();
    Predicate<IncidentEvent> refuses = event -> false;

    @Override
    public void accept(IncidentEvent event) {
      calls.add(seconds);
      if (refuses.test(event)) {
        throw new IllegalStateException("the chat is down");
      }
      heard.add(event.kind() + " " + event.incident().cause());
    }
  }

  private final class QueuedWorker implements Worker {
    @Override
    public void run(Runnable job) {
      jobs.add(job);
    }

    @Override
    public void interrupt() {}

    @Override
    public void end() {}

    @Override
    public void endNow() {}

    @Override
    public CompletableFuture<?> ended() {
      return CompletableFuture.completedFuture(this);
    }

    @Override
    public boolean isThisThread() {
      return true;
    }
  }
}
