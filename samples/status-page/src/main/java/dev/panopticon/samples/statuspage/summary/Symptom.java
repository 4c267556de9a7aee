package dev.panopticon.samples.statuspage.summary;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.ServiceState;
import dev.panopticon.core.cluster.StatusSummary;
import dev.panopticon.core.rating.Rating;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/**
 * A check that shows harm to users, such as failed requests.
 *
 * @param component the component of the check
 * @param check a symptom check that is critical or has a warning
 */
public record Symptom(ComponentStatus component, CheckStatus check) {

  /**
   * Returns the worst symptom of some components. Like {@link StatusSummary#users()}, it prefers
   * shares of a whole service, real requests to probes, and dependents to what they depend on.
   */
  public static Optional<Symptom> worst(ClusterStatus status, Predicate<String> components) {
    Comparator<Symptom> order =
        Comparator.comparing((Symptom one) -> one.check.rating())
            .thenComparing(one -> one.values().findAny().isPresent())
            .thenComparing(one -> one.failedShare() > 0)
            .thenComparing(one -> one.check.check().idle().isPresent());
    return status.cluster().order().stream()
        .map(Component::id)
        .filter(components)
        .flatMap(id -> status.component(id).stream())
        .flatMap(Symptom::of)
        .reduce((one, later) -> order.compare(one, later) > 0 ? one : later);
  }

  static Stream<Symptom> of(ComponentStatus component) {
    boolean isHarmed =
        component.service() == ServiceState.FAILING || component.service() == ServiceState.DEGRADED;
    return component.troubled().stream()
        .filter(check -> isHarmed && check.check().isSymptom() && check.isAnswered())
        .filter(check -> check.rating() != Rating.UNKNOWN)
        .map(check -> new Symptom(component, check));
  }

  /** Returns the share of all requests that fail; 0 if the check does not measure that. */
  public double failedShare() {
    boolean isOfWholeService = hasUnit("ratio") && check.check().voters().by().isEmpty();
    return isOfWholeService && check.check().idle().isPresent()
        ? values().filter(share -> share <= 1).max().orElse(0)
        : 0;
  }

  /** Describes it in words that can follow the start of a sentence, without a full stop. */
  public String clause() {
    return component
        .fault(check)
        .orElseGet(() ->
            "%s %s (%s)"
                .formatted(
                    component.component().id(),
                    check.rating() == Rating.CRITICAL ? "is failing" : "is degraded",
                    CheckText.sentence(check)));
  }

  /** Returns whether some requests are still answered, even if slowly. */
  boolean isPartial() {
    return check.voters().stream().anyMatch(VoterStatus::provesWork)
        || (hasUnit("seconds") && values().findAny().isPresent())
        || (hasUnit("ratio") && values().anyMatch(share -> share > 0 && share < 1));
  }

  private boolean hasUnit(String name) {
    return check.check().unit().filter(unit -> unit.name().equals(name)).isPresent();
  }

  private DoubleStream values() {
    return check.voters().stream().flatMapToDouble(voter -> voter.value().stream());
  }
}
