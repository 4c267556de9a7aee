package dev.panopticon.spring;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.watch.CauseEvent;
import dev.panopticon.core.watch.FakeWatch;
import dev.panopticon.core.watch.IncidentEvent;
import dev.panopticon.core.watch.Panopticon;
import dev.panopticon.core.watch.Transition;
import dev.panopticon.core.watch.Watch;
import dev.panopticon.prometheus.AlertDelivery;
import dev.panopticon.rules.RuleWatch;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.AnyNestedCondition;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Lazy;

/**
 * Auto-configuration that rates a cluster periodically in the background. The results are published
 * through the Actuator health endpoint, Micrometer meters and the log, and each {@link
 * IncidentEvent}, {@link Transition} and {@link CauseEvent} is an application event. It is active
 * if the property {@code panopticon.rules} is set or the application has a {@link Cluster} bean.
 *
 * <p>Define a bean of type {@link SampleSource} to replace the source that is created from the
 * {@link PanopticonProperties}. Inject the {@link Watch} to read the latest status, and define
 * {@link PanopticonCustomizer} beans to change how it is built. In a test, a bean of type {@link
 * FakeWatch} replaces the watch.
 *
 * <p>Excluding this class, or ordering another auto-configuration by it, needs Spring Boot 3.4.
 * With older versions, name the deprecated class in {@code dev.panopticon.samples.springboot}.
 */
@AutoConfiguration
@Conditional(PanopticonAutoConfiguration.HasRules.class)
@EnableConfigurationProperties(PanopticonProperties.class)
public final class PanopticonAutoConfiguration {
  /** The class that is registered with Spring Boot, and imports this one. */
  static final String REGISTERED_AS =
      "dev.panopticon.samples.springboot.PanopticonAutoConfiguration";

  private static final String WATCH = "panopticonWatch";

  PanopticonAutoConfiguration() {}

  static final class HasRules extends AnyNestedCondition {
    HasRules() {
      super(ConfigurationPhase.REGISTER_BEAN);
    }

    @ConditionalOnProperty("panopticon.rules")
    static final class InFiles {}

    @ConditionalOnBean(Cluster.class)
    static final class InJava {}

    @ConditionalOnBean(FakeWatch.class)
    static final class InATest {}
  }

  // The next three beans are lazy, so that a test with a fake watch creates none of them.

  @Bean
  @Lazy
  @ConditionalOnMissingBean
  SampleSource panopticonSource(PanopticonProperties properties) {
    return SampleSourceFactory.of(properties);
  }

  @Bean
  @Lazy
  @Nullable RuleWatch panopticonRules(PanopticonProperties properties) {
    return ConfiguredRules.watch(properties);
  }

  @Bean
  @Lazy
  @Nullable AlertDelivery panopticonAlerts(PanopticonProperties properties) {
    return properties.alertmanager().isEmpty()
        ? null
        : AlertmanagerFactory.of(properties.alertmanager()).onProblem(WatchLog::alerting).start();
  }

  @Bean(WATCH)
  @ConditionalOnMissingBean(FakeWatch.class)
  Watch panopticonWatch(
      @Qualifier("panopticonRules") Optional<RuleWatch> files,
      List<Cluster> beans,
      SampleSource source,
      @Qualifier("panopticonAlerts") Optional<AlertDelivery> alerts,
      PanopticonProperties properties,
      Optional<MeterRegistry> registry,
      WatchEvents events,
      ObjectProvider<PanopticonCustomizer> customizers) {
    Optional<ClusterMeters> meters = registry.map(ClusterMeters::new);
    SampleSource metered =
        registry.isPresent() ? new MeteredSource(source, registry.get()) : source;
    Panopticon panopticon =
        files.isPresent()
            ? Panopticon.of(files.get()::cluster, metered)
            : Panopticon.of(ConfiguredRules.load(properties, beans), metered);
    interval(panopticon, properties)
        .onTransition(WatchLog::transition)
        .onTransition(events::publish)
        .onCause(WatchLog::cause)
        .onCause(events::publish)
        .onIncident(events.incidents()::addListeners)
        .onProblem(problem -> {
          WatchLog.problem(problem);
          meters.ifPresent(ClusterMeters::countProblem);
        });
    meters.ifPresent(shown -> panopticon.onRound(shown::show));
    alerts.ifPresent(panopticon::onRound);
    customizers.orderedStream().forEach(customizer -> customizer.customize(panopticon));
    return panopticon.start();
  }

  @Bean
  @Lazy(false) // events, alerts, meters and the log need rounds, even if no bean asks for the watch
  ReportedWatch panopticonReportedWatch(
      @Qualifier(WATCH) Optional<Watch> real,
      ObjectProvider<FakeWatch> fake,
      WatchEvents events,
      Optional<MeterRegistry> registry) {
    Watch watch = real.orElseGet(fake::getObject);
    if (watch instanceof FakeWatch) {
      watch.onTransition(events::publish);
      watch.onCause(events::publish);
      watch.onIncident(events::publish);
      registry.map(ClusterMeters::new).ifPresent(meters -> watch.onRound(meters::show));
    }
    return new ReportedWatch(watch);
  }

  @Bean
  WatchEvents panopticonEvents(ApplicationContext context) {
    return new WatchEvents(context, () -> context.getBean(WATCH, Watch.class));
  }

  private static Panopticon interval(Panopticon panopticon, PanopticonProperties properties) {
    try {
      return panopticon.every(properties.interval());
    } catch (IllegalArgumentException bad) {
      throw InvalidConfigurationException.property(
          "panopticon.interval", bad.getMessage(), "Set it, for example, to 15s.");
    }
  }
}
