package dev.panopticon.rules.internal.counter;

import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.rules.internal.counter.ServiceCounter.Fit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Compares the metrics of one job with the {@link Shapes} of request counters. */
public final class CounterFinder {
  private static final Pattern GROUP = Pattern.compile("\\$(\\d)");
  private static final String SUM = "_sum";

  private final Shapes shapes;
  private final Pattern ownName;
  private final List<Metric> metrics;

  /** Takes the metrics of a job, without the labels of its targets. */
  public CounterFinder(Shapes shapes, String job, List<Metric> metrics) {
    this.shapes = shapes;
    this.ownName =
        Pattern.compile(
            "^(?:(?:%s)_)+".formatted(job.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "|")));
    this.metrics = metrics.stream().filter(this::isRelated).toList();
  }

  private boolean isRelated(Metric metric) {
    return !hasWord("unrelated", metric)
        && metric.labels().stream().noneMatch(label -> shapes.matches("client-labels", label));
  }

  private boolean hasWord(String words, Metric metric) {
    return shapes.matchesWord(words, ownName.matcher(metric.name()).replaceFirst(""));
  }

  /** Returns the counters that fit, the best one first. */
  public List<ServiceCounter> find() {
    Map<String, ServiceCounter> found = new HashMap<>();
    Map<String, Integer> ranks = new HashMap<>();
    int rank = 0;
    for (Fit kind : List.of(Fit.REQUESTS, Fit.WORK)) {
      for (Shapes shape : shapes.entries(kind.name().toLowerCase(Locale.ROOT))) {
        rank += kind == Fit.WORK ? 1 : 0; // HTTP and gRPC are equally good
        for (Metric metric : metrics) {
          if (!found.containsKey(metric.name()) && mayFit(metric, shape, kind)) {
            ranks.put(metric.name(), rank);
            (shape.has("sibling") ? bySibling(metric, shape, kind) : byLabel(metric, shape, kind))
                .ifPresent(counter -> found.put(metric.name(), counter));
          }
        }
      }
    }
    return found.values().stream()
        .sorted(
            Comparator.comparing(ServiceCounter::fit)
                .thenComparing(one -> ranks.getOrDefault(one.metric().name(), 0))
                .thenComparing(one -> one.route().isEmpty())
                .thenComparingDouble(one -> -one.count())
                .thenComparing(one -> one.durations().isEmpty())
                .thenComparingInt(one -> one.metric().name().length())
                .thenComparing(one -> one.metric().name()))
        .toList();
  }

  private boolean mayFit(Metric metric, Shapes shape, Fit kind) {
    return metric.isCounter()
        && shape.matches("metric", metric.name())
        && !shapes.matches("partial", metric.name())
        && !(kind == Fit.WORK && hasWord("minor", metric));
  }

  private Optional<ServiceCounter> byLabel(Metric metric, Shapes shape, Fit kind) {
    if (!hasMoved(metric)) {
      return Optional.empty();
    }
    return metric.labels().stream()
        .filter(label -> !matching(shape, metric, label).isEmpty())
        .filter(
            label -> metric.values(label).stream().noneMatch(one -> shape.matches("foreign", one)))
        .findFirst()
        .map(label -> shape.text("failed").replace("$label", Names.label(label)))
        .map(failed -> counter(metric, shape, kind, kind, selector(metric.name(), metric), failed));
  }

  /** Returns the values of a label that an entry of the shapes describes. */
  private static List<String> matching(Shapes entry, Metric metric, String label) {
    return entry.matches("label", label)
        ? metric.values(label).stream().filter(one -> entry.matches("values", one)).toList()
        : List.of();
  }

  private Optional<ServiceCounter> bySibling(Metric metric, Shapes shape, Fit kind) {
    Matcher name = shape.matcher("metric", metric.name());
    if (!name.matches()) {
      return Optional.empty();
    }
    String pattern =
        GROUP
            .matcher(shape.text("sibling"))
            .replaceAll(
                group -> Objects.toString(name.group(Integer.parseInt(group.group(1))), ""));
    Optional<Metric> sibling =
        metrics.stream()
            .filter(one -> one.name().matches(pattern))
            .max(Comparator.comparingInt(one -> one.name().length()));
    if ((sibling.isEmpty() && !shapes.matches("guessed", metric.name()))
        || !(hasMoved(metric) || sibling.filter(this::hasMoved).isPresent())) {
      return Optional.empty();
    }
    String failed =
        sibling
            .map(one -> without("callers-faults", one, selector(one.name(), one)))
            .orElseGet(() -> selector("{__name__=~%s}".formatted(Names.quoted(pattern)), metric));
    String own = selector(metric.name(), metric);
    String total =
        shape.has("total")
            ? shape
                .text("total")
                .replace("$counter", "%1$s")
                .replace("$failed", "%2$s")
                .formatted(own, failed)
            : own;
    return Optional.of(
        counter(metric, shape, kind, sibling.isPresent() ? kind : Fit.GUESS, total, failed));
  }

  private boolean hasMoved(Metric metric) {
    List<Sample> scrapes = metric.select(shapes.text("scrapes"));
    return metric.series().stream().anyMatch(one -> one.value() > 0 && !scrapes.contains(one));
  }

  private ServiceCounter counter(
      Metric metric, Shapes shape, Fit section, Fit kind, String requests, String failed) {
    String selector = selector(metric.name(), metric);
    Fit fit = kind;
    if (kind != Fit.GUESS && metric.select(selector).stream().noneMatch(one -> one.value() > 0)) {
      fit = Fit.UNUSED;
    } else if (kind == Fit.REQUESTS && hasWord("minor", metric)) {
      fit = Fit.MINOR;
    }
    // Nobody waits for a task, so there is no time that it should take.
    String durations = kind == Fit.REQUESTS ? durations(metric) : "";
    Protocol protocol =
        shape.has("protocol")
            ? Protocol.valueOf(shape.text("protocol").toUpperCase(Locale.ROOT))
            : Protocol.HTTP;
    return new ServiceCounter(
        metric,
        fit,
        selector,
        requests,
        failed,
        !shape.has("sibling"),
        route(metric),
        durations,
        section == Fit.WORK ? Optional.empty() : Optional.of(protocol));
  }

  /** A label with paths names the route, whatever it is called. */
  private String route(Metric metric) {
    List<String> usual = shapes.list("routes").stream().filter(metric.labels()::contains).toList();
    Stream<String> withPaths =
        Stream.concat(usual.stream(), metric.labels().stream().filter(Names::isLabel))
            .filter(label -> metric.values(label).stream().anyMatch(one -> one.startsWith("/")));
    return Stream.concat(withPaths, usual.stream()).findFirst().orElse("");
  }

  private String selector(String name, Metric metric) {
    return without("left-out", metric, name);
  }

  /** Adds matchers to a selector that leave out what the entries under a key describe. */
  private String without(String key, Metric metric, String selector) {
    List<String> matchers = new ArrayList<>();
    for (String label : metric.labels()) {
      Set<String> values = new TreeSet<>();
      for (Shapes entry : shapes.entries(key)) {
        List<String> found = matching(entry, metric, label);
        if (!found.isEmpty() && entry.has("always")) {
          matchers.add(Names.label(label) + "!~" + Names.quoted(entry.text("always")));
        } else {
          found.stream().filter(value -> !value.contains("${")).forEach(values::add);
        }
      }
      if (!values.isEmpty()) {
        matchers.add(new LabelMatcher(label, List.copyOf(values)).negated());
      }
    }
    return ParsedQuery.addMatchers(String.join(",", matchers), selector);
  }

  /** Returns the histogram that shares the most words with the start of a counter's name. */
  private String durations(Metric counter) {
    String stem = counter.name().replaceFirst("(_http)?_[^_]+(_total_by_.+|_total|_count)$", "");
    return metrics.stream()
        .filter(one -> one.name().endsWith(SUM) && one.name().startsWith(stem))
        .filter(one -> shapes.matches("durations", histogram(one)) && !hasWord("minor", one))
        .filter(one -> route(counter).equals(route(one)))
        .filter(one ->
            !route(one).isEmpty()
                || sharedLength(one, counter) > stem.replace("_http", "").length() + 1)
        .max(Comparator.comparingInt(one -> sharedLength(one, counter)))
        .map(one -> selector(histogram(one), one))
        .orElse("");
  }

  private static String histogram(Metric sum) {
    return sum.name().substring(0, sum.name().length() - SUM.length());
  }

  private static int sharedLength(Metric one, Metric other) {
    return Arrays.mismatch(
        one.name().replace("_http", "").toCharArray(),
        other.name().replace("_http", "").toCharArray());
  }
}
