package dev.panopticon.core;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.library.Architectures.layeredArchitecture;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;
import dev.panopticon.testing.HouseRules;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class CoreArchitectureTest {
  private static final String ROOT = "dev.panopticon.core.";
  private static final JavaClasses MAIN = HouseRules.mainClasses("dev.panopticon.core");

  /** What runs threads and reads the time for a host application; the rest of watch is pure. */
  private static final String WATCHING =
      ".*\\.watch\\.(ProblemHandler|WatchClock|WatchLoop|Watch|WorkerThread"
          + "|PooledWorker|SharedThreads)(\\$.*)?";

  static List<ArchRule> houseRules() {
    return HouseRules.all();
  }

  @ParameterizedTest
  @MethodSource("houseRules")
  void core_followsTheHouseRules(ArchRule rule) {
    rule.check(MAIN);
  }

  @Test
  void core_isPure() {
    HouseRules.packagesArePure(
            ROOT + "lazy",
            ROOT + "text",
            ROOT + "promql",
            ROOT + "sample",
            ROOT + "rating",
            ROOT + "pairing",
            ROOT + "traffic",
            ROOT + "check",
            ROOT + "fingerprint",
            ROOT + "node",
            ROOT + "evidence",
            ROOT + "sentence",
            ROOT + "cluster",
            ROOT + "insight",
            ROOT + "cause",
            ROOT + "incident",
            ROOT + "watch")
        .check(MAIN.that(not(nameMatching(WATCHING).or(nameMatching(".*\\.GateClock(\\$.*)?")))));
  }

  @Test
  void packages_followTheMap() {
    layeredArchitecture()
        .consideringOnlyDependenciesInLayers()
        .layer("lazy")
        .definedBy(ROOT + "lazy")
        .layer("text")
        .definedBy(ROOT + "text")
        .layer("promql")
        .definedBy(ROOT + "promql")
        .layer("sample")
        .definedBy(ROOT + "sample")
        .layer("rating")
        .definedBy(ROOT + "rating")
        .layer("pairing")
        .definedBy(ROOT + "pairing")
        .layer("traffic")
        .definedBy(ROOT + "traffic")
        .layer("check")
        .definedBy(ROOT + "check")
        .layer("fingerprint")
        .definedBy(ROOT + "fingerprint")
        .layer("cluster")
        .definedBy(ROOT + "cluster")
        .layer("insight")
        .definedBy(ROOT + "insight")
        .layer("node")
        .definedBy(ROOT + "node")
        .layer("evidence")
        .definedBy(ROOT + "evidence")
        .layer("sentence")
        .definedBy(ROOT + "sentence")
        .layer("cause")
        .definedBy(ROOT + "cause")
        .layer("incident")
        .definedBy(ROOT + "incident")
        .layer("watch")
        .definedBy(ROOT + "watch")
        .whereLayer("text")
        .mayNotAccessAnyLayer()
        .whereLayer("promql")
        .mayOnlyAccessLayers("text")
        .whereLayer("sample")
        .mayOnlyAccessLayers("text", "promql")
        .whereLayer("rating")
        .mayOnlyAccessLayers("text", "promql")
        .whereLayer("pairing")
        .mayOnlyAccessLayers("text", "promql", "sample")
        .whereLayer("traffic")
        .mayOnlyAccessLayers("text", "promql", "sample", "rating")
        .whereLayer("check")
        .mayOnlyAccessLayers("lazy", "text", "promql", "sample", "rating", "pairing", "traffic")
        .whereLayer("fingerprint")
        .mayOnlyAccessLayers("check", "rating", "sample")
        .whereLayer("node")
        .mayOnlyAccessLayers("text", "check", "rating", "sample")
        .whereLayer("cause")
        .mayOnlyAccessLayers(
            "text", "cluster", "insight", "node", "check", "rating", "evidence", "sample")
        .whereLayer("evidence")
        .mayOnlyAccessLayers("check", "node", "promql", "rating", "sample", "text")
        .whereLayer("sentence")
        .mayOnlyAccessLayers("text", "sample", "check", "evidence", "rating")
        .whereLayer("cluster")
        .mayOnlyAccessLayers(
            "evidence",
            "sentence",
            "lazy",
            "node",
            "text",
            "promql",
            "check",
            "rating",
            "sample",
            "traffic")
        .whereLayer("insight")
        .mayOnlyAccessLayers(
            "evidence", "node", "text", "promql", "cluster", "check", "rating", "sample")
        .whereLayer("incident")
        .mayOnlyAccessLayers("cause", "cluster", "rating")
        .whereLayer("watch")
        .mayOnlyAccessLayers(
            "incident",
            "evidence",
            "cause",
            "insight",
            "node",
            "text",
            "promql",
            "cluster",
            "check",
            "rating",
            "sample")
        .ensureAllClassesAreContainedInArchitecture()
        .check(MAIN);
  }

  @Test
  void core_needsTheJdkOnly() {
    ArchRuleDefinition.classes()
        .should()
        .onlyDependOnClassesThat(
            resideInAPackage("dev.panopticon.core..")
                .or(resideInAPackage("java.."))
                .or(resideInAPackage("org.jspecify..")))
        .because("an embeddable library brings nothing along")
        .check(MAIN);
  }
}
