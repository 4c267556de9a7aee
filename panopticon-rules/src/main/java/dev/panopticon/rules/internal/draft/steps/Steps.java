package dev.panopticon.rules.internal.draft.steps;

import dev.panopticon.rules.internal.draft.choose.Choose;
import dev.panopticon.rules.internal.draft.choose.Surroundings;
import dev.panopticon.rules.internal.draft.link.Link;
import dev.panopticon.rules.internal.draft.measure.Measure;
import dev.panopticon.rules.internal.draft.measure.Sizes;
import dev.panopticon.rules.internal.draft.pack.Catalogue;
import dev.panopticon.rules.internal.draft.part.Draft;
import dev.panopticon.rules.internal.draft.site.Membership;
import dev.panopticon.rules.internal.draft.site.RefusalException;
import dev.panopticon.rules.internal.draft.site.Scrapes;
import dev.panopticon.rules.internal.draft.site.Site;
import dev.panopticon.rules.internal.draft.split.Clusters;
import dev.panopticon.rules.internal.draft.split.ComposeProjects;
import dev.panopticon.rules.internal.draft.split.Split;
import dev.panopticon.rules.internal.draft.survey.MembershipSurvey;
import dev.panopticon.rules.internal.draft.survey.ServerQueries;
import dev.panopticon.rules.internal.draft.survey.Survey;
import dev.panopticon.rules.internal.inventory.Target;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The steps from a server to a draft. Only those that are given the server can ask it. */
public final class Steps {

  private Steps() {}

  /** Returns the draft for a server. */
  public static Draft run(ServerQueries server, Catalogue catalogue) throws RefusalException {
    Site site = survey(server, catalogue);
    Draft draft = Choose.parts(site);
    if (site.isOneNamespace()) {
      draft = withSurroundings(server.inAllNamespaces(), draft);
    }
    draft = Choose.workloads(draft);
    draft = Measure.numbers(server, draft);
    Set<String> busy = Measure.busy(server, site, Link.servicesBesideStores(draft));
    return Link.apply(draft, busy);
  }

  /** What the survey asks next depends on how the jobs are split, so the two take turns. */
  private static Site survey(ServerQueries server, Catalogue catalogue) throws RefusalException {
    Survey survey = new Survey(server, catalogue);
    Scrapes scrapes = survey.scrapes();
    List<Target> targets = Split.byLabels(scrapes);
    targets = Split.byWorkloads(scrapes, targets, survey.independentStores(scrapes, targets));
    targets = ComposeProjects.split(scrapes, targets, survey.containers(scrapes));
    Map<List<String>, List<Membership>> statements = MembershipSurvey.run(server, scrapes);
    targets = Clusters.split(targets, statements);
    return survey.site(scrapes, targets, Clusters.warnings(targets, statements));
  }

  private static Draft withSurroundings(ServerQueries cluster, Draft draft) {
    try {
      Site site = survey(cluster, draft.site().catalogue());
      return Surroundings.add(draft, Sizes.measure(cluster, Choose.known(site)));
    } catch (RefusalException failed) {
      return draft.omitting("the nodes and workloads", String.valueOf(failed.getMessage()));
    }
  }
}
