package dev.panopticon.samples.benchmarks;

import dev.panopticon.samples.lab.ServerProcess;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The series of the recorded campus at a calm moment, continued for a quarter of an hour before and
 * after the present: counters keep their rates, and gauges their values.
 */
final class CampusCopies {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final long SPAN_SECONDS = 900;
  private static final long STEP_SECONDS = 15;
  private static final long CALM = CampusWatch.CALM.getEpochSecond();

  /** A gauge that is this close to the time of the recording is taken for a time. */
  private static final long NEAR_SECONDS = Duration.ofDays(400).toSeconds();

  private final StringBuilder lines = new StringBuilder();

  /** Reads the recording, with a Prometheus in a new folder. */
  CampusCopies(Path folder) throws IOException, InterruptedException {
    String query = "/api/v1/query?query=%7Bjob!%3D%22%22%7D%5B3m%5D&time=" + CALM;
    try (ServerProcess campus = PollCost.serveCampus(Files.createDirectory(folder));
        InputStream answer = campus.uri().resolve(query).toURL().openStream()) {
      long now = Instant.now().getEpochSecond();
      JSON.readTree(answer).at("/data/result").forEach(series -> add(series, now));
    }
  }

  private void add(JsonNode series, long now) {
    String name = series.at("/metric/__name__").asString();
    JsonNode first = series.at("/values/0");
    JsonNode last = series.path("values").path(series.path("values").size() - 1);
    double value = number(last);
    if (last.path(0).asDouble() < (double) (CALM - 70) || !Double.isFinite(value)) {
      return;
    }
    double rate = 0;
    if (name.matches(".*_(total|count|sum|bucket)")) {
      double seconds = Math.max(1, last.path(0).asDouble() - first.path(0).asDouble());
      rate = Math.max(0, value - number(first)) / seconds;
      value += rate * SPAN_SECONDS;
    } else if (Math.abs(value - (double) CALM) < NEAR_SECONDS) {
      // Clocks and schedules move on, while the time at which something started stays.
      rate = name.startsWith("kube_cronjob_") || Math.abs(value - (double) CALM) < 20 ? 1 : 0;
      value += (double) (now - CALM);
    }
    ObjectNode line = JSON.createObjectNode().set("metric", series.path("metric"));
    ArrayNode values = line.putArray("values");
    ArrayNode times = line.putArray("timestamps");
    for (long second = -SPAN_SECONDS; second <= SPAN_SECONDS; second += STEP_SECONDS) {
      values.add((double) Math.round((value + rate * (double) second) * 1_000) / 1_000);
      times.add((now + second) * 1_000);
    }
    lines.append(line).append('\n');
  }

  private static double number(JsonNode sample) {
    return Double.parseDouble(sample.path(1).asString().replace("Inf", "Infinity"));
  }

  /** Writes the clusters {@code site-FROM} up to but not including {@code site-TO}. */
  void sendTo(URI victoriaMetrics, int from, int to) throws IOException, InterruptedException {
    for (int i = from; i < to; i++) {
      InitCost.post(
          victoriaMetrics.resolve("/api/v1/import?extra_label=cluster=site-" + i),
          lines.toString());
    }
    InitCost.post(victoriaMetrics.resolve("/internal/force_flush"), "");
    Thread.sleep(Duration.ofSeconds(12).toMillis()); // until searches find the new series
  }
}
