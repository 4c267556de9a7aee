package dev.panopticon.rules.internal.draft.print;

import dev.panopticon.core.internal.text.Text;
import dev.panopticon.rules.internal.counter.ServiceCounter;
import dev.panopticon.rules.internal.counter.ServiceCounter.Fit;
import dev.panopticon.rules.internal.draft.pack.Pack;
import dev.panopticon.rules.internal.draft.pack.Pack.Parameter;
import dev.panopticon.rules.internal.draft.part.Edge;
import dev.panopticon.rules.internal.draft.part.Links;
import dev.panopticon.rules.internal.draft.part.Part;
import dev.panopticon.rules.internal.draft.part.Selection;
import dev.panopticon.rules.internal.draft.part.Size;
import dev.panopticon.rules.internal.draft.part.Value;
import dev.panopticon.rules.internal.draft.site.Site;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Turns the fields of a part into the parameters and keys of a component. */
public final class PartKeys {
  private static final List<String> KEY_ORDER =
      List.of(
          "title",
          "jobs",
          "where",
          "voters",
          "by",
          "at-most",
          "for",
          "runbook",
          "stack",
          "labels",
          "behind",
          "init",
          "each",
          "suppress");
  private static final int MAX_NAMED = 5;

  private PartKeys() {}

  /** Returns the parameters in the order of the packs, with those for timing last. */
  public static Map<String, Value> parameters(Part part, Site site) {
    Map<String, Value> all = new HashMap<>(part.settings().parameters());
    Size size = part.size();
    size.parameters()
        .forEach(name -> all.put(name, Value.of(size.number()).because(size.remark())));
    part.counter()
        .ifPresent(one -> all.putAll(counter(one, site.applications().counters(part.job()))));
    List<String> order =
        part.packs().stream()
            .flatMap(pack -> pack.parameters().stream())
            .map(Parameter::name)
            .sorted(Comparator.comparingInt(List.of(Pack.WINDOW, Pack.HOLD)::indexOf))
            .toList();
    return sorted(all, order);
  }

  /** Returns the parameters of {@code service.yaml} for the best of the counters of a job. */
  public static Map<String, Value> counter(ServiceCounter best, List<ServiceCounter> all) {
    Map<String, Value> parameters = new LinkedHashMap<>();

    List<String> others =
        all.stream()
            .filter(one -> !one.equals(best) && (one.fit() != Fit.GUESS || best.fit() == Fit.GUESS))
            .map(one -> one.metric().name())
            .toList();
    String also = others.isEmpty() ? "" : "these fit too: " + Text.list(others, MAX_NAMED);
    String guess = best.fit() == Fit.GUESS ? "a guess: no counter of failures exists yet" : "";
    parameters.put("service_requests", Value.text(best.requests()).because(also));
    parameters.put("service_failed", Value.text(best.failed()).because(guess));
    if (!best.route().isEmpty()) {
      parameters.put("service_route", Value.name(best.route()));
    }
    if (!best.durations().isEmpty()) {
      parameters.put("service_durations", Value.text(best.durations()));
    }
    return parameters;
  }

  static Map<String, Value> keys(Part part) {
    Map<String, Value> keys = new HashMap<>(part.settings().keys());
    Selection selection = part.selection();
    if (!selection.where().isEmpty()) {
      keys.put("where", selection.value());
    }
    if (!selection.by().isEmpty()) {
      keys.put("by", Value.names(selection.by()).because(selection.reason()));
    }
    voters(part.size()).ifPresent(voters -> keys.put("voters", voters));
    if (!part.links().stacks().isEmpty()) {
      keys.putIfAbsent("stack", Value.names(part.links().stacks()));
    }
    part.links()
        .team()
        .ifPresent(team -> keys.put("labels", Value.field(Links.TEAM, Value.name(team))));
    if (part.links().isBehindProxy()) {
      keys.put("behind", proxies(part.links()));
    }
    return sorted(keys, KEY_ORDER);
  }

  private static Optional<Value> voters(Size size) {
    List<String> names = size.parameters();
    if (size.rule() == Size.Rule.AS_DEPLOYED) {
      return Optional.of(atLeast(Value.of(0)).because("its deployment says how many"));
    }
    if (names.isEmpty()) {
      Value number = Value.of(size.number());
      return size.number() == 0
          ? Optional.empty()
          : Optional.of((size.scales() ? atLeast(number) : number).because(size.remark()));
    }
    String least = names.size() == 1 ? names.get(0) : "min(" + String.join(", ", names) + ")";
    return size.scales() ? Optional.of(atLeast(Value.text(least))) : Optional.empty();
  }

  private static Value atLeast(Value number) {
    return Value.field("at-least", number);
  }

  /** Returns the value of {@code behind}. */
  public static Value proxies(Links links) {
    Map<String, Value> proxies = new LinkedHashMap<>();
    links.proxies().forEach((id, labels) -> proxies.put(id, Value.labels(labels)));
    return new Value.Fields(proxies);
  }

  static Map<String, Value> edges(Map<String, Edge> edges) {
    Map<String, Value> values = new LinkedHashMap<>();
    edges.forEach(
        (id, edge) -> values.put(id, Value.text(edge.impact().word()).because(edge.remark())));
    return values;
  }

  private static Map<String, Value> sorted(Map<String, Value> values, List<String> order) {
    Map<String, Value> sorted = new LinkedHashMap<>();
    values.entrySet().stream()
        .sorted(Comparator.comparingInt(one -> order.indexOf(one.getKey())))
        .forEach(one -> sorted.put(one.getKey(), one.getValue()));
    return sorted;
  }
}
