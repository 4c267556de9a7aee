package dev.panopticon.rules.internal.draft.print;

import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.rules.internal.counter.ServiceCounter;
import dev.panopticon.rules.internal.draft.pack.Pack;
import dev.panopticon.rules.internal.draft.part.Draft;
import dev.panopticon.rules.internal.draft.part.FamilyPart;
import dev.panopticon.rules.internal.draft.part.Following;
import dev.panopticon.rules.internal.draft.part.MissingTargets;
import dev.panopticon.rules.internal.draft.part.Part;
import dev.panopticon.rules.internal.draft.site.Site;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.inventory.Target;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Tells the user what a draft rates, and what it does not. */
public final class DraftSummary {
  private static final int MAX_NAMED = 50;

  private static final int MAX_JOB_LINES = 16;

  private static final int MAX_UNFINISHED = 5;

  private final Draft draft;
  private final Site site;

  private DraftSummary(Draft draft) {
    this.draft = draft;
    this.site = draft.site();
  }

  /** Returns the lines of the summary. */
  public static List<String> of(Draft draft) {
    return new DraftSummary(draft).lines();
  }

  private List<String> lines() {
    List<String> lines = jobLines();
    for (FamilyPart family : draft.families()) {
      lines.add(
          "%s: %d found by %s; new ones are added automatically"
              .formatted(
                  family.template().id(),
                  family.members().names().size(),
                  family.members().pack().name()));
    }
    draft
        .following()
        .ifPresent(any ->
            lines.add(
                "workloads: Kubernetes lists %d; new, renamed and removed ones need no edit"
                    .formatted(site.workloads().size())));
    lines.addAll(draft.remarks().notes());
    addList(
        lines,
        "no team; their alerts take the default route, unless you add `labels: { team: NAME }`",
        withoutTeam());
    addList(
        lines,
        "never up; repair these, or list them under `ignored-jobs`",
        draft.parts().stream()
            .filter(one -> one.wasNeverUp(site) && draft.follows(one))
            .map(one -> one.job().label())
            .toList());
    lines.addAll(site.warnings());
    addList(
        lines,
        "never up; repair these, or ignore one with the line `enabled: false` in its component",
        draft.parts().stream()
            .filter(one -> one.wasNeverUp(site) && !draft.follows(one))
            .map(Part::id)
            .toList());
    Map<String, List<String>> byReason = new LinkedHashMap<>();
    draft
        .remarks()
        .omissions()
        .forEach((job, why) -> byReason.computeIfAbsent(why, key -> new ArrayList<>()).add(job));
    byReason.forEach((why, jobs) ->
        lines.add("left out: %s; %s".formatted(Text.list(jobs, MAX_UNFINISHED), why)));
    addList(lines, "switched off, as the server lacks their metrics", draft.remarks().disabled());
    addList(
        lines, "nothing to measure, as the server lacks their metrics", draft.remarks().blind());
    List<String> unrated =
        draft.parts().stream()
            .filter(draft::lacksRequests)
            .flatMap(part -> part.jobs().stream())
            .map(Job::title)
            .sorted()
            .toList();
    if (!unrated.isEmpty()) {
      lines.add("no request metrics found for: " + Text.list(unrated, MAX_NAMED));
    }
    return lines;
  }

  /** On a site without any team, all alerts are meant to take one route. */
  private List<String> withoutTeam() {
    List<Part> written = draft.parts().stream().filter(one -> !draft.follows(one)).toList();
    boolean hasTeams =
        draft.following().isPresent()
            || written.stream().anyMatch(one -> one.links().team().isPresent());
    return written.stream()
        .filter(one -> hasTeams && one.links().team().isEmpty())
        .map(Part::id)
        .toList();
  }

  private void addList(List<String> lines, String heading, List<String> names) {
    if (!names.isEmpty()) {
      int max = site.jobs().size() > MAX_JOB_LINES ? MAX_UNFINISHED : MAX_NAMED;
      lines.add(heading + ": " + Text.list(names, max));
    }
  }

  private List<String> jobLines() {
    List<String> lines = new ArrayList<>();
    int width = site.jobs().stream().mapToInt(job -> job.title().length()).max().orElse(0);
    Map<String, List<String>> groups = new TreeMap<>();
    for (Job job : site.jobs()) {
      if (site.jobs().size() <= MAX_JOB_LINES) {
        lines.add(job.title() + " ".repeat(width - job.title().length()) + "  " + summary(job));
        continue;
      }
      boolean isLeftOut = site.matches().leftOut().contains(job.label());
      String pack = packs(job, one -> "").stream().findFirst().orElse("no pack knows");
      String group = isLeftOut ? "left out, as they never answered" : pack;
      groups.computeIfAbsent(group, key -> new ArrayList<>()).add(job.title());
      if (!isLeftOut && !missing(job).isEmpty()) {
        groups.computeIfAbsent("with missing targets", key -> new ArrayList<>()).add(job.title());
      }
    }
    groups.forEach((pack, jobs) -> addList(lines, pack, jobs));
    return lines;
  }

  private List<String> packs(Job job, Function<Part, String> details) {
    List<String> names = new ArrayList<>();
    for (Part one :
        Stream.of(
                draft.families().stream().map(FamilyPart::template).toList(),
                draft.parts(),
                draft.following().map(Following::sidecarParts).orElse(List.of()))
            .flatMap(List::stream)
            .filter(any -> any.rates(job, site))
            .toList()) {
      if (one.kind() != Kind.UNKNOWN
          && !one.packs().stream().allMatch(Pack::suitsAnyJob)
          && !one.lacksCounter()) {
        names.add(packOf(job, one).name() + details.apply(one));
      } else if (one.links().isBehindProxy()) {
        names.add("service with the counter of its proxy");
      }
    }
    return names.stream().distinct().toList();
  }

  private String missing(Job job) {
    return new MissingTargets(site.inventory())
        .all(
            List.of(job),
            draft.parts().stream()
                .filter(one -> one.jobs().equals(List.of(job)))
                .mapToInt(one -> one.size().number())
                .max()
                .orElse(0));
  }

  private String summary(Job job) {
    if (site.matches().leftOut().contains(job.label())) {
      return "left out: it never answered";
    }
    List<String> packs = packs(job, this::counterOf);
    List<Target> targets = site.targets(Set.of(job));
    String missing = missing(job);
    return (packs.isEmpty()
            ? "no pack knows it: %d, only checked for %s"
                .formatted(targets.size(), job.pushes() ? "pushing" : "being up")
            : "%s, %d".formatted(String.join(" and ", packs), targets.size()))
        + (missing.isEmpty() ? "" : ": " + missing);
  }

  private String counterOf(Part part) {
    return part.counter()
        .map(one ->
            " with "
                + one.metric().name()
                + (one.fit() == ServiceCounter.Fit.GUESS ? " and a guess at its failures" : ""))
        .orElse("");
  }

  private Pack packOf(Job job, Part part) {
    return part.packs().stream()
        .filter(pack -> !pack.hints().joins().isEmpty() && site.matches().isKnown(job, pack))
        .findFirst()
        .orElse(part.packs().get(0));
  }
}
