package dev.panopticon.spring;

import dev.panopticon.core.watch.CauseEvent;
import dev.panopticon.core.watch.IncidentEvent;
import dev.panopticon.core.watch.Transition;
import dev.panopticon.core.watch.Watch;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.function.Supplier;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;

/**
 * Publishes transitions, causes and incidents as application events. The first rounds can finish
 * before the application's listeners exist, so their events wait until the context has been
 * refreshed.
 */
final class WatchEvents implements ApplicationListener<ApplicationContextEvent> {
  private final ApplicationContext context;
  private final IncidentEvents incidents;
  private final Map<Class<?>, EventsOfType> byType = new LinkedHashMap<>();
  private volatile boolean isClosed;

  WatchEvents(ApplicationContext context, Supplier<Watch> watch) {
    this.context = context;
    this.incidents = new IncidentEvents(context, watch);
    List.of(Transition.class, CauseEvent.class, IncidentEvent.class)
        .forEach(type -> byType.put(type, new EventsOfType()));
  }

  /** Returns the way for the incidents of a real watch. A fake one uses {@link #publish}. */
  IncidentEvents incidents() {
    return incidents;
  }

  void publish(Object event) {
    Objects.requireNonNull(byType.get(event.getClass())).publish(event);
  }

  @Override
  public void onApplicationEvent(ApplicationContextEvent event) {
    if (!event.getApplicationContext().equals(context)) {
      return; // the event of a child context, such as that of the management server
    }
    if (event instanceof ContextRefreshedEvent) {
      incidents.open();
      byType.values().forEach(EventsOfType::publishEarlyOnes);
    } else if (event instanceof ContextClosedEvent) {
      isClosed = true; // The listeners are about to be destroyed.
      incidents.close();
    }
  }

  /** Each type has its own lock, so that a slow listener of one does not delay the others. */
  private final class EventsOfType {
    private final Queue<Object> early = new ArrayDeque<>();
    private boolean isReady;

    synchronized void publish(Object event) {
      if (!isReady) {
        early.add(event);
      } else if (!isClosed) {
        context.publishEvent(event);
      }
    }

    synchronized void publishEarlyOnes() {
      while (!early.isEmpty()) {
        try {
          context.publishEvent(early.remove());
        } catch (RuntimeException thrown) {
          WatchLog.problem(thrown); // An outage must not keep the application from starting.
        }
      }
      isReady = true;
    }
  }
}
