package dev.panopticon.rules.internal.schema;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.internal.schema.Excerpts.Excerpt;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Problem;
import dev.panopticon.rules.problem.Severity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Editors that know the schema say of a file what loading says of it. The excerpts in {@code
 * format/*.txt} are those on which both agree, and, with the reason, those on which they cannot.
 */
class SchemaAgreementIT {
  private static final Path RULES = Path.of("..", "rules");
  private static final Path CASES = Path.of("src", "test", "resources");

  private static final Pattern YAML_BLOCK = Pattern.compile("(?ms)^```yaml\\n(.*?)^```$");
  private static final Pattern HEADER = Pattern.compile("(?m)^panopticon(-tests)?: 1");
  private static final Pattern DRAFT =
      Pattern.compile("(?ms)^panopticon: 1\\n.*?(?=^(---|\\$ |== )|\\z)");

  @TempDir private Path folder;

  static List<Excerpt> good() {
    return Excerpts.read("good.txt");
  }

  static List<Excerpt> bad() {
    return Excerpts.read("bad.txt");
  }

  static List<Excerpt> badUnseen() {
    return Excerpts.read("bad-unseen-by-editors.txt");
  }

  static List<Excerpt> goodRefused() {
    return Excerpts.read("good-refused-by-editors.txt");
  }

  static List<Path> files() throws IOException {
    try (Stream<Path> rules = Files.walk(RULES, 2);
        Stream<Path> cases = Files.walk(CASES.resolve("lint"))) {
      return Stream.concat(rules, cases)
          .filter(file -> file.toString().endsWith(".yaml"))
          .sorted()
          .toList();
    }
  }

  static List<Path> casesOfProblems() throws IOException {
    try (Stream<Path> folders = Files.list(CASES.resolve("problems"))) {
      return folders
          .filter(folder -> Files.exists(folder.resolve("cluster.yaml")))
          .filter(folder -> !folder.endsWith("yaml-merge-key")) // editors merge before they check
          .sorted()
          .toList();
    }
  }

  @ParameterizedTest
  @MethodSource("good")
  void good_excerpt_fineForBoth(Excerpt excerpt) {
    assertThat(excerpt.errors(folder)).isEmpty();
    assertThat(EditorCheck.complaints(excerpt.whole())).isEmpty();
    assertThat(EditorCheck.complaintsOfOldYaml(excerpt.whole())).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("bad")
  void bad_excerpt_refusedByBoth(Excerpt excerpt) {
    assertThat(excerpt.errors(folder)).isNotEmpty();
    assertThat(EditorCheck.complaints(excerpt.whole())).isNotEmpty();
  }

  @ParameterizedTest
  @MethodSource("badUnseen")
  void bad_beyondASchema_refusedByLoadingOnly(Excerpt excerpt) {
    assertThat(excerpt.errors(folder)).isNotEmpty();
    assertThat(EditorCheck.complaints(excerpt.whole())).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("goodRefused")
  void good_writtenStrangely_refusedByEditorsOnly(Excerpt excerpt) {
    assertThat(excerpt.errors(folder)).isEmpty();
    assertThat(EditorCheck.complaints(excerpt.whole())).isNotEmpty();
  }

  @Test
  void excerpts_ofAllKinds_areMany() {
    assertThat(good()).hasSizeGreaterThan(30);
    assertThat(bad()).hasSizeGreaterThan(60);
  }

  @ParameterizedTest
  @MethodSource("files")
  void files_thatLoad_fineForEditors(Path file) throws IOException {
    assertThat(EditorCheck.complaints(Files.readString(file))).isEmpty();
    assertThat(EditorCheck.complaintsOfOldYaml(Files.readString(file))).isEmpty();
  }

  /** A block that begins with a key of a cluster is a part of the file that {@code init} writes. */
  @Test
  void filesOfTheManual_fineForEditors() throws IOException {
    List<String> complaints = new ArrayList<>();
    int tried = 0;
    for (Path page : filesBelow(Path.of("..", "docs"), Path.of("..", "README.md"))) {
      for (MatchResult block : YAML_BLOCK.matcher(Files.readString(page)).results().toList()) {
        String text = block.group(1);
        boolean isWhole = HEADER.matcher(text).find();
        if (isWhole || text.matches("(?s)(#[^\n]*\n)*(components|override):.*")) {
          tried++;
          EditorCheck.complaints(isWhole ? text : inDraft(text))
              .forEach(one -> complaints.add(page + ": " + one));
        }
      }
    }

    assertThat(complaints).isEmpty();
    assertThat(tried).isGreaterThan(50);
  }

  private static String inDraft(String part) {
    String template = "components:\n  template: { extends: classpath:workload.yaml }\n";
    return "panopticon: 1\ncluster: site\n"
        + (part.contains("components:\n")
            ? part.replaceFirst("components:\n", template)
            : template + part);
  }

  @Test
  void filesOfInit_fineForEditors() throws IOException {
    List<String> complaints = new ArrayList<>();
    int tried = 0;
    for (Path file : filesBelow(Path.of("../samples/cli/src/test/resources/init"))) {
      Matcher draft = DRAFT.matcher(Files.readString(file));
      if (draft.find()) {
        tried++;
        EditorCheck.complaints(draft.group()).forEach(one -> complaints.add(file + ": " + one));
      }
    }

    assertThat(complaints).isEmpty();
    assertThat(tried).isGreaterThan(100);
  }

  private static List<Path> filesBelow(Path... roots) throws IOException {
    List<Path> files = new ArrayList<>();
    for (Path root : roots) {
      try (Stream<Path> all = Files.walk(root)) {
        all.filter(file -> file.toString().matches(".*\\.(md|txt)")).sorted().forEach(files::add);
      }
    }
    return files;
  }

  /** Keys and shapes are what a schema is for. */
  @ParameterizedTest
  @MethodSource("casesOfProblems")
  void keysAndShapes_thatAreWrong_refusedByEditors(Path folder) throws IOException {
    Set<Code> ofASchema = Set.of(Code.UNKNOWN_KEY, Code.CRITICAL_CONDITION, Code.SHAPE);
    List<Problem> problems = RuleFiles.check(folder.resolve("cluster.yaml"));
    Set<String> refused = new java.util.TreeSet<>();
    problems.stream()
        .filter(problem -> ofASchema.contains(problem.code()))
        .forEach(problem -> refused.add(problem.place().source().name()));

    for (String file : refused) {
      assertThat(EditorCheck.complaints(Files.readString(Path.of(file)))).as(file).isNotEmpty();
    }
    boolean loads = problems.stream().noneMatch(one -> one.severity() == Severity.ERROR);
    if (loads) {
      String text = Files.readString(folder.resolve("cluster.yaml"));
      assertThat(EditorCheck.complaints(text)).isEmpty();
    }
  }
}
