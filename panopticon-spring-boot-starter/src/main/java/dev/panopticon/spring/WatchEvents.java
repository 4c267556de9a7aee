package dev.panopticon.spring;

import java.util.ArrayDeque;
import java.util.Queue;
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
  private final Queue<Object> early = new ArrayDeque<>();
  private boolean isReady;
  private volatile boolean isClosed;

  WatchEvents(ApplicationContext context) {
    this.context = context;
  }

  synchronized void publish(Object event) {
    if (!isReady) {
      early.add(event);
    } else if (!isClosed) {
      context.publishEvent(event);
    }
  }

  @Override
  public void onApplicationEvent(ApplicationContextEvent event) {
    if (!event.getApplicationContext().equals(context)) {
      return; // the event of a child context, such as that of the management server
    }
    if (event instanceof ContextRefreshedEvent) {
      publishEarlyOnes();
    } else if (event instanceof ContextClosedEvent) {
      isClosed = true; // The listeners are about to be destroyed.
    }
  }

  private synchronized void publishEarlyOnes() {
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
