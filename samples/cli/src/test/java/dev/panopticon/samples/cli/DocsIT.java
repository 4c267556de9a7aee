package dev.panopticon.samples.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.RuleFilesException;
import dev.panopticon.rules.trial.RuleTests;
import dev.panopticon.rules.trial.TestResult;
import dev.panopticon.testing.Jvm;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the commands, programs and rule files that the README and the pages of the docs show. */
class DocsIT {
  private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
  private static final List<String> LINKED = List.of("rules", "samples");

  private static final Pattern BLOCK = Pattern.compile("(?ms)^```(\\w*)\\n(.*?)^```$");

  private static final Pattern IMPORT = Pattern.compile("import (?:static )?[\\w.]+\\.(\\w+);");

  /** A block of YAML whose first line names its file. */
  private static final Pattern FILE = Pattern.compile("# (\\S+\\.yaml)\n");

  private static List<String> sources;

  /** Where readers work: the folders of the repository, and the files that they wrote. */
  @TempDir Path folder;

  @BeforeEach
  void linkTheRepository() throws IOException {
    for (String name : LINKED) {
      Files.createSymbolicLink(folder.resolve(name), ROOT.resolve(name));
    }
  }

  @AfterEach
  void removeTheLinks() throws IOException {
    for (String name : LINKED) {
      Files.delete(folder.resolve(name));
    }
  }

  static List<String> pages() throws IOException {
    try (Stream<Path> docs = Files.walk(ROOT.resolve("docs"))) {
      return Stream.concat(
              Stream.of("README.md"),
              docs.map(page -> ROOT.relativize(page).toString())
                  .filter(page -> page.endsWith(".md"))
                  .sorted())
          .toList();
    }
  }

  private static String page(String name) throws IOException {
    return Files.readString(ROOT.resolve(name));
  }

  /** Returns the blocks of a language, in their order. */
  private static List<String> blocks(String text, String language) {
    return BLOCK
        .matcher(text)
        .results()
        .filter(block -> block.group(1).equals(language))
        .map(block -> block.group(2))
        .toList();
  }

  /** Writes the files that a page shows to the reader's folder, and returns their names. */
  private List<String> write(String page) throws IOException {
    List<String> names = new ArrayList<>();
    for (String block : blocks(page(page), "yaml")) {
      var name = FILE.matcher(block);
      if (name.lookingAt()) {
        Path file = folder.resolve(name.group(1));
        Files.createDirectories(file.getParent());
        Files.writeString(file, block);
        names.add(name.group(1));
      }
    }
    return names;
  }

  private String run(String... words) throws Exception {
    List<String> command = RunnableJarIT.java();
    command.addAll(List.of(words));
    return outputOf(command);
  }

  private String outputOf(List<String> command) throws Exception {
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    Path out = folder.resolve("out");
    builder.directory(folder.toFile()).redirectOutput(out.toFile());
    Process process = builder.start();
    assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
    return Files.readString(out);
  }

  private static String withoutTime(String transcript) {
    return transcript
        .replaceAll(" at \\S+Z\n", "\n")
        .replaceAll("(?m)^\\S+T\\S+Z ", "")
        .replaceAll("(?<='(fetch|age)'=)[0-9.]+", "");
  }

  @ParameterizedTest
  @MethodSource("pages")
  void transcripts_ofTheRealThing_areWhatIsPrinted(String page) throws Exception {
    write(page);
    try (RangeServer server = RangeServer.start()) {
      for (String transcript : transcripts(page)) {
        String[] commandAndOutput = transcript.split("\n", 2);
        String[] words = commandAndOutput[0].replace("http://mon:9090", server.url()).split(" ");
        assertThat(withoutTime(run(Arrays.copyOfRange(words, 2, words.length))))
            .isEqualTo(withoutTime(commandAndOutput[1]));
      }
    }
  }

  private static List<String> transcripts(String page) throws IOException {
    return blocks(page(page), "").stream().filter(b -> b.startsWith("$ panopticon ")).toList();
  }

  @Test
  void transcripts_ofReadmeAndCommandLine_areThere() throws IOException {
    assertThat(transcripts("README.md")).isNotEmpty();
    assertThat(transcripts("docs/reference/command-line.md")).isNotEmpty();
  }

