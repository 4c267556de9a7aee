package dev.panopticon.core.purpose;

import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the purpose of each query object for as long as that object lives. {@code Query} is a
 * released record, and another component would break record patterns and change its JSON.
 */
public final class Purposes {
  private static final Map<Key, Purpose> ALL = new ConcurrentHashMap<>();
  private static final ReferenceQueue<Object> COLLECTED = new ReferenceQueue<>();

  /** Compares by identity, because equal queries can have different purposes. */
  private static final class Key extends WeakReference<Object> {
    private final int hash;

    Key(Object query, @Nullable ReferenceQueue<Object> queue) {
      super(query, queue);
      hash = System.identityHashCode(query);
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return this == other || (other instanceof Key key && !refersTo(null) && key.refersTo(get()));
    }

    @Override
    public int hashCode() {
      return hash;
    }
  }

  private Purposes() {}

  /** Sets the purpose of a query that was just created. */
  public static void attach(Object query, Purpose purpose) {
    while (COLLECTED.poll() instanceof Key key) {
      ALL.remove(key);
    }
    ALL.put(new Key(query, COLLECTED), purpose);
  }

  /** Returns the purpose of a query. */
  public static Purpose of(Object query) {
    return ALL.getOrDefault(new Key(query, null), Purpose.ALWAYS);
  }
}
