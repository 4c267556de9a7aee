package dev.panopticon.samples.lab;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.VisibleText;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.prometheus.scrape.ScrapeJob;
import dev.panopticon.prometheus.scrape.ScrapeSource;
import dev.panopticon.prometheus.scrape.TargetGroup;
import dev.panopticon.testing.Programs;
import dev.panopticon.testing.Sampled;
import dev.panopticon.testing.TestSize;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.BiConsumer;
import java.util.function.LongFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares directly scraped samples with those of a real Prometheus. */
@Sampled
class ScrapeIT {
  private static final int TEXTS = Integer.getInteger("scrape.texts", TestSize.of(400));
  private static final List<String> COMMENTS =
      List.of(
          "# EOF",
          "# EOF\n",
          "# EOF\n\n",
          "# EOFx",
          "# TYPE n gauge\nn 2\n# EOF\n",
          "# HELP n a\nn 2\n# EOF\n",
          "# TYPE n gauge\nn 2\n",
          "# HELP n a\nn 2\n",
          "# HELP \nn 2\n",
          "# a note\nn 2\n");
  private static final long SEED = Long.getLong("seed", 20261128);
  private static final int PATTERNS = Integer.getInteger("scrape.patterns", TestSize.of(1000));
  private static final Path REGULAR_EXPRESSIONS =
      Path.of("../../panopticon-core/src/test/resources")
          .resolve("dev/panopticon/core/sample/regular-expressions.txt");
  private static final List<String> PARTS =
      List.of(
          "a",
          "b",
          "a",
          "b",
          "1",
          ".",
          "(",
          ")",
          "(",
          ")",
          "|",
          "*",
          "+",
          "?",
          "{2}",
          "{0,2}",
          "{1,}",
          "[ab]",
          "[^a]",
          "[^\\w]",
          "\\d",
          "\\W",
          "\\b",
          "\\B",
          "^",
          "$",
          "(?i)",
          "(?:",
          "(?s:",
          "\\n",
          ".*",
          "(a|b)",
          "(a|)",
          "(b?)*",
          "[[:upper:]]",
          "(?m)",
          "\\A",
          "\\z",
          "-");
  private static final Duration SOME_SCRAPES = Duration.ofMinutes(2);
  private static final Duration A_MOMENT = Duration.ofMillis(100);
  private static final String CLASSIC = "text/plain; version=0.0.4";
  private static final String OPEN_METRICS =
      "application/openmetrics-text; version=1.0.0; charset=utf-8";

  /** Prometheus has them and a scrape does not, or they are never the same. */
  private static final String ITS_OWN =
      "scrape_(duration_seconds|series_added|samples_post_metric_relabeling)";

  private static final List<String> SELECTORS =
      List.of(
          "m",
          "up",
          "nothing",
          "m{a=\"\"}",
          "m{a!=\"\"}",
          "x_total{_x!=\"#\"}",
          "{__name__=~\"m|a:b\"}",
          "{__name__=~\".+\",exported_job!~\"|1\"}",
          "{__name__=\"up\",exported_job=\"\"}",
          "{exported_job=~\".+\"}",
          "{le=~\"1.0|[+]Inf\"}",
          "{a=\"é\"}",
          "{a=\"\\\\\"}",
          "{a=\"\\n\"}",
          "{a='a=\"b\"'}",
          "{_x=`\\t`}",
          "{quantile=\"+Inf\",job=\"random\"}",
          "{A=~\"日.|😀\"}");

  /** The same series twice, with and without times (seconds before now) and in both formats. */
  private static final List<String> TWICE =
      List.of(
          "m 1\nm 1\n",
          "m 1\nm 2\n",
          "m 2\nm 1\n",
          "m 1\nm 2\nm 3\n",
          "m{a=\"b\",A=\"d\"} 2\nm{A=\"d\",a=\"b\"} 1\n",
          "m 1 @60\nm 1 @60\n",
          "m 1 @60\nm 2 @60\n",
          "m 2 @60\nm 1 @60\n",
          "m 1 @60\nm 2 @50\n",
          "m 1 @50\nm 2 @60\n",
          "m 1 @60\nm 2\n",
          "m 1\nm 2 @60\n",
          "m NaN\nm 1\n",
          "m 1\nm NaN\n",
          "m 0\nm -0\n",
          "up 0\n",
          "up 5\nup 7\n");

