package dev.panopticon.samples.statuspage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.samples.statuspage.RunningPage.Reply;
import dev.panopticon.testing.Polling;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

class OperatorApiTest {
  private static final String CARES = "/api/v1/acknowledgements";
  private static final String WINDOWS = "/api/v1/maintenance";

  @TempDir static Path data;
  private static RunningPage page;

  @BeforeAll
  static void start() throws Exception {
    page = RunningPage.start(data, "leader-lost");
    page.awaitRating("critical");
  }

  @AfterAll
  static void end() {
    page.close();
  }

  private static JsonNode announced(String what) throws Exception {
    return page.get("/api/v1/incidents").json().path(what);
  }

  private static JsonNode ofRootCause() throws Exception {
    return page.get("/api/v1/status").json().path("rootCauses").get(0).path("acknowledgement");
  }

  @Test
  void acknowledgement_isShownAndTakenBack() throws Exception {
    Reply made =
        page.post(
            CARES,
            "{\"component\":\"consul\",\"by\":\" ann \",\"comment\":\"looking\",\"hours\":4}");
    assertThat(made.code()).as(made.text()).isEqualTo(201);
    JsonNode care = made.json();
    assertThat(care.path("by").asString()).isEqualTo("ann");
    assertThat(
            Duration.between(
                Instant.parse(care.path("at").asString()),
                Instant.parse(care.path("until").asString())))
        .hasHours(4);
    assertThat(ofRootCause()).isEqualTo(care);
    assertThat(announced("acknowledgements").get(0)).isEqualTo(care);

    Reply second = page.post(CARES, "{\"component\":\"consul\",\"by\":\"bob\",\"hours\":null}");
    assertThat(Instant.parse(second.json().path("until").asString()))
        .isEqualTo(Instant.parse(second.json().path("at").asString()).plus(Duration.ofHours(4)));
    assertThat(announced("acknowledgements").size()).isEqualTo(1);

    String path = CARES + "/" + second.json().path("id").asInt();
    assertThat(page.delete(path).code()).isEqualTo(204);
    assertThat(ofRootCause().isNull()).isTrue();
    assertThat(page.delete(path).error()).isEqualTo("404 unknown id: it may have ended already");
  }

  @Test
  void acknowledgement_endsWhenTheFaultDoes_andWhenItsTimeIsOver() throws Exception {
    page.post(CARES, "{\"component\":\"consul\",\"by\":\"ann\"}");
    page.show("healthy", "healthy");
    Polling.await().until(() -> announced("acknowledgements").isEmpty());
    page.show("leader-lost", "critical");

    assertThat(page.post(CARES, "{\"component\":\"consul\",\"by\":\"ann\",\"hours\":0.001}").code())
        .isEqualTo(201);
    Polling.await().until(() -> announced("acknowledgements").isEmpty());
    assertThat(ofRootCause().isNull()).isTrue();
  }

  @Test
  void acknowledgement_ofAFaultThatBeganAfterWhatWasSeen_isRefused() throws Exception {
    page.show("healthy", "healthy");
    String before = page.get("/api/v1/status").json().path("at").asString();
    page.show("leader-lost", "critical");
    String after = page.get("/api/v1/status").json().path("at").asString();
    String body = "{\"component\":\"consul\",\"by\":\"ann\",\"seen\":\"%s\"}";

    assertThat(page.post(CARES, body.formatted(before)).error())
        .startsWith("409 the fault has become worse in the meantime");
    JsonNode given = page.post(CARES, body.formatted(after)).json();
    assertThat(page.delete(CARES + "/" + given.path("id")).code()).isEqualTo(204);
  }

  @Test
  void maintenance_isShownOfItsComponent() throws Exception {
    Instant now = Instant.now();
    Reply made =
        page.post(
            WINDOWS,
            "{\"component\":\"consul\",\"from\":\"%s\",\"to\":\"%s\",\"by\":\"ann\",\"comment\":\"\"}"
                .formatted(now.minusSeconds(60), now.plusSeconds(600)));
    assertThat(made.code()).as(made.text()).isEqualTo(201);
    assertThat(made.json().path("active").asBoolean()).isTrue();
    assertThat(page.get("/api/v1/components/consul").json().path("maintenance"))
        .isEqualTo(made.json());
    String path = WINDOWS + "/" + made.json().path("id").asInt();
    assertThat(page.delete(path).code()).isEqualTo(204);
    assertThat(announced("maintenance").isEmpty()).isTrue();
    assertThat(page.delete(path).code()).isEqualTo(404);
  }

