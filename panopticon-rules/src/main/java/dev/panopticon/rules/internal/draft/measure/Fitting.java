package dev.panopticon.rules.internal.draft.measure;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.draft.pack.Pack;
import dev.panopticon.rules.internal.draft.part.Draft;
import dev.panopticon.rules.internal.draft.part.Following;
import dev.panopticon.rules.internal.draft.part.Part;
import dev.panopticon.rules.internal.draft.part.Templates;
import dev.panopticon.rules.internal.draft.part.Value;
import dev.panopticon.rules.internal.draft.site.RefusalException;
import dev.panopticon.rules.internal.draft.survey.ServerQueries;
import dev.panopticon.rules.internal.probe.NoData;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;

/** Adjusts a draft to what the queries of its own checks return. */
public final class Fitting {
  private static final int MAX_UNFINISHED = 5;

  private static final String REFILLING =
      "samples have just resumed after a gap, so run init --force in five minutes";

  private Fitting() {}

  /**
   * Returns a draft without the checks that lack their metrics, and with measured latency limits.
   */
  public static Draft apply(ServerQueries server, Draft draft, Cluster loaded, Snapshot snapshot)
      throws RefusalException {
    Set<String> neverUp =
        draft.parts().stream()
            .filter(one -> one.wasNeverUp(draft.site()) && !draft.follows(one))
            .filter(one -> !one.links().isBehindProxy())
            .map(Part::id)
            .collect(Collectors.toSet());
    UnseenMetrics metrics =
        new UnseenMetrics(snapshot, draft.site().matches().leftOut(), scope(draft)::contains);
    Map<String, Map<String, Value>> unseen = metrics.find(server.source(), loaded, neverUp);
    Set<String> ofParts =
        draft.parts().stream()
            .flatMap(one -> draft.componentOf(one, loaded).stream())
            .map(Component::id)
            .collect(Collectors.toSet());
    Map<String, Value> ofAllWorkloads = ofAllWorkloads(draft, loaded, unseen);
    unseen.keySet().retainAll(ofParts);
    List<String> disabled = new ArrayList<>();
    unseen.forEach((id, own) -> own.keySet().forEach(check -> disabled.add(id + "/" + check)));
    ofAllWorkloads.keySet().forEach(check -> disabled.add(check + " of each workload"));
    List<String> blind = blindChecks(server, draft, loaded, snapshot);
    blind.removeAll(disabled);
    LatencyLimits limits = LatencyLimits.measure(server, draft, loaded);
    Draft fitted =
        draft
            .map(one -> {
              Map<String, Value> reasons =
                  draft
                      .componentOf(one, loaded)
                      .map(Component::id)
                      .map(unseen::get)
                      .orElse(Map.of());
              return draft.follows(one)
                  ? switchedOff(limits.apply(one), reasons)
                  : without(limits.apply(one), reasons);
            })
            .withRemarks(
                draft
                    .remarks()
                    .withDisabled(disabled)
                    .withBlind(blind)
                    .withFaults(faults(draft, loaded, metrics)));
    if (draft.following().isPresent()) {
      Following all = draft.following().get();
      List<Following.Sidecar> sidecars =
          all.sidecars().stream()
              .map(one ->
                  new Following.Sidecar(
                      switchedOff(one.part(), one.ownOf(unseen, loaded)), one.workload()))
              .toList();
      fitted =
          fitted.withFollowing(
              new Following(all.workloads(), sidecars, all.unfound(), ofAllWorkloads));
    }
    if (!metrics.missing().isEmpty()) {
      fitted =
          fitted.noting(
              "if your collector has a list of allowed metrics, add: "
                  + String.join(", ", metrics.missing()));
    }
    boolean isRefilling =
        snapshot.answers().values().stream().anyMatch(one -> one.gap() == Answer.Gap.REFILLING);
    for (String what : unfinished(limits, loaded, snapshot)) {
      fitted = fitted.omitting(what, isRefilling ? REFILLING : ServerQueries.UNANSWERED);
    }
    return fitted;
  }

  private static Map<String, Rating> faults(Draft draft, Cluster loaded, UnseenMetrics metrics) {
    Map<String, Rating> faults = new HashMap<>();
    BiConsumer<Part, Optional<Component>> note =
        (part, component) ->
            component
                .map(metrics::fault)
                .filter(rating -> !rating.isHealthy())
                .ifPresent(rating -> faults.merge(part.id(), rating, Rating::worst));
    draft.parts().forEach(one -> note.accept(one, draft.componentOf(one, loaded)));
    draft.following().stream()
        .flatMap(all -> all.sidecars().stream())
        .forEach(one -> note.accept(one.part(), one.component(loaded)));
    return faults;
  }

