package dev.panopticon.samples.statuspage.pager;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.prometheus.internal.alerting.AlertmanagerApi;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.samples.statuspage.SimulatedPage;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What happens to the acknowledgement of a service that is rated only by its targets. In a script,
 * a number lets that many minutes pass, and {@code up=aB} lists the targets: each letter is one,
 * and it answers if the letter is a capital. With a question mark, all queries fail.
 */
class AcknowledgedServiceTest {
  private static final String RULES =
      """
      panopticon: 1
      cluster: shop
      components:
        web:
          extends: classpath:http-service.yaml
          with: { http_job: web, http_instances: %d, http_needed: %d }
          voters: { at-least: http_instances }
          checks:
            requests: { enabled: false }
            latency: { enabled: false }
            traffic: { enabled: false }
            hanging: { enabled: false }
      """;

  private Instant now = Instant.parse("2026-01-01T12:00:00Z");
  private final InstantSource clock = () -> now;
  private final AlertmanagerModel alertmanager =
      new AlertmanagerModel(Routing.DOCUMENTED, Duration.ofSeconds(30), clock);
  private final SimulatedPage page =
      new SimulatedPage(this::answer, clock.withZone(ZoneOffset.UTC));
  private final List<Notification> pages = new ArrayList<>();
  private boolean isReachable = true;
  private String targets = "";

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # name                        | needed | script                                                    | pages
          the only one is relabelled    | 1      | up=A 1 up=a 5 acknowledge 1 up=ab 1 up=b 9                | 1
          all are replaced              | 1      | up=AB 1 up=ab 5 acknowledge 1 up=bc 2 up=cd 9             | 1
          the new one works, then fails | 1      | up=A 1 up=a 5 acknowledge 1 up=B 9 up=b 5                 | 2
          the same, as one of three     | 1      | up=ABC 1 up=abc 5 acknowledge 1 up=abD 3 up=abd 5         | 2
          the same, but two are needed  | 2      | up=ABC 1 up=abc 5 acknowledge 1 up=abD 3 up=abd 5         | 2
          the same, as one of five      | 2      | up=ABCDE 1 up=abcde 5 acknowledge 1 up=abcdF 9 up=abcdf 5 | 2
          the last of three fails       | 2      | up=ABC 1 up=abC 5 acknowledge 1 up=abc 5                  | 2
          it fails just after the page  | 2      | up=ABC 1 up=abC 2 acknowledge up=abc 5                    | 2
          the last of five fails        | 2      | up=ABCDE 1 up=abcdE 5 acknowledge 1 up=abcde 5            | 2
          only a warning was seen       | 1      | up=ABC 1 up=abC 5 acknowledge 1 up=abc 5                  | 1
          """)
  void anotherInstance_pagesUnlessAllWereDown(
      String name, int needed, String script, int expected) {
    play(needed, script);

    assertThat(pages).hasSize(expected);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          after a short gap              | up=? 4 up=a 1                               | true
          in a long gap                  | up=? 7                                      | false
          soon after it                  | up=? 7 up=a 9                               | false
          later                          | up=? 7 up=a 11                              | true
          short gaps follow              | up=? 7 up=a 2 up=? 4 up=a 1 up=? 4 up=a 1   | false
          after two of them              | up=? 7 up=a 11 up=? 7 up=a 11               | true
          nothing could be reported yet  | up=? 7 disconnect up=a 11 connect 9         | false
          it could have been by now      | up=? 7 disconnect up=a 11 connect 11        | true
          it was repaired in the gap     | up=? 7 up=A 11                              | false
          """)
  void silence_returnsAfterAGap(String name, String script, boolean isSilenced) throws IOException {
    play(1, "up=A 1 up=a 5 acknowledge 1 " + script);

    assertThat(pages).hasSize(1);
    assertThat(answer("GET", "silences", new byte[0]).text().contains("\"active\""))
        .isEqualTo(isSilenced);
  }

  private void play(int needed, String script) {
    Cluster rules = RuleFiles.parse("shop.yaml", RULES.formatted(needed, needed), Map.of());
    for (String word : script.split(" ", -1)) {
      if (word.startsWith("up=")) {
        targets = word.substring("up=".length());
      } else if (word.equals("acknowledge")) {
        assertThat(page.acknowledge("web", now.plus(Duration.ofHours(4)))).contains("web");
      } else if (word.endsWith("connect")) {
        isReachable = word.equals("connect");
      } else {
        for (int round = 0; round < 4 * Integer.parseInt(word); round++) {
          poll(rules);
        }
      }
    }
  }

  private void poll(Cluster rules) {
    now = now.plusSeconds(15);
    page.poll(
        rules,
        new Snapshot(
            now,
            rules.queries().stream().collect(Collectors.toMap(query -> query, this::samples))));
    alertmanager.flush().stream()
        .filter(
            one -> one.firing().stream().map(Notification::name).anyMatch("web critical"::equals))
        .forEach(pages::add);
  }

  private Answer samples(Query query) {
    if (targets.equals("?")) {
      return Answer.failed("timed out");
    }
    return Answer.of(
        targets
            .chars()
            .filter(letter -> query.text().startsWith("up{"))
            .mapToObj(letter ->
                Sample.of(
                    Labels.of(
                        "up",
                        "job",
                        "web",
                        "instance",
                        "n" + (Character.toLowerCase(letter) - 'a')),
                    Character.isUpperCase(letter) ? 1 : 0))
            .toList());
  }

  private AlertmanagerApi.Reply answer(String method, String path, byte[] body) throws IOException {
    if (!isReachable) {
      throw new IOException("connection refused");
    }
    AlertmanagerModel.Response response = alertmanager.answer(method, path, body);
    return new AlertmanagerApi.Reply(response.status(), response.body());
  }
}
