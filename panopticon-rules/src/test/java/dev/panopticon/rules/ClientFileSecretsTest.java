package dev.panopticon.rules;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.panopticon.rules.problem.Problem;
import dev.panopticon.rules.trial.RuleTests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No problem quotes a client file, whatever is wrong with it and however it gets to be read. */
class ClientFileSecretsTest {
  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "servers: [http://a]\nbasic_auth:\n\tpassword: SECRET\n",
        "servers: [http://a]\nbasic_auth:\n  password: *SECRET\n",
        "servers: [http://a]\nbasic_auth:\n  password: @SECRET\n",
        "servers: [http://a]\nsigv4:\n  secret_key:\u00a0SECRET\n",
        "servers: [http://a]\nbasic_auth: { username: a, password: SECRET }\n",
        "{\"servers\": [\"http://a\"], \"params\": {\"a\": \"SECRET\"}",
        "panopticon: 1\nservers: [http://a:SECRET@b]\n",
        "scrape_configs:\n- targets: [a:1, panopticon:9090]\ncluster: a\nparams: { a: @SECRET }\n",
        "  password: 'SECRET\n"
      })
  void clientFile_isNeverQuoted(String text) throws IOException {
    Path client = Files.writeString(folder.resolve("client.yaml"), text);
    assertThat(RuleFiles.check(folder)).isEmpty();
    assertThat(refused(() -> RuleTests.load(List.of(folder))))
        .singleElement()
        .satisfies(problem -> assertThat(problem.message()).startsWith("no tests found"));

    Path renamed = Files.writeString(folder.resolve("production.yaml"), text);
    Files.writeString(
        folder.resolve("cluster.yaml"), "panopticon: 1\ncluster: c\ninclude: [production.yaml]\n");
    List<Problem> problems = new ArrayList<>(RuleFiles.check(folder));
    for (Path file : List.of(client, renamed)) {
      problems.addAll(RuleFiles.check(file));
      problems.addAll(refused(() -> RuleFiles.load(file)));
      problems.addAll(refused(() -> RuleFiles.maintenance(file)));
      problems.addAll(refused(() -> RuleTests.load(List.of(file))));
    }

    assertThat(problems)
        .allSatisfy(problem ->
            assertThat(problem + problem.place().source().line(problem.place().line()))
                .doesNotContain("SECRET"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "panopticon: 1\ncomponent: client\ntitle: @x\n",
        "panopticon: 1\ncluster: c\ncomponents:\nservers:\n  title: @x\n",
        "cluster: c\ncomponents:\n  servers:\n    title: @x\n"
      })
  void brokenRuleFile_thatResemblesAClientFile_isQuoted(String text) throws IOException {
    Files.writeString(folder.resolve("client.yaml"), text);

    assertThat(RuleFiles.check(folder).toString()).contains("title: @x");
  }

  private static List<Problem> refused(Runnable load) {
    return catchThrowableOfType(RuleFilesException.class, load::run).problems();
  }
}
