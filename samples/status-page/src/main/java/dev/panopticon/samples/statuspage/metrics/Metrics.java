package dev.panopticon.samples.statuspage.metrics;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.Subject;
import dev.panopticon.samples.statuspage.live.AlertState;
import dev.panopticon.samples.statuspage.live.LiveCluster;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.core.metrics.SummaryWithCallback;
import io.prometheus.metrics.expositionformats.ExpositionFormatWriter;
import io.prometheus.metrics.expositionformats.ExpositionFormats;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.Quantiles;
import io.prometheus.metrics.model.snapshots.Unit;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The metrics of the clusters and of the page itself, for Prometheus. With several clusters, every
 * series of a cluster has the label {@code cluster}. Thread-safe.
 */
public final class Metrics implements Consumer<Round> {
  private static final String CLUSTER = "cluster";

  private final PrometheusRegistry registry = new PrometheusRegistry();
  private final ExpositionFormats formats = ExpositionFormats.init();
  private final List<Shown> shown = new CopyOnWriteArrayList<>();
  private final boolean areSeveral;
  private final Counter transitions;
  private final Counter failedLogins =
      Counter.builder()
          .name("panopticon_login_failures_total")
          .help("Requests with a wrong user name or password")
          .register(registry);

  private record Shown(LiveCluster live, IntSupplier readers, Supplier<AlertState> alerts) {}

  /**
   * Creates the metrics for one or several clusters, which {@link #show} adds.
   *
   * @param isCompact whether to leave out the votes, and the ratings that a check does not have
   */
  public Metrics(boolean areSeveral, boolean isCompact) {
    this.areSeveral = areSeveral;
    transitions =
        Counter.builder()
            .name("panopticon_transitions_total")
            .help("Changes of ratings; the cluster itself is the component cluster")
            .labelNames(labels(CLUSTER, "component", "check", "rating"))
            .register(registry);
    registry.register(new RatingMetrics(() -> shown.stream().map(Shown::live).toList(), isCompact));
    GaugeWithCallback.builder()
        .name("panopticon_status_age_seconds")
        .help("Age of the samples behind the latest status")
        .unit(Unit.SECONDS)
        .labelNames(labels(CLUSTER))
        .callback(age -> shown.forEach(one -> age.call(age(one.live()), labels(one))))
        .register(registry);
    SummaryWithCallback.builder()
        .name("panopticon_round_duration_seconds")
        .help("Duration of rounds, from the fetch to the status")
        .unit(Unit.SECONDS)
        .labelNames(labels(CLUSTER))
        .callback(took ->
            shown.forEach(one ->
                took.call(
                    one.live().rounds(),
                    seconds(one.live().tookInAll()),
                    Quantiles.EMPTY,
                    labels(one))))
        .register(registry);
    CounterWithCallback.builder()
        .name("panopticon_problems_total")
        .help("Errors in the polling loop or its listeners; see the log")
        .labelNames(labels(CLUSTER))
        .callback(problems ->
            shown.forEach(one -> problems.call((double) one.live().problems(), labels(one))))
        .register(registry);
    GaugeWithCallback.builder()
        .name("panopticon_readers")
        .help("Browsers that are connected to the page")
        .labelNames(labels(CLUSTER))
        .callback(count -> shown.forEach(one -> count.call(one.readers().getAsInt(), labels(one))))
        .register(registry);
    registerReload();
    registerDelivery();
  }

  private void registerReload() {
    GaugeWithCallback.builder()
        .name("panopticon_rules_last_reload_successful")
        .help("0 if the changed rule files are invalid, so that older rules are in effect")
        .labelNames(labels(CLUSTER))
        .callback(gauge ->
            shown.forEach(
                one -> gauge.call(one.live().rules().problems().isEmpty() ? 1 : 0, labels(one))))
        .register(registry);
  }

  private void registerDelivery() {
    GaugeWithCallback.builder()
        .name("panopticon_alert_delivery_failing")
        .help("1 if the last request to every Alertmanager failed, so that alerts reach nobody")
        .labelNames(labels(CLUSTER))
        .callback(
            gauge -> eachDelivery((state, labels) -> gauge.call(state.isFailing() ? 1 : 0, labels)))
        .register(registry);
    CounterWithCallback.builder()
        .name("panopticon_alert_delivery_failures_total")
        .help("Requests with alerts that an Alertmanager did not accept")
        .labelNames(labels(CLUSTER))
        .callback(counter ->
            eachDelivery((state, labels) -> counter.call((double) state.failedRequests(), labels)))
        .register(registry);
  }

  private void eachDelivery(BiConsumer<AlertState.Delivery, String[]> action) {
    shown.forEach(
        one -> one.alerts().get().delivery().ifPresent(state -> action.accept(state, labels(one))));
  }

  /**
   * Adds the metrics of a cluster.
   *
   * @param readers returns the number of connected browsers
   * @param alerts returns the state of its alerts
   */
  public void show(LiveCluster live, IntSupplier readers, Supplier<AlertState> alerts) {
    shown.add(new Shown(live, readers, alerts));
  }

  /** Removes the metrics of a cluster. */
  public void hide(LiveCluster live) {
    shown.removeIf(one -> one.live().equals(live));
  }

  /** Counts a request with a wrong user name or password. */
  public void countFailedLogin() {
    failedLogins.inc();
  }

  private String[] labels(Shown one) {
    return labels(one.live().status().cluster().id());
  }

  private String[] labels(String cluster, String... others) {
    return areSeveral
        ? Stream.concat(Stream.of(cluster), Stream.of(others)).toArray(String[]::new)
        : others;
  }

  private static double age(LiveCluster live) {
    return seconds(Duration.between(live.status().at(), live.now()));
  }

  private static double seconds(Duration time) {
    return time.toNanos() / 1e9;
  }

  @Override
  public void accept(Round round) {
    round
        .transitions()
        .forEach(transition -> {
          Subject subject = transition.subject();
          transitions
              .labelValues(
                  labels(
                      round.state().cluster(),
                      subject.isCluster() ? "cluster" : subject.component(),
                      subject.check(),
                      transition.now().rating().word()))
              .inc();
        });
  }

  /**
   * Metrics as text.
   *
   * @param type the content type
   * @param text the metrics
   */
  public record Page(String type, String text) {}

  /** Returns all metrics in the format that the client prefers. */
  public Page page(@Nullable String accepted) {
    ExpositionFormatWriter writer =
        accepted != null && accepted.contains("openmetrics")
            ? formats.getOpenMetricsTextFormatWriter()
            : formats.getPrometheusTextFormatWriter();
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    try {
      writer.write(text, registry.scrape());
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return new Page(writer.getContentType(), text.toString(UTF_8));
  }
}