  /**
   * The parts of one template keep the same packs, and a reason names only the metric, so that they
   * can share it.
   */
  private static Part switchedOff(Part part, Map<String, Value> reasons) {
    Part changed = part;
    for (String check : Part.checkIds(Templates.packs(part)).values()) {
      if (reasons.get(check) instanceof Value.Remarked why) {
        changed = changed.withCheck(check, Map.of("enabled", forTemplate(why)));
      }
    }
    return changed;
  }

  private static Value forTemplate(Value.Remarked why) {
    return why.value().because(why.remark().replaceFirst("\\{.*", ""));
  }

  /** Returns the checks on pods whose metric each workload lacks. */
  private static Map<String, Value> ofAllWorkloads(
      Draft draft, Cluster loaded, Map<String, Map<String, Value>> unseen) {
    Map<String, Value> all = new TreeMap<>();
    List<Component> members =
        loaded.discovery().stream()
            .flatMap(one -> one.members().values().stream())
            .flatMap(List::stream)
            .flatMap(id -> loaded.component(id).stream())
            .toList();
    List<String> checks =
        draft.following().flatMap(any -> draft.site().catalogue().named(Following.PACK)).stream()
            .flatMap(pack -> pack.checks().stream())
            .toList();
    for (String check : checks) {
      List<Map<String, Value>> reasons =
          members.stream()
              .filter(one -> one.checks().stream().map(Check::id).anyMatch(check::equals))
              .map(one -> unseen.getOrDefault(one.id(), Map.of()))
              .toList();
      if (!reasons.isEmpty()
          && reasons.stream().allMatch(one -> one.containsKey(check))
          && reasons.get(0).get(check) instanceof Value.Remarked why) {
        all.put(check, forTemplate(why));
      }
    }
    return all;
  }

  /** Returns the labels that select the series of the site, or of a part of a job. */
  private static Set<String> scope(Draft draft) {
    Set<String> scope = new HashSet<>(draft.site().where().keySet());
    draft.site().jobs().forEach(job -> scope.addAll(job.where().keySet()));
    return scope;
  }

  private static List<String> unfinished(LatencyLimits limits, Cluster loaded, Snapshot snapshot) {
    List<String> unanswered = UnseenMetrics.unanswered(loaded, snapshot);
    List<String> all = new ArrayList<>();
    if (!unanswered.isEmpty()) {
      all.add("the search for missing metrics of " + Text.list(unanswered, MAX_UNFINISHED));
    }
    if (!limits.unmeasured().isEmpty()) {
      all.add("measured latency limits for " + Text.list(limits.unmeasured(), MAX_UNFINISHED));
    }
    return all;
  }

  /**
   * These checks stay enabled, because their metrics may appear with the first request or fault.
   */
  private static List<String> blindChecks(
      ServerQueries server, Draft draft, Cluster loaded, Snapshot snapshot) {
    NoData dead = new NoData(snapshot, scope(draft)::contains);
    dead.ask(
        server.source(),
        List.of(),
        loaded.components().stream().flatMap(component -> component.checks().stream()).toList());
    List<String> withoutCounter =
        draft.parts().stream().filter(Part::lacksCounter).map(Part::id).toList();
    List<String> paths = new ArrayList<>();
    for (Component component : loaded.components()) {
      component.checks().stream()
          .filter(check -> !withoutCounter.contains(component.id()))
          .filter(check -> !dead.blinding(check).isEmpty())
          .forEach(check -> paths.add(component.id() + "/" + check.id()));
    }
    return paths;
  }

  /**
   * Returns a copy in which some checks are disabled. An added pack is left out altogether if none
   * of its checks remains.
   *
   * @param reasons the value of {@code enabled} for each check, by its id
   */
  private static Part without(Part part, Map<String, Value> reasons) {
    List<Pack> packs = part.packs();
    Map<String, String> before = Part.checkIds(packs);
    List<Pack> kept =
        packs.stream()
            .filter(pack ->
                pack.equals(packs.get(0))
                    || before.entrySet().stream()
                        .filter(check -> check.getKey().startsWith(pack.name() + "/"))
                        .anyMatch(check -> !reasons.containsKey(check.getValue())))
            .toList();
    Map<String, Value> left = new LinkedHashMap<>(reasons);
    left.keySet().removeAll(Set.copyOf(before.values()));
    // A check that was renamed may get its own id back if another pack is left out.
    Part.checkIds(kept)
        .forEach((origin, check) -> {
          Value why = reasons.get(before.getOrDefault(origin, check));
          if (why != null) {
            left.put(check, why);
          }
        });
    Map<String, Map<String, Value>> changed = new LinkedHashMap<>(part.settings().checks());
    changed
        .keySet()
        .removeIf(id -> before.containsValue(id) && !Part.checkIds(kept).containsValue(id));
    left.forEach((check, why) -> changed.put(check, Map.of("enabled", why)));
    return part.withSettings(part.settings().withChecks(changed)).withOnly(kept);
  }
}
