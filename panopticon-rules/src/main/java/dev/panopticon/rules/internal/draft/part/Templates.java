package dev.panopticon.rules.internal.draft.part;

import dev.panopticon.core.evidence.Kind;
import dev.panopticon.rules.internal.counter.ServiceCounter;
import dev.panopticon.rules.internal.counter.Shapes;
import dev.panopticon.rules.internal.draft.pack.Pack;
import dev.panopticon.rules.internal.draft.site.Site;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.words.Ids;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a file says about Kubernetes workloads.
 *
 * @param templates one for each kind of counter or store, and last the one for all other workloads
 * @param entries what is true of single workloads
 */
public record Templates(List<Part> templates, List<Part> entries) {

  /** The packs whose checks {@code workload.yaml} has too. */
  private static final Set<String> OF_PODS = Set.of("deployments", "workloads");

  private static final Pattern FOUND_PARAMETER =
      Pattern.compile(".+_(job|names)|deployment|workloads|workload_namespace");
  private static final Set<String> TIMES = Set.of(Pack.WINDOW, Pack.HOLD);

  /** Returns the templates for the parts that a draft leaves to discovery. */
  public static Templates of(Draft draft) {
    Following following = draft.following().orElse(null);
    if (following == null) {
      return new Templates(List.of(), List.of());
    }
    Site site = draft.site();
    Map<Object, List<Part>> kinds = new LinkedHashMap<>();
    List<Part> followed = draft.parts().stream().filter(following::has).toList();
    // Of two templates that fit equally well, discovery takes the first.
    Stream.concat(followed.stream(), following.sidecarParts().stream())
        .filter(one -> !isPlain(one))
        .sorted(Comparator.comparing(Part::kind).thenComparingInt(Templates::rank))
        .forEach(one -> kinds.computeIfAbsent(kindOf(one), key -> new ArrayList<>()).add(one));
    Set<String> ids = new HashSet<>(draft.parts().stream().map(Part::id).toList());
    List<Part> templates = new ArrayList<>();
    List<Part> entries = new ArrayList<>();
    for (List<Part> alike : kinds.values()) {
      Part template = template(alike, site);
      templates.add(template.withId(Ids.free(template.id(), ids)));
      ids.add(templates.get(templates.size() - 1).id());
      alike.stream().filter(followed::contains).forEach(one -> entries.add(entry(one, template)));
    }
    Part plain =
        Part.of(
            Ids.free("workloads", ids),
            Kind.SERVICE,
            withWorkloadPack(site.applications().pack().stream().toList(), site),
            List.of());
    templates.add(
        withTimes(
            plain,
            followed.stream().anyMatch(one -> one.declares(Pack.WINDOW))
                ? followed
                : draft.parts()));
    followed.stream()
        .filter(Templates::isPlain)
        .forEach(one -> entries.add(Part.of(one.id(), one.kind(), List.of(), List.of())));
    entries.replaceAll(
        one -> one.withLinks(following.unfound().getOrDefault(one.id(), Links.NONE)));
    entries.removeIf(one -> one.settings().equals(Settings.NONE) && one.links().equals(Links.NONE));
    following
        .disabled()
        .forEach((check, why) ->
            templates.replaceAll(one -> one.withCheck(check, Map.of("enabled", why))));
    return new Templates(templates, entries);
  }

  /** Returns whether a part needs no other template than that for all workloads. */
  public static boolean isPlain(Part part) {
    return part.counter().isEmpty()
        && packs(part).stream().allMatch(pack -> pack.name().equals(Shapes.PACK));
  }

  /** Returns the packs of a part, without those for its pods. */
  public static List<Pack> packs(Part part) {
    return part.packs().stream().filter(pack -> !OF_PODS.contains(pack.hints().addsTo())).toList();
  }

  /** Returns the id of the template for a counter or a system. */
  static String idFor(String name) {
    return name + "-workloads";
  }

  private static int rank(Part part) {
    return part.counter().map(one -> one.fit() == ServiceCounter.Fit.REQUESTS ? 0 : 2).orElse(1);
  }

