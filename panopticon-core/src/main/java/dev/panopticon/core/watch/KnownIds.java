package dev.panopticon.core.watch;

import dev.panopticon.core.cluster.ClusterStatus;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Detects misspelled ids in {@link Transition#became}. An id is known if the current rules of a
 * watch have it, or if earlier rules had it. Thread-safe.
 *
 * <p>A transition is a plain value that does not refer to the rules. The watch therefore attaches
 * the check to the listener's thread for the duration of each call.
 */
final class KnownIds {
  private static final ThreadLocal<@Nullable Consumer<String>> CHECK = new ThreadLocal<>();

  private final Set<String> removed = ConcurrentHashMap.newKeySet();
  private Set<Subject> tracked;
  private volatile ClusterStatus status;

  /**
   * Starts with the rules of a status.
   *
   * @param state the state that the watch resumes from, which may belong to earlier rules
   */
  KnownIds(TrackerState state, ClusterStatus status) {
    this.tracked = state.subjects().keySet();
    this.status = status;
  }

  /** Checks an id if a watch is calling a listener on this thread. */
  static void check(String id) {
    Consumer<String> check = CHECK.get();
    if (check != null) {
      check.accept(id);
    }
  }

  /**
   * Switches to the rules of a round. Former members of families are not stored, because a cluster
   * with families accepts any component.
   */
  synchronized void update(Round round) {
    Set<Subject> current = round.state().subjects().keySet();
    for (Subject subject : tracked) {
      if (!current.contains(subject) && error(round.status(), subject.toString()).isPresent()) {
        removed.add(subject.toString());
      }
    }
    tracked = current;
    status = round.status();
  }

  /** Wraps a listener, so that the errors for the unknown ids that it uses go to a handler. */
  <T> Consumer<T> checking(
      Consumer<? super T> listener, Consumer<IllegalArgumentException> handler) {
    Consumer<String> check =
        id -> error(status, id).filter(error -> !removed.contains(id)).ifPresent(handler);
    return event -> {
      Consumer<String> outer = CHECK.get();
      CHECK.set(check);
      try {
        listener.accept(event);
      } finally {
        CHECK.set(outer);
      }
    };
  }

  private static Optional<IllegalArgumentException> error(ClusterStatus status, String id) {
    try {
      status.ratingOf(id);
      return Optional.empty();
    } catch (IllegalArgumentException unknown) {
      return Optional.of(unknown);
    }
  }
}
