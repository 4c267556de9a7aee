package dev.panopticon.rules.internal.draft.choose;

import dev.panopticon.rules.internal.draft.pack.Pack;
import dev.panopticon.rules.internal.draft.part.Draft;
import dev.panopticon.rules.internal.draft.part.Part;
import dev.panopticon.rules.internal.draft.part.Value;
import java.util.List;

/** Leaves the containers that cAdvisor sees to discovery, instead of counting them. */
final class DockerServices {
  private static final String COUNTING = "containers";
  private static final String TEMPLATE = "docker-services";

  private DockerServices() {}

  /** A file can have only one template for them, and none beside those for Kubernetes. */
  static Draft choose(Draft draft) {
    Pack template = draft.site().catalogue().named(TEMPLATE).orElse(null);
    if (template == null
        || draft.following().isPresent()
        || draft.parts().stream().filter(one -> one.has(COUNTING)).count() != 1) {
      return draft;
    }
    return Families.withoutReplacedChecks(
        draft.map(one -> one.has(COUNTING) ? asTemplate(one, template) : one),
        template,
        "rated for each service");
  }

  private static Part asTemplate(Part part, Pack template) {
    return Part.of(part.id(), part.kind(), List.of(template), part.jobs())
        .withParameter("container_job", Value.name(part.job().label()));
  }
}