  @Test
  void mainJob_asTheReadmeSays_ratesTheLab() throws Exception {
    String command = blockAfter("<!-- main job -->");
    assertThat(command)
        .startsWith(
            "mvn -B -q -DskipTests -pl :panopticon-cli -am package && java -jar samples/cli/target/panopticon.jar");
    String[] words = command.strip().split("panopticon\\.jar ", 2)[1].split(" ");
    assertThat(run(words)).startsWith("docker-swarm: CRITICAL at ");
  }

  @Test
  void testCommand_isWhatDecidesWhatLands() throws IOException {
    assertThat(blockAfter("<!-- all tests -->")).isEqualTo("mvn -B verify\n");
    assertThat(page(".ci/run")).contains("<!-- all tests -->");
  }

  private static String blockAfter(String mark) throws IOException {
    return blocks(page("README.md").split(mark + "\n", 2)[1], "shell").get(0);
  }

  /** A block of Java is a whole program, or part of a compiled file with the imports it needs. */
  @ParameterizedTest
  @MethodSource("pages")
  void javaCode_isAProgramOrThatOfTheSamples(String page) throws Exception {
    write(page);
    for (String code : blocks(page(page), "java")) {
      String body = withoutImports(code);
      String flat = withoutIndents(body);
      List<String> origins = sources.stream().filter(source -> source.contains(flat)).toList();
      if (!origins.isEmpty() || !body.contains("public class ")) {
        assertThat(origins).as("the samples and tests that contain%n%s", body).isNotEmpty();
        assertThat(origins.stream().map(origin -> imports(origin, body)))
            .as("the imports that the page must show above%n%s", body)
            .contains(imports(code, body));
      } else if (page.equals("README.md")) {
        assertThat(code).isEqualTo(page("samples/readme/Health.java"));
        assertThat(blocks(page(page), "yaml")).contains(page("samples/readme/my-shop.yaml"));
        assertThat(runProgram(code, "samples/readme/outage.prom"))
            .isEqualTo(outputBehind(page, code));
        assertThat(runProgram(code)).startsWith("my-shop is unknown\nThe source of samples fails");
      } else {
        assertThat(runProgram(code)).isEqualTo(outputBehind(page, code));
      }
    }
  }

  private static String withoutImports(String code) {
    return code.replaceFirst("\\A(import .*\n|\n)*", "");
  }

  /** Returns the imports of a source that a piece of code uses. */
  private static List<String> imports(String source, String code) {
    return IMPORT
        .matcher(source)
        .results()
        .filter(one -> Pattern.compile("(?<![\\w.])" + one.group(1) + "\\b").matcher(code).find())
        .map(one -> one.group())
        .sorted()
        .toList();
  }

  /** Reads the code of samples, and of tests that are written as users would write them. */
  @BeforeAll
  static void readSources() throws IOException {
    sources = new ArrayList<>();
    for (String folder :
        List.of("samples/quickstart/src", "samples/spring-boot/src", "rules/src/test")) {
      try (Stream<Path> files = Files.walk(ROOT.resolve(folder))) {
        for (Path file : files.filter(file -> file.toString().endsWith(".java")).toList()) {
          sources.add(withoutIndents(Files.readString(file)));
        }
      }
    }
  }

  private static String withoutIndents(String code) {
    return code.replaceAll("\\s+", " ").strip();
  }

  private String runProgram(String code, String... arguments) throws Exception {
    String name = code.split("public class ", 2)[1].split(" ", 2)[0];
    String asksNobody = code.replace("localhost:9090", "127.0.0.1:1");
    Path file = Files.writeString(folder.resolve(name + ".java"), asksNobody);
    StringWriter told = new StringWriter();
    PrintWriter out = new PrintWriter(told);
    String classPath = System.getProperty("java.class.path");
    int exit =
        ToolProvider.findFirst("javac")
            .orElseThrow()
            .run(out, out, "-cp", classPath, "-d", folder.toString(), file.toString());
    assertThat(exit).as(told.toString()).isZero();
    List<String> command =
        Jvm.command("-cp", classPath + java.io.File.pathSeparator + folder, name);
    command.addAll(List.of(arguments));
    return outputOf(command);
  }

