package dev.panopticon.rules.alert;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.RuleFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Random alerts and their checks, on random samples. */
class AlertImportPropertyTest {
  private static final Instant NOW = Instant.ofEpochSecond(1_000);
  private static final List<String> METRICS = List.of("a", "b", "c");
  private static final double[] NUMBERS = {-2, -1, 0, 0, 1, 1, 2, 3, 5, Double.NaN};

  /** {@code V} is a vector, {@code N} a number, {@code C} a comparison and {@code F} an alert. */
  private static final Map<Character, List<String>> GRAMMAR =
      Map.of(
          'A', List.of("F", "F", "F or F", "(F or F) and F", "absent(S)", "absent(S > N)"),
          'F',
              List.of(
                  "V C N",
                  "V C N",
                  "V C N",
                  "N C V",
                  "V C V",
                  "S C on (instance, disk) S",
                  "V C N and F",
                  "V C V and F",
                  "V C N unless F",
                  "S and F",
                  "S unless on (instance) S",
                  "(F) C N",
                  "G (F)",
                  "G (S C N) C N",
                  "count by (disk) (S C N)",
                  "absent(S) and on () F",
                  "S"),
          'V',
              List.of(
                  "S",
                  "S",
                  "S + S",
                  "S / S",
                  "S / (S > N)",
                  "N * S / S",
                  "N - S",
                  "-S",
                  "abs(S)",
                  "rate(S[5m])",
                  "time() - S",
                  "(S C N)",
                  "(S or S)",
                  "(S and S)",
                  "S - scalar(S)",
                  "S * on (instance) group_left () max by (instance) (S)"),
          'G',
              List.of(
                  "sum",
                  "sum by (instance)",
                  "max by (instance, disk)",
                  "count by (instance)",
                  "min without (disk)"),
          'S', List.of("a", "b", "c", "a{disk=\"x\"}"),
          'C', List.of("==", "!=", "<", "<=", ">", ">="),
          'N', List.of("-1", "0", "1", "2", "2 * 1.5", "2 ^ 2"));

  private static String grown(char symbol, int depth, Random random) {
    List<String> choices = GRAMMAR.getOrDefault(symbol, List.of());
    boolean isDeep = depth > 3 && "AFV".indexOf(symbol) >= 0;
    String form = choices.get(isDeep ? 0 : random.nextInt(choices.size()));
    StringBuilder text = new StringBuilder();
    for (char c : form.toCharArray()) {
      text.append(GRAMMAR.containsKey(c) ? grown(c, depth + 1, random) : Character.toString(c));
    }
    return text.toString();
  }

  private static List<Sample> samples(Random random, int numbers) {
    List<Sample> samples = new ArrayList<>(List.of(Sample.of(Labels.of("other"), 1)));
    for (String metric : METRICS) {
      if (random.nextInt(5) > 0) {
        for (String instance : List.of("h1", "h2", "h3")) {
          for (String disk : List.of("x", "y")) {
            if (random.nextInt(6) > 0) {
              double value = NUMBERS[random.nextInt(numbers)];
              samples.add(Sample.of(Labels.of(metric, "instance", instance, "disk", disk), value));
            }
          }
        }
      }
    }
    return samples;
  }

  @Property(tries = 300)
  void check_isBadWhileItsAlertFires(@ForAll long seed) throws IOException {
    Random random = new Random(seed);
    String alert = grown('A', 0, random);
    String severity = random.nextBoolean() ? "critical" : "warning";
    String named =
        List.of("", "{{ $labels.disk }}", "{{ $labels.instance }}").get(random.nextInt(3));
    String rules =
        """
        groups:
          - name: group
            rules:
              - alert: Alert
                expr: |
                  %s
                labels: { severity: %s }
                annotations: { summary: "It is bad %s" }
        """
            .formatted(alert, severity, named);
    Path file = Files.createTempFile("alerts", ".yaml");
    try {
      AlertImport imported = AlertImport.of(List.of(Files.writeString(file, rules)), false);
      assertThat(imported.report()).as(alert).endsWith("1 alert: 1 taken, 0 left out");
      String cluster = imported.clusterFile("alerts");
      Cluster loaded = RuleFiles.load(Files.writeString(file, cluster));
      boolean isAbsence = alert.contains("absent("); // a count of samples needs numbers
      for (int i = 0; i < 20; i++) {
        int numbers = NUMBERS.length - (isAbsence || random.nextBoolean() ? 1 : 0);
        compare(alert, severity, loaded, cluster, samples(random, numbers));
      }
    } finally {
      Files.delete(file);
    }
  }

  private static void compare(
      String alert, String severity, Cluster cluster, String rules, List<Sample> samples) {
    List<Sample> firing;
    Map<Query, Answer> answers = new LinkedHashMap<>();
    try {
      firing = PromqlEvaluator.answer(alert, samples);
      for (Query query : cluster.queries()) {
        answers.put(
            query, new Answer.Samples(PromqlEvaluator.answer(query.text(), samples), List.of()));
      }
    } catch (IllegalStateException ambiguous) {
      return; // a server refuses it, too
    }
    Rating rating = cluster.evaluate(new Snapshot(NOW, answers)).rating();
    Rating bad = severity.equals("critical") ? Rating.CRITICAL : Rating.WARNING;
    Rating expected = firing.isEmpty() ? Rating.HEALTHY : bad;
    assertThat(rating)
        .as("%s\n%s\n%s\nfires: %s", alert, rules, samples, firing)
        .isIn(expected, lacksData(cluster, answers) ? Rating.UNKNOWN : expected);
  }

  /** Returns whether there is no sample, or one without a number or the labels of an instance. */
  private static boolean lacksData(Cluster cluster, Map<Query, Answer> answers) {
    for (Check check : cluster.components().get(0).checks()) {
      List<Sample> all =
          check.queries().stream()
              .flatMap(query -> ((Answer.Samples) answers.get(query)).samples().stream())
              .toList();
      List<String> by =
          check.voters().by().stream().map(label -> label.replace("host", "instance")).toList();
      if (all.isEmpty()
          || all.stream()
              .anyMatch(one ->
                  Double.isNaN(one.value()) || !one.labels().asMap().keySet().containsAll(by))) {
        return true;
      }
    }
    return false;
  }
}
