package dev.panopticon.prometheus;

import dev.panopticon.core.internal.fatal.FatalErrors;
import dev.panopticon.prometheus.access.Access;
import dev.panopticon.prometheus.internal.alerting.AlertSettings;
import dev.panopticon.prometheus.internal.alerting.AlertmanagerApi;
import dev.panopticon.prometheus.internal.alerting.AlertmanagerClient;
import dev.panopticon.prometheus.internal.alerting.ClusterDelivery;
import dev.panopticon.prometheus.internal.alerting.SenderPool;
import dev.panopticon.prometheus.internal.exchange.Server;
import java.lang.System.Logger.Level;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The addresses and settings for sending alerts to one or more Alertmanagers. Each of them receives
 * all alerts.
 *
 * <pre>{@code
 * Alertmanager alertmanager = Alertmanager.at(URI.create("http://alerts.example.org:9093/"));
 * try (AlertDelivery alerts = alertmanager.start();
 *     Watch watch = Panopticon.of(cluster, source).onRound(alerts).start()) {
 *   serve(watch::status);
 * }
 * }</pre>
 *
 * <p>There is one alert for each root cause. Its labels are {@code alertname="ClusterTrouble"},
 * {@code cluster}, {@code component} and {@code severity} ({@code warning}, {@code unknown} or
 * {@code critical}). The {@code component} label is the component's id, or {@code source} if the
 * source of the samples does not answer. The annotations are {@code summary}, {@code explanation}
 * (one reason per line), {@code runbook}, {@code links} (one per line) and {@code checks} (the
 * failing checks with their ratings).
 *
 * <p>Alerts also have the {@linkplain dev.panopticon.core.cluster.Cluster#labelsOf labels from the
 * rules}, whose names are listed in the annotation {@code rule_labels}. If these labels are changed
 * in the rules, an alert that is already firing keeps the old ones. The next alert, for example
 * after a change of severity, gets the new ones.
 *
 * <p>The labels {@code namespace} and {@code service} have the same value, such as {@code shop/db}
 * for the component {@code db} of the cluster {@code shop}. The default Alertmanager configurations
 * of kube-prometheus and Debian group and inhibit alerts by these labels. So each root cause gets
 * its own notification, and does not inhibit the alerts of another. In your own configuration,
 * group alerts by {@code [cluster, service]}.
 *
 * <p>If a {@linkplain dev.panopticon.core.insight.LostNode node is gone}, each component that fails
 * because of it gets one alert for that node, with the label {@code node}. In all these alerts,
 * {@code namespace} and {@code service} name the node instead of the component, as in {@code
 * shop/node/node3}. They are therefore grouped into one notification.
 *
 * <p>A critical symptom that only a guessed dependency explains has an alert, too. Its label {@code
 * cause} names the guessed cause, whose {@code namespace} and {@code service} it shares.
 *
 * <p>An outage that begins over five minutes after its incident has paged gets a new group, such as
 * {@code shop/db/2}, unless a written dependency explains it. An alert that gets much worse at the
 * same severity is replaced by one with the label {@code reopened}.
 *
 * <p>An alert keeps firing in its group until its checks are healthy, even if a dependency of the
 * component becomes the root cause in the meantime. After a repair, the alert also keeps firing
 * while the problems that the component caused elsewhere last. (The component is then {@linkplain
 * dev.panopticon.core.cluster.ComponentStatus#isRecovering() recovering}.)
 *
 * <p>The alert's severity is the {@linkplain dev.panopticon.core.cluster.RootCause#rating() rating
 * of the root cause}. The severity is part of an alert's identity, so a change of severity resolves
 * the alert and starts a new one, in the same request and the same group.
 *
 * <p>A component that is only affected by a root cause gets its own alert if its rating is worse
 * than the severity of the root cause's alert.
 *
 * <p>A problem that is covered by planned maintenance raises no alert. An alert that was already
 * firing when the maintenance began continues with the severity that was last reported.
 * Acknowledging a problem does not resolve its alert. If a check fails after its root cause was
 * acknowledged, it gets its own alert.
 *
 * <p>An alert is resolved only if the samples show that its fault is over. It stays unchanged while
 * the queries of its checks fail, or the checks are rated unknown. If the source of the samples
 * fails for 30 seconds, one alert fires for the source. The components that cannot be rated without
 * it get no new alerts.
 *
 * <p>If you remove a component from the rules while its alert is firing, the alert keeps firing for
 * 24 hours. If you remove the failing check, it keeps firing for 1 hour. The alert's summary
 * mentions the removal. If you {@linkplain dev.panopticon.core.cluster.Cluster#withDisabled
 * disable} either instead, the alert is resolved at once.
 *
 * <p>When your application restarts, it takes over the cluster's alerts that are still firing in
 * Alertmanager. They keep their labels and start times, and are resolved if their faults are over.
 * Two watches must therefore not use the same cluster id, unless they are replicas with the same
 * rules. Replicas need no setting: each reads the firing alerts before it sends its own, and the
 * annotation {@code last_seen} tells it which of them has measured a fault last.
 *
 * <p>One {@code Alertmanager} can serve many clusters with different ids. It and its copies share
 * at most 4 threads for each URL.
 *
 * <p>Immutable and thread-safe.
 */
public final class Alertmanager {
  private static final System.Logger LOG = System.getLogger(Alertmanager.class.getName());
  private static final Duration DEADLINE = Duration.ofSeconds(10);

  /** The maximum time of the requests that a sender makes in one turn. */
  private static final Duration MAX_DELAY = DEADLINE.multipliedBy(3);

  private static final Duration MIN_RESEND = Duration.ofSeconds(1);
  private static final Duration MAX_RESEND = Duration.ofMinutes(5);

  /** The pools are shared with all copies. */
  private final Map<Server, SenderPool> servers;

  private final Access access;
  private final AlertSettings settings;
  private final Clock clock;
  private final Optional<Consumer<? super String>> problemHandler;

  private Alertmanager(
      Map<Server, SenderPool> servers,
      Access access,
      AlertSettings settings,
      Clock clock,
      Optional<Consumer<? super String>> problemHandler) {
    this.servers = servers;
    this.access = access;
    this.settings = settings;
    this.clock = clock;
    this.problemHandler = problemHandler;
  }

  /**
   * Returns the default settings for sending alerts to the Alertmanager at the given URL.
   *
   * @param base an http or https URL, including any path prefix, but without {@code /api/v2}
   * @throws IllegalArgumentException if the URL is not http or https, has no host, contains user
   *     info, a query or a fragment, or ends in an API path
   */
  public static Alertmanager at(URI base) {
    return at(List.of(base));
  }

  /**
   * Returns the default settings for sending every alert to each of the Alertmanagers at the given
   * URLs. Use it for the members of an Alertmanager cluster.
   *
   * @throws IllegalArgumentException if the collection is empty, or a URL is invalid as described
   *     for {@link #at(URI)}
   */
  public static Alertmanager at(Collection<URI> bases) {
    Map<Server, SenderPool> servers = new LinkedHashMap<>();
    for (URI base : bases) {
      Server server = Server.at(base);
      servers.put(server, new SenderPool(server.name(), MAX_DELAY));
    }
    if (servers.isEmpty()) {
      throw new IllegalArgumentException("there must be at least 1 Alertmanager, was none");
    }
    return new Alertmanager(
        servers, Access.open(), AlertSettings.DEFAULT, Clock.systemUTC(), Optional.empty());
  }

  /**
   * Returns a copy that uses the given TLS settings, credentials and proxy. The default is {@link
   * Access#open()}.
   */
  public Alertmanager withAccess(Access access) {
    Objects.requireNonNull(access, "access");
    return new Alertmanager(servers, access, settings, clock, problemHandler);
  }

  /**
   * Returns a copy that also sends alerts for affected components, which are unhealthy only because
   * of a root cause elsewhere.
   */
  public Alertmanager withAffected() {
    return with(
        new AlertSettings(
            true, settings.generatorUrl(), settings.resendEvery(), settings.withHeartbeat()));
  }

  /**
   * Returns a copy whose alerts link to a page with more details, such as your status page, a
   * dashboard or a Prometheus query. The URL is sent as {@code generatorURL}, which Alertmanager
   * shows as "Source". By default there is no link.
   *
   * <p>In the URL, {@code %7Bcomponent%7D} stands for the id of the alert's component, and {@code
   * %7Bstart%7D} for its start in milliseconds since 1970.
   *
   * @throws IllegalArgumentException if the URL is not http or https, has no host, or contains user
   *     info
   */
  public Alertmanager withGeneratorUrl(URI page) {
    boolean isWeb =
        "http".equalsIgnoreCase(page.getScheme()) || "https".equalsIgnoreCase(page.getScheme());
    if (page.getRawUserInfo() != null) {
      throw new IllegalArgumentException(
          "the generator URL must have no user info (not shown), because it is sent with every alert");
    }
    if (!isWeb || page.getHost() == null) {
      throw new IllegalArgumentException(
          "the generator URL must be like https://status.example.org/, was " + page);
    }
    return with(
        new AlertSettings(
            settings.withAffected(),
            Optional.of(page),
            settings.resendEvery(),
            settings.withHeartbeat()));
  }

  /**
   * Returns a copy that resends firing alerts at the given interval. The default is 1 minute. An
   * Alertmanager that restarts has all alerts again after one interval. It treats an alert as
   * resolved if it has not been resent for 60 intervals.
   *
   * <p>If the source of the samples fails, an alert about it normally fires after 30 seconds. If
   * the interval is shorter than that, the alert fires after one interval.
   *
   * @throws IllegalArgumentException if the interval is not between 1 second and 5 minutes
   */
  public Alertmanager withResendEvery(Duration interval) {
    if (interval.compareTo(MIN_RESEND) < 0 || interval.compareTo(MAX_RESEND) > 0) {
      throw new IllegalArgumentException(
          "the interval must be between 1 s and 5 min, was " + interval);
    }
    return with(
        new AlertSettings(
            settings.withAffected(), settings.generatorUrl(), interval, settings.withHeartbeat()));
  }

  /**
   * Returns a copy that also sends a heartbeat: an alert that fires for as long as the results of
   * polls arrive. Route it to a dead man's switch, which notifies you when it stops. Its labels are
   * {@code alertname="ClusterHeartbeat"}, {@code cluster} and {@code severity="none"}, and it
   * expires if it has not been resent for 4 intervals.
   */
  public Alertmanager withHeartbeat() {
    return with(
        new AlertSettings(
            settings.withAffected(), settings.generatorUrl(), settings.resendEvery(), true));
  }

  private Alertmanager with(AlertSettings changed) {
    return new Alertmanager(servers, access, changed, clock, problemHandler);
  }

  /**
   * Returns a copy with a handler for failed requests. For each request that an Alertmanager did
   * not accept, the handler receives one line with the host, the port and the cause. By default,
   * failures are logged with the {@link System.Logger} that has the name of this class. A {@link
   * VirtualMachineError} or a {@link LinkageError}, while sending or in the handler, goes to the
   * thread's uncaught exception handler.
   *
   * @param handler is called from the threads that send alerts, and must not block
   */
  public Alertmanager onProblem(Consumer<? super String> handler) {
    Objects.requireNonNull(handler, "handler");
    return new Alertmanager(servers, access, settings, clock, Optional.of(handler));
  }

  Alertmanager withClock(Clock clock) {
    return new Alertmanager(servers, access, settings, clock, problemHandler);
  }

  /**
   * Starts sending alerts. Register the returned object as a listener of the watch that polls the
   * cluster, so that it receives the result of each poll. Close it when you are done.
   */
  public AlertDelivery start() {
    Object owner = new Object();
    List<ClusterDelivery.Target> targets = new ArrayList<>();
    servers.forEach((server, pool) ->
        targets.add(
            new ClusterDelivery.Target(
                new AlertmanagerClient(access, server, DEADLINE, Optional.of(owner)), pool)));
    return new AlertDelivery(settings, targets, clock, this::report, () -> access.release(owner));
  }

  /** Returns a client that creates and expires silences in these Alertmanagers. */
  public Silences silences() {
    return new Silences(
        servers.keySet().stream()
            .<AlertmanagerApi>map(server -> new AlertmanagerClient(access, server, DEADLINE))
            .toList(),
        clock);
  }

  /** An exception from the handler must not stop alerts from being sent. */
  private void report(String problem) {
    if (problemHandler.isEmpty()) {
      log(problem, null);
      return;
    }
    try {
      problemHandler.get().accept(problem);
    } catch (Throwable thrown) {
      if (!FatalErrors.escalate(thrown)) {
        log(problem, thrown);
      }
    }
  }

  private static void log(String problem, @Nullable Throwable cause) {
    try {
      LOG.log(Level.WARNING, "Alerts were not sent: " + problem, cause);
    } catch (Throwable ignored) {
      // Even logging can fail, as it does while the memory is full.
    }
  }

  @Override
  public String toString() {
    return "Alertmanager at "
        + String.join(", ", servers.keySet().stream().map(Server::base).toList());
  }
}
