package dev.panopticon.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.rules.json.TrackerStateJson;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.trial.RuleTests;
import dev.panopticon.rules.trial.TestResult;
import dev.panopticon.testing.Released;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Whatever a release accepted in files is accepted, and means the same. */
class ReleasedFormatTest {
  private static final Path FOLDER = Path.of("src", "test", "resources", "released");

  /** The keys, words and types that a schema accepts at each place of a file. */
  private static final class Accepted {
    private final SortedSet<String> items = new TreeSet<>();
    private final Deque<String> within = new ArrayDeque<>();
    private final JsonNode schema;

    Accepted(String schema) {
      this.schema = JsonMapper.shared().readTree(schema);
      for (String kind : List.of("cluster", "component", "tests")) {
        add(kind, this.schema.path("definitions").path(kind));
      }
    }

    private void add(String place, JsonNode node) {
      if (!node.isObject()) {
        return;
      }
      String reference = node.path("$ref").asString("");
      if (!reference.isEmpty() && !within.contains(reference)) {
        within.push(reference);
        add(place, schema.at(reference.substring(1)));
        within.pop();
      }
      node.path("enum").forEach(word -> items.add(place + ": " + word.asString()));
      types(node.path("type")).forEach(type -> items.add(place + " of type " + type));
      node.path("anyOf").forEach(one -> add(place, one));
      node.path("oneOf").forEach(one -> add(place, one));
      add(place, node.path("else")); // a component without "extends"
      add(place + "/*", node.path("items"));
      add(place + "/*", node.path("additionalProperties"));
      node.path("patternProperties").forEach(one -> add(place + "/*", one));
      node.path("properties").forEachEntry((key, value) -> addKey(place, node, key, value));
    }

    private void addKey(String place, JsonNode map, String key, JsonNode value) {
      items.add(place + "/" + key);
      if (map.path("required").valueStream().noneMatch(name -> name.asString().equals(key))) {
        items.add(place + "/" + key + " may be left out");
      }
      add(place + "/" + key, value);
    }

    private static Stream<String> types(JsonNode type) {
      return (type.isArray() ? type.valueStream() : Stream.of(type))
          .map(one -> one.asString(""))
          .filter(one -> !one.isEmpty());
    }
  }

  /** The record is the schema as it was released; recording replaces it. */
  @Test
  void schema_acceptsWhatTheReleasedOneAccepts() throws IOException {
    SortedSet<String> released =
        new Accepted(Files.readString(FOLDER.resolve("panopticon.schema.json"))).items;
    assertThat(released).contains("cluster/components/*/checks/*/combine: quorum");

    released.removeAll(new Accepted(RuleFiles.schema()).items);

    assertThat(released).as("released, but no longer accepted in rule files").isEmpty();
    if (Released.isRecording()) {
      Files.writeString(FOLDER.resolve("panopticon.schema.json"), RuleFiles.schema());
    }
  }

  @Test
  void codes_areKept() throws IOException {
    Released.assertNothingMissing(
        "codes.txt", Stream.of(Code.values()).map(code -> code.id() + " " + code).toList());
  }

  @ParameterizedTest
  @ValueSource(strings = {"every-key", "every-key-of-tests"})
  void files_thatUseEveryKey_areRatedAsBefore(String folder) {
    assertThat(RuleTests.load(FOLDER.resolve(folder)).run())
        .isNotEmpty()
        .allMatch(TestResult.Passed.class::isInstance);
  }

  /** Further keys may be printed today. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "-bbbda62c",
        "-of-status-bbbda62c",
        "-b684e5e6",
        "-of-status-b684e5e6",
        "-83a17421",
        "-38c291a7",
        "-4c2e07f1",
        "-b01dea88",
        "-5b362167",
        "-of-lost-samples-5b362167"
      })
  void trackerState_thatWasStored_isReadWhole(String suffix) throws IOException {
    String stored = Files.readString(FOLDER.resolve("tracker-state" + suffix + ".json"));
    String printed = TrackerStateJson.print(TrackerStateJson.read(stored));

    assertHolds(JsonMapper.shared().readTree(printed), JsonMapper.shared().readTree(stored));
  }

  private static void assertHolds(JsonNode printed, JsonNode stored) {
    assertThat(printed.getNodeType()).as("%s", stored).isEqualTo(stored.getNodeType());
    if (stored.isValueNode()) {
      assertThat(printed).isEqualTo(stored);
    }
    for (int i = 0; stored.isArray() && i < stored.size(); i++) {
      assertHolds(printed.path(i), stored.get(i));
    }
    stored.properties().forEach(key -> assertHolds(printed.path(key.getKey()), key.getValue()));
  }
}