  private static Object kindOf(Part part) {
    return List.of(
        packs(part).stream().map(Pack::name).toList(),
        part.counter().map(one -> List.of(one.requests(), one.failed(), one.route())),
        Optional.ofNullable(part.settings().parameters().get("second_requests")));
  }

  private static List<Pack> withWorkloadPack(List<Pack> packs, Site site) {
    return Stream.concat(packs.stream(), site.catalogue().named(Following.PACK).stream()).toList();
  }

  /** A template has what all its parts have, except for what was measured of them. */
  private static Part template(List<Part> alike, Site site) {
    Part first =
        alike.stream().filter(one -> !durations(one).isEmpty()).findFirst().orElse(alike.get(0));
    Pack base = first.packs().get(0);
    Map<String, Value> parameters = parameters(first);
    Map<String, Map<String, Value>> checks = checks(first);
    for (Part other : alike) {
      parameters.entrySet().retainAll(parameters(other).entrySet());
      checks.entrySet().retainAll(checks(other).entrySet());
    }
    parameters.keySet().removeIf(name -> name.endsWith("_latency"));
    checks
        .keySet()
        .removeIf(
            id -> base.hints().disable().contains(id) || base.hints().requireAll().contains(id));
    String name =
        first
            .counter()
            .map(one ->
                Ids.of(
                    one.metric()
                        .name()
                        .replaceFirst("(_duration)?(_(milli)?seconds)?_(total|count)$", "")))
            .orElse(base.id());
    List<Job> jobs =
        Stream.concat(Stream.of(first), alike.stream()).map(Part::job).distinct().toList();
    Map<String, Value> keys =
        base.kind() == Kind.PROXY
            ? Map.of(
                "init",
                Value.field("kind", Value.text("service"))
                    .because("no metric shows that it passes requests on to others"))
            : Map.of();
    return withTimes(
        Part.of(idFor(name), first.kind(), withWorkloadPack(packs(first), site), jobs)
            .withCounter(first.counter())
            .withSettings(new Settings(parameters, keys, checks)),
        alike);
  }

  /** The windows must suit the part that is scraped least often. */
  private static Part withTimes(Part template, List<Part> parts) {
    Part timed = template;
    for (String name : List.of(Pack.WINDOW, Pack.HOLD)) {
      Optional<Value> longest =
          parts.stream()
              .flatMap(one -> Stream.ofNullable(one.settings().parameters().get(name)))
              .max(Comparator.comparing(Templates::time));
      timed =
          longest.isPresent() && template.declares(name)
              ? timed.withParameter(name, longest.get())
              : timed;
    }
    return timed;
  }

  private static Duration time(Value value) {
    return value instanceof Value.Remarked remarked
        ? time(remarked.value())
        : ((Value.Time) value).duration();
  }

  private static String durations(Part part) {
    return part.counter().map(ServiceCounter::durations).orElse("");
  }

  private static Part entry(Part part, Part template) {
    Map<String, Value> parameters = parameters(part);
    parameters.keySet().removeAll(template.settings().parameters().keySet());
    if (!durations(part).isEmpty() && !durations(part).equals(durations(template))) {
      parameters.put("service_durations", Value.text(durations(part)));
    }
    Map<String, Map<String, Value>> checks = checks(part);
    checks.keySet().removeAll(template.settings().checks().keySet());
    return Part.of(part.id(), part.kind(), List.of(), List.of())
        .withSettings(new Settings(parameters, Map.of(), checks));
  }

  private static Map<String, Value> parameters(Part part) {
    Map<String, Value> all = new LinkedHashMap<>(part.settings().parameters());
    all.keySet().removeIf(name -> TIMES.contains(name) || FOUND_PARAMETER.matcher(name).matches());
    return all;
  }

  /** Discovery selects the targets, so the checks of a part need no labels of their own. */
  private static Map<String, Map<String, Value>> checks(Part part) {
    Map<String, Map<String, Value>> all = new LinkedHashMap<>(part.settings().checks());
    all.keySet().retainAll(Part.checkIds(packs(part)).values());
    all.values().removeIf(keys -> keys.containsKey("where"));
    return all;
  }
}
