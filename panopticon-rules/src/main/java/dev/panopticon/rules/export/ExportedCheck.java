package dev.panopticon.rules.export;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Component;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** A check of the cluster, and the rule that counts its votes. Equal only to itself. */
final class ExportedCheck {
  private final Component component;
  private final Check check;
  private final Optional<VotesRule> votes;
  private final Optional<CheckSources> sources;

  /**
   * Creates it.
   *
   * @param votes empty if the check has no translation and is left out
   * @param sources empty if the check keeps no fault when it loses samples
   */
  ExportedCheck(
      Component component, Check check, Optional<VotesRule> votes, Optional<CheckSources> sources) {
    this.component = component;
    this.check = check;
    this.votes = votes;
    this.sources = sources;
  }

  /** Groups checks by a key, in the order in which the keys first occur. */
  static <K> Map<K, List<ExportedCheck>> grouped(
      List<ExportedCheck> checks, Function<ExportedCheck, K> key) {
    return checks.stream()
        .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()));
  }

  String componentId() {
    return component.id();
  }

  String id() {
    return check.id();
  }

  Check check() {
    return check;
  }

  Optional<CheckSources> sources() {
    return sources;
  }

  boolean isLeftOut() {
    return votes.isEmpty();
  }

  /** Returns the rule of a check that is not left out. */
  VotesRule votes() {
    return votes.orElseThrow();
  }
}
