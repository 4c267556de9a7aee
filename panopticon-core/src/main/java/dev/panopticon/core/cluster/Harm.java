package dev.panopticon.core.cluster;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.Meaning;
import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.rating.Rating;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.BiPredicate;

/** The failing check that shows best what users suffer, under a name that they know. */
record Harm(ComponentStatus component, CheckStatus check) {
  /** A service comes before its site or address, and those before a proxy that reports on all. */
  private static final Comparator<Harm> TELLING =
      Comparator.<Harm, Rating>comparing(harm -> harm.check().rating())
          .thenComparing(harm -> harm.kind() != Kind.PROXY || Signs.isOfSites(harm.check().check()))
          .thenComparing(harm -> !Signs.isProbe(harm.check().check()))
          .thenComparing(harm -> StatusSummary.failedShare(harm.check()).isPresent())
          .thenComparing(harm -> Signs.isOfSites(harm.check().check()));

  /** Returns the harm among some checks. Of equals, it is that of the one closest to users. */
  static Optional<Harm> among(BiPredicate<String, CheckStatus> checks, ClusterStatus status) {
    return status.cluster().order().stream()
        .flatMap(one -> status.component(one.id()).stream())
        .flatMap(one -> one.troubled().stream().map(check -> new Harm(one, check)))
        .filter(harm -> checks.test(harm.id(), harm.check()) && harm.isMeasuredForUsers())
        .reduce((one, later) -> TELLING.compare(one, later) > 0 ? one : later);
  }

  String id() {
    return component.component().id();
  }

  private Kind kind() {
    return component.component().position().kind();
  }

  /** Users do not call a store, and lost traffic does not show what they get. */
  private boolean isMeasuredForUsers() {
    return Signs.isOfUsers(check.check())
        && check.check().meaning() != Meaning.TRAFFIC
        && kind() != Kind.STORE
        && check.rating() != Rating.UNKNOWN
        && Signs.provesFault(check.measured());
  }
}
