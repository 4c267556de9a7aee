package dev.panopticon.core.internal.promql;

import dev.panopticon.core.internal.promql.ParsedQuery.Edit;
import dev.panopticon.core.internal.promql.PromqlExpression.Call;
import dev.panopticon.core.internal.promql.PromqlExpression.Range;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.promql.PromqlExpression.Shifted;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Extends a query of a classic histogram to the other forms in which servers store that histogram.
 *
 * <p>For example, {@code rate(x_count[5m])} becomes {@code (rate(x_count[5m]) or
 * histogram_count(rate(x[5m])))}. The {@code or} is applied to each series before any aggregation,
 * so a histogram that is stored in both forms counts once.
 */
public final class StoredForms {
  private static final Set<String> FUNCTIONS =
      Set.of("rate", "irate", "increase", "last_over_time");
  private static final Pattern CLASSIC = Pattern.compile("(\\w+)_(count|sum|bucket)");
  private static final Pattern NUMBER = Pattern.compile("[+]Inf|-?\\d+(\\.\\d+)?(e[+-]?\\d+)?");
  private static final String BOUND = "le";

  /** The histograms of OpenTelemetry, by the names that Prometheus gives them by default. */
  private static final Map<String, String> DOTTED_METRICS =
      Map.of(
          "http_server_request_duration_seconds", "http.server.request.duration",
          "http_client_request_duration_seconds", "http.client.request.duration");

  /** The attributes of those histograms. */
  private static final Map<String, String> DOTTED_LABELS =
      Stream.of(
              "error.type",
              "http.request.method",
              "http.response.status_code",
              "http.route",
              "network.protocol.name",
              "network.protocol.version",
              "server.address",
              "server.port",
              "url.scheme",
              "url.template")
          .collect(Collectors.toUnmodifiableMap(name -> name.replace('.', '_'), name -> name));

  /**
   * The names of histograms in milliseconds: those that Micrometer pushes by OTLP, and that of
   * OpenTelemetry's conventions before version 1.21.
   */
  private static final Map<String, String> IN_MILLISECONDS =
      Map.of(
          "http_server_requests_seconds", "http_server_requests_milliseconds",
          "http_client_requests_seconds", "http_client_requests_milliseconds",
          "http_server_request_duration_seconds", "http_server_duration_milliseconds");

  /** The attributes that had other names in those conventions. */
  private static final Map<String, String> EARLIER_LABELS =
      Map.of(
          "http_response_status_code", "http_status_code",
          "http_request_method", "http_method",
          "url_scheme", "http_scheme");

  private StoredForms() {}

  /** How a form differs from the classic histogram that a query names. */
  public enum Kind {
    /** A native histogram of the same name. VictoriaMetrics has no functions for it. */
    NATIVE,
    /** Buckets with the label {@code vmrange}, which only VictoriaMetrics can evaluate. */
    RANGES,
    /** Another name, which Prometheus 2 may be unable to parse. */
    RENAMED
  }

  /**
   * A form in which a histogram may be stored.
   *
   * @param selector selects series only if the server has this form; valid on every engine
   */
  public record Form(Kind kind, String selector) {}

  /**
   * Returns a key that is equal only for queries with the same forms, such as those of two jobs.
   */
  public static List<Object> key(String query) {
    return readings(query).stream()
        .<Object>map(one -> List.of(one.histogram(), one.part(), one.bound()))
        .toList();
  }

  /** Returns the other forms of the histograms in a query; none if the query cannot be parsed. */
  public static List<Form> of(String query) {
    return readings(query).stream()
        .flatMap(reading -> reading.alternatives().stream())
        .map(Alternative::form)
        .distinct()
        .toList();
  }

  /** Returns a query that also reads the chosen forms. The rest of its text stays as it is. */
  public static String extend(String query, Predicate<Form> isChosen) {
    List<Edit> edits = new ArrayList<>();
    for (Reading reading : readings(query)) {
      String others =
          reading.alternatives().stream()
              .filter(alternative -> isChosen.test(alternative.form()))
              .map(alternative -> reading.or() + alternative.expression())
              .collect(Collectors.joining());
      if (!others.isEmpty()) {
        edits.add(
            Edit.replace(
                reading.call(), "(" + reading.query().text(reading.call()) + others + ")"));
      }
    }
    return ParsedQuery.edit(query, edits);
  }

  private static List<Reading> readings(String query) {
    QueryFacts facts = QueryFacts.of(query);
    if (facts.metrics().stream().noneMatch(CLASSIC.asMatchPredicate())) {
      return List.of();
    }
    return facts.parsed().stream()
        .flatMap(parsed ->
            parsed.root().all().stream().flatMap(part -> Reading.of(parsed, part).stream()))
        .toList();
  }

  private record Alternative(Form form, String expression) {}

