package dev.panopticon.prometheus.internal.query;

import dev.panopticon.prometheus.access.Access;
import dev.panopticon.prometheus.access.AccessException;
import java.net.http.HttpClient;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The credentials and headers of a source, and whether it is closed. All tenants that descend from
 * one source share their HTTP clients as far as their settings allow. Thread-safe.
 */
public final class Tenant {
  private final Access access;
  private final @Nullable Tenant parent;

  /** All tenants of the same origin. Weak, because a source need not be closed. */
  private final Set<Tenant> relatives;

  /** Each of these wakes a fetch that is under way. */
  private final Set<Runnable> waits = ConcurrentHashMap.newKeySet();

  private volatile boolean isClosed;
  private volatile boolean isOneOfSeveral;
  private volatile boolean isUsed;

  private Tenant(Access access, @Nullable Tenant parent, Set<Tenant> relatives) {
    this.access = access;
    this.parent = parent;
    this.relatives = relatives;
  }

  /** Returns the tenant of a new source. */
  static Tenant first() {
    Tenant first = new Tenant(Access.open(), null, Collections.newSetFromMap(new WeakHashMap<>()));
    first.relatives.add(first);
    return first;
  }

  /** Returns a tenant with other settings, which is closed when this one is. */
  public Tenant with(Access changed) {
    synchronized (relatives) {
      // The default settings of a new source must not displace a client that is shared with others.
      Access shared =
          relatives.stream()
              .filter(other -> other.parent != null || other.isUsed)
              .flatMap(other -> changed.withClientOf(other.access).stream())
              .findFirst()
              .orElse(changed);
      return child(shared, isUsed);
    }
  }

  /** Returns a tenant with one more header, which is closed when this one is. */
  public Tenant withHeader(String name, String value) {
    return child(access.withHeader(name, value), /* isOneOfSeveral= */ true);
  }

  private Tenant child(Access changed, boolean isOneOfSeveral) {
    Tenant child = new Tenant(changed, this, relatives);
    child.isOneOfSeveral = isOneOfSeveral;
    synchronized (relatives) {
      relatives.add(child);
    }
    return child;
  }

  /** Returns how requests are authorized. */
  public Access access() {
    return access;
  }

  /** Returns whether other tenants may need a part of the requests in flight. */
  boolean isOneOfSeveral() {
    synchronized (relatives) {
      // A new source that gets its own settings is still a single tenant.
      return isOneOfSeveral || relatives.size() > (parent == null ? 1 : 2);
    }
  }

  /**
   * Returns the HTTP client for one fetch, or empty if this tenant is closed.
   *
   * @throws AccessException if a file is missing or invalid
   */
  public Optional<HttpClient> client() throws AccessException {
    isUsed = true;
    if (!isClosed()) {
      HttpClient client = access.client(this);
      if (!isClosed()) {
        return Optional.of(client);
      }
      access.release(this);
    }
    return Optional.empty();
  }

  boolean isClosed() {
    for (Tenant tenant = this; tenant != null; tenant = tenant.parent) {
      if (tenant.isClosed) {
        return true;
      }
    }
    return false;
  }

  /** Completes a future when this tenant is closed, so that a fetch stops waiting for it. */
  void wakeOnClose(CompletableFuture<?> wait) {
    Runnable wake = () -> wait.complete(null);
    waits.add(wake);
    var _ = wait.whenComplete((result, failure) -> waits.remove(wake));
    if (isClosed()) {
      wait.complete(null);
    }
  }

  /** Ends the fetches of this tenant and its descendants, and releases their HTTP clients. */
  public void close() {
    isClosed = true;
    List<Tenant> closed;
    synchronized (relatives) {
      closed = relatives.stream().filter(Tenant::isClosed).toList();
      closed.forEach(relatives::remove);
    }
    for (Tenant tenant : closed) {
      tenant.waits.forEach(Runnable::run);
      tenant.access.release(tenant);
    }
  }
}
