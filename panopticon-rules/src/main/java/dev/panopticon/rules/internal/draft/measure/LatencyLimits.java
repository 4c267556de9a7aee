package dev.panopticon.rules.internal.draft.measure;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.internal.traffic.Window;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.rules.internal.draft.pack.Pack.Parameter;
import dev.panopticon.rules.internal.draft.part.Draft;
import dev.panopticon.rules.internal.draft.part.Part;
import dev.panopticon.rules.internal.draft.part.Value;
import dev.panopticon.rules.internal.draft.site.RefusalException;
import dev.panopticon.rules.internal.draft.survey.ServerQueries;
import dev.panopticon.rules.internal.probe.Selectors;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Raises the latency limit of services that are slower than the default on an ordinary day. */
final class LatencyLimits {
  /** The mean that nine in ten periods stay below. A shorter history may be all one incident. */
  private static final String USUAL =
      "quantile_over_time(0.9, (sum(%s) / (sum(%s) > 0))[1d:10m]) and on () count(%s offset 12h)";

  /** The default does not fit a service that usually takes this share of it. */
  private static final double TIGHT = 0.8;

  private static final double MARGIN = 2;

  /** Reading a day is expensive, so only those that are slowest now are looked at. */
  private static final int MAX_SERVICES = 20;

  /** The usual latency in seconds, by the id of the component. */
  private final Map<String, Double> usualSeconds = new HashMap<>();

  private final Set<String> unmeasured = new TreeSet<>();

  private LatencyLimits() {}

  /** Measures with the queries of the loaded checks, and stops at the first one that fails. */
  static LatencyLimits measure(ServerQueries server, Draft draft, Cluster loaded) {
    List<Part> parts = draft.parts();
    Map<String, Check> checks = new LinkedHashMap<>();
    for (Part part : parts) {
      draft.componentOf(part, loaded).stream()
          .flatMap(one -> one.checks().stream())
          .filter(check -> check.id().equals("latency") && limit(part).isPresent())
          .filter(check -> check.question().names().contains(Window.MEDIUM.name(Window.SECONDS)))
          .forEach(check -> checks.put(part.id(), check));
    }
    LatencyLimits limits = new LatencyLimits();
    limits.unmeasured.addAll(checks.keySet());
    try {
      limits.unmeasured.retainAll(slowest(server, checks));
      for (Part part : parts) {
        Check check = checks.get(part.id());
        if (check != null && limits.unmeasured.contains(part.id())) {
          limits.usualSeconds.put(part.id(), usual(server, part, check));
          limits.unmeasured.remove(part.id());
        }
      }
      return limits;
    } catch (RefusalException unanswered) {
      return limits;
    }
  }

  /** A fetch of the cluster may skip these counts, so they are not taken from its snapshot. */
  private static Collection<String> slowest(ServerQueries server, Map<String, Check> checks)
      throws RefusalException {
    if (checks.size() <= MAX_SERVICES) {
      return checks.keySet();
    }
    Map<String, List<Sample>> now =
        server.askAll(
            checks.values().stream()
                .flatMap(one -> Stream.of(query(one, Window.SECONDS), query(one, Window.REQUESTS)))
                .toList());
    return checks.entrySet().stream()
        .filter(one -> mean(one.getValue(), now) > TIGHT / 2)
        .sorted(Comparator.comparingDouble(one -> -mean(one.getValue(), now)))
        .limit(MAX_SERVICES)
        .map(Map.Entry::getKey)
        .toList();
  }

  private static double usual(ServerQueries server, Part part, Check check)
      throws RefusalException {
    String presence = Selectors.in(part.job().series()).get(0);
    String query =
        USUAL.formatted(query(check, Window.SECONDS), query(check, Window.REQUESTS), presence);
    return server.ask(query).stream().mapToDouble(Sample::value).max().orElse(0);
  }

  /** Returns the ids of the components that keep the default because a query failed. */
  Set<String> unmeasured() {
    return unmeasured;
  }

  /** Returns a component with the limit that its usual latency suggests. */
  Part apply(Part part) {
    Double usual = usualSeconds.get(part.id());
    if (usual == null) {
      return part;
    }
    Parameter limit = limit(part).orElseThrow();
    if (!Double.isFinite(usual) || usual <= TIGHT * Double.parseDouble(limit.byDefault())) {
      return part;
    }
    String remark =
        "seconds; the mean was up to %s s for 90 %% of the last day"
            .formatted(rounded(usual).toPlainString());
    return part.withParameter(
        limit.name(), new Value.Amount(rounded(MARGIN * usual)).because(remark));
  }

  private static Optional<Parameter> limit(Part part) {
    return part.packs().stream()
        .filter(pack -> part.isApplication())
        .flatMap(pack -> pack.parameters().stream())
        .filter(one -> one.name().endsWith("_latency") && one.byDefault().matches("[0-9]+"))
        .findFirst();
  }

  private static String query(Check check, String counted) {
    return check.question().inputs().stream()
        .filter(input -> input.name().equals(Window.MEDIUM.name(counted)))
        .findFirst()
        .orElseThrow()
        .alternatives()
        .get(0)
        .text();
  }

  private static double mean(Check check, Map<String, List<Sample>> now) {
    return sum(now, query(check, Window.SECONDS))
        / Math.max(1, sum(now, query(check, Window.REQUESTS)));
  }

  private static double sum(Map<String, List<Sample>> answers, String query) {
    return answers.getOrDefault(query, List.of()).stream().mapToDouble(Sample::value).sum();
  }

  private static BigDecimal rounded(double seconds) {
    return BigDecimal.valueOf(seconds).round(new MathContext(2)).stripTrailingZeros();
  }
}
