package dev.panopticon.rules.internal.loader;

import dev.panopticon.rules.internal.loader.source.ClusterSource.ComponentSource;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Notes;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Problems;
import dev.panopticon.rules.problem.Replacement;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Adds a check of {@code up} for each job of a component. A check of the same id that has no query
 * changes it.
 *
 * @param clusterBy the cluster's {@code by}, which components inherit
 */
public record UpChecks(Optional<Node> clusterBy, Problems problems) {
  private static final String CHECKS = "checks";

  /** The only voters that {@code up} knows: it has no label but the target's own. */
  private static final Set<String> TARGETS = Set.of("host", "instance");

  /** Returns the keys of a component with the checks of its jobs added. */
  Mapping expand(ComponentSource source) {
    Mapping component = source.map();
    List<Scalar> jobs = new MappingReader(component, problems).scalars("jobs");
    if (jobs.size() == 1 && jobs.get(0).plain() && jobs.get(0).text().contains(",")) {
      refuseList(jobs.get(0));
      return component;
    }
    if (jobs.isEmpty()) {
      return component;
    }
    Node old = component.get(CHECKS).orElse(Mapping.empty(component.place()));
    if (!(old instanceof Mapping checks)) {
      return component;
    }
    Map<String, Entry> added = new LinkedHashMap<>();
    for (Scalar job : jobs) {
      String id = id(job, jobs.size());
      Place place = job.place();
      Mapping up = up(job.text().strip(), place, source.keysAround(id));
      Entry own = checks.entries().get(id);
      if (own != null && own.value() instanceof Mapping changes && !asks(changes)) {
        up = up.overriddenBy(changes);
      } else if (own != null) {
        refuseSecond(
            id,
            place,
            own,
            "; to change the check of the job, write '%s' without a query".formatted(id));
      }
      Entry before = added.get(id);
      if (before != null) {
        refuseSecond(id, place, before, "");
      }
      added.put(id, new Entry(own == null ? Scalar.of(id, place) : own.key(), up));
    }
    checks.entries().forEach(added::putIfAbsent);
    return component
        .without(CHECKS)
        .with(Scalar.of(CHECKS, component.keyPlace(CHECKS)), new Mapping(added, checks.place()));
  }

  /** Returns the id of the check of a job, one of this many. */
  static String id(Scalar job, int jobs) {
    return jobs == 1 ? "up" : "up-" + slug(job.text().strip());
  }

  private void refuseSecond(String id, Place job, Entry first, String advice) {
    problems.add(
        Code.DUPLICATE_ID,
        job,
        "the job adds the check '%s', which exists already%s".formatted(id, advice),
        Notes.related(first.key().place(), "first defined here"));
  }

  /** Returns whether a check has an id that {@code jobs} may give it. */
  public static boolean isId(String check) {
    return check.equals("up") || check.startsWith("up-");
  }

  /** Returns whether a check has a query of its own. */
  static boolean asks(Mapping check) {
    return check.has("query") || check.has("queries") || RequestReader.isRequestCheck(check);
  }

  private void refuseList(Scalar job) {
    String text = job.text().strip();
    String items = text.replaceAll("^\\((.*)\\)$", "$1");
    problems.add(
        Code.SHAPE,
        job.place(),
        "'jobs' is a single name here, '%s'; put a list in square brackets".formatted(text),
        Notes.suggesting(Replacement.of(job.place(), text, "[" + items + "]")));
  }

  private Mapping up(String job, Place place, Mapping component) {
    String quoted = job.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
    Mapping check =
        Mapping.empty(place)
            .with(Scalar.of("title", place), Scalar.of("Scrapes of job " + job, place))
            .with(Scalar.of("query", place), Scalar.of("up{job=\"" + quoted + "\"}", place))
            .with(Scalar.of("healthy", place), Scalar.of("value == 1", place));
    return component.get("by").or(() -> clusterBy).filter(UpChecks::isByTarget).isPresent()
        ? check
        : check.with(Scalar.of("by", place), Scalar.of("host", place));
  }

  static boolean isByTarget(Node by) {
    List<Node> labels = by.items();
    return !labels.isEmpty()
        && labels.stream()
            .allMatch(
                label -> label instanceof Scalar text && TARGETS.contains(text.text().strip()));
  }

  private static String slug(String job) {
    return job.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-").replaceAll("^-|-$", "");
  }
}
