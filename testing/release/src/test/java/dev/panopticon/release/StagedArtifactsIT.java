package dev.panopticon.release;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The files of a release are complete, and there are no others. */
@EnabledIfSystemProperty(
    named = "staged.version",
    matches = ".+",
    disabledReason = "needs -Prelease")
class StagedArtifactsIT {
  private static final Pattern SIGNATURE =
      Pattern.compile("(?s)<div class=\"member-signature\">.*?</div>");
  private static final String JARS = "dev.panopticon.release.PublishedArtifactsTest#jars";
  private static final String VERSION = System.getProperty("staged.version");
  private static final Path GROUP = Checkout.STAGING.resolve("dev/panopticon");

  @Test
  void repository_hasThePublishedArtifactsOnly() throws IOException {
    assertThat(GROUP.toFile().list())
        .containsExactlyInAnyOrderElementsOf(PublishedArtifactsTest.artifacts());
  }

  @ParameterizedTest
  @MethodSource(JARS)
  void jar_comesWithSourcesJavadocAndSbom(String artifact) throws IOException {
    Map<String, Path> files = files(artifact);

    List<String> expected =
        new ArrayList<>(List.of(".pom", ".jar", "-sources.jar", "-javadoc.jar", "-cyclonedx.json"));
    if (List.of("panopticon-cli", "panopticon-status-page").contains(artifact)) {
      expected.add("-runnable.jar");
      assertThat(files.get("-runnable.jar")).hasSameBinaryContentAs(files.get(".jar"));
    }
    assertThat(files).containsOnlyKeys(expected);
    if (!Boolean.getBoolean("staged.unsigned")) {
      assertThat(files.values()).allMatch(file -> Files.exists(Path.of(file + ".asc")), "signed");
    }
  }

  @ParameterizedTest
  @MethodSource(JARS)
  void pom_standsAlone_withWhatCentralRequires(String artifact) throws IOException {
    Path pom = files(artifact).get(".pom");

    assertThat(Files.readString(pom))
        .contains("<name>", "<description>", "<url>", "<licenses>", "<developers>", "<scm")
        .doesNotContain("<parent>", "${", "<scope>test");
    assertThat(Checkout.find(pom, "<artifactId>(panopticon[^<]+)"))
        .isSubsetOf(PublishedArtifactsTest.jars());
  }

  @Test
  void bom_setsTheVersionOfNoOtherLibrary() throws IOException {
    Path bom = files("panopticon-bom").get(".pom");

    assertThat(Files.readString(bom)).doesNotContain("<parent>");
    assertThat(Checkout.elements(bom, "groupId")).containsOnly("dev.panopticon");
    assertThat(Checkout.elements(bom, "version")).containsOnly(VERSION, "${project.version}");
  }

  @Test
  void sbom_ofTheCommand_namesTheLibrariesInItsJar() throws IOException {
    assertThat(
            Checkout.find(
                files("panopticon-cli").get("-cyclonedx.json"), "pkg:maven/[^/]+/([^@]+)"))
        .contains("picocli", "snakeyaml", "commons-jexl3", "commons-logging", "jackson-core")
        .doesNotContain("junit-jupiter", "jqwik", "panopticon-lab");
  }

  @ParameterizedTest
  @CsvSource({"rules, RuleFiles", "prometheus, PrometheusSource"})
  void javadoc_linksToTheCoreAndTheJdk(String module, String type) throws IOException {
    try (ZipFile jar = new ZipFile(files("panopticon-" + module).get("-javadoc.jar").toFile())) {
      ZipEntry page =
          jar.getEntry("dev.panopticon.%1$s/dev/panopticon/%1$s/%2$s.html".formatted(module, type));

      assertThat(new String(jar.getInputStream(page).readAllBytes(), UTF_8))
          .contains("/panopticon-core/" + VERSION + "/dev.panopticon.core/dev/panopticon/core/")
          .contains("/java.base/java/lang/Object.html");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"core", "rules", "prometheus"})
  void javadoc_showsOnlyTheApi(String module) throws IOException {
    String internal = "(?s).*panopticon[./]\\w+[./](internal|evidence|node|purpose)[./].*";
    try (ZipFile jar = new ZipFile(files("panopticon-" + module).get("-javadoc.jar").toFile())) {
      for (ZipEntry page : Collections.list(jar.entries())) {
        assertThat(page.getName()).doesNotMatch(internal);
        String text = new String(jar.getInputStream(page).readAllBytes(), UTF_8);
        assertThat(SIGNATURE.matcher(text).results().map(MatchResult::group))
            .as(page.getName())
            .noneMatch(signature -> signature.matches(internal));
      }
    }
  }

  /** Returns the files of an artifact by what follows the version, without their checksums. */
  private static Map<String, Path> files(String artifact) throws IOException {
    try (Stream<Path> files = Files.list(GROUP.resolve(artifact).resolve(VERSION))) {
      return files
          .filter(file -> !file.toString().matches(".*(\\.(md5|sha\\d+|asc)|maven-metadata.xml)"))
          .collect(
              Collectors.toMap(file -> file.toString().replaceFirst(".*\\d", ""), file -> file));
    }
  }
}
