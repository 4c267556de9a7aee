package dev.panopticon.rules.internal.draft.choose;

import dev.panopticon.core.internal.text.Names;
import dev.panopticon.rules.internal.draft.part.Count;
import dev.panopticon.rules.internal.draft.part.MissingTargets;
import dev.panopticon.rules.internal.draft.part.Part;
import dev.panopticon.rules.internal.draft.part.Size;
import dev.panopticon.rules.internal.draft.site.Site;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.inventory.Target;
import dev.panopticon.rules.internal.probe.Selectors;
import java.util.List;
import java.util.stream.Collectors;

/** Decides how many instances to expect, or how to count them. */
final class SizeChoice {

  /** Nothing marks the end of a pushed series, so it would overlap its successor for 5 minutes. */
  private static final String RECENT_PUSH = "last_over_time(%s[150s])";

  private SizeChoice() {}

  /** Returns the query that counts the targets of some jobs. */
  static String countOf(Site site, List<Job> jobs) {
    String by = site.machineLabel().map(label -> ", " + Names.label(label)).orElse("");
    String series =
        jobs.stream()
            .map(job -> job.pushes() ? Selectors.wrapEach(job.series(), RECENT_PUSH) : job.series())
            .collect(Collectors.joining(" or "));
    return "count(count by (job, instance%s) (%s))".formatted(by, series);
  }

  private static boolean mayBeDead(Site site, List<Job> jobs) {
    return jobs.stream().anyMatch(Job::pushes)
        || site.targets(jobs).stream().anyMatch(target -> !target.host().isEmpty())
        || site.inventory().vanished(jobs).stream()
            .anyMatch(one -> one.state() == Target.State.SILENT);
  }

  /** Returns a part that expects as many instances as its jobs have had. */
  static Part counted(Part part, Site site, Size.Rule rule, List<String> parameters) {
    return part.withSize(new Size(rule, parameters, site.targets(part.jobs()).size(), ""))
        .withCount(new Count(Count.Use.SIZE, "", countOf(site, part.jobs()), part.jobs()));
  }

  /**
   * Returns a part with the minimum for instances that may be scaled, which is a majority of the
   * current ones. One is enough if their requests show whether users are served. But if an instance
   * that dies looks like one that is removed, all are expected, unless they are pods.
   */
  static Part minimum(Part part, Site site, List<String> parameters) {
    List<Job> jobs = part.jobs();
    List<Target> targets = site.targets(jobs);
    if (mayBeDead(site, jobs) && !site.arePods(jobs)) {
      return counted(part, site, Size.Rule.AT_LEAST, parameters);
    }
    boolean isSeenServing = !mayBeDead(site, jobs) && jobs.stream().allMatch(site::hasRequests);
    int least = isSeenServing ? 1 : targets.size() / 2 + 1;
    String down = new MissingTargets(site.inventory()).down(jobs);
    String now =
        least == targets.size() ? "" : "a minimum; there are %d now".formatted(targets.size());
    String remark = now.isEmpty() || down.isEmpty() ? now + down : now + ", and " + down;
    return part.withSize(new Size(Size.Rule.AT_LEAST, parameters, least, remark));
  }
}
