package dev.panopticon.samples.statuspage.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.samples.statuspage.metrics.Metrics;
import io.javalin.Javalin;
import io.javalin.http.HandlerType;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The docs name what is served, and nothing else. */
class RoutesTest {
  private static final Pattern REQUEST =
      Pattern.compile("(?m)^\\| `((?:GET|POST|DELETE) /[^?`]*)[^`]*` \\|");

  @Test
  void docs_nameEveryRoute() throws Exception {
    List<String> documented =
        REQUEST
            .matcher(Files.readString(Path.of("../../docs/reference/status-page-api.md")))
            .results()
            .map(found -> found.group(1))
            .toList();
    assertThat(documented)
        .as("give each route a row in docs/reference/status-page-api.md")
        .containsExactlyInAnyOrderElementsOf(served());
  }

  /** Everything but the files of the page. */
  private static List<String> served() {
    Javalin javalin =
        WebServer.create(
            WebServerConfig.ofThisMachine(0),
            new ApiRoutes(List::of, false),
            new Metrics(false, false));
    return javalin.unsafe.internalRouter.allHttpHandlers().stream()
        .map(parsed -> parsed.endpoint)
        .filter(endpoint -> endpoint.method.isHttpMethod())
        .filter(endpoint -> !endpoint.method.equals(HandlerType.HEAD))
        .filter(endpoint -> !endpoint.path.equals("/") && !endpoint.path.equals("/<path>"))
        .map(endpoint -> endpoint.method.name() + " " + endpoint.path)
        .toList();
  }
}