  @Test
  void maintenance_ofANodeToCome_isNotActive() throws Exception {
    Reply made =
        page.post(
            WINDOWS,
            "{\"node\":\"node3\",\"from\":\"2026-11-28T00:00:00+01:00\",\"to\":\"%s\",\"by\":\"x\"}"
                .replace("2026-11-28T00:00:00+01:00", Instant.now().plusSeconds(60).toString())
                .formatted(Instant.now().plusSeconds(600)));
    assertThat(made.json().path("node").asString()).isEqualTo("node3");
    assertThat(made.json().path("component").isNull()).isTrue();
    assertThat(made.json().path("active").asBoolean()).isFalse();
    page.delete(WINDOWS + "/" + made.json().path("id").asInt());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          acknowledgements | {"component":"consul"} | 400 the body is wrong: by is required, and must not be blank
          acknowledgements | {"component":"consul","by":" "} | 400 the body is wrong: by is required, and must not be blank
          acknowledgements | {"by":"ann"} | 400 the body is wrong: either cause or component is required, not both
          acknowledgements | {"cause":"host","by":"ann"} | 409 'host' is not a cause now: it may have ended
          acknowledgements | {"component":"consl","by":"ann"} | 404 there is no component 'consl'; did you mean 'consul'?
          acknowledgements | {"component":"host","by":"ann"} | 409 host is healthy or not rated yet, so it cannot be acknowledged; try again while it fails
          acknowledgements | {"component":"consul","by":"ann","hours":0} | 400 the body is wrong: hours must be above 0 and at most 8784, was '0'
          acknowledgements | {"component":"consul","by":"ann","hours":9999} | 400 the body is wrong: hours must be above 0 and at most 8784, was '9999'
          acknowledgements | {"component":"consul","by":"ann","hours":"x"} | 400 the body is wrong: hours must be above 0 and at most 8784, was 'x'
          acknowledgements | {"component":"consul","who":"ann"} | 400 the body is wrong: unknown name 'who': must be one of [by, cause, comment, component, hours, seen]
          acknowledgements | {"component":["consul"],"by":"ann"} | 400 the body is wrong: component must be a string or a number
          acknowledgements | {"by":"ann","by":"bob"} | 400 the body is wrong: not JSON, or a duplicate name
          acknowledgements | [] | 400 the body is wrong: must be a JSON object
          acknowledgements | {} {} | 400 the body is wrong: must end after the object
          maintenance | {"by":"ann","to":"2999-01-01T00:00:00Z"} | 400 the body is wrong: either component or node is required, not both
          maintenance | {"component":"consul","node":"node1","by":"ann"} | 400 the body is wrong: either component or node is required, not both
          maintenance | {"node":"node9","by":"ann"} | 404 there is no node 'node9'; did you mean 'node1'?
          maintenance | {"node":"node1","by":"ann"} | 400 the body is wrong: to is required, and must not be blank
          maintenance | {"node":"node1","by":"ann","to":"tomorrow"} | 400 the body is wrong: to must be a time such as 2026-11-24T07:00:00Z, was 'tomorrow'
          maintenance | {"node":"node1","by":"ann","to":"2020-01-01T00:00:00Z"} | 400 the body is wrong: to must be later than from, and in the future
          maintenance | {"node":"node1","by":"ann","to":"2999-01-01T00:00:00Z"} | 400 the body is wrong: maintenance must end within a year
          """)
  void mistake_isToldAndChangesNothing(String what, String json, String error) throws Exception {
    assertThat(page.post("/api/v1/" + what, json).error()).isEqualTo(error);
    assertThat(announced("maintenance").isEmpty()).isTrue();
  }

  @Test
  void text_thatIsTooLong_isRefused() throws Exception {
    assertThat(
            page.post(CARES, "{\"component\":\"consul\",\"by\":\"%s\"}".formatted("a".repeat(1001)))
                .error())
        .isEqualTo("400 the body is wrong: by must have at most 1000 characters, had 1001");
    assertThat(page.post(CARES, " ".repeat(16 * 1024 + 1)).error())
        .isEqualTo("413 the body can have at most 16384 bytes");
  }

  @Test
  void number_thatIsNone_isNotFound() throws Exception {
    assertThat(page.delete(CARES + "/x").error()).isEqualTo("404 unknown id 'x': must be a number");
  }
}
