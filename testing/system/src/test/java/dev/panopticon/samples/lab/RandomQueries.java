package dev.panopticon.samples.lab;

import java.util.Random;

/**
 * Generates PromQL on the metrics {@code m}, {@code n} and {@code h_bucket}. JOB and ZONE stand for
 * the label values in which the queries of one merge differ.
 */
final class RandomQueries {
  private final Random random;

  RandomQueries(long seed) {
    random = new Random(seed);
  }

  String next() {
    return vector(1 + random.nextInt(3));
  }

  private String vector(int depth) {
    if (depth == 0) {
      return pick("%s", "%s", "rate(%s[2m])", "timestamp(%s)", "max_over_time(%s[2m] offset 1m)")
          .formatted(selector(pick("m", "n")));
    }
    String inner = vector(depth - 1);
    return switch (random.nextInt(10)) {
      case 0, 1, 2 ->
          pick("sum %s (%s)", "max %s (%s)", "count %s (%s)", "quantile %s (0.5, %s)")
              .formatted(grouping(), inner);
      case 3, 4, 5, 6 -> "(%s) %s (%s)".formatted(inner, operator(), vector(depth - 1));
      case 7 ->
          "label_replace(%s, \"%s\", \"x$1\", \"%s\", \"(.*)\")".formatted(inner, label(), label());
      case 8 ->
          pick(
                  "-(%s)",
                  "0 * (%s)",
                  "(%s) > 40",
                  "clamp_max(%s, scalar(count(n)))",
                  "sum_over_time((%s)[2m:1m])",
                  "absent(%s)",
                  "(%s) or vector(0)",
                  "count_values(\"code\", sgn(%s))",
                  "label_join(%s, \"code\", \"-\", \"job\", \"instance\")")
              .formatted(inner);
      default ->
          // No two series of m have the same value, so topk has no choice.
          random.nextBoolean()
              ? "%s %s (2, %s)".formatted(pick("topk", "bottomk"), grouping(), selector("m"))
              : "histogram_quantile(0.6, sum by (le%s) (%s))"
                  .formatted(pick("", ", job", ", instance"), selector("h_bucket"));
    };
  }

  private String selector(String metric) {
    return metric
        + pick(
            "{job=\"JOB\"}",
            "{job=\"JOB\"}",
            "{job=\"JOB\"}",
            "{job=\"JOB\",code=\"500\"}",
            "{job=\"JOB\",zone=\"ZONE\"}",
            "{zone=\"ZONE\",job=\"JOB\",code!=\"500\"}",
            "{job=\"JOB\",peer=\"JOB\"}",
            "{peer=\"JOB\"}",
            "{job=\"cart\"}");
  }

  private String grouping() {
    return pick("", "by (%s)", "by (%s)", "without (%s)").formatted(labels());
  }

  private String operator() {
    String operator = pick("+", "*", ">=", "<= bool", "and", "or", "or", "unless");
    String matching = pick("", "", "on (%s)", "on (%s)", "ignoring (%s)").formatted(labels());
    boolean mayJoin = !matching.isEmpty() && !operator.matches("and|or|unless");
    String join = mayJoin ? pick("", "group_left ()", "group_right ()", "group_left (zone)") : "";
    return String.join(" ", operator, matching, join);
  }

  private String labels() {
    return pick(
        "",
        "job",
        "instance",
        "job, instance",
        "code",
        "instance, code, zone",
        "zone, peer",
        "instance, code, zone, peer");
  }

  private String label() {
    return pick("job", "zone", "code", "other");
  }

  private String pick(String... choices) {
    return choices[random.nextInt(choices.length)];
  }
}
