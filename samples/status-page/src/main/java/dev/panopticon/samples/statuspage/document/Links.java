package dev.panopticon.samples.statuspage.document;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.panopticon.core.check.About;
import dev.panopticon.core.sample.Query;
import dev.panopticon.samples.statuspage.json.JsonObject;
import dev.panopticon.samples.statuspage.summary.Titles;
import java.net.URI;
import java.net.URLEncoder;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The links of rules as JSON, and links to Prometheus. {@code {from}} and {@code {to}} in a link
 * stand for milliseconds since 1970.
 */
final class Links {
  private static final Duration RECENT = Duration.ofHours(1);

  private static final DateTimeFormatter GRAPH_TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss", Locale.ROOT).withZone(ZoneOffset.UTC);

  private Links() {}

  /** Returns the links that are safe to follow, for the last hour. */
  static List<JsonObject> of(About about, Instant now) {
    return of(about.links(), now.minus(RECENT), now);
  }

  /** Returns the links that are safe to follow, for a period. */
  static List<JsonObject> of(Map<String, String> links, Instant from, Instant to) {
    List<JsonObject> safe = new ArrayList<>();
    links.forEach((title, template) -> {
      String filled =
          template
              .replace("{from}", Long.toString(from.toEpochMilli()))
              .replace("{to}", Long.toString(to.toEpochMilli()));
      if (!Titles.link(filled).isEmpty()) {
        safe.add(
            JsonObject.of("title", title)
                .with("url", Titles.link(filled))
                .with("kind", kind(title))
                .with("template", filled.equals(template) ? "" : template));
      }
    });
    return safe;
  }

  /**
   * Returns the graph of a query in Prometheus, without credentials.
   *
   * @param end the end of the graph; empty for the time at which the link is opened
   */
  static String graph(URI server, Query query, Duration length, Optional<Instant> end) {
    String until =
        end.map(at -> URLEncoder.encode(GRAPH_TIME.format(at), UTF_8).replace("+", "%20"))
            .map(at -> "&g0.end_input=" + at + "&g0.moment_input=" + at)
            .orElse("");
    return "%s/graph?g0.expr=%s&g0.tab=0&g0.range_input=%sm%s"
        .formatted(
            server(server),
            URLEncoder.encode(query.text(), UTF_8),
            length.plusSeconds(59).toMinutes(),
            until);
  }

  /** Returns how far a graph must go back to show the last hour, and the start of a fault. */
  static Duration reach(Optional<Instant> fault, Instant now) {
    Duration age = Duration.between(fault.orElse(now), now);
    return Collections.max(List.of(RECENT, age.plus(age.dividedBy(4))));
  }

  private static String kind(String title) {
    return Stream.of("dashboard", "logs")
        .filter(title.toLowerCase(Locale.ROOT)::startsWith)
        .findFirst()
        .orElse("");
  }

  /** Returns the address of a server without credentials, and without a slash at its end. */
  static String server(URI server) {
    return "%s://%s%s%s"
        .formatted(
            server.getScheme(),
            server.getHost(),
            server.getPort() < 0 ? "" : ":" + server.getPort(),
            Objects.requireNonNullElse(server.getRawPath(), "").replaceFirst("/$", ""));
  }
}
