package dev.panopticon.rules.lint;

import dev.panopticon.rules.internal.loader.JobScope;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.source.ExtendedFile;
import dev.panopticon.rules.internal.loader.source.ShippedPacks;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.lint.Lint.LintedCluster;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Place;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the steps that a file of an earlier release needs to get the improvements of later ones.
 */
record UpgradeLint(LintedCluster cluster) {
  private static final String UNRATED = "warn-unrated-jobs";

  void inspect() {
    unratedJobs(cluster.loaded().root());
    Set<String> all =
        cluster.components().stream().flatMap(UpgradeLint::packs).collect(Collectors.toSet());
    for (LoadedComponent component : cluster.components()) {
      packs(component)
          .flatMap(pack -> ofPack(pack, all).stream())
          .forEach(step ->
              cluster.report(component, Code.UPGRADE_STEP, component.source().place(), step));
    }
    cluster.checks().forEach(UpgradeLint::overrides);
    cluster.checks().forEach(check -> new OwnLimitLint(check).inspect());
  }

  /** A file that was written by hand need not cover a whole site. */
  private void unratedJobs(Mapping root) {
    if (root.text(UNRATED).strip().equals("failing")) {
      cluster
          .findings()
          .add(
              Code.UPGRADE_STEP,
              root.keyPlace(UNRATED),
              "the outage of a new service is only a warning; write `warn-unrated-jobs: paging`, so that it pages its team");
    } else if (!root.has(UNRATED)
        && (root.has(JobScope.IGNORED)
            || root.place().source().line(1).contains("panopticon init"))) {
      cluster
          .findings()
          .add(
              Code.UPGRADE_STEP,
              root.keyPlace("cluster"),
              "the outage of a new service sends no alert; add `warn-unrated-jobs: paging`"
                  + (root.has(JobScope.IGNORED) ? "" : " and `ignored-jobs: []`"));
    }
  }

  private static Optional<String> ofPack(String pack, Set<String> all) {
    if (all.contains(pack.replace(".yaml", "-trends.yaml"))) {
      return Optional.empty();
    }
    return switch (pack) {
      case "systemd-units.yaml" ->
          Optional.of(
              "an old failure of a unit can hide a new one; also extend classpath:systemd-units-trends.yaml, and disable the check 'units' of the hosts, which reports the same units");
      case "postgres-exporter.yaml" ->
          Optional.of(
              "the checks of PostgreSQL that need a Prometheus are missing; also extend classpath:postgres-exporter-trends.yaml");
      default -> Optional.empty();
    };
  }

  private static void overrides(LintedCheck check) {
    LoadedCheck loaded = check.loaded();
    String pack = pack(loaded).orElse("");
    String id = check.check().id();
    if (pack.isEmpty()) {
      return;
    }
    if (check.check().question().names().contains("spare")
        && !check.map().text("warning").contains("spare")) {
      report(
          check, changed(loaded, "warning"), "a canary without pods pages; append `|| spare > 0`");
    }
    if (id.equals("errors")
        && pack.contains("service")
        && check.owner().checks().stream()
            .anyMatch(one ->
                one.check().id().equals("requests")
                    && pack(one).isPresent()
                    && changed(one, "healthy", "warning").isEmpty())) {
      report(
          check,
          changed(loaded, "healthy", "warning"),
          "this limit does not reach the check 'requests'; set the parameters *_errors_healthy and *_errors_warning instead");
    }
    if (pack.equals("kubernetes-nodes-trends.yaml")
        && id.endsWith("pods")
        && check.map().text("combine").equals("worst")
        && changed(loaded, "healthy").isEmpty()) {
      report(
          check,
          changed(loaded, "combine"),
          "tainted nodes warn with `combine: worst`; also set 'healthy'");
    }
  }

  private static void report(LintedCheck check, Optional<Place> place, String step) {
    place.ifPresent(at -> check.findings().add(Code.UPGRADE_STEP, at, step));
  }

  /** Returns the place of the first of some keys that is not as a pack has it. */
  private static Optional<Place> changed(LoadedCheck check, String... keys) {
    return Stream.of(keys)
        .flatMap(key -> check.map().get(key).stream())
        .map(value -> value.place())
        .filter(place -> !ShippedPacks.contain(place))
        .findFirst();
  }

  private static Stream<String> packs(LoadedComponent component) {
    return Stream.concat(
            Stream.of(component.written()),
            component.source().bases().stream().map(ExtendedFile::keys))
        .flatMap(keys -> ShippedPacks.nameOf(keys.keyPlace("component").source()).stream())
        .distinct();
  }

  /** Returns the shipped pack that a check comes from. */
  private static Optional<String> pack(LoadedCheck check) {
    return Stream.of("title", "query", "queries", "requests")
        .filter(check.map()::has)
        .flatMap(key -> ShippedPacks.nameOf(check.map().keyPlace(key).source()).stream())
        .findFirst();
  }
}
