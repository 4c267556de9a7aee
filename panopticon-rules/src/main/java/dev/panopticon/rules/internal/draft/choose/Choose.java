package dev.panopticon.rules.internal.draft.choose;

import dev.panopticon.rules.internal.draft.part.Draft;
import dev.panopticon.rules.internal.draft.part.Part;
import dev.panopticon.rules.internal.draft.site.Site;
import java.util.Comparator;
import java.util.List;

/** Decides which parts a site has. Their numbers are measured afterwards. */
public final class Choose {

  private Choose() {}

  /** Returns a part for each system or service that a pack knows. */
  public static Draft known(Site site) {
    return Draft.of(site, Joins.of(site, PackChoice.of(site)));
  }

  /** Returns a part for each job. */
  public static Draft parts(Site site) {
    Counters counters = new Counters(site);
    return Proxies.mark(
        UnknownJobs.add(known(site)).map(counters::withCounter).map(counters::withSecondProtocol));
  }

  /** Leaves to families, Kubernetes and cAdvisor what they know better than a fixed file. */
  public static Draft workloads(Draft draft) {
    Site site = draft.site();
    Draft sized = Workloads.apply(WebServers.asServices(Families.choose(draft)));
    Draft chosen = DockerServices.choose(FollowedParts.choose(HealthExporters.asProbes(sized)));
    List<Part> parts =
        chosen.parts().stream()
            .map(part -> site.isOneNamespace() ? part : Selections.inItsNamespace(part, site))
            .sorted(Comparator.comparing(Part::kind).thenComparing(Part::id))
            .toList();
    return chosen.withParts(parts).map(part -> LogCommands.add(part, site));
  }
}
