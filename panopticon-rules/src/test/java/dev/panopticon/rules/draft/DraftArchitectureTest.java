package dev.panopticon.rules.draft;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.rules.internal.draft.survey.ServerQueries;
import dev.panopticon.rules.internal.probe.NoData;
import dev.panopticon.rules.internal.yaml.YamlValues;
import dev.panopticon.testing.HouseRules;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which step of a draft may use what. */
class DraftArchitectureTest {
  private static final String ENTRY = "dev.panopticon.rules.draft";
  private static final String ROOT = "dev.panopticon.rules.internal.draft";
  private static final JavaClasses MAIN = HouseRules.mainClasses(ROOT, ENTRY);

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "pack, pack",
    "site, pack",
    "part, pack|site",
    "survey, pack|site",
    "split, pack|site",
    "choose, pack|site|part",
    "measure, pack|site|part|survey",
    "link, pack|site|part",
    "print, pack|site|part",
    "compare, pack|site|part|split|print"
  })
  void eachPackage_usesOnlyThoseListed(String name, String used) {
    noClasses()
        .that()
        .resideInAPackage(ROOT + "." + name)
        .should()
        .dependOnClassesThat()
        .haveNameMatching(ROOT + "\\.(?!(%s|%s)\\.).*".formatted(name, used))
        .check(MAIN);
  }

  @Test
  void server_isAskedOnlyBySurveyAndMeasure() {
    noClasses()
        .that()
        .resideOutsideOfPackages(ENTRY, ROOT + ".steps", ROOT + ".survey", ROOT + ".measure")
        .should()
        .dependOnClassesThat()
        .belongToAnyOf(SampleSource.class, ServerQueries.class, NoData.class)
        .check(MAIN);
  }

  @Test
  void yaml_isWrittenOnlyByThePrinter() {
    noClasses()
        .that()
        .resideOutsideOfPackage(ROOT + ".print")
        .should()
        .dependOnClassesThat()
        .belongToAnyOf(YamlValues.class)
        .check(MAIN);
  }

  @Test
  void yaml_isReadOnlyByThePrinterAndTheReadersOfFiles() {
    noClasses()
        .that()
        .resideOutsideOfPackage(ROOT + ".print")
        .and()
        .haveNameNotMatching(".*\\.(PackReader|WrittenFileReader)")
        .should()
        .dependOnClassesThat()
        .resideInAPackage("..internal.yaml")
        .check(MAIN);
  }

  @Test
  void siteAndParts_haveOnlyFinalFields() {
    fields()
        .that()
        .areDeclaredInClassesThat()
        .resideInAnyPackage(ROOT + ".site", ROOT + ".part")
        .should()
        .beFinal()
        .check(MAIN);
  }
}
