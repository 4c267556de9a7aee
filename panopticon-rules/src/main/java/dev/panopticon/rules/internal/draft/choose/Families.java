package dev.panopticon.rules.internal.draft.choose;

import dev.panopticon.core.evidence.Kind;
import dev.panopticon.rules.internal.counter.Shapes;
import dev.panopticon.rules.internal.draft.pack.Pack;
import dev.panopticon.rules.internal.draft.part.Draft;
import dev.panopticon.rules.internal.draft.part.FamilyPart;
import dev.panopticon.rules.internal.draft.part.Part;
import dev.panopticon.rules.internal.draft.part.Size;
import dev.panopticon.rules.internal.draft.part.Value;
import dev.panopticon.rules.internal.draft.site.Members;
import dev.panopticon.rules.internal.draft.site.Site;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.words.Ids;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Chooses the families of a draft. That is the family with calls, such as a service graph or mesh,
 * that knows the most services. A site that has none, and whose workloads Kubernetes does not list,
 * gets a family of jobs if there are many. A few jobs keep their own components, because those know
 * the expected number of instances.
 */
final class Families {
  private static final int MANY = 20;

  private Families() {}

  /** Returns a draft with families, and without what they rate instead. */
  static Draft choose(Draft draft) {
    List<Members> all = draft.site().families();
    Optional<Members> called = all.stream().filter(Members::areCalled).findFirst();
    if (called.isPresent()) {
      return namedAfterMembers(add(draft, called.get(), writers(draft, called.get())));
    }
    Draft chosen = draft;
    if (!FollowedParts.arePossible(draft.site())) {
      for (Members members : all.stream().filter(Members::areJobs).toList()) {
        chosen = addJobs(chosen, members);
      }
    }
    return chosen;
  }

  private static Draft add(Draft draft, Members members, List<Part> adopted) {
    Pack pack = members.pack();
    return withoutReplacedChecks(
        with(draft, new FamilyPart(template(draft, members, adopted), members, List.of()), adopted),
        pack,
        "the family of %s.yaml rates this".formatted(pack.name()));
  }

  /** Switches off the checks of other packs that a pack says it replaces. */
  static Draft withoutReplacedChecks(Draft draft, Pack pack, String why) {
    return draft.map(one -> withoutReplacedChecks(one, pack, why));
  }

  static Part withoutReplacedChecks(Part part, Pack pack, String why) {
    Part changed = part;
    for (String replaced : pack.hints().replaces()) {
      String[] path = replaced.split("/", 2);
      if (path.length == 2 && part.has(path[0])) {
        changed = changed.withoutCheck(part.idOf(path[0], path[1]), why);
      }
    }
    return changed;
  }

  private static Draft with(Draft draft, FamilyPart family, List<Part> removed) {
    return draft
        .withParts(draft.parts().stream().filter(one -> !removed.contains(one)).toList())
        .withFamilies(Stream.concat(draft.families().stream(), Stream.of(family)).toList());
  }

  private static Part template(Draft draft, Members members, List<Part> adopted) {
    List<String> taken =
        Stream.concat(draft.parts().stream().map(Part::id), members.names().stream().map(Ids::of))
            .toList();
    return Part.of(
        Ids.free(members.pack().id(), taken),
        Kind.SERVICE,
        List.of(members.pack()),
        adopted.stream().flatMap(one -> one.jobs().stream()).toList());
  }

  /** Adds a family of jobs, if there are many. It skips the jobs that another part still rates. */
  private static Draft addJobs(Draft draft, Members found) {
    Site site = draft.site();
    List<Part> parts =
        new ArrayList<>(draft.parts().stream().filter(one -> isMember(one, found, site)).toList());
    if (parts.size() >= MANY) {
      // Only a component of its own can be behind a proxy.
      parts.removeAll(Proxies.backendsAmong(draft.parts(), site));
    }
    if (parts.size() < MANY) {
      return draft;
    }
    Part template = withCommonPacks(template(draft, found, parts), parts);
    Members members = found.withNames(new TreeSet<>(Job.labels(template.jobs())));
    List<String> others =
        found.names().stream().filter(name -> !members.names().contains(name)).toList();
    Optional<String> ignored = found.pack().parameterEndingIn("_ignored");
    if (ignored.isPresent() && !others.isEmpty()) {
      template =
          template.withParameter(
              ignored.get(), Value.list(others).because("other components rate these"));
    }
    if (parts.stream().allMatch(one -> site.arePods(one.jobs()))) {
      template =
          template.withKey(
              "runbook",
              Value.sentence("First: `kubectl get pods -A | grep ${name}`, then read their logs."));
    }
    return with(draft, new FamilyPart(template, members, parts), parts);
  }

  /** The members of a family of jobs keep the other packs that they all have. */
  private static Part withCommonPacks(Part template, List<Part> members) {
    List<String> replaced = template.packs().get(0).hints().replaces();
    Part changed = template;
    for (Pack pack : members.get(0).packs()) {
      if (replaced.contains(pack.name())
          || !members.stream().allMatch(one -> one.has(pack.name()))) {
        continue;
      }
      changed = changed.withPack(pack);
      Optional<String> job = pack.parameterEndingIn("_job");
      if (job.isPresent()) {
        changed = changed.withParameter(job.get(), Value.text("${name}"));
      }
      if (pack.declares(pack.about().voters())) {
        changed =
            changed.withSize(
                new Size(
                    Size.Rule.AT_LEAST,
                    List.of(pack.about().voters()),
                    1,
                    "a removed target is a scale-down"));
      }
    }
    return changed;
  }

  /** A job stays a part of its own if it has checks that the family would not give it. */
  private static boolean isMember(Part part, Members members, Site site) {
    Job job = part.job();
    return members.pack().hints().replaces().stream().anyMatch(part::has)
        && part.settings().checks().isEmpty()
        && part.packs().stream().noneMatch(Pack::suitsAnyJob)
        && site.facts(job).lastSuccesses().isEmpty()
        && !part.has(Shapes.PACK)
        && !job.pushes()
        && job.where().isEmpty()
        && members.names().contains(job.label());
  }

  /**
   * Returns the jobs that only push the series of a family. Those come and go with the traffic, so
   * they do not show whether the job runs.
   */
  private static List<Part> writers(Draft draft, Members members) {
    return draft.parts().stream()
        .filter(one ->
            (one.kind() == Kind.UNKNOWN || countsMembers(one, members))
                && members.jobs().contains(one.job().label()))
        .filter(one -> one.job().hasOnlyOwnMetrics())
        .toList();
  }

  /**
   * The counter of a service graph has the requests of all services, and not those of its writer.
   */
  private static boolean countsMembers(Part part, Members members) {
    return part.counter()
        .filter(one -> one.metric().labels().contains(members.pack().memberLabel()))
        .isPresent();
  }

  /** A component with the id of a member adds to it. The job {@code shop/cart} is {@code cart}. */
  private static Draft namedAfterMembers(Draft draft) {
    List<Part> parts = new ArrayList<>(draft.parts());
    for (int i = 0; i < parts.size(); i++) {
      Part part = parts.get(i);
      if ((part.kind() == Kind.SERVICE || part.kind() == Kind.UNKNOWN)
          && !draft.ratesCallsTo(part.id())) {
        String id = Ids.of(part.job().name().replaceFirst(".*/", ""));
        if (draft.ratesCallsTo(id) && parts.stream().noneMatch(one -> one.id().equals(id))) {
          parts.set(i, part.withId(id));
        }
      }
    }

    return draft.withParts(parts);
  }
}