  /** Lists of targets, with ADDRESS for that of the exporters and N for the number of the text. */
  private static final List<String> LISTS =
      List.of(
          """
          [{"targets": ["ADDRESS"], "labels": {"target": "N", "__metrics_path__": "\\/N"}}]\
          """,
          """
          [{"targets": ["ADDRESS"], "labels": {"target": "N", "a": null, "b": "null", "c": ""}}]\
          """,
          """
          [{"targets": null}, {"targets": ["ADDRESS"], "labels": {"target": "N", "a": "\\ud83d\\ude00"}}]\
          """,
          """
          [{"targets": ["ADDRESS"], "labels": {"target": "N", "__scheme__": null}}]\
          """,
          """
          - {targets: [ADDRESS], labels: {target: N, a: null, b: ~, c: , d: 'null', e: yes, f: 010}}
          - {targets: [ADDRESS], labels: }
          """,
          """
          - targets: [ADDRESS]
            labels: {target: N, a: !!str , b: 1e3, c: 0x10, d: 2020-01-01, e: "~"}
          - targets:
            labels:
          """);

  /** A text, and what arrives a moment later. */
  private record Served(byte[] text, byte[] later, String contentType, Optional<String> encoding) {}

  @TempDir Path temp;
  private final ExecutorService threads = Executors.newFixedThreadPool(8);
  private final List<Served> texts = new ArrayList<>();
  private HttpServer exporters;

  @BeforeEach
  void start() throws IOException {
    exporters = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    exporters.setExecutor(threads);
    exporters.createContext(
        "/",
        exchange -> {
          String path = exchange.getRequestURI().getPath().substring(1);
          Served served = texts.get(path.equals("metrics") ? 0 : Integer.parseInt(path));
          exchange.getResponseHeaders().set("Content-Type", served.contentType());
          served
              .encoding()
              .ifPresent(name -> exchange.getResponseHeaders().set("Content-Encoding", name));
          exchange.getResponseHeaders().set("Connection", "close");
          int length = served.text().length + served.later().length;
          exchange.sendResponseHeaders(200, length == 0 ? -1 : length);
          exchange.getResponseBody().write(served.text());
          if (served.later().length > 0) {
            exchange.getResponseBody().flush();
            boolean unused = Await.until(A_MOMENT, () -> false);
            exchange.getResponseBody().write(served.later());
          }
          exchange.close();
        });
    exporters.start();
  }

  @AfterEach
  void stop() {
    exporters.stop(0);
    threads.shutdownNow();
  }

  @Test
  void anyText_isReadAsPrometheusReadsIt() throws IOException {
    long now = System.currentTimeMillis();
    for (int i = 0; i < TEXTS; i++) {
      boolean isOpenMetrics = i % 2 == 1;
      serve(new RandomScrapes(SEED + i, isOpenMetrics, now).next(), isOpenMetrics);
    }
    compare((server, scrape) -> {
      for (String selector : SELECTORS) {
        assertThat(byTarget(samples(scrape, selector)))
            .as(selector)
            .isEqualTo(byTarget(samples(server, selector)));
      }
      assertThat(samples(scrape, "up")).extracting(Sample::value).contains(0.0, 1.0);
    });
  }

  /** Patterns that recorded samples refuse may mean anything to a server. */
  @Test
  void regularExpressions_selectWhatPrometheusSelects() throws IOException {
    List<String> rows =
        Files.readAllLines(REGULAR_EXPRESSIONS).stream()
            .filter(row -> !row.startsWith("#"))
            .toList();
    Set<String> patterns = new LinkedHashSet<>();
    Set<String> values =
        new LinkedHashSet<>(List.of("a", "b", "ab", "ba", "aab", "a\\nb", "A", "1"));
    for (String row : rows) {
      patterns.add(row.split(" → ", -1)[0]);
      values.add(row.split(" → ", -1)[1]);
    }
    Random random = new Random(SEED);
    int total = patterns.size() + PATTERNS;
    while (patterns.size() < total) {
      StringBuilder pattern = new StringBuilder();
      for (int i = random.nextInt(8); i >= 0; i--) {
        pattern.append(PARTS.get(random.nextInt(PARTS.size())));
      }
      patterns.add(pattern.toString());
    }
    StringBuilder text = new StringBuilder();
    values.forEach(value -> text.append("m{a=\"%s\"} 1\n".formatted(value.replace("\\v", "\013"))));
    serve(text.toString().getBytes(StandardCharsets.UTF_8), false);
    compare((server, scrape) -> {
      int answered = 0;
      for (String pattern : patterns) {
        Query query = Query.of("m{a=~`" + pattern + "`}");
        if (scrape.fetch(List.of(query)).answer(query) instanceof Answer.Samples found) {
          assertThat(selected(found.samples()))
              .as(pattern)
              .isEqualTo(selected(samples(server, query.text())));
          answered++;
        }
      }
      assertThat(answered).isGreaterThan(total / 4);
    });
  }

