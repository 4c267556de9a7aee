package dev.panopticon.core.cluster;

import dev.panopticon.core.check.Check.ExporterSignal;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.internal.lazy.Memoized;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.node.Nodes;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Vote;
import dev.panopticon.core.rating.Votes;
import dev.panopticon.core.sample.Snapshot;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Lowers critical checks to unknown if only an exporter has failed, and a dependent, a proxy,
 * Kubernetes or a peer is a witness that the system works.
 */
final class Blindness {
  private static final int MAX_NAMED = 3;
  private static final Set<Impact> PROVING = Set.of(Impact.hard(), Impact.warn(), Impact.maybe());

  private Blindness() {}

  /** Returns the changed checks of those components that are blind. */
  static Map<String, List<CheckStatus>> find(
      Cluster cluster,
      Snapshot snapshot,
      Map<String, List<CheckStatus>> checks,
      Supplier<Nodes> nodes) {
    Supplier<Witnesses> witnesses =
        new Memoized<>(
            () -> new Witnesses(cluster, one -> checks.getOrDefault(one.id(), List.of())));
    FailedScrapes scrapes = new FailedScrapes(cluster, snapshot, checks, nodes, witnesses);
    Map<String, List<CheckStatus>> changed = new HashMap<>();
    for (Component component : cluster.components()) {
      List<CheckStatus> own = checks.getOrDefault(component.id(), List.of());
      if (isCandidate(own)) {
        reason(component, own, witnesses.get())
            .filter(any -> !hasLostExporter(own, nodes.get()))
            .ifPresent(reason -> changed.put(component.id(), lowered(own, reason)));
      }
      scrapes.lowered(component).ifPresent(lowered -> changed.put(component.id(), lowered));
    }
    return changed;
  }

  /**
   * Returns whether a check is unknown because of a failed exporter. This includes a check that a
   * hold time keeps at unknown after the exporter has returned.
   */
  static boolean isBlind(Component component, CheckStatus check) {
    return check.rating() == Rating.UNKNOWN
        && check.isAnswered()
        && (check.measured().isBlind()
            || (check.measured().rating() != Rating.UNKNOWN
                && (component.checks().stream()
                        .anyMatch(one -> Signs.isScrape(one) || Signs.isReadiness(one))
                    || !component.position().proxies().isEmpty())));
  }

  /** Returns whether an exporter is down together with its machine, which is a measured fault. */
  static boolean hasLostExporter(List<CheckStatus> checks, Nodes nodes) {
    return checks.stream().anyMatch(one -> Signs.isScrape(one.check()) && nodes.hasLostNode(one));
  }

  private static boolean isCandidate(List<CheckStatus> checks) {
    return checks.stream().anyMatch(check -> check.rating() == Rating.CRITICAL)
        && checks.stream().anyMatch(check -> Signs.isScrape(check.check()))
        && checks.stream().noneMatch(Blindness::mayProveFault);
  }

  private static boolean mayProveFault(CheckStatus check) {
    return !check.isAnswered() || (check.check().exporter().isEmpty() && Signs.provesFault(check));
  }

  private static List<CheckStatus> lowered(List<CheckStatus> checks, String reason) {
    return checks.stream()
        .map(check -> check.rating().isWorseThan(Rating.WARNING) ? check.asBlind(reason) : check)
        .toList();
  }

  private static Optional<String> reason(
      Component component, List<CheckStatus> checks, Witnesses witnesses) {
    List<String> refused = failing(checks, ExporterSignal.CONNECTION);
    String start = "cannot see " + name(component) + ": ";
    if (!refused.isEmpty()) {
      // An exporter that cannot connect may be right. A dependent that needs the system disproves
      // it. A guessed one does so only together with Kubernetes.
      return witnesses
          .of(component.id(), Impact.hard()::equals)
          .or(() -> witnesses.ofAllUsers(component).filter(any -> FailedScrapes.areReady(checks)))
          .map(one ->
              start + exporters(refused, " cannot connect", " cannot connect") + serves(one));
    }
    List<String> silent = failing(checks, ExporterSignal.SCRAPE);
    boolean isMissing =
        checks.stream().anyMatch(one -> Signs.isScrape(one.check()) && Nodes.unnamed(one) > 0);
    if ((silent.isEmpty() && !isMissing) || witnesses.isSuspect(component.id())) {
      return Optional.empty();
    }
    return witnesses
        .of(component.id(), PROVING::contains)
        .map(Blindness::serves)
        .or(() -> peers(checks))
        .map(proof -> start + exporters(silent, " does not answer", " do not answer") + proof);
  }

  private static String serves(Component dependent) {
    return ", and " + name(dependent) + " serves its requests";
  }

  /**
   * Returns the proof by the members that can be seen, if they say that the others are there. A
   * target that has vanished is more than a dead exporter.
   */
  private static Optional<String> peers(List<CheckStatus> checks) {
    List<Votes> reports =
        checks.stream()
            .filter(one -> one.check().isWitness() && !Signs.isReadiness(one.check()))
            .map(Signs::votes)
            .toList();
    boolean areThere =
        checks.stream()
                .filter(one -> Signs.isScrape(one.check()))
                .map(Signs::votes)
                .allMatch(votes -> votes.healthy() > 0 && votes.silent() == 0)
            && reports.stream().anyMatch(votes -> votes.healthy() > 0)
            && reports.stream().allMatch(votes -> votes.healthy() == votes.usable());
    return areThere ? Optional.of(", and the other members report no loss") : Optional.empty();
  }

  /** Returns the hosts whose exporter is down, or says that it cannot connect. */
  private static List<String> failing(List<CheckStatus> checks, ExporterSignal signal) {
    return checks.stream()
        .filter(check -> check.check().exporter().orElse(null) == signal)
        .flatMap(check -> check.voters().stream())
        .filter(
            one -> signal == ExporterSignal.SCRAPE ? one.vote() != Vote.HEALTHY : one.provesFault())
        .map(VoterStatus::displayName)
        .map(Voters::host)
        .distinct()
        .sorted()
        .toList();
  }

  private static String exporters(List<String> hosts, String singular, String plural) {
    return switch (hosts.size()) {
      case 0 -> "an exporter is missing";
      case 1 -> "its exporter on " + hosts.get(0) + singular;
      default -> "its exporters on " + Text.list(hosts, MAX_NAMED, " and ", " and ") + plural;
    };
  }

  static String name(Component component) {
    return component.about().title().isEmpty() ? component.id() : component.about().title();
  }
}
