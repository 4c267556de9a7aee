package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.RequestCheck;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.core.sample.Query;
import dev.panopticon.rules.internal.loader.parameter.Quantities;
import dev.panopticon.rules.internal.loader.source.PackHeader;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.internal.schema.Choices;
import dev.panopticon.rules.internal.schema.Level;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.problem.Code;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads a check on failed requests, latency or steady traffic: its kind, limits and options. */
public final class RequestReader {
  public static final String REQUESTS = "requests";
  static final String DURATIONS = "durations";
  public static final String STEADY = "steady";
  static final List<String> COUNTERS = List.of(REQUESTS, DURATIONS, STEADY);

  /** Requests a second from which traffic is steady: 60 are then missing after five minutes. */
  private static final double STEADY_FROM = 0.2;

  private static final Pattern CONDITION = Pattern.compile("[<>=!&|]|\\b(true|false|oneOf)\\b");

  private final MappingReader fields;
  private final Context context;

  /** The key that decides the kind of the check. */
  private final String kind;

  RequestReader(MappingReader fields, Context context) {
    this.fields = fields;
    this.context = context;
    this.kind = fields.has(STEADY) ? STEADY : fields.has(DURATIONS) ? DURATIONS : REQUESTS;
  }

  /** Returns whether the keys of a check name a counter instead of a query. */
  public static boolean isRequestCheck(Mapping check) {
    return COUNTERS.stream().anyMatch(check::has);
  }

  /** Returns whether the value of {@code healthy} or {@code warning} is more than a limit. */
  static boolean isCondition(Scalar text) {
    return CONDITION.matcher(text.text()).find();
  }

  /** Returns the check without the keys that all checks have, or nothing if it has errors. */
  Optional<Check.Builder> read(String id, Voters voters) {
    int errors = context.problems().errorCount();
    refuseKeysOfOtherKinds();
    RequestCheck check =
        RequestCheck.builder(id, voters)
            .hostLabel(context.hostLabel())
            .symptom(fields.flag("symptom", true))
            .provesHealth(fields.flag("proves-health", true));
    CounterReader counters = new CounterReader(fields, context, check);
    counters.read(kind);
    new CommonKeysReader(fields, context)
        .duration("window")
        .map(this::atLeastShortWindow)
        .ifPresent(
            window -> counters.attempt(fields.keyPlace("window"), () -> check.window(window)));
    query("targets", counters, check::targets);
    query("retried", counters, check::retried);
    query("unless", counters, check::unless);
    fields.oneOf("else", Choices.ELSE).ifPresent(check::otherwise);
    if (!hasOwnLatencyLimits()) {
      amount("critical-from", counters, check::criticalFrom);
    }
    amount("outliers", counters, check::outliers);
    Optional<Double> healthy = healthy();
    Optional<Double> warning = limit("warning");
    warning.ifPresent(check::warning);
    if (healthy.isEmpty() || !counters.isWhole() || context.problems().errorCount() > errors) {
      return Optional.empty();
    }
    return Optional.of(
        switch (kind) {
          case STEADY -> check.steady(healthy.get());
          case DURATIONS -> check.latency(healthy.get());
          default -> check.failures(healthy.get());
        });
  }

  /**
   * If a team has written how slow answers are rated, an adaptable pack does not rate them worse.
   */
  private boolean hasOwnLatencyLimits() {
    Predicate<String> isWritten =
        key -> fields.has(key) && !PackHeader.isDefault(fields.keyPlace(key));
    return kind.equals(DURATIONS)
        && !isWritten.test("critical-from")
        && Stream.of("healthy", "warning", "else").anyMatch(isWritten);
  }

  /** A fixed window of a pack grows with {@code short_window}, so that it suits slow scrapes. */
  private Duration atLeastShortWindow(Duration window) {
    return fields
        .scalar("window")
        .filter(text ->
            context.isInPack(text.place()) && Durations.parse(text.text().strip()).isPresent())
        .map(text -> context.parameters(text).get("short_window"))
        .filter(Duration.class::isInstance)
        .map(Duration.class::cast)
        .filter(least -> least.compareTo(window) > 0)
        .orElse(window);
  }

  private void query(String key, CounterReader counters, Consumer<Query> set) {
    fields.scalar(key).flatMap(counters::query).ifPresent(set);
  }

  private void amount(String key, CounterReader counters, DoubleConsumer set) {
    fields
        .scalar(key)
        .flatMap(text -> Quantities.share(text.text().strip()).or(() -> context.constant(text)))
        .ifPresent(value -> counters.attempt(fields.keyPlace(key), () -> set.accept(value)));
  }

  private void refuseKeysOfOtherKinds() {
    if (!kind.equals(DURATIONS)) {
      refuse(List.of("outliers"), "it is for a check with 'durations'");
    }
    refuse(Level.OF_FORMULAS, "'%s' writes the queries and conditions itself".formatted(kind));
    if (kind.equals(STEADY)) {
      refuse(List.of(REQUESTS, DURATIONS, "warning"), "'steady' takes one counter and one limit");
    } else {
      refuse(List.of("unless"), "it is for a check with 'steady'");
    }
    if (!kind.equals(REQUESTS)) {
      refuse(List.of("failed", "retried", "proves-health"), "it is for a check on failed requests");
    }
  }

  private void refuse(List<String> keys, String why) {
    for (String key : keys) {
      if (fields.has(key)) {
        fields.report(Code.CONFLICT, key, "remove '%s': %s".formatted(key, why));
      }
    }
  }

  private Optional<Double> healthy() {
    if (!fields.has("healthy") && kind.equals(STEADY)) {
      return Optional.of(STEADY_FROM);
    }
    if (fields.isMissing("healthy", Level.CHECK)) {
      context.report(Code.MISSING_KEY, fields.place(), "the check needs 'healthy': " + meaning());
    }
    return limit("healthy");
  }

  private String meaning() {
    return switch (kind) {
      case STEADY -> "the requests a second from which traffic is steady, such as 0.2";
      case DURATIONS -> "the time that a request may take on average, such as 500ms";
      default -> "the share of the requests that may fail, from 0% to 100%";
    };
  }

  private Optional<Double> limit(String key) {
    Scalar scalar = fields.scalar(key).orElse(null);
    if (scalar == null) {
      return Optional.empty();
    }
    Optional<Double> limit = isCondition(scalar) ? Optional.of(Double.NaN) : number(scalar);
    // Whoever writes 1 most likely means 1 %. As a share, it would switch the check off.
    boolean isBareOne = scalar.text().strip().equals("1");
    double max = kind.equals(REQUESTS) ? (isBareOne ? 0 : 1) : Double.MAX_VALUE;
    if (limit.isPresent() && !(limit.get() >= 0 && limit.get() <= max)) {
      context.report(
          Code.VALUE,
          scalar.place(),
          "'%s' must be %s; was '%s'".formatted(key, meaning(), scalar.text().strip()));
      return Optional.empty();
    }
    return limit;
  }

  /** Returns a limit as a number, which is NaN if it has the unit of another kind of check. */
  private Optional<Double> number(Scalar scalar) {
    String written = scalar.text().strip();
    Object parameter = context.parameters(scalar).get(written);
    String text =
        parameter instanceof Duration time
            ? Durations.print(time)
            : parameter instanceof String value ? value : written;
    return Quantities.share(text)
        .map(share -> kind.equals(REQUESTS) ? share : Double.NaN)
        .or(() -> Quantities.seconds(text).map(time -> kind.equals(DURATIONS) ? time : Double.NaN))
        .or(() -> context.constant(scalar));
  }
}
