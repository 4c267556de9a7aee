package dev.panopticon.rules.internal.discovery;

import dev.panopticon.core.check.About;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.internal.plan.CatchAll;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.rules.internal.discovery.BasicChecks.Aspect;
import dev.panopticon.rules.internal.words.Ids;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The components for what the rules leave out. An alert has the labels of its component, so a job
 * that may page gets one of its own. All others share {@code unrated-jobs}.
 *
 * @param settled the {@linkplain BasicChecks#id ids} of what the rules are known to rate or ignore
 * @param uncounted the ids of the services whose rules are not known to read a counter
 */
record BasicRating(List<Rated> jobs, Set<String> settled, Set<String> uncounted) {
  static final BasicRating NONE = new BasicRating(List.of(), Set.of(), Set.of());

  /**
   * The checks of one job.
   *
   * @param critical those of the basic checks that page
   * @param labels the labels of a page
   * @param service its component as a {@link NewService}, to which the basic checks are added
   */
  record Rated(
      BasicChecks checks,
      Set<Aspect> critical,
      Map<String, String> labels,
      Optional<Component> service) {}

  /** Returns some components, followed by these. */
  List<Component> addTo(List<Component> components) {
    List<Component> all = new ArrayList<>(components);
    Set<String> taken =
        components.stream().map(Component::id).collect(Collectors.toCollection(HashSet::new));
    List<Check> shared = new ArrayList<>();
    Set<String> ids = new HashSet<>();
    for (Rated job : jobs) {
      String id = Ids.free(BasicChecks.id(job.checks().name()), ids);
      ids.add(id);
      List<Check> checks = job.checks().checks(id, job.critical());
      if (job.critical().isEmpty()) {
        shared.addAll(checks);
      } else {
        String free = Ids.free(componentId(id), taken);
        taken.add(free);
        all.add(component(free, job, checks));
      }
    }
    return UnratedJobs.withComponent(all, shared);
  }

  private static Component component(String id, Rated job, List<Check> basic) {
    String name = Text.visible(job.checks().name());
    Component.Builder own =
        Component.builder(id)
            .about(new About("Unrated job " + name, "", BasicChecks.runbook(name), Map.of()))
            .labels(job.labels());
    job.service()
        .ifPresent(service ->
            own.checks(service.checks())
                .dependencies(service.dependencies())
                .position(service.position())
                .changes(service.changes()));
    basic.forEach(own::check);
    return own.build();
  }

  private static String componentId(String id) {
    return CatchAll.PREFIX + id.replaceFirst("^job-", "");
  }

  /**
   * Returns whether a component or check is missing on purpose. That of a job which has merely
   * vanished is not.
   */
  boolean isRetired(String path) {
    String[] parts = path.split("/", 2);
    if (!CatchAll.includes(parts[0])) {
      return false;
    }
    if (parts.length == 1) {
      return settled.stream()
          .anyMatch(id -> componentId(id).equals(path) && !uncounted.contains(id));
    }
    if (!parts[0].equals(CatchAll.ID) && isRetired(parts[0])) {
      return true;
    }
    for (Aspect aspect : Aspect.values()) {
      if (parts[1].endsWith(aspect.suffix())) {
        String id = parts[1].substring(0, parts[1].length() - aspect.suffix().length());
        return (parts[0].equals(CatchAll.ID) && hasOwnComponent(id))
            || (settled.contains(id) && (aspect != Aspect.REQUESTS || !uncounted.contains(id)));
      }
    }
    return false;
  }

  private boolean hasOwnComponent(String id) {
    return jobs.stream()
        .anyMatch(
            one -> !one.critical().isEmpty() && BasicChecks.id(one.checks().name()).equals(id));
  }
}
