package dev.panopticon.spring;

import static org.springframework.context.support.AbstractApplicationContext.APPLICATION_EVENT_MULTICASTER_BEAN_NAME;

import dev.panopticon.core.watch.IncidentEvent;
import dev.panopticon.core.watch.Watch;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.SimpleApplicationEventMulticaster;
import org.springframework.context.support.AbstractApplicationContext;

/**
 * Adds each of the application's listeners for incidents to the watch. If Spring published these
 * events, one listener that is slow or throws would keep them from the others.
 */
final class IncidentEvents {
  private final ApplicationContext context;
  private final Supplier<Watch> watch;
  private final CountDownLatch ready = new CountDownLatch(1);
  private final Set<Object> added = Collections.newSetFromMap(new IdentityHashMap<>());
  private volatile boolean isClosed;

  IncidentEvents(ApplicationContext context, Supplier<Watch> watch) {
    this.context = context;
    this.watch = watch;
  }

  void open() {
    ready.countDown();
  }

  void close() {
    isClosed = true;
  }

  /**
   * Adds the listeners that are new, which then catch up on this event. It waits until the context
   * is ready, so that the event counts as undelivered until then.
   */
  void addListeners(IncidentEvent event) {
    try {
      ready.await();
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("the application has not started", interrupted);
    }
    requireOpen();
    if (context instanceof AbstractApplicationContext standard
        && !context.containsBeanDefinition(APPLICATION_EVENT_MULTICASTER_BEAN_NAME)) {
      new ListenerLookup(standard).addListenersFor(event);
      ApplicationContext parent = context.getParent();
      if (parent != null) {
        add(parent, parent::publishEvent);
      }
    } else {
      add(context, context::publishEvent); // the application has chosen how its listeners run
    }
    requireOpen(); // a watch that was closed meanwhile has ignored them
  }

  private void add(Object key, Consumer<PayloadApplicationEvent<IncidentEvent>> listener) {
    if (!added.contains(key)) {
      watch
          .get()
          .onIncident(event -> {
            requireOpen();
            listener.accept(new PayloadApplicationEvent<>(context, event));
          });
      added.add(key);
    }
  }

  private void requireOpen() {
    if (isClosed) {
      throw new IllegalStateException("the application is closing, and takes no more incidents");
    }
  }

  /** Spring's methods that find and call listeners are protected. */
  private final class ListenerLookup extends SimpleApplicationEventMulticaster {
    private final AbstractApplicationContext beans;

    ListenerLookup(AbstractApplicationContext beans) {
      super(beans.getBeanFactory());
      this.beans = beans;
    }

    void addListenersFor(IncidentEvent event) {
      beans.getApplicationListeners().forEach(this::addApplicationListener);
      for (String name : beans.getBeanNamesForType(ApplicationListener.class, true, false)) {
        addApplicationListenerBean(name);
      }
      var payload = new PayloadApplicationEvent<>(beans, event);
      for (var listener : getApplicationListeners(payload, payload.getResolvableType())) {
        // Each lookup makes a new instance of a prototype bean.
        boolean isSingleton = beans.getApplicationListeners().contains(listener);
        add(isSingleton ? listener : listener.getClass(), next -> invokeListener(listener, next));
      }
    }
  }
}
