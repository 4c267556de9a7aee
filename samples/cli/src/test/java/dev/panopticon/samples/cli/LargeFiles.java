package dev.panopticon.samples.cli;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Writes input that is just within a limit. Of many equal things, the one with the number 7 fails.
 */
record LargeFiles(Path folder) {
  private static final String CLUSTER = "panopticon: 1\ncluster: site\nvoters: 1\n";
  private static final String TESTS = "panopticon-tests: 1\nrules: cluster.yaml\n";

  /** Writes 2,000 workloads with one pod each. */
  void workloads() throws IOException {
    write("cluster.yaml", LargeSite.TEMPLATES);
    new LargeSite(2_000, 1, 1).save(folder.resolve("site.prom"));
  }

  /** Each member has ten checks. Each of the upper half calls 50 of the lower half. */
  void family() throws IOException {
    write(
        "cluster.yaml",
        CLUSTER
            + """
            components:
              services:
                each: { query: listed, label: service }
                calls: { query: calls, from: client, to: server }
                checks:
            """
            + lines(10, i -> "      c%d: %s".formatted(i, check("m" + i + "{job=\"${name}\"}"))));
    write(
        "site.prom",
        lines(2_000, i -> "listed{service=\"app%d\"} 1".formatted(i))
            + lines(20_000, i -> sample("m" + i / 2_000, i % 2_000))
            + lines(
                50_000,
                i ->
                    "calls{client=\"app%d\",server=\"app%d\"} 1"
                        .formatted(1_000 + i / 50, i % 1_000)));
  }

  /**
   * Includes a file with two checks 10,000 times. No two checks have the same query, and the
   * queries are so long that the rules have nearly as many characters as they may.
   */
  void includes() throws IOException {
    String matchers = "{job=\"${job}\",path!=\"/" + "x".repeat(580) + "\"}";
    write(
        "part.yaml",
        "panopticon: 1\ncomponent: part\nparameters: { job: none }\nchecks:\n"
            + lines(2, i -> "  c%d: %s".formatted(i, check("m" + i + matchers))));
    write(
        "cluster.yaml",
        CLUSTER
            + "include:\n"
            + lines(
                10_000,
                i -> "- { file: part.yaml, as: app%d, with: { job: app%1$d } }".formatted(i)));
    write("site.prom", lines(20_000, i -> sample("m" + i / 10_000, i % 10_000)));
  }

  /**
   * Writes 259 lists of 989 values, and a check for each. A comment fills the file to nearly 1 MiB.
   */
  void values() throws IOException {
    String list = "[" + "ab,".repeat(988) + "app7]";
    write(
        "cluster.yaml",
        CLUSTER
            + lines(26, i -> "#".repeat(9_999))
            + "parameters:\n"
            + lines(259, i -> "  p%d: %s".formatted(i, list))
            + "components:\n  app7:\n    checks:\n"
            + lines(259, i -> "      c%d: %s".formatted(i, check("m{job=~\"${p" + i + "}\"}"))));
    write("site.prom", sample("m", 7) + "\n");
  }

  void savedSamples() throws IOException {
    oneCheck("m", "any");
    write(
        "site.prom",
        lines(240_000, i -> "m{job=\"app\",instance=\"host%d\"} %d".formatted(i, value(i))));
  }

  /** Writes nearly 64 MiB, in lines that are nearly as long as they may be. */
  void longLines() throws IOException {
    oneCheck("m", "1");
    String path = "x".repeat(4_190_000);
    write(
        "site.prom",
        lines(16, i -> "other{job=\"app%d\",path=\"%s\"} 1".formatted(i, path))
            + sample("m", 7)
            + "\n");
  }

  /** Each of the 40,000 groups counts as five entries. */
  void targetFile(String address) throws IOException {
    oneCheck("m", "any");
    String group = "{\"targets\":[\"%s\"],\"labels\":{\"instance\":\"host%d\"}}";
    write(
        "targets.json",
        IntStream.range(0, 40_000)
            .mapToObj(i -> group.formatted(address, i))
            .collect(Collectors.joining(",\n", "[", "]")));
    client("file_sd_configs: [{ files: [targets.json] }]");
  }

  void scrape(String query, String address) throws IOException {
    oneCheck(query, "1");
    client("static_configs: [{ targets: ['" + address + "'] }]");
  }

