package dev.panopticon.spring;

import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.internal.series.RatingSeries;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.Watch;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.util.List;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;

/**
 * Publishes the series of exported rules at the Prometheus endpoint. They bypass Micrometer, which
 * in some versions turns their colons into underscores, and so into the names of other meters.
 */
@AutoConfiguration(afterName = PanopticonAutoConfiguration.REGISTERED_AS)
@ConditionalOnClass(PrometheusRegistry.class)
@ConditionalOnBean(ReportedWatch.class)
final class RatingSeriesAutoConfiguration {
  @Bean
  @Lazy(false)
  Registration panopticonRatingSeries(
      ReportedWatch reported, ObjectProvider<PrometheusRegistry> registries) {
    MultiCollector collector = () -> collect(reported.watch());
    List<PrometheusRegistry> all = registries.stream().toList();
    all.forEach(registry -> registry.register(collector));
    return () -> all.forEach(registry -> registry.unregister(collector));
  }

  /** A registry may outlive the application context, so the collector is removed again. */
  interface Registration extends AutoCloseable {
    @Override
    void close();
  }

  private static MetricSnapshots collect(Watch watch) {
    MetricSnapshots.Builder metrics = MetricSnapshots.builder();
    for (ClusterStatus status : watch.lastRound().map(Round::status).stream().toList()) {
      for (RatingSeries series : RatingSeries.values()) {
        GaugeSnapshot.Builder gauge =
            GaugeSnapshot.builder().name(series.metric()).help(series.help());
        series.forEach(
            status,
            (labels, value) ->
                gauge.dataPoint(
                    GaugeDataPointSnapshot.builder()
                        .labels(Labels.of(labels))
                        .value(value)
                        .build()));
        metrics.metricSnapshot(gauge.build());
      }
    }
    return metrics.build();
  }
}
