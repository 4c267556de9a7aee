package dev.panopticon.samples.lab;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.internal.engine.CompiledQuery;
import dev.panopticon.core.internal.engine.Element;
import dev.panopticon.core.internal.engine.LabelSet;
import dev.panopticon.core.internal.engine.Result;
import dev.panopticon.core.internal.engine.SeriesStore;
import dev.panopticon.core.internal.text.Numbers;
import dev.panopticon.testing.Generation;
import dev.panopticon.testing.RemoteWrite;
import dev.panopticon.testing.TestSize;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.DoubleUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

/** The evaluator of the core and Prometheus 3 give the same answers to random queries. */
class EvaluatorIT {
  private static final long SEED = Long.getLong("seed", 1);
  private static final int QUERIES = Integer.getInteger("queries", TestSize.of(20_000));

  /** A fixed time, so that a seed always gives the same steps of subqueries. */
  private static final Instant END = Instant.parse("2024-02-29T23:50:00Z");

  private static final int SCRAPES = 100;
  private static final long INTERVAL_MILLIS = 15_000;

  private final Random random = new Random(SEED);
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final SeriesStore store = new SeriesStore();
  private final RemoteWrite request = new RemoteWrite(END);

  @Test
  void randomQueries_haveTheSameAnswers(@TempDir Path folder) throws Exception {
    drawSeries();
    RandomPromql queries = new RandomPromql(random, END);
    List<String> differences = new ArrayList<>();
    int withSeries = 0;
    try (ServerProcess server =
        ServerProcess.startPrometheus(
            Generation.CURRENT.prometheus(),
            "",
            folder,
            ServerProcess.freePort(),
            "--web.enable-remote-write-receiver")) {
      request.sendTo(server.uri());
      for (int i = 0; i < QUERIES; i++) {
        String query = queries.next();
        Instant at = END.minusMillis(random.nextInt(240) * 5_000L);
        Optional<Map<LabelSet, Double>> expected = ask(server.uri(), query, at);
        Result actual = CompiledQuery.of(query).evaluate(store, at.toEpochMilli());
        withSeries += expected.orElse(Map.of()).isEmpty() ? 0 : 1;
        if (!agree(expected, actual)) {
          differences.add(
              "%s at %s%n  Prometheus: %s%n  %s%n".formatted(query, at, expected, actual));
        }
      }
    }
    differences.forEach(System.out::print);
    assertThat(differences).as("with -Dseed=%d", SEED).isEmpty();
    assertThat(withSeries).as("answers that have series").isGreaterThan(QUERIES / 2);
  }

  private void drawSeries() {
    for (String a : List.of("x", "y1", "y22")) {
      for (String b : List.of("", "1", "2")) {
        Map<String, String> labels = b.isEmpty() ? Map.of("a", a) : Map.of("a", a, "b", b);
        draw(
            "level",
            labels,
            before -> random.nextInt(40) == 0 ? special() : random.nextInt(-5, 12));
        draw("hits_total", labels, before -> grown(before, 9));
      }
      int most = 2;
      for (String bound : List.of("-1", "0.5", "2", "2.0", "10", "+Inf")) {
        int step = most++;
        draw("wait_bucket", Map.of("a", a, "le", bound), before -> grown(before, step));
      }
    }
  }

  private double special() {
    return List.of(Double.NaN, Double.POSITIVE_INFINITY, Double.NEGATIVE_INFINITY)
        .get(random.nextInt(3));
  }

  private double grown(double before, int most) {
    return (random.nextInt(30) == 0 ? 0 : before) + random.nextInt(most);
  }

  /** Draws a series with gaps and staleness markers. Some samples lie on the edges of ranges. */
  private void draw(String name, Map<String, String> labels, DoubleUnaryOperator next) {
    Map<String, String> named = new HashMap<>(labels);
    named.put("__name__", name);
    LabelSet series = LabelSet.of(named);
    SortedMap<Long, Double> samples = new TreeMap<>();
    long shift = random.nextBoolean() ? 0 : 1000L * random.nextInt(15);
    // The lowest bucket is always there, because RandomPromql avoids fractions below it.
    boolean hasGaps = !"-1".equals(labels.get("le"));
    double value = 0;
    for (int age = SCRAPES - (hasGaps ? random.nextInt(30) : 0); age >= 0; age--) {
      long time = END.toEpochMilli() - age * INTERVAL_MILLIS - shift;
      if (hasGaps && random.nextInt(40) == 0) {
        samples.put(time, RemoteWrite.STALE);
        store.markStale(series, time);
      } else {
        value = next.applyAsDouble(value);
        samples.put(time, value);
        store.add(series, time, value);
      }
      age -= hasGaps && random.nextInt(25) == 0 ? random.nextInt(28) : 0;
    }
    request.add(name, labels, samples);
  }

  /** Returns the answer of Prometheus, or empty if the query fails there. */
  private Optional<Map<LabelSet, Double>> ask(URI server, String query, Instant at)
      throws IOException, InterruptedException {
    URI uri =
        server.resolve(
            "/api/v1/query?time=%s&query=%s".formatted(at, URLEncoder.encode(query, UTF_8)));
    Map<String, Map<String, List<Map<String, Object>>>> reply =
        new Yaml()
            .load(client.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString()).body());
    if (reply.containsKey("error")) {
      return Optional.empty();
    }
    Map<LabelSet, Double> values = new HashMap<>();
    for (Map<String, Object> series : reply.get("data").get("result")) {
      Map<String, String> labels = new HashMap<>();
      ((Map<?, ?>) series.get("metric")).forEach((name, one) -> labels.put("" + name, "" + one));
      String value = (String) ((List<?>) series.get("value")).get(1);
      values.put(LabelSet.of(labels), Numbers.parse(value));
    }
    return Optional.of(values);
  }

  private static boolean agree(Optional<Map<LabelSet, Double>> expected, Result actual) {
    if (!(actual instanceof Result.Vector vector) || expected.isEmpty()) {
      return expected.isEmpty() && actual instanceof Result.Refusal;
    }
    Map<LabelSet, Double> open = new HashMap<>(expected.get());
    for (Element element : vector.elements()) {
      Double value = open.remove(element.labels());
      if (value == null || !isClose(value, element.value())) {
        return false;
      }
    }
    return open.isEmpty();
  }

  private static boolean isClose(double one, double other) {
    return Double.isFinite(one)
        ? Math.abs(one - other) <= 1e-9 * Math.max(1, Math.abs(one))
        : Double.compare(one, other) == 0;
  }
}