  /** Three tests have 2,000,000, 2,000,000 and 1,000,000 values, in series of 100,000. */
  void testsWithSeries() throws IOException {
    oneCheck("min_over_time(m[100d])", "any");
    write(
        "tests.yaml",
        TESTS + "tests:\n" + lines(3, i -> testWithSeries("test" + i, i < 2 ? 20 : 10)));
  }

  /** The subquery has 20 results in each of its steps. */
  void testWithSubquery() throws IOException {
    oneCheck("min_over_time(m[99999m:1m])", "any");
    write("tests.yaml", TESTS + "tests:\n" + testWithSeries("subquery", 20));
  }

  /** The test is rated 4,999 times, and each time has 80 samples. */
  void testWithSteps() throws IOException {
    oneCheck("m", "any");
    write(
        "tests.yaml",
        TESTS
            + "tests:\n  steps:\n    series:\n"
            + lines(80, i -> "      'm{instance=\"host%d\"}': 1x4997 %d".formatted(i, value(i)))
            + "    steps:\n"
            + "      - { at: 4997m, expect: { app7: healthy } }\n"
            + "      - { at: 4998m, expect: { app7: critical } }\n");
  }

  /** Writes nearly 64 MiB. A test keeps all samples of its files, whether or not they are read. */
  void testWithSampleFile() throws IOException {
    String path = "/abcd".repeat(59);
    oneCheck("m", "1");
    write(
        "site.prom",
        lines(200_000, i -> "other{instance=\"host%d\",path=\"%s\"} 1".formatted(i, path))
            + sample("m", 7)
            + "\n");
    write(
        "tests.yaml",
        TESTS + "given: site.prom\ntests: { file: { expect: { app7: critical } } }\n");
  }

  /** Writes nearly 8 MiB: 1,000 documents with so many alerts each. */
  void alerts(int each) throws IOException {
    String alert =
        """
          - alert: Queue%1$dIsLong
            expr: queue_length{job="app%1$d"} > 100
            for: 5m
            labels: { severity: critical }
            annotations:
              summary: The queue of {{ $labels.instance }} is long
              description: %2$s\
        """;
    String description = "x".repeat(8_300 / each - 220);
    write(
        "alerts.yaml",
        IntStream.range(0, 1_000)
            .mapToObj(group ->
                "groups:\n- name: group%d\n  rules:\n".formatted(group)
                    + lines(each, i -> alert.formatted(group * each + i, description)))
            .collect(Collectors.joining("---\n")));
  }

  /** Beside one alert, aliases stand for nearly 5,000,000 values. */
  void alertsWithAliases() throws IOException {
    write(
        "alerts.yaml",
        "list: &list\n"
            + lines(4_900, i -> "- a")
            + "copies:\n"
            + lines(1_000, i -> "- *list")
            + "groups: [{ name: app, rules: [{ alert: Long, expr: queue_length > 100 }] }]\n");
  }

  private static String testWithSeries(String name, int series) {
    return "  %s:\n    expect: { app7: critical }\n    series:\n".formatted(name)
        + lines(
            series, i -> "      'm{instance=\"host%d\"}': 1x9 %d 1x99988".formatted(i, value(i)));
  }

  /**
   * Writes a cluster with the component {@code app7}, whose query must give 1 for each instance.
   */
  void oneCheck(String query, String voters) throws IOException {
    write(
        "cluster.yaml",
        CLUSTER
            + """
            components:
              app7:
                voters: %s
                checks:
                  c0: { query: '%s', healthy: value == 1, combine: worst }
            """
                .formatted(voters, query));
  }

  private void client(String targets) throws IOException {
    write(
        "client.yaml",
        "deadline: 10m\nscrape_configs:\n- { job_name: app, scrape_timeout: 5m, %s }\n"
            .formatted(targets));
  }

  private static String check(String query) {
    return "{ query: '" + query + "', healthy: value == 1 }";
  }

  private static String sample(String metric, int job) {
    return "%s{job=\"app%d\",instance=\"host%2$d\"} %d".formatted(metric, job, value(job));
  }

  private static int value(int number) {
    return number == 7 ? 0 : 1;
  }

  static String lines(int count, IntFunction<String> line) {
    return IntStream.range(0, count).mapToObj(line).collect(Collectors.joining("\n", "", "\n"));
  }

  private void write(String name, String text) throws IOException {
    Files.writeString(folder.resolve(name), text);
  }
}
