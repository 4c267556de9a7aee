package dev.panopticon.samples.statuspage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import at.favre.lib.crypto.bcrypt.BCrypt;
import dev.panopticon.testing.Polling;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The guards behind a proxy, and the probes. All requests come from 127.0.0.1. */
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ProxyTest {
  private static final String HOST = "Host: example.org";
  private static final String POD = "Host: 192.0.2.7:8080";
  private static final String ANN = "X-User: ann";

  @TempDir Path folder;

  private RunningPage start(Object... options) throws Exception {
    List<Object> all =
        new ArrayList<>(List.of(RunningPage.RULES, "--samples", "../lab/leader-lost"));
    all.addAll(List.of(options));
    RunningPage page = RunningPage.command(folder, all.toArray());
    Polling.await().until(() -> page.get("/-/ready").code() == 200);
    return page;
  }

  private RunningPage behind(String proxy, String scraper) throws Exception {
    return start(
        "--proxy=" + proxy,
        "--metrics-from=" + scraper,
        "--user-header=X-User",
        "--external-url=https://example.org/ops/status/");
  }

  private static String send(RunningPage page, String request, String... headers) throws Exception {
    return page.raw(request + " HTTP/1.1", String.join("\r\n", headers));
  }

  private static int code(RunningPage page, String request, String... headers) throws Exception {
    return Integer.parseInt(send(page, request, headers).split(" ", 3)[1]);
  }

  @Test
  void proxy_namesTheUser_withOrWithoutThePrefix() throws Exception {
    try (RunningPage page = behind("127.0.0.0/8", "192.0.2.1")) {
      assertThat(send(page, "GET /ops/status/api/v1/session", HOST, "X-User: Jürgen"))
          .contains("\"user\":\"Jürgen\"");
      assertThat(send(page, "GET /api/v1/session", HOST, ANN)).contains("\"user\":\"ann\"");
      for (String path : List.of("/ops/status", "/ops/status/", "/ops/status/map?a=b", "/map")) {
        assertThat(send(page, "GET " + path, HOST, ANN)).contains("src=\"/ops/status/js/main.js\"");
      }
      assertThat(code(page, "GET /ops/status/api/v1/status?cluster=no", HOST, ANN)).isEqualTo(404);
      assertThat(code(page, "GET /ops/statusjs/main.js", HOST, ANN)).isEqualTo(404);

      assertThat(code(page, "GET /", HOST)).isEqualTo(403);
      assertThat(code(page, "GET /metrics", HOST)).isEqualTo(403);
      assertThat(code(page, "GET /", HOST, "X-User:")).isEqualTo(403);
      assertThat(code(page, "GET /", HOST, "X-User: bob", ANN)).isEqualTo(403);
      assertThat(code(page, "GET /", "Host: other.example.org", ANN)).isEqualTo(421);
      assertThat(
              send(page, "DELETE /api/v1/maintenance/1", HOST, ANN, "Origin: https://example.org"))
          .contains("X-Panopticon-Token is missing");
    }
  }

  @Test
  void userOfTheProxy_winsOverANameInTheRequest() throws Exception {
    try (RunningPage page = start("--proxy=127.0.0.1", "--user-header=X-User")) {
      page.signIn("X-User", "ann@example.org");
      page.awaitRating("critical");

      assertThat(
              page.post("/api/v1/acknowledgements", "{\"cause\":\"consul\",\"by\":\"bob\"}").text())
          .contains("\"by\":\"ann@example.org\"");
    }
  }

  @Test
  void requestThatBypassesTheProxy_cannotClaimAUser() throws Exception {
    try (RunningPage page = behind("192.0.2.1", "127.0.0.1")) {
      String forwarded = "X-Forwarded-For: 192.0.2.1\r\nForwarded: for=192.0.2.1";
      for (String request :
          List.of(
              "GET /",
              "GET /health",
              "GET /api/v1/session",
              "GET /ops/status/api/v1/session",
              "GET /-/ready/../../api/v1/session",
              "POST /-/ready",
              "POST /metrics",
              "POST /api/v1/acknowledgements")) {
        assertThat(send(page, request, HOST, ANN, forwarded))
            .as(request)
            .startsWith("HTTP/1.1 403")
            .contains("127.0.0.1 is not a --proxy address");
      }
      assertThat(send(page, "GET /metrics", POD)).contains("panopticon_status_age_seconds");
      assertThat(code(page, "GET /metrics", "Host: other.example.org")).isEqualTo(403);
      assertThat(code(page, "GET /-/healthy", POD)).isEqualTo(200);
    }
  }

  @Test
  void withoutAProxy_onlyProbesNeedNoPasswordAndNoKnownName() throws Exception {
    String hash = new String(BCrypt.withDefaults().hash(4, "secret".toCharArray()), UTF_8);
    try (RunningPage page =
        start("--users", Files.writeString(folder.resolve("users"), "bob:" + hash))) {
      for (String probe : List.of("/-/healthy", "/-/ready")) {
        assertThat(send(page, "GET " + probe, POD)).startsWith("HTTP/1.1 200").endsWith("\r\n\r\n");
      }
      assertThat(code(page, "GET /metrics", POD)).isEqualTo(421);
      assertThat(page.get("/health").code()).isEqualTo(401);
      assertThat(page.get("/api/v1/session", "X-Forwarded-User", "ann").code()).isEqualTo(401);
      page.signIn("bob:secret");
      assertThat(page.get("/api/v1/session", "X-Forwarded-User", "ann").text())
          .contains("\"user\":\"bob\"");
    }
  }
}
