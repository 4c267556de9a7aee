package dev.panopticon.rules.internal.suppress;

import dev.panopticon.rules.internal.loader.LoadedCluster;
import dev.panopticon.rules.internal.loader.source.ShippedPacks;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Problems;
import java.time.LocalDate;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The suppressions in the rule files of a cluster. It records which of them have an effect. */
public final class Suppressions {
  private static final String UNTIL = "until";

  private final LocalDate today;

  /** The suppressed codes by their place, in the order of the files. */
  private final Map<Place, String> declared = new LinkedHashMap<>();

  private final Set<Place> used = new HashSet<>();
  private final Problems expired = new Problems();

  private Suppressions(LocalDate today) {
    this.today = today;
  }

  /** Collects the suppressions of a cluster, its components and their checks. */
  public static Suppressions of(LoadedCluster cluster, LocalDate today) {
    Suppressions suppressions = new Suppressions(today);
    suppressions.declare(cluster.root());
    cluster.components().forEach(component -> suppressions.declare(component.source().map()));
    cluster.components().stream()
        .flatMap(component -> component.checks().stream())
        .forEach(check -> suppressions.declare(check.map()));
    // A pack does not know the number of instances that a cluster gives it.
    suppressions
        .declared
        .entrySet()
        .removeIf(one ->
            one.getValue().equals(Code.EVEN_QUORUM.id())
                && !one.getKey().source().equals(cluster.root().place().source()));
    return suppressions;
  }

  /** Returns whether a component or cluster by itself silences a problem. */
  public static boolean silences(Mapping level, Code code, LocalDate today) {
    Suppressions suppressions = new Suppressions(today);
    suppressions.declare(level);
    return suppressions.silence(code, List.of(level));
  }

  private void declare(Mapping level) {
    Optional<Mapping> suppress = level.map("suppress");
    if (suppress.isPresent() && isExpired(suppress.get())) {
      Scalar until = suppress.get().scalar(UNTIL).orElseThrow();
      expired.add(
          Code.EXPIRED_SUPPRESSION,
          until.place(),
          "the suppression of %s ended on %s; fix what it hid, or set a later date"
              .formatted(String.join(", ", codes(suppress.get()).toList()), until.text().strip()));
    } else if (suppress.isPresent()) {
      Mapping map = suppress.get();
      codes(map).forEach(code -> declared.put(map.keyPlace(code), code));
    }
  }

  /** Returns whether a problem is suppressed, and marks all matching suppressions as used. */
  boolean silence(Code code, List<Mapping> levels) {
    boolean isSilenced = false;
    for (Mapping level : levels) {
      Optional<Mapping> suppress =
          level.map("suppress").filter(map -> !isExpired(map) && map.has(code.id()));
      suppress.ifPresent(map -> used.add(map.keyPlace(code.id())));
      isSilenced |= suppress.isPresent();
    }
    return isSilenced;
  }

  /** Reports suppressions that have expired. */
  public void reportExpired(Problems problems) {
    expired.sorted().forEach(problems::add);
  }

  /**
   * Reports suppressions that had no effect.
   *
   * @param isLookedFor whether problems with a given code were searched for
   */
  public void reportStale(Predicate<String> isLookedFor, Problems problems) {
    declared.forEach((place, code) -> {
      boolean isForOtherSources = Code.isOfSource(code) && ShippedPacks.contain(place);
      if (!used.contains(place) && isLookedFor.test(code) && !isForOtherSources) {
        problems.add(
            Code.STALE_SUPPRESSION,
            place,
            (Code.isKnown(code)
                    ? "the suppression of %s has no effect here; remove it"
                    : "there is no problem with the code %s; correct or remove the suppression")
                .formatted(code));
      }
    });
  }

  private boolean isExpired(Mapping suppress) {
    return suppress
        .scalar(UNTIL)
        .map(until -> LocalDate.parse(until.text().strip()).isBefore(today))
        .orElse(false);
  }

  private static Stream<String> codes(Mapping suppress) {
    return suppress.keys().stream().filter(code -> !code.equals(UNTIL));
  }
}
