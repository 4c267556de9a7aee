package dev.panopticon.release;

import static dev.panopticon.release.Checkout.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What is published to Maven Central cannot be taken back, so it is what the manual lists. */
class PublishedArtifactsTest {
  private static final Path MANUAL = ROOT.resolve("docs/operate/installing.md");

  static List<String> jars() throws IOException {
    return Checkout.find(MANUAL, "^\\| `(panopticon-[a-z-]+)` \\|");
  }

  static List<String> artifacts() throws IOException {
    return Stream.concat(jars().stream(), Stream.of("panopticon-parent", "panopticon-bom"))
        .toList();
  }

  @Test
  void modules_thatArePublished_areThoseOfTheManual() throws IOException {
    assertThat(published(ROOT))
        .as("list each published module in %s", MANUAL)
        .containsExactlyInAnyOrderElementsOf(artifacts());
  }

  @Test
  void bom_hasEachPublishedJar() throws IOException {
    assertThat(
            Checkout.find(ROOT.resolve("config/bom/pom.xml"), "<dependency>.*?<artifactId>([^<]+)"))
        .as("list each published jar in config/bom/pom.xml")
        .containsExactlyInAnyOrderElementsOf(jars());
  }

  @Test
  void versions_inTheManual_areOurs() throws IOException {
    assertThat(Checkout.find(MANUAL, "(?:<version>|panopticon-[\\w-]+:)([^<\"\\s]+)"))
        .containsOnly(Checkout.elements(ROOT.resolve("pom.xml"), "version").get(0));
  }

  private static List<String> published(Path module) throws IOException {
    Path pom = module.resolve("pom.xml");
    List<String> names = new ArrayList<>();
    if (isPublished(pom)) {
      names.add(Checkout.find(pom, "^  <artifactId>([^<]+)").get(0));
    }
    for (String child : Set.copyOf(Checkout.elements(pom, "module"))) {
      names.addAll(published(module.resolve(child)));
    }
    return names;
  }

  private static boolean isPublished(Path pom) throws IOException {
    List<String> skip = Checkout.elements(pom, "maven.deploy.skip");
    if (!skip.isEmpty()) {
      return skip.contains("false");
    }
    Path parent =
        pom.resolveSibling(
            Checkout.elements(pom, "relativePath").stream().findFirst().orElse(".."));
    return isPublished(Files.isDirectory(parent) ? parent.resolve("pom.xml") : parent);
  }
}
