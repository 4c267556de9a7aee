package dev.panopticon.rules.draft;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.traffic.Window;
import dev.panopticon.rules.draft.RulePack.Parameter;
import dev.panopticon.rules.internal.probe.Selectors;
import dev.panopticon.rules.internal.promql.Answers;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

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

  private LatencyLimits() {}

  /** Returns the components with the limits that the queries of their loaded checks suggest. */
  static List<DraftComponent> set(
      ServerQueries server, List<DraftComponent> components, Cluster loaded, Snapshot now) {
    Map<String, Check> checks = new LinkedHashMap<>();
    for (DraftComponent component : components) {
      loaded.component(component.id()).stream()
          .flatMap(one -> one.checks().stream())
          .filter(check -> check.id().equals("latency") && limit(component).isPresent())
          .filter(check -> check.question().names().contains(Window.MEDIUM.name(Window.SECONDS)))
          .forEach(check -> checks.put(component.id(), check));
    }
    List<Check> slowest =
        checks.values().stream()
            .filter(check -> checks.size() <= MAX_SERVICES || mean(check, now) > TIGHT / 2)
            .sorted(Comparator.comparingDouble(check -> -mean(check, now)))
            .limit(MAX_SERVICES)
            .toList();
    List<DraftComponent> fitted = new ArrayList<>();
    for (DraftComponent component : components) {
      Check check = checks.get(component.id());
      fitted.add(
          check != null && slowest.contains(check) ? set(server, component, check) : component);
    }
    return fitted;
  }

  private static DraftComponent set(ServerQueries server, DraftComponent component, Check check) {
    String presence = Selectors.in(component.jobs().get(0).series()).get(0);
    String query =
        USUAL.formatted(query(check, Window.SECONDS), query(check, Window.REQUESTS), presence);
    double usual =
        server.tryToAsk(query).orElse(List.of()).stream()
            .mapToDouble(Sample::value)
            .max()
            .orElse(0);
    Parameter limit = limit(component).orElseThrow();
    if (!Double.isFinite(usual) || usual <= TIGHT * Double.parseDouble(limit.byDefault())) {
      return component;
    }
    String remark =
        "seconds; the mean was up to %s s for 90 %% of the last day".formatted(rounded(usual));
    return component.withParameter(limit.name(), new Line(rounded(MARGIN * usual), remark));
  }

  private static Optional<Parameter> limit(DraftComponent component) {
    return component.packs().stream()
        .filter(pack -> component.isApplication())
        .flatMap(pack -> pack.parameters().stream())
        .filter(one -> one.name().endsWith("_latency") && one.byDefault().matches("[0-9]+"))
        .findFirst();
  }

  private static Query query(Check check, String counted) {
    return check.question().inputs().stream()
        .filter(input -> input.name().equals(Window.MEDIUM.name(counted)))
        .findFirst()
        .orElseThrow()
        .alternatives()
        .get(0);
  }

  private static double mean(Check check, Snapshot now) {
    return sum(now.answer(query(check, Window.SECONDS)))
        / Math.max(1, sum(now.answer(query(check, Window.REQUESTS))));
  }

  private static double sum(Answer answer) {
    return Answers.samples(answer).stream().mapToDouble(Sample::value).sum();
  }

  private static String rounded(double seconds) {
    return BigDecimal.valueOf(seconds)
        .round(new MathContext(2))
        .stripTrailingZeros()
        .toPlainString();
  }
}
