package dev.panopticon.samples.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.rules.export.ExportOptions;
import dev.panopticon.rules.export.RuleExport;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.yaml.snakeyaml.Yaml;

/** Writes exported files, and waits for the servers that evaluate them. */
final class Exported {
  private Exported() {}

  static void write(List<Path> clusters, ExportOptions options, Path folder) throws IOException {
    for (Map.Entry<String, String> file :
        RuleExport.of(clusters, Map.of(), options).files().entrySet()) {
      Files.writeString(folder.resolve(file.getKey()), file.getValue());
    }
  }

  /** Repeats an assertion until it holds, and fails with its last failure if it never does. */
  static void eventually(Duration patience, ThrowingCallable assertion) {
    Throwable[] last = new Throwable[1];
    if (!Await.until(patience, () -> (last[0] = catchThrowable(assertion)) == null)) {
      throw new AssertionError("not within " + patience + ": " + last[0].getMessage(), last[0]);
    }
  }

  static String get(ServerProcess server, String path) throws IOException {
    try (InputStream in = server.uri().resolve(path).toURL().openStream()) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /** Returns each sample of an answer as the values of some labels, and then its number. */
  static List<String> ask(SampleSource server, String promql, String... labels) {
    Query query = Query.of(promql);
    Answer answer = server.fetch(List.of(query)).answer(query);
    if (answer instanceof Answer.Failed failed) {
      assertThat(failed.trouble()).as(failed.cause()).isEqualTo(Answer.Trouble.NO_DATA);
      return List.of();
    }
    return ((Answer.Samples) answer)
        .samples().stream()
            .map(sample ->
                String.join(" ", Stream.of(labels).map(sample.labels()::value).toList())
                    + " "
                    + SampleText.number(sample.value()))
            .toList();
  }

  /** Returns the query of a panel of the dashboard, for all checks of one cluster. */
  static String panelQuery(Path folder, String title, String cluster) throws IOException {
    Map<String, List<Map<String, Object>>> dashboard =
        new Yaml().load(Files.readString(folder.resolve("dashboard.json")));
    Map<String, Object> panel =
        dashboard.get("panels").stream()
            .filter(one -> one.get("title").toString().startsWith(title))
            .findFirst()
            .orElseThrow();
    Map<?, ?> target = (Map<?, ?>) ((List<?>) panel.get("targets")).get(0);
    return target
        .get("expr")
        .toString()
        .replace("$cluster", cluster)
        .replace("$component", ".+")
        .replace("$check", ".+")
        .replace("$max_age", "120")
        .replace("$__interval", "1s");
  }
}
