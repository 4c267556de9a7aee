package dev.panopticon.rules.draft;

import dev.panopticon.rules.internal.loader.Kind;
import dev.panopticon.rules.internal.yaml.YamlValues;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A component of the generated cluster file.
 *
 * @param id its id
 * @param kind its part in serving requests
 * @param packs the packs that it extends, with the base pack first; empty if no pack knows its job
 * @param jobs the jobs that it rates
 * @param size the number of instances that it expects, or 0 if its packs expect no number
 * @param parameters the values of its parameters
 * @param keys its other keys, such as {@code voters}
 * @param checks the keys of its own checks and of those that it changes, by the id of the check
 */
record DraftComponent(
    String id,
    Kind kind,
    List<Pack> packs,
    List<Job> jobs,
    int size,
    Map<String, Line> parameters,
    Map<String, Line> keys,
    Map<String, Map<String, Line>> checks) {
  DraftComponent {
    packs = List.copyOf(packs);
    jobs = List.copyOf(jobs);
    parameters = Collections.unmodifiableMap(new LinkedHashMap<>(parameters));
    keys = Collections.unmodifiableMap(new LinkedHashMap<>(keys));
    checks = Collections.unmodifiableMap(new LinkedHashMap<>(checks));
  }

  /** Returns whether the component extends the pack with this name. */
  boolean has(String pack) {
    return packs.stream().anyMatch(one -> one.name().equals(pack));
  }

  /** Returns whether it is a service, with or without a counter of requests. */
  boolean isApplication() {
    return kind == Kind.SERVICE || (kind == Kind.UNKNOWN && has(Shapes.PACK));
  }

  /** Returns whether it has the pack for any service, but no counter to tell it. */
  boolean lacksCounter() {
    return has(Shapes.PACK) && !parameters.containsKey(Applications.REQUESTS);
  }

  /** Returns whether it is a store, or an unknown system behind an exporter. */
  boolean isStore() {
    return kind == Kind.STORE || (!isApplication() && checks.containsKey(UnknownJobs.CONNECTION));
  }

  boolean isSameSystem(DraftComponent other) {
    return kind == Kind.STORE && other.has(packs.get(0).name());
  }

  boolean isUsedByPods() {
    return packs.stream().anyMatch(pack -> pack.hints().isUsedByPods());
  }

  /** Returns whether the number of instances is a minimum. */
  boolean scales() {
    return keys.getOrDefault("voters", Line.of("")).yaml().contains("at-least");
  }

  /** Returns the id that a check of one of its packs has in this component. */
  String idOf(String pack, String check) {
    return checkIds(packs).getOrDefault(pack + "/" + check, check);
  }

  DraftComponent withId(String other) {
    return new DraftComponent(other, kind, packs, jobs, size, parameters, keys, checks);
  }

  DraftComponent withJobs(List<Job> other) {
    return new DraftComponent(id, kind, packs, other, size, parameters, keys, checks);
  }

  DraftComponent withSize(int other) {
    return new DraftComponent(id, kind, packs, jobs, other, parameters, keys, checks);
  }

  /** A component without packs keeps its id as its title. */
  DraftComponent withPack(Pack added) {
    List<Pack> more = Stream.concat(packs.stream(), Stream.of(added)).toList();
    DraftComponent both = new DraftComponent(id, kind, more, jobs, size, parameters, keys, checks);
    return packs.isEmpty() ? both.withKey("title", Line.of(YamlValues.name(id))) : both;
  }

  DraftComponent withParameter(String name, Line value) {
    Map<String, Line> more = new LinkedHashMap<>(parameters);
    more.put(name, value);
    return new DraftComponent(id, kind, packs, jobs, size, more, keys, checks);
  }

  DraftComponent withKey(String key, Line value) {
    Map<String, Line> more = new LinkedHashMap<>(keys);
    more.put(key, value);
    return new DraftComponent(id, kind, packs, jobs, size, parameters, more, checks);
  }

  DraftComponent withoutKey(String key) {
    Map<String, Line> rest = new LinkedHashMap<>(keys);
    rest.remove(key);
    return new DraftComponent(id, kind, packs, jobs, size, parameters, rest, checks);
  }

  DraftComponent withKind(Kind other) {
    return new DraftComponent(id, other, packs, jobs, size, parameters, keys, checks);
  }

  /** Returns a copy with these keys for a check. */
  DraftComponent withCheck(String check, Map<String, Line> own) {
    Map<String, Map<String, Line>> more = new LinkedHashMap<>(checks);
    more.put(check, own);
    return new DraftComponent(id, kind, packs, jobs, size, parameters, keys, more);
  }

  /** Returns a copy in which a check has another value for one key. */
  DraftComponent withCheckKey(String check, String key, Line value) {
    Map<String, Line> own = new LinkedHashMap<>(checks.getOrDefault(check, Map.of()));
    own.put(key, value);
    return withCheck(check, own);
  }

  /**
   * Returns a copy in which some checks are disabled. An added pack is left out altogether if none
   * of its checks remains.
   *
   * @param reasons the value of {@code enabled} for each check, by its id
   */
  DraftComponent without(Map<String, Line> reasons) {
    Map<String, String> before = checkIds(packs);
    List<Pack> kept =
        packs.stream()
            .filter(
                pack ->
                    pack.equals(packs.get(0))
                        || before.entrySet().stream()
                            .filter(check -> check.getKey().startsWith(pack.name() + "/"))
                            .anyMatch(check -> !reasons.containsKey(check.getValue())))
            .toList();
    Map<String, Line> left = new LinkedHashMap<>(reasons);
    left.keySet().removeAll(Set.copyOf(before.values()));
    // A check that was renamed may get its own id back if another pack is left out.
    checkIds(kept)
        .forEach(
            (origin, check) -> {
              Line why = reasons.get(before.getOrDefault(origin, check));
              if (why != null) {
                left.put(check, why);
              }
            });
    Map<String, Map<String, Line>> changed = new LinkedHashMap<>(checks);
    changed.keySet().removeIf(id -> before.containsValue(id) && !checkIds(kept).containsValue(id));
    left.forEach((check, why) -> changed.put(check, Map.of("enabled", why)));
    Map<String, Line> declared = new LinkedHashMap<>(parameters);
    declared.keySet().removeIf(name -> kept.stream().noneMatch(pack -> pack.declares(name)));
    return new DraftComponent(id, kind, kept, jobs, size, declared, keys, changed);
  }

  /** Returns the ids that the checks of packs get in one component, by {@code PACK/CHECK}. */
  private static Map<String, String> checkIds(List<Pack> packs) {
    Map<String, String> ids = new LinkedHashMap<>();
    for (Pack pack : packs) {
      for (String check : pack.checks()) {
        if (!check.equals("up")) {
          ids.put(
              pack.name() + "/" + check,
              ids.containsValue(check) ? pack.name() + "-" + check : check);
        }
      }
    }
    return ids;
  }
}