  private static Set<Labels> selected(List<Sample> answer) {
    return answer.stream().map(Sample::labels).collect(Collectors.toSet());
  }

  @Test
  void seriesThatIsGivenTwice_isReadAsPrometheusReadsIt() throws IOException {
    long now = System.currentTimeMillis();
    for (String text : TWICE) {
      serve(timed(text, ago -> "" + (now - ago * 1000)).getBytes(StandardCharsets.UTF_8), false);
      String openMetrics = timed(text, ago -> "%d".formatted(now / 1000 - ago)) + "# EOF\n";
      serve(openMetrics.getBytes(StandardCharsets.UTF_8), true);
    }
    compare((server, scrape) -> assertThat(samples(scrape, "m")).hasSize(2 * (TWICE.size() - 2)));
  }

  @Test
  void labelThatIsGivenTwice_failsOnlyASampleThatWouldBeStored() throws IOException {
    long now = System.currentTimeMillis();
    for (long seconds : List.of(-86_400, -400, -20, 3_600)) {
      String text = "m 1\nn{a=\"b\",a=\"c\"} 2 %d\n".formatted(now + seconds * 1000);
      serve(text.getBytes(StandardCharsets.UTF_8), false);
    }
    for (String labels : List.of("a='',a=''", "a='b',a=''", "a='',b='c',a='b'")) {
      String text = "m{" + labels.replace('\'', '"') + "} 1\n";
      serve(text.getBytes(StandardCharsets.UTF_8), false);
    }
    compare((server, scrape) -> assertThat(samples(scrape, "m")).hasSize(5));
  }

  @Test
  void nulInAComment_isReadAsPrometheusReadsIt() throws IOException {
    for (String end : COMMENTS) {
      for (int i = 0; i <= end.length(); i++) {
        String text = "m 1\n" + end.substring(0, i) + "\0" + end.substring(i);
        serve(text.getBytes(StandardCharsets.UTF_8), end.contains("EOF"));
      }
    }
    compare((server, scrape) ->
        assertThat(samples(scrape, "up")).extracting(Sample::value).contains(0.0, 1.0));
  }

  @Test
  void textThatIsEncoded_isReadAsPrometheusReadsIt() throws IOException {
    byte[] plain = "m 1\n".getBytes(StandardCharsets.UTF_8);
    byte[] packed = gzip("m 1\n");
    byte[] more = gzip("n 2\n");
    for (String name :
        List.of("", "identity", "none", "utf-8", "br", "deflate", "x-gzip", "a, b")) {
      serve(name, plain);
      serve(name, packed);
    }
    for (String name : List.of("gzip", "GZIP", " gzip ", "gzip, gzip")) {
      serve(name, plain);
      serve(name, packed);
      serve(name, packed, more);
      serve(name, packed, plain);
      serve(name, packed, new byte[1]);
      serve(name, packed, Arrays.copyOf(more, 5));
      serve(name, packed, Arrays.copyOf(more, more.length - 1));
      serve(name, new byte[0]);
    }
    compare((server, scrape) -> assertThat(samples(scrape, "n")).isNotEmpty());
  }

  @Test
  void listsOfTargets_areReadAsPrometheusReadsThem() throws IOException {
    ScrapeJob.Builder job = ScrapeJob.named("random");
    StringBuilder config = new StringBuilder("scrape_configs:\n  - job_name: random\n");
    config.append("    scrape_interval: 3s\n    scrape_timeout: 3s\n    file_sd_configs:\n");
    for (String list : LISTS) {
      String n = "" + texts.size();
      Path file = temp.resolve("list" + n + (list.startsWith("[") ? ".json" : ".yml"));
      Files.writeString(file, list.replace("ADDRESS", address()).replace("N", n));
      config.append("      - files: ['").append(file).append("']\n");
      job.targetFile(file);
      serve("m 1\n".getBytes(StandardCharsets.UTF_8), false);
    }
    compare(
        config.toString(),
        job.build(),
        (server, scrape) -> assertThat(samples(scrape, "m{target!=\"\"}")).hasSize(LISTS.size()));
  }

