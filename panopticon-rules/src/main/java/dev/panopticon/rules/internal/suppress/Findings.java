package dev.panopticon.rules.internal.suppress;

import dev.panopticon.rules.internal.loader.LoadedCluster;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Notes;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Problems;
import java.time.LocalDate;
import java.util.List;
import java.util.stream.Stream;

/**
 * Reports problems in one part of a cluster, except those that the rule files suppress there.
 *
 * @param levels the keys of the cluster, the component and the check, each of which may suppress
 */
public record Findings(Suppressions suppressions, Problems problems, List<Mapping> levels) {
  /** Returns the reporter for a cluster file itself. */
  public static Findings of(LoadedCluster cluster, LocalDate today, Problems problems) {
    return new Findings(Suppressions.of(cluster, today), problems, List.of(cluster.root()));
  }

  /** Returns the reporter for a component or check inside this part, given its keys. */
  public Findings within(Mapping part) {
    return new Findings(
        suppressions, problems, Stream.concat(levels.stream(), Stream.of(part)).toList());
  }

  /** Returns a reporter that reports nothing, but keeps matching suppressions from being stale. */
  public Findings muted() {
    return new Findings(suppressions, new Problems(), levels);
  }

  /** Returns whether a code is suppressed here, which counts as a use of that suppression. */
  public boolean suppress(Code code) {
    return suppressions.silence(code, levels);
  }

  /** Reports a finding, unless it is suppressed. */
  public void add(Code code, Place place, String message) {
    add(code, place, message, Notes.none());
  }

  /** Reports a finding with notes, unless it is suppressed. */
  public void add(Code code, Place place, String message, Notes notes) {
    if (!suppress(code)) {
      problems.add(code, place, message, notes);
    }
  }
}