  /**
   * A function of a range of one part of a classic histogram.
   *
   * @param histogram the name of the metric without its suffix
   * @param part {@code count}, {@code sum} or {@code bucket}
   */
  private record Reading(
      ParsedQuery query, Call call, Selector selector, String histogram, String part) {
    static Optional<Reading> of(ParsedQuery query, PromqlExpression expression) {
      if (!(expression instanceof Call call)
          || !FUNCTIONS.contains(call.name())
          || call.operands().size() != 1) {
        return Optional.empty();
      }
      PromqlExpression argument = call.operands().get(0);
      while (argument instanceof Shifted shifted) {
        argument = shifted.operand();
      }
      if (!(argument instanceof Range range)
          || range.isSubquery()
          || !(range.operand() instanceof Selector selector)) {
        return Optional.empty();
      }
      return selector
          .metric()
          .map(CLASSIC::matcher)
          .filter(name -> name.matches())
          .map(name -> new Reading(query, call, selector, name.group(1), name.group(2)));
    }

    private boolean isBucket() {
      return part.equals("bucket");
    }

    /** A classic bucket may spell its bound differently: "1" or "1.0". */
    String or() {
      return isBucket() && bound().isPresent() ? " or ignoring (le) " : " or ";
    }

    List<Alternative> alternatives() {
      List<Alternative> all = new ArrayList<>();
      addNative(all, histogram, Kind.NATIVE);
      bound().ifPresent(bound -> all.add(ranges(bound)));
      String dotted = DOTTED_METRICS.get(histogram);
      if (dotted != null) {
        for (String name : List.of(dotted + "_seconds", dotted, dotted.replace('.', '_'))) {
          String metric = name + "_" + part;
          Form form = new Form(Kind.RENAMED, "{__name__=\"%s\"}".formatted(metric));
          all.add(new Alternative(form, applyTo(metric, /* keepsBound= */ true)));
          addNative(all, name, Kind.RENAMED);
        }
      }
      String inMilliseconds = IN_MILLISECONDS.get(histogram);
      if (inMilliseconds != null && !isBucket()) {
        String metric = inMilliseconds + "_" + part;
        String reading = applyTo(metric, /* keepsBound= */ false);
        all.add(
            new Alternative(
                new Form(Kind.RENAMED, "{__name__=\"%s\"}".formatted(metric)),
                part.equals("sum") ? reading + " / 1000" : reading));
      }
      return all;
    }

    private void addNative(List<Alternative> all, String name, Kind kind) {
      // The quantiles of a summary also have the name without a suffix.
      Form form = new Form(kind, "{__name__=\"%s\",quantile=\"\"}".formatted(name));
      String whole = applyTo(name, /* keepsBound= */ false);
      if (!isBucket()) {
        all.add(new Alternative(form, "histogram_%s(%s)".formatted(part, whole)));
      }
      bound()
          .map(bound ->
              below(
                  bound,
                  "histogram_fraction(-Inf, %s, %s)".formatted(bound, whole),
                  "histogram_count(%s)".formatted(whole)))
          .ifPresent(bucket -> all.add(new Alternative(form, bucket)));
    }

    /** Has no matcher on {@code vmrange}: VictoriaMetrics would apply it to the count too. */
    private Alternative ranges(String bound) {
      String buckets = applyTo(histogram + "_bucket", /* keepsBound= */ false);
      String count = applyTo(histogram + "_count", /* keepsBound= */ false);
      return new Alternative(
          new Form(Kind.RANGES, histogram + "_bucket{vmrange!=\"\"}"),
          below(bound, "histogram_share(%s, %s)".formatted(bound, buckets), count));
    }

    /** Without observations the share is NaN, which would spoil a sum over several series. */
    private static String below(String bound, String share, String count) {
      return "label_replace((%1$s >= 0) * %2$s or %2$s == 0, \"le\", \"%3$s\", \"\", \"\")"
          .formatted(share, count, bound);
    }

    /** Returns the bound of {@code le="1"} or {@code le=~"1|1[.]0"}, if one bucket is selected. */
    private Optional<String> bound() {
      List<Matcher> bounds = selector.matchers(BOUND);
      if (!isBucket() || bounds.size() != 1 || bounds.get(0).isNegated()) {
        return Optional.empty();
      }

      List<String> spellings =
          Stream.of(bounds.get(0).value().split("\\|", -1))
              .map(one -> one.replace("[.]", ".").replace("\\", "").replaceAll("\\.0$", ""))
              .distinct()
              .toList();
      return Optional.of(spellings.get(0))
          .filter(bound -> spellings.size() == 1 && NUMBER.matcher(bound).matches());
    }

    /** Returns the call with another metric in its selector. */
    private String applyTo(String metric, boolean keepsBound) {
      boolean isDotted = metric.contains(".");
      List<String> matchers = new ArrayList<>(isDotted ? List.of('"' + metric + '"') : List.of());
      for (Matcher matcher : selector.matchers()) {
        String dotted = isDotted ? DOTTED_LABELS.get(matcher.label()) : null;
        String label = dotted == null ? matcher.writtenLabel() : '"' + dotted + '"';
        if (metric.contains("_duration_milliseconds_")) {
          label = EARLIER_LABELS.getOrDefault(matcher.label(), label);
        }
        if (keepsBound || !matcher.label().equals(BOUND)) {
          matchers.add(label + matcher.operator() + matcher.writtenValue());
        }
      }
      return query.with(
          call, selector, (isDotted ? "" : metric) + "{" + String.join(",", matchers) + "}");
    }
  }
}
