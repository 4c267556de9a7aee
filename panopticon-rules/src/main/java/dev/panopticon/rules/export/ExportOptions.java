package dev.panopticon.rules.export;

import dev.panopticon.core.internal.promql.Matcher;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.PromqlException;
import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.ReplicaLabels;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Selector;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * The settings of a {@link RuleExport}. Instances are immutable: start with {@link #defaults()} and
 * call the {@code with} methods, which return a modified copy or throw {@link
 * IllegalArgumentException} for an invalid value.
 */
public final class ExportOptions {
  /** The kind of server that will evaluate the exported rules. */
  public enum Engine {
    /** Prometheus 2.42 or newer. */
    PROMETHEUS,
    /**
     * The Grafana Mimir ruler, which by default allows at most 20 rules per group. Files are split
     * at 1,000,000 bytes, so this also suits Amazon Managed Service for Prometheus.
     */
    MIMIR,
    /**
     * Thanos Ruler. The exported rules allow for a delay of up to four evaluation intervals before
     * the result of one rule is visible to the next.
     */
    THANOS,
    /**
     * VictoriaMetrics with vmalert. The exported rules allow for a delay of up to four evaluation
     * intervals before the result of one rule is visible to the next.
     */
    VICTORIA;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** Selects the components for which the exported rules fire an alert. */
  public enum Alerts {
    /**
     * Every component that is not healthy fires an alert. Alertmanager inhibit rules then mute the
     * alerts of components that are not a root cause.
     */
    ALL,
    /** Only components that are a root cause fire an alert, so no inhibit rules are needed. */
    CAUSES;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,199}");
  private static final int MAX_RULES_PER_CHECK = 6;

  /** Prometheus looks back five minutes for a sample, which must cover one missed evaluation. */
  private static final Duration MAX_INTERVAL = Duration.ofMinutes(2);

  private final Settings settings;

  /** The values of the options. They are only modified before an instance is created from them. */
  private static final class Settings {
    Optional<String> cluster = Optional.empty();
    String match = "";
    ReplicaLabels replicaLabels = ReplicaLabels.known();
    Duration interval = Duration.ofSeconds(15);
    Optional<Integer> rulesPerGroup = Optional.empty();
    Engine engine = Engine.PROMETHEUS;
    Alerts alerts = Alerts.ALL;
    boolean leavesOut;
    boolean writesPrometheusRules;
    boolean isSplit;
    Optional<SampleSource> discovery = Optional.empty();
  }

  private ExportOptions(Settings settings) {
    this.settings = settings;
  }

  private ExportOptions with(Consumer<Settings> change) {
    Settings copy = new Settings();
    copy.cluster = settings.cluster;
    copy.match = settings.match;
    copy.replicaLabels = settings.replicaLabels;
    copy.interval = settings.interval;
    copy.rulesPerGroup = settings.rulesPerGroup;
    copy.engine = settings.engine;
    copy.alerts = settings.alerts;
    copy.leavesOut = settings.leavesOut;
    copy.writesPrometheusRules = settings.writesPrometheusRules;
    copy.isSplit = settings.isSplit;
    copy.discovery = settings.discovery;
    change.accept(copy);
    return new ExportOptions(copy);
  }

  /**
   * Returns the default settings. The rules are written for Prometheus and are evaluated every 15
   * seconds. Each generated rule file has a single rule group. Every component that is not healthy
   * fires an alert.
   */
  public static ExportOptions defaults() {
    return new ExportOptions(new Settings());
  }

  /**
   * Sets the value of the {@code cluster} label on the recorded series and alerts. It is also used
   * in the names of the generated files. The default is the id of the cluster.
   */
  public ExportOptions withCluster(String name) {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "a name must have up to 200 letters, digits, '.', '_' and '-', and begin with a letter or digit, was '%s'"
              .formatted(name));
    }
    return with(copy -> copy.cluster = Optional.of(name));
  }

  /**
   * Adds label matchers, such as {@code cluster="eu-1",env!="test"}, to every selector in the
   * queries of the checks. Matchers from earlier calls are kept.
   *
   * <p>If you export the same rules several times with different matchers, and the results go to
   * the same server, give each export its own {@linkplain #withCluster cluster name}. Otherwise
   * they overwrite each other's ratings.
   */
  public ExportOptions withMatch(String matchers) {
    String all = (match().isEmpty() ? "" : match() + ",") + normalized(matchers);
    return with(copy -> copy.match = all);
  }

  /**
   * Declares labels that tell identical Prometheus servers apart in a shared store, in addition to
   * {@code replica} and {@code prometheus_replica}. Without this, a sum would count the series of
   * every server. Labels from earlier calls are kept.
   */
  public ExportOptions withReplicaLabels(Collection<String> labels) {
    return with(copy -> copy.replicaLabels = copy.replicaLabels.with(labels));
  }

  /** Returns the matchers without braces, comments and a comma at the end. */
  private static String normalized(String matchers) {
    String query = "up" + (matchers.strip().startsWith("{") ? matchers : "{" + matchers + "}");
    String wrong =
        "a matcher must be like cluster=\"eu-1\", with the quotes, was '%s'".formatted(matchers);
    List<Matcher> parsed;
    try {
      var _ = Selector.parse(query); // checks the regular expressions, too
      parsed = ParsedQuery.parse(query).selectors().get(0).matchers();
    } catch (IllegalArgumentException | PromqlException unreadable) {
      throw new IllegalArgumentException(wrong, unreadable);
    }
    if (parsed.isEmpty()
        || parsed.stream().anyMatch(matcher -> matcher.label().equals(Labels.NAME))) {
      throw new IllegalArgumentException(wrong);
    }
    return Matcher.join(parsed);
  }

  /**
   * Sets the evaluation interval of the rule groups, from 1 millisecond to 2 minutes. The default
   * is 15 seconds.
   */
  public ExportOptions withInterval(Duration every) {
    if (every.compareTo(MAX_INTERVAL) > 0 || every.toMillis() < 1) {
      throw new IllegalArgumentException(
          "the interval must be from 1ms to 2m, or the series have gaps, was "
              + Durations.printSeconds(every));
    }
    return with(copy -> copy.interval = every);
  }

  /**
   * Sets the maximum number of rules per rule group, or 0 for no limit. A limit must be at least 6,
   * because the rules of one check stay in one group. The default is 20 for Mimir and no limit for
   * the other engines.
   */
  public ExportOptions withRulesPerGroup(int max) {
    if (max != 0 && max < MAX_RULES_PER_CHECK) {
      throw new IllegalArgumentException(
          "the limit must be at least %d, the rules of one check, or 0 for no limit, was %d"
              .formatted(MAX_RULES_PER_CHECK, max));
    }
    return with(copy -> copy.rulesPerGroup = Optional.of(max));
  }

  /** Sets the kind of server that will evaluate the rules. The default is Prometheus. */
  public ExportOptions withEngine(Engine other) {
    return with(copy -> copy.engine = Objects.requireNonNull(other, "engine"));
  }

  /** Sets which components fire an alert. The default is {@link Alerts#ALL}. */
  public ExportOptions withAlerts(Alerts which) {
    return with(copy -> copy.alerts = Objects.requireNonNull(which, "alerts"));
  }

  /**
   * Lets the export succeed even if a check cannot be expressed in PromQL. Such a check is listed
   * in {@link RuleExport#leftOut()}.
   *
   * <p>The exported rules always rate such a check unknown. A check that limits its rating with
   * {@code at-most: warning} is rated warning instead.
   */
  public ExportOptions withLeaveOut() {
    return with(copy -> copy.leavesOut = true);
  }

  /**
   * Writes the recording and alerting rules as PrometheusRule objects for prometheus-operator,
   * instead of plain rule files. Rules that are too large for one object are split into several.
   */
  public ExportOptions withPrometheusRule() {
    return with(copy -> copy.writesPrometheusRules = true);
  }

  /**
   * Sets the source to query for components that the rules generate from the labels in the data,
   * such as one for each service. Rules with such a template (a {@linkplain
   * dev.panopticon.core.cluster.Discovery family}) cannot be exported without a source. The
   * {@linkplain #withMatch matchers} are added to these queries too.
   *
   * <p>The export covers only the components that exist when it is made, and {@link
   * RuleExport#warnings()} names them. If more appear later, the exported rules rate the family as
   * unknown.
   */
  public ExportOptions withDiscovery(SampleSource source) {
    return with(copy -> copy.discovery = Optional.of(source));
  }

  Optional<SampleSource> discovery() {
    return settings.discovery;
  }

  /** Returns the options for a cluster whose rules are too large for one file. */
  ExportOptions split() {
    return with(copy -> copy.isSplit = true);
  }

  boolean writesPrometheusRules() {
    return settings.writesPrometheusRules;
  }

  boolean hasSeveralGroups() {
    return settings.isSplit || rulesPerGroup() > 0;
  }

  /**
   * Returns the size above which a file is split. Amazon's ruler is of the same kind as Mimir's.
   */
  int maxFileBytes() {
    if (writesPrometheusRules()) {
      return EngineLimits.OBJECT_BYTES;
    }
    return engine() == Engine.MIMIR ? EngineLimits.AMAZON_BYTES : Integer.MAX_VALUE;
  }

  /** Returns whether a rule may not see the result of the rule before it in the same group. */
  boolean hasLateResults() {
    return engine() == Engine.THANOS || engine() == Engine.VICTORIA;
  }

  Optional<String> cluster() {
    return settings.cluster;
  }

  String match() {
    return settings.match;
  }

  ReplicaLabels replicaLabels() {
    return settings.replicaLabels;
  }

  Duration interval() {
    return settings.interval;
  }

  int rulesPerGroup() {
    return settings.rulesPerGroup.orElse(
        engine() == Engine.MIMIR ? EngineLimits.MIMIR_RULES_PER_GROUP : 0);
  }

  Engine engine() {
    return settings.engine;
  }

  Alerts alerts() {
    return settings.alerts;
  }

  boolean leavesOut() {
    return settings.leavesOut;
  }

  /** Returns the maximum age of a rule's result at the time a later rule reads it. */
  Duration delay() {
    return settings.interval.multipliedBy(
        switch (engine()) {
          case PROMETHEUS, MIMIR -> hasSeveralGroups() ? 2 : 0;
          case THANOS, VICTORIA -> 4;
        });
  }
}
