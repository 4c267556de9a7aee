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
  private static final String ROOT = "dev.panopticon.core..";
  private static final JavaClasses MAIN = HouseRules.mainClasses("dev.panopticon.core");

  /** What runs threads and reads the time for a host application; the rest of watch is pure. */
  private static final String WATCHING =
      ".*\\.watch\\.(ProblemHandler|WatchClock|WatchLoop|Watch|WorkerThread"
          + "|IncidentDelivery|JointDiscovery|PooledWorker|SharedThreads)(\\$.*)?";

  /** Each line has a package, followed by those that it may use. */
  private static final List<List<String>> MAP =
      """
      fatal
      lazy
      purpose
      text lazy
      promql lazy text
      engine lazy text promql
      sample lazy text promql engine purpose
      rating text promql
      machine text sample
      pairing text promql sample
      traffic lazy text promql sample rating
      check lazy text promql sample rating machine pairing traffic
      plan promql purpose sample rating traffic check
      evidence lazy text promql sample rating traffic check
      node text sample rating machine check evidence
      cluster lazy text promql sample rating machine traffic check plan evidence node
      series sample rating check cluster
      insight text promql sample rating machine check evidence node cluster
      incident text rating traffic check evidence node cluster insight
      message text rating check evidence node cluster insight incident
      watch message fatal lazy text promql sample rating machine traffic check plan evidence node cluster insight incident
      """
          .lines()
          .map(line -> List.of(line.split(" ", -1)))
          .toList();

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
    HouseRules.packagesArePure(MAP.stream().map(line -> ROOT + line.get(0)).toArray(String[]::new))
        .check(
            MAIN.that(
                not(
                    nameMatching(WATCHING)
                        .or(
                            nameMatching(
                                ".*\\.(FatalErrors|GateClock|ExpositionSource|UnmeasuredLog)(\\$.*)?")))));
  }

  @Test
  void packages_followTheMap() {
    var layers = layeredArchitecture().consideringOnlyDependenciesInLayers();
    for (List<String> line : MAP) {
      String name = line.get(0);
      layers =
          layers
              .layer(name)
              .definedBy(ROOT + name)
              .whereLayer(name)
              .mayOnlyAccessLayers(line.toArray(String[]::new));
    }
    layers.ensureAllClassesAreContainedInArchitecture().check(MAIN);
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
