package dev.panopticon.rules;

import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.syntax.ArchRuleDefinition;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.testing.HouseRules;
import java.lang.module.ModuleDescriptor.Exports;
import java.lang.module.ModuleFinder;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class RulesArchitectureTest {
  private static final String ROOT = "dev.panopticon.rules";
  private static final JavaClasses MAIN = HouseRules.mainClasses(ROOT);

  static List<ArchRule> houseRules() {
    return HouseRules.all();
  }

  @ParameterizedTest
  @MethodSource("houseRules")
  void rules_followTheHouseRules(ArchRule rule) {
    rule.check(MAIN);
  }

  @Test
  void packages_followTheMap() {
    layeredArchitecture()
        .consideringOnlyDependenciesInLayers()
        .layer("entry")
        .definedBy(ROOT)
        .layer("lint")
        .definedBy(ROOT + ".lint")
        .layer("explain")
        .definedBy(ROOT + ".explain")
        .layer("live")
        .definedBy(ROOT + ".live")
        .layer("words")
        .definedBy(ROOT + ".internal.words")
        .layer("counter")
        .definedBy(ROOT + ".internal.counter")
        .layer("inventory")
        .definedBy(ROOT + ".internal.inventory")
        .layer("suppress")
        .definedBy(ROOT + ".internal.suppress")
        .layer("loader")
        .definedBy(ROOT + ".internal.loader")
        .layer("discovery")
        .definedBy(ROOT + ".internal.discovery")
        .layer("source")
        .definedBy(ROOT + ".internal.loader.source")
        .layer("mapping")
        .definedBy(ROOT + ".internal.mapping")
        .layer("parameter")
        .definedBy(ROOT + ".internal.loader.parameter")
        .layer("promql")
        .definedBy(ROOT + ".internal.promql")
        .layer("probe")
        .definedBy(ROOT + ".internal.probe")
        .layer("schema")
        .definedBy(ROOT + ".internal.schema")
        .layer("expression")
        .definedBy(ROOT + ".internal.expression")
        .layer("yaml")
        .definedBy(ROOT + ".internal.yaml")
        .layer("problem")
        .definedBy(ROOT + ".problem")
        .layer("trial")
        .definedBy(ROOT + ".trial")
        .layer("property")
        .definedBy(ROOT + ".property")
        .layer("json")
        .definedBy(ROOT + ".json")
        .layer("alert")
        .definedBy(ROOT + ".alert")
        .layer("draft")
        .definedBy(ROOT + ".draft", ROOT + ".internal.draft..")
        .layer("export")
        .definedBy(ROOT + ".export")
        .whereLayer("problem")
        .mayNotAccessAnyLayer()
        .whereLayer("json")
        .mayOnlyAccessLayers("problem")
        .whereLayer("yaml")
        .mayOnlyAccessLayers("problem")
        .whereLayer("expression")
        .mayOnlyAccessLayers("problem", "yaml")
        .whereLayer("schema")
        .mayOnlyAccessLayers("expression")
        .whereLayer("source")
        .mayOnlyAccessLayers("problem", "yaml")
        .whereLayer("mapping")
        .mayOnlyAccessLayers("problem", "yaml", "expression", "schema")
        .whereLayer("parameter")
        .mayOnlyAccessLayers("problem", "yaml", "expression", "schema", "source", "mapping")
        .whereLayer("promql")
        .mayNotAccessAnyLayer()
        .whereLayer("probe")
        .mayOnlyAccessLayers("promql", "problem")
        .whereLayer("words")
        .mayNotAccessAnyLayer()
        .whereLayer("inventory")
        .mayOnlyAccessLayers("words", "promql", "counter")
        .whereLayer("counter")
        .mayOnlyAccessLayers("problem", "yaml", "source", "promql", "probe")
        .whereLayer("loader")
        .mayOnlyAccessLayers(
            "words",
            "inventory",
            "counter",
            "problem",
            "yaml",
            "expression",
            "schema",
            "source",
            "mapping",
            "parameter",
            "promql")
        .whereLayer("suppress")
        .mayOnlyAccessLayers("problem", "yaml", "source", "loader")
        .whereLayer("discovery")
        .mayOnlyAccessLayers(
            "words",
            "inventory",
            "counter",
            "problem",
            "yaml",
            "source",
            "parameter",
            "promql",
            "expression",
            "mapping",
            "loader")
        .whereLayer("lint")
        .mayOnlyAccessLayers(
            "problem",
            "yaml",
            "expression",
            "source",
            "parameter",
            "loader",
            "discovery",
            "suppress",
            "alert",
            "promql")
        .whereLayer("explain")
        .mayOnlyAccessLayers(
            "problem",
            "yaml",
            "expression",
            "source",
            "mapping",
            "parameter",
            "loader",
            "discovery",
            "lint")
        .whereLayer("live")
        .mayOnlyAccessLayers(
            "problem",
            "yaml",
            "source",
            "loader",
            "discovery",
            "suppress",
            "probe",
            "promql",
            "parameter")
        .whereLayer("entry")
        .mayOnlyAccessLayers(
            "words",
            "yaml",
            "inventory",
            "problem",
            "source",
            "loader",
            "discovery",
            "lint",
            "explain",
            "live")
        .whereLayer("trial")
        .mayOnlyAccessLayers(
            "problem",
            "yaml",
            "expression",
            "schema",
            "source",
            "mapping",
            "parameter",
            "loader",
            "discovery",
            "entry",
            "promql",
            "probe")
        .whereLayer("alert")
        .mayOnlyAccessLayers("problem", "yaml", "mapping", "loader", "discovery", "promql")
        .whereLayer("export")
        .mayOnlyAccessLayers(
            "problem", "yaml", "expression", "source", "loader", "discovery", "entry")
        .whereLayer("draft")
        .mayOnlyAccessLayers(
            "lint",
            "words",
            "inventory",
            "counter",
            "promql",
            "parameter",
            "problem",
            "yaml",
            "source",
            "loader",
            "discovery",
            "probe")
        .whereLayer("property")
        .mayOnlyAccessLayers("probe", "problem", "yaml", "expression", "promql")
        .ensureAllClassesAreContainedInArchitectureIgnoring(ROOT + ".internal.resource")
        .check(MAIN);
  }

  @Test
  void loader_asksNoSource() {
    ArchRuleDefinition.noClasses()
        .that()
        .resideInAPackage(ROOT + ".internal.loader..")
        .should()
        .dependOnClassesThat()
        .belongToAnyOf(SampleSource.class, Snapshot.class)
        .check(MAIN);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          taking a census;     TargetCensus.<init>;          FamilyDiscovery|GapDiscovery|Census
          listing targets;     inventory.Target.of;          TargetCensus|WorkloadPast|PushSurvey
          finding a counter;   ServiceCounter.<init>;        CounterFinder
          matching a backend;  BackendScheme.*;              Linker|Backend|BackendScheme|Address
          resolving a host;    inventory.Candidate.<init>;   Linker|Candidate
          naming a machine;    MachineNames.*;               Linker|Address|Candidate|Target
          deciding a stack;    Words.(CONSOLES|STORE_NAMES); StackChoice|Words
          reading a template;  ComponentReader.readMember;   ComponentReader|MemberReader|UnmeasuredChecks
          """)
  void task_isLeftToItsClasses(String task, String member, String classes) {
    Pattern wanted = Pattern.compile(".*\\.internal\\.(\\w+\\.)*" + member);
    assertThat(
            MAIN.stream()
                .flatMap(one -> one.getAccessesFromSelf().stream())
                .filter(access ->
                    wanted
                        .matcher(access.getTargetOwner().getName() + "." + access.getName())
                        .matches())
                .map(access -> access.getOriginOwner().getName().replaceAll(".*\\.|\\$.*", "")))
        .as(task)
        .isNotEmpty()
        .allMatch(name -> name.matches(classes));
  }

  @Test
  void rules_knowNothingOfPrometheus() {
    ArchRuleDefinition.noClasses()
        .should()
        .dependOnClassesThat()
        .resideInAnyPackage("dev.panopticon.prometheus..", "java.net.http..")
        .check(MAIN);
  }

  @Test
  void yamlAndJexl_areEachKnownToOnePackage() {
    ArchRuleDefinition.noClasses()
        .that()
        .resideOutsideOfPackage(ROOT + ".internal.yaml")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("org.yaml..")
        .check(MAIN);
    ArchRuleDefinition.noClasses()
        .that()
        .resideOutsideOfPackage(ROOT + ".internal.expression")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("org.apache.commons.jexl3..")
        .check(MAIN);
  }

  @Test
  void loadedRules_doNotDependOnWhetherTheirTextIsShipped() {
    ArchRuleDefinition.noClasses()
        .that()
        .resideInAnyPackage(ROOT + ".internal.loader..", ROOT + ".internal.discovery")
        .and()
        .doNotHaveSimpleName("LoadedCheck") // its isShipped() is for advice
        .should()
        .dependOnClassesThat()
        .haveSimpleName("ShippedPacks")
        .because("a copy of a pack must rate like the pack: ask PackHeader")
        .check(MAIN);
  }

  @Test
  void jexlParserPackage_isKnownToOneClass() {
    ArchRuleDefinition.noClasses()
        .that()
        .haveNameNotMatching(".*\\.expression\\.ExpressionParser(\\$.*)?")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("org.apache.commons.jexl3.parser..")
        .because("JEXL does not promise to keep that package compatible")
        .check(MAIN);
  }

  @Test
  void jqwik_isKnownToItsEntryPointsAlone() {
    ArchRuleDefinition.noClasses()
        .that()
        .haveNameNotMatching(".*\\.property\\.(Snapshots|Incidents|Histories)(\\$.*)?")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("net.jqwik..")
        .check(MAIN);
  }

  @Test
  void module_exportsWhatHostsNeed() {
    assertThat(
            ModuleFinder.of(Path.of("target/classes"))
                .find("dev.panopticon.rules")
                .orElseThrow()
                .descriptor()
                .exports())
        .extracting(Exports::source)
        .containsExactlyInAnyOrder(
            ROOT,
            ROOT + ".alert",
            ROOT + ".draft",
            ROOT + ".explain",
            ROOT + ".export",
            ROOT + ".json",
            ROOT + ".lint",
            ROOT + ".live",
            ROOT + ".problem",
            ROOT + ".property",
            ROOT + ".trial");
  }
}