  private void serve(String encoding, byte[] text, byte... later) {
    texts.add(new Served(text, later, CLASSIC, Optional.of(encoding)));
  }

  private static byte[] gzip(String text) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
      out.write(text.getBytes(StandardCharsets.UTF_8));
    }
    return bytes.toByteArray();
  }

  private static String timed(String text, LongFunction<String> time) {
    return Pattern.compile("@(\\d+)")
        .matcher(text)
        .replaceAll(ago -> time.apply(Long.parseLong(ago.group(1))));
  }

  private void serve(byte[] text, boolean isOpenMetrics) {
    String contentType = isOpenMetrics ? OPEN_METRICS : CLASSIC;
    texts.add(new Served(text, new byte[0], contentType, Optional.empty()));
  }

  /** Compares what both have of all targets, and whatever else is to be compared. */
  private void compare(BiConsumer<SampleSource, SampleSource> others) throws IOException {
    compare(config(), job(), others);
  }

  private void compare(String config, ScrapeJob job, BiConsumer<SampleSource, SampleSource> others)
      throws IOException {
    try (ServerProcess prometheus =
        ServerProcess.startPrometheus(Programs.require("prometheus"), config, temp)) {
      SampleSource server = PrometheusSource.at(prometheus.uri());
      SampleSource scrape = ScrapeSource.of(job);
      boolean all =
          Await.until(
              SOME_SCRAPES, () -> samples(server, "up{target!=\"\"}").size() >= texts.size());
      assertThat(all).isTrue();

      Map<String, Map<Labels, Double>> expected = byTarget(samples(server, "{target!=\"\"}"));
      Map<String, Map<Labels, Double>> found = byTarget(samples(scrape, "{target!=\"\"}"));

      assertThat(different(expected, found)).isEmpty();
      others.accept(server, scrape);
    }
  }

  private List<String> different(
      Map<String, Map<Labels, Double>> expected, Map<String, Map<Labels, Double>> found) {
    List<String> different = new ArrayList<>();
    expected.forEach((target, samples) -> {
      if (!samples.equals(found.get(target))) {
        byte[] text = texts.get(Integer.parseInt(target)).text();
        different.add(
            "%s: %s%nPrometheus: %s%nscrape:     %s%n"
                .formatted(
                    target,
                    VisibleText.of(new String(text, StandardCharsets.ISO_8859_1)),
                    samples,
                    found.get(target)));
      }
    });
    return different;
  }

  private String config() {
    StringBuilder config = new StringBuilder();
    config.append("global: { scrape_interval: 3s, scrape_timeout: 3s }\nscrape_configs:\n");
    config.append("  - job_name: random\n    static_configs:\n");
    for (int i = 0; i < texts.size(); i++) {
      config.append(
          "      - targets: ['%s']\n        labels: { target: '%d', __metrics_path__: /%d }\n"
              .formatted(address(), i, i));
    }
    return config.toString();
  }

  private ScrapeJob job() {
    ScrapeJob.Builder job = ScrapeJob.named("random");
    for (int i = 0; i < texts.size(); i++) {
      job.targets(
          new TargetGroup(
              List.of(address()), Map.of("target", "" + i, "__metrics_path__", "/" + i)));
    }
    return job.build();
  }

  private String address() {
    return "127.0.0.1:" + exporters.getAddress().getPort();
  }

  private static List<Sample> samples(SampleSource source, String query) {
    Answer answer = source.fetch(List.of(Query.of(query))).answer(Query.of(query));
    if (answer instanceof Answer.Failed failed && failed.trouble() == Answer.Trouble.NO_DATA) {
      return List.of();
    }
    assertThat(answer).isInstanceOf(Answer.Samples.class);
    return ((Answer.Samples) answer).samples();
  }

  private static Map<String, Map<Labels, Double>> byTarget(List<Sample> samples) {
    Map<String, Map<Labels, Double>> targets = new TreeMap<>();
    for (Sample sample : samples) {
      if (!sample.labels().metric().matches(ITS_OWN)) {
        Double twice =
            targets
                .computeIfAbsent(sample.labels().value("target"), target -> new HashMap<>())
                .put(sample.labels(), sample.value());
        assertThat(twice).isNull();
      }
    }
    return targets;
  }
}
