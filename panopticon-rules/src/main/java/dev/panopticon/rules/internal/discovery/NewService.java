package dev.panopticon.rules.internal.discovery;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.evidence.Position;
import dev.panopticon.rules.internal.counter.ServiceCounter;
import dev.panopticon.rules.internal.counter.Shapes;
import dev.panopticon.rules.internal.discovery.BasicChecks.Aspect;
import dev.panopticon.rules.internal.loader.Dependencies;
import dev.panopticon.rules.internal.loader.Extensions;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.MemberReader;
import dev.panopticon.rules.internal.loader.Stacks;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A scraped job without rules that has been seen to work. It gets what {@code init} would write for
 * it: the checks of a pack with the parameters of the file, and a place in a stack.
 *
 * @param id the start of the ids that its basic checks had, which its main checks keep
 * @param with the parameters of the pack
 * @param aspects those for which it needs no basic checks
 */
record NewService(
    String id, Selection targets, String pack, Map<String, Object> with, Set<Aspect> aspects) {

  /**
   * The targets of a new job.
   *
   * @param instances its targets if it is only a part of its job; otherwise empty
   * @param groups the values of its labels that may name a stack
   */
  record Selection(String job, List<String> instances, Set<String> groups) {}

  /** Returns a service, with its counter of requests if one has worked. */
  static NewService of(String id, Selection targets, Optional<ServiceCounter> counter) {
    Map<String, Object> with = new HashMap<>(Map.of("service_job", targets.job()));
    counter.ifPresent(one -> with.putAll(one.parameters()));
    return new NewService(
        id,
        targets,
        Shapes.PACK,
        with,
        counter.isEmpty() ? Set.of(Aspect.UP) : Set.of(Aspect.UP, Aspect.REQUESTS));
  }

  /** Returns a job of the blackbox exporter. */
  static NewService ofProbes(String id, Selection targets) {
    return new NewService(
        id,
        targets,
        "blackbox",
        Map.of("probe_job", targets.job(), "probe_targets", 1),
        Set.of(Aspect.UP, Aspect.CONNECTION));
  }

  /** Otherwise it may be any exporter, which nothing calls and which needs no store. */
  private boolean hasUsers() {
    return !aspects.equals(Set.of(Aspect.UP));
  }

  /** Returns its component; empty if the pack is not on the class path. */
  Optional<Component> read(RuleGaps site) {
    MemberReader reader = site.rules().reader();
    return Extensions.ofKeys(id, keys(site), reader.defaults())
        .flatMap(source ->
            Member.attempt((written, problems) ->
                    reader.read(
                        source,
                        reader.parameters().ofAdded(source, problems),
                        new Dependencies(problems),
                        written,
                        problems))
                .loaded())
        .map(loaded -> withChecks(placed(loaded, site)));
  }

  private Map<String, Object> keys(RuleGaps site) {
    Map<String, Object> keys =
        new HashMap<>(Map.of("extends", "classpath:" + pack + ".yaml", "with", with));
    keys.put("voters", Map.of("at-least", 1));
    if (!targets.instances().isEmpty()) {
      keys.put("where", Map.of("instance", targets.instances()));
    }
    List<String> stacks = stacks(site.components());
    if (!stacks.isEmpty()) {
      keys.put(Stacks.KEY, stacks);
    }
    return keys;
  }

  private List<String> stacks(List<Component> others) {
    List<String> all =
        others.stream()
            .filter(one -> hasUsers() && one.position().kind() != Kind.PLATFORM)
            .flatMap(one -> one.position().stacks().stream())
            .filter(stack -> !stack.equals(Position.ALL))
            .distinct()
            .toList();
    return all.size() == 1 ? all : all.stream().filter(targets.groups()::contains).toList();
  }

  private static Component placed(LoadedComponent own, RuleGaps site) {
    List<LoadedComponent> all = new ArrayList<>(site.loaded());
    all.add(own);
    return Stacks.withGuesses(all, Map.of(), Set.of()).get(all.size() - 1).component();
  }

  private Component withChecks(Component component) {
    return component.toBuilder()
        .checks(component.checks().stream().flatMap(this::adapted).toList())
        .build();
  }

  private Stream<Check> adapted(Check check) {
    if (!hasUsers() && check.isSymptom()) {
      return Stream.empty();
    }
    boolean isMain = Set.of("up", "requests").contains(check.id());
    return Stream.of(isMain ? check.toBuilder().id(id + "-" + check.id()).build() : check);
  }
}
