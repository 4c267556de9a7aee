package dev.panopticon.testing;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Sends the queries of the Grafana dashboard to a Prometheus, with their variables filled in. */
public final class Dashboard {
  private static final Path FILE =
      Path.of("../../panopticon-rules/src/main/resources/dev/panopticon/rules/export")
          .resolve("dashboard.json");
  private static final Pattern PANEL = Pattern.compile("\"expr\": \"(.+)\",");
  private static final Pattern VARIABLE = Pattern.compile("\"label_values\\((.+), (\\w+)\\)\",");

  private Dashboard() {}

  /** Asserts that each variable has a value, and that each panel shows a critical cause. */
  public static void assertShows(URI server, String cluster, String cause) throws IOException {
    String json = Files.readString(FILE);
    List<String> values = new ArrayList<>();
    for (MatchResult variable : VARIABLE.matcher(json).results().toList()) {
      String path = "/api/v1/label/" + variable.group(2) + "/values?match%5B%5D=";
      values.add(get(server, path, variable.group(1), cluster));
    }
    assertThat(values).hasSize(3).allMatch(answer -> answer.contains("\"data\":[\""));
    assertThat(values.get(0)).contains('"' + cluster + '"');

    List<String> panels = new ArrayList<>();
    for (MatchResult panel : PANEL.matcher(json).results().toList()) {
      panels.add(get(server, "/api/v1/query?query=", panel.group(1), cluster));
    }
    String critical = "\"\\},\"value\":\\[[\\d.]+,\"3\"]";
    assertThat(panels).hasSize(6);
    assertThat(panels.get(0)).containsPattern(cluster + critical);
    assertThat(panels.subList(1, 5))
        .allSatisfy(answer -> assertThat(answer).containsPattern(cause + critical));
    assertThat(panels.get(5)).containsPattern("\"vote\":\"3\"\\},\"value\":\\[[\\d.]+,\"[1-9]");
  }

  private static String get(URI server, String path, String query, String cluster)
      throws IOException {
    String promql =
        query
            .replace("\\\"", "\"")
            .replace("$cluster", cluster)
            .replace("$component", ".+")
            .replace("$check", ".+")
            .replace("$max_age", "120")
            .replace("$__interval", "15s");
    URI address = server.resolve(path + URLEncoder.encode(promql, UTF_8));
    try (InputStream in = address.toURL().openStream()) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }
}
