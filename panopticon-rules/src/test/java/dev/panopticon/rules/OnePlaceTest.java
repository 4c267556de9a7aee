package dev.panopticon.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Each task is done in one place. A second implementation would not call the first, so this looks
 * for what it could not do without: the names, labels and helpers that the task needs.
 */
class OnePlaceTest {
  private static final Path ROOT = Path.of("src/main/java/dev/panopticon/rules/internal");

  /**
   * The code of each class without comments and line breaks, by a name such as inventory/Linker.
   */
  private static final Map<String, String> CODE = new TreeMap<>();

  /** Each of these occurs once, and only looks like a trace. */
  private static final List<String> HARMLESS =
      List.of(
          "loader/WorkloadComponents: of(Position.ALL", // the check of the discovery itself
          "loader/WorkloadMember: of(Position.ALL", // a name that no stand-in may replace
          "loader/WorkloadMember: .withName(", // the values that it passes to MemberReader
          "loader/UnmeasuredChecks: .readMember("); // the disabled checks of a written component

  /** Each has the classes that may do it, its traces, and lines that a second copy might have. */
  enum Task {
    FINDING_A_COUNTER(
        "counter/(CounterFinder|Protocol|Metric)",
        "\"(http|grpc|rpc)_(server|request)\\w+|new ServiceCounter\\(|shapes\\.entries\\(|(endsWith|contains|matches)\\(\"[^\"]*_(total|count)\\b",
        """
        List.of("grpc_server_handled_total")
        names.filter(name -> name.endsWith("_requests_total"))
        """),
    MATCHING_A_BACKEND(
        "inventory/(Linker|Backend|BackendScheme|Address|Ending)",
        "BackendScheme|@kubernetes|\"[^\" ]*(httproute|_svc_|outbound|exported_service|headless)|backend\\.names\\(\\)",
        """
        name.replace("-80@kubernetes", "")
        series.value("exported_service").equals(id)
        backend.names().contains(part.id())
        """),
    RESOLVING_A_HOST(
        "inventory/(Linker|Address|Candidate|Target)",
        "\\.svc|withoutPort|MachineNames\\.|new Candidate<|(host|address|instance\\(\\))\\.(split|indexOf|replace\\w*)\\(",
        """
        host.split("[.]")[0].equals(workload.name())
        MachineNames.shortName(peer).equals(target.machine())
        name.endsWith(".svc.cluster.local")
        """),
    DECIDING_A_STACK(
        "inventory/StackChoice",
        "(of|add|singleton\\w*)\\(Position\\.ALL|[?:=] Position\\.ALL|return Position\\.ALL|of\\(\"(all|main)\"\\)|Words\\.(CONSOLES|STORE_NAMES)",
        """
        return isStore ? List.of(Position.ALL) : List.of(namespace);
        Words.CONSOLES.matcher(id).find()
        """),
    EXPANDING_A_TEMPLATE(
        "loader/(MemberReader|MemberValues|parameter/.*)",
        "\\.readMember\\(|\\.withName\\((?![\\w.]*NAME_REFERENCE)|\\.mapQueries\\(|replace\\w*\\(([\\w.]*NAME_REFERENCE|\"\\$\\{name)",
        """
        new ComponentReader(source, defaults, context, dependencies).readMember()
        query.replace("${name}", member)
        """),
    RELATING_NAMES("inventory/Ending", "-follower|-green", "name.replace(\"-green\", \"\")");

    private final String place;
    private final Pattern trace;
    private final String copies;

    Task(String place, String trace, String copies) {
      this.place = place;
      this.trace = Pattern.compile(trace);
      this.copies = copies;
    }

    List<String> tracesElsewhere(Map<String, String> code) {
      List<String> all =
          code.entrySet().stream()
              .filter(one -> !one.getKey().matches(place))
              .flatMap(
                  one ->
                      trace
                          .matcher(one.getValue())
                          .results()
                          .map(found -> one.getKey() + ": " + found.group()))
              .collect(Collectors.toCollection(ArrayList::new));
      HARMLESS.forEach(all::remove);
      return all;
    }
  }

  @BeforeAll
  static void readCode() throws IOException {
    try (Stream<Path> files = Files.walk(ROOT)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        CODE.put(
            ROOT.relativize(file).toString().replace('\\', '/').replace(".java", ""),
            Files.readAllLines(file).stream()
                .map(String::strip)
                .filter(line -> !line.matches("(/?\\*|//|import ).*"))
                .collect(Collectors.joining()));
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void task_isDoneInOnePlace(Task task) {
    assertThat(CODE.values().stream().anyMatch(task.trace.asPredicate()))
        .as("its traces are up to date")
        .isTrue();
    assertThat(task.tracesElsewhere(CODE)).as("leave this to %s", task.place).isEmpty();
  }

  @ParameterizedTest
  @EnumSource
  void secondCopy_isFound(Task task) {
    assertThat(task.copies.lines())
        .allSatisfy(
            copy ->
                assertThat(task.tracesElsewhere(Map.of("draft/link/Edges", copy))).isNotEmpty());
  }

  @Test
  void initAndInventory_searchNoQueryAsText() {
    Pattern search =
        Pattern.compile(
            "((query|one|failed)\\.text\\(\\)|foundBy\\(\\)|query)\\.(contains|startsWith|endsWith|indexOf)\\(");

    assertThat(CODE.keySet())
        .filteredOn(name -> name.matches("(draft|inventory|counter)/.*"))
        .filteredOn(name -> search.matcher(CODE.get(name)).find())
        .isEmpty();
  }
}