  /** Returns what a page says that a program prints. */
  private static String outputBehind(String page, String code) throws IOException {
    return blocks(page(page).split(Pattern.quote(code + "```\n"), 2)[1], "").get(0);
  }

  @Test
  void samples_withCodeForTheDocs_standInThem() throws IOException {
    String docs = pages().stream().map(DocsIT::unchecked).collect(Collectors.joining());
    for (String name : List.of("Quickstart", "Watching", "LookingAhead", "LookingBack")) {
      String folder = "samples/quickstart/src/main/java/dev/panopticon/samples/quickstart/";
      String code = page(folder + name + ".java").split("// tag::readme\n", 2)[1];
      assertThat(blocks(docs, "java").stream().map(DocsIT::withoutImports))
          .containsOnlyOnce(code.split("\n *// end::readme", 2)[0].stripIndent() + "\n");
    }
    String properties = page("rules/src/test/java/dev/panopticon/packs/OurRulesTest.java");
    assertThat(blocks(docs, "java").stream().map(DocsIT::withoutImports))
        .containsOnlyOnce(properties.split("// tag::readme\n", 2)[1].split("// end::readme", 2)[0]);
  }

  private static String unchecked(String page) {
    try {
      return page(page);
    } catch (IOException unexpected) {
      throw new java.io.UncheckedIOException(unexpected);
    }
  }

  @Test
  void version_inTheDependencies_isOurs() throws IOException {
    String version = page("pom.xml").split("<version>", 2)[1].split("</version>", 2)[0];
    assertThat(blocks(page("README.md"), "xml").get(0))
        .contains("<version>" + version + "</version>");
  }

  /** Whoever copies a rule file from a page gets no warning, unless the page shows it. */
  @ParameterizedTest
  @MethodSource("pages")
  void ruleFiles_asAPageShowsThem_haveNoProblem(String page) throws IOException {
    for (String name : write(page)) {
      if (!page(page).contains("$ panopticon check " + name)) {
        Path file = folder.resolve(name);
        assertThat(RuleFiles.lint(file, Map.of(), LocalDate.EPOCH)).isEmpty();
        assertThat(RuleTests.check(file)).isEmpty();
      }
    }
  }

  /** Each file of rule tests is named after the page whose files it tests. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "README.md",
        "docs/guide/try-it.md",
        "docs/rules/recipes.md",
        "docs/rules/many-services.md",
        "docs/rules/own-packs.md"
      })
  void ruleFiles_inAnOutage_rateAsThePageSays(String page) throws IOException {
    write(page);
    String name = Path.of(page).getFileName().toString().replace(".md", ".yaml");
    Path tests = Files.copy(Path.of("src/test/docs", name), folder.resolve("tests.yaml"));

    assertThat(RuleTests.load(tests).run()).extracting(TestResult::details).containsOnly("");
  }

  @Test
  void ruleFiles_ofTheCluster_load() throws IOException {
    write("docs/rules/shipped-rules.md");
    Path cluster = folder.resolve("my-swarm.yaml");
    assertThat(
            RuleFiles.load(cluster)
                .evaluate(
                    RecordedSamples.read(ROOT.resolve("samples/lab/healthy"), Instant.EPOCH)
                        .fetch(RuleFiles.load(cluster).queries()))
                .rating())
        .isEqualTo(Rating.CRITICAL);
    assertThat(RuleFiles.load(cluster).component("consul").orElseThrow().checks())
        .extracting(check -> check.voters().expected())
        .containsOnly(5);
  }

  @Test
  void mistake_asThePageShowsIt_isWhatALoaderSays() throws IOException {
    write("docs/rules/writing-rules.md");
    Path shop = folder.resolve("shop.yaml");
    Files.writeString(shop, Files.readString(shop).replace("value < 1000", "values < 1000"));
    String shown = page("docs/rules/writing-rules.md").split("<!-- mistake -->\n", 2)[1];
    assertThatThrownBy(() -> RuleFiles.load(shop))
        .isInstanceOf(RuleFilesException.class)
        .hasMessage(blocks(shown, "").get(0).replace("shop.yaml", shop.toString()).strip());
  }
}
