package dev.panopticon.rules.internal.draft.choose;

import dev.panopticon.rules.internal.draft.pack.Pack;
import dev.panopticon.rules.internal.draft.part.Draft;
import dev.panopticon.rules.internal.draft.part.Part;
import dev.panopticon.rules.internal.draft.part.Value;
import dev.panopticon.rules.internal.inventory.Job;
import java.util.ArrayList;
import java.util.List;

/** Leaves the containers that cAdvisor sees to discovery, instead of counting them. */
final class DockerServices {
  private static final String COUNTING = "containers";
  private static final String TEMPLATE = "docker-services";

  private DockerServices() {}

  /** A file can have only one template for them, and none beside those for Kubernetes. */
  static Draft choose(Draft draft) {
    Pack template = draft.site().catalogue().named(TEMPLATE).orElse(null);
    List<Part> agents = draft.parts().stream().filter(one -> one.has(COUNTING)).toList();
    if (template == null || draft.following().isPresent() || agents.isEmpty()) {
      return draft;
    }
    List<Part> parts = new ArrayList<>(draft.parts());
    parts.removeAll(agents);
    boolean isIdFree = parts.stream().noneMatch(one -> one.id().equals(COUNTING));
    parts.add(asTemplate(isIdFree ? COUNTING : agents.get(0).id(), agents, template));
    return Families.withoutReplacedChecks(
        draft.withParts(parts), template, "rated for each service");
  }

  private static Part asTemplate(String id, List<Part> agents, Pack template) {
    List<Job> jobs = agents.stream().flatMap(one -> one.jobs().stream()).toList();
    return Part.of(id, agents.get(0).kind(), List.of(template), jobs)
        .withParameter(
            "container_job", Value.list(jobs.stream().map(Job::label).distinct().toList()));
  }
}
