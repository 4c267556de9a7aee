package dev.panopticon.samples.statuspage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Browser;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.samples.statuspage.RunningPage;
import dev.panopticon.testing.Programs;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Every screen and action behind the nginx of the docs, under a path prefix. nginx connects from
 * 127.0.0.2, so that the page can tell it from the test.
 */
@ExtendWith(Chromium.Shared.class)
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ProxyIT {
  private static final Path DOCS = Path.of("../../docs/operate/status-page-setup.md");

  @TempDir Path temp;

  @Test
  void page_behindNginx_worksAsTheUserOfTheProxy(Chromium chromium) throws Exception {
    Path nginx = Programs.requireFile(Path.of("/usr/sbin/nginx"), "nginx");
    Browser.NewContextOptions login =
        new Browser.NewContextOptions()
            .setHttpCredentials("ann", "secret")
            .setExtraHTTPHeaders(Map.of("X-Forwarded-User", "bob"));
    try (RunningPage page = serve();
        ServerProcess proxy = proxy(nginx, page.origin());
        Visit visit = chromium.visit(proxy.uri().resolve("/status"), login)) {
      visit.open("/").awaitRating("critical");
      acknowledge(visit);
      maintain(visit);
      visit.open("/").link("Open incident").first().click();
      assertThat(visit.at("#events")).containsText("ann acknowledged Consul");
      assertThat(visit.at("main")).containsText(visit.page().url());
      assertLinksHaveThePrefix(visit);
      for (String name : List.of("Map", "What if", "Incidents", "Maintenance", "Overview")) {
        visit.at("#bar nav a:text-is('" + name + "')").click();
        assertThat(visit.at("#bar [aria-current]")).hasText(name);
      }
      visit.page().goBack();
      assertThat(visit.at("#bar [aria-current]")).hasText("Maintenance");
      visit.open("/what-if").at("[data-goes]").first().click();
      visit.page().waitForURL("**/status/what-if?*");
      visit.open("/").press("/");
      assertThat(visit.at("dialog[open]")).isVisible();
      assertLinksHaveThePrefix(visit);
      for (String path :
          List.of(
              "/",
              "/map",
              "/what-if",
              "/incidents",
              "/maintenance",
              "/wall",
              "/clusters",
              "/components/consul",
              "/components/consul/raft-leader")) {
        assertThat(visit.open(path).at("main")).hasAttribute("data-path", path);
        assertThat(visit.at("main")).not().containsText("Page not ");
        assertLinksHaveThePrefix(visit);
      }
      visit.assertQuiet();

      HttpRequest direct =
          HttpRequest.newBuilder(page.origin().resolve("/status/api/v1/session"))
              .header("X-Forwarded-User", "ann")
              .build();
      assertThat(
              HttpClient.newHttpClient().send(direct, HttpResponse.BodyHandlers.ofString()).body())
          .contains("127.0.0.1 is not a --proxy address");
    }
  }

  private static void acknowledge(Visit visit) {
    visit.at(".say button[data-action=acknowledge]").first().click();
    assertThat(visit.at(".say .care")).containsText("Acknowledged by ann");
    visit.open("/incidents").at("#acknowledged li button").click();
    assertThat(visit.at("#acknowledged li")).hasCount(0);
  }

  private static void maintain(Visit visit) {
    visit.open("/maintenance?maintain=glusterfs").at("#maintain button").click();
    assertThat(visit.at("#windows li")).containsText("ann");
    visit.at("#windows li button").click();
    assertThat(visit.at("h1")).hasText("No maintenance is planned");
  }

  private static void assertLinksHaveThePrefix(Visit visit) {
    assertThat(visit.at("[href^='/status/']").first()).isAttached();
    assertThat(visit.at("[href^='/']:not([href^='/status/'])")).hasCount(0);
  }

  private static String block(String start) throws IOException {
    String docs = Files.readString(DOCS);
    return docs.substring(docs.indexOf(start), docs.indexOf("\n```", docs.indexOf(start)));
  }

  private RunningPage serve() throws IOException {
    List<Object> arguments =
        new ArrayList<>(List.of(LabPage.RULES, "--samples", LabPage.samples("leader-lost")));
    arguments.addAll(List.of("--interval", "1s"));
    arguments.addAll(
        List.of(block("--proxy 127.0.0.1").replace("127.0.0.1", "127.0.0.2").split(" ", -1)));
    return LabPage.serve(temp, arguments.toArray());
  }

  private ServerProcess proxy(Path nginx, URI page) throws IOException {
    int port = ServerProcess.freePort();
    Path users = Files.writeString(temp.resolve("users"), "ann:{PLAIN}secret\n");
    String location =
        block("location /status/")
            .replace("/etc/nginx/users", users.toString())
            .replace(":8080", ":" + page.getPort());
    Files.writeString(
        temp.resolve("nginx.conf"),
        """
        daemon off; master_process off; pid nginx.pid; events {}
        http {
          access_log off; client_body_temp_path t; proxy_temp_path t;
          fastcgi_temp_path t; uwsgi_temp_path t; scgi_temp_path t;
          server {
            listen 127.0.0.1:%s; proxy_bind 127.0.0.2;
            location = /ready { return 200; }
            %s
          }
        }
        """
            .formatted(port, location));
    return ServerProcess.start(
        List.of(nginx.toString(), "-e", "stderr", "-p", temp.toString(), "-c", "nginx.conf"),
        port,
        "/ready",
        temp.resolve("nginx.log"));
  }
}
