package dev.panopticon.samples.lab;

import java.time.Instant;
import java.util.Random;

/** Draws PromQL on the metrics {@code level}, {@code hits_total} and {@code wait_bucket}. */
final class RandomPromql {
  private static final String OF_VALUES =
      "abs ceil floor sgn sqrt exp ln log2 log10 round sin cos tan asin acos atan sinh cosh tanh"
          + " asinh acosh atanh deg rad timestamp absent sort sort_desc";
  private static final String OF_DATES =
      "minute hour day_of_week day_of_month day_of_year days_in_month month year";
  private static final String OF_RANGES =
      "rate increase delta irate idelta deriv resets changes sum_over_time avg_over_time"
          + " min_over_time max_over_time count_over_time stddev_over_time stdvar_over_time"
          + " present_over_time last_over_time absent_over_time";

  /**
   * Functions whose results are exact for whole numbers. Only these are compared, rounded or
   * counted, because the last digit of other results may differ between two correct engines.
   */
  private static final String EXACT_OF_VALUES = "abs ceil floor sgn round timestamp absent";

  private static final String EXACT_OF_RANGES =
      "idelta resets changes sum_over_time min_over_time max_over_time count_over_time"
          + " last_over_time present_over_time absent_over_time";

  private final Random random;
  private final long endSeconds;

  RandomPromql(Random random, Instant end) {
    this.random = random;
    this.endSeconds = end.getEpochSecond();
  }

  String next() {
    String query = random.nextInt(3) == 0 ? exact(3) : inexact(random.nextInt(3));
    // Prometheus drops an offset beside @ in timestamp(), after it has selected samples with it.
    return query.replaceAll("(timestamp\\(+[^()]* @ \\w+\\(\\)) offset 2m", "$1");
  }

  /** Returns a query that applies a computation which may round to exact ones. */
  private String inexact(int depth) {
    return switch (random.nextInt(11)) {
      case 0 -> "%s(%s %% 50)".formatted(pick(OF_VALUES), exact(depth));
      case 1 -> "%s(%s)".formatted(pick(OF_RANGES), range(depth));
      case 2 -> "%s(hits_total[%s]%s)".formatted(pick("rate increase irate"), length(), modifier());
      case 3 -> "%s %s (%s)".formatted(pick("avg stddev stdvar"), grouping(), exact(depth));
      case 4 -> "quantile %s (%s, %s)".formatted(grouping(), quantile(), exact(depth));
      case 5 -> "quantile_over_time(%s, %s)".formatted(quantile(), range(depth));
      // Whether a line through infinite values is NaN or infinite depends on the order of the sums.
      case 6 -> "predict_linear(hits_total[%s]%s, %s)".formatted(length(), modifier(), number());
      case 7 -> "histogram_quantile(%s, %s)".formatted(quantile(), buckets());
      // Prometheus 3.5 returns NaN within a first bucket that starts at -Inf. Later versions do
      // not.
      case 8 ->
          "histogram_fraction(%s, %s, %s)"
              .formatted(pick("-1 0 0.5 1 5"), pick("0 1 2 7 100"), buckets());
      case 9 -> "%s %s %s".formatted(exact(depth), pick("/ ^ atan2"), number());
      default -> "%s / %s %s".formatted(exact(depth), matching(), exact(depth));
    };
  }

  private String exact(int depth) {
    if (depth == 0) {
      return selector() + modifier();
    }
    String inner = exact(depth - 1);
    return switch (random.nextInt(15)) {
      case 0 -> "%s(%s)".formatted(pick(EXACT_OF_VALUES), inner);
      case 1, 2 -> "%s(%s)".formatted(pick(EXACT_OF_RANGES), range(depth - 1));
      case 3, 4 -> "%s %s (%s)".formatted(pick("sum min max count group"), grouping(), inner);
      case 5 -> "(%s %s %s)".formatted(inner, operator(), scalar());
      case 6 -> "(%s %s %s)".formatted(scalar(), operator(), inner);
      case 7 -> join(inner, exact(depth - 1));
      case 8 ->
          "(%s %s %s %s)"
              .formatted(inner, pick("and or unless"), pick(" on() on(a) ignoring(b)"), exact(0));
      // Which of two equal series is kept is not defined, so only their values are compared.
      case 9 ->
          "sum by (a) (%s by (a) (%s, %s))"
              .formatted(pick("topk bottomk"), pick("0 1 2 2.9"), inner);
      case 10 -> "count_values %s ('v', %s + 0)".formatted(grouping(), inner);
      case 11 ->
          "label_replace(%s, '%s', '%s', '%s', '%s')"
              .formatted(
                  inner,
                  pick("a b c"),
                  pick(" $1 ${1}x $1x $2-$1 $$ $n"),
                  pick("a b __name__ none"),
                  pick(" (.*) (.+?)(.*) (x)|(y.*) (?P<n>.)(\\\\d*) (?i)X(.*)"));
      case 12 -> "label_join(%s, '%s', '-', 'a', '%s')".formatted(inner, pick("a c"), pick("b c"));
      case 13 -> "clamp(%s, %s, %s)".formatted(inner, number(), number());
      default -> "%s(vector(time() + 86400 * %d))".formatted(pick(OF_DATES), random.nextInt(999));
    };
  }

  /**
   * Prometheus 3.5 accepts an ambiguous match if a comparison drops all series but one. Later
   * versions do not, so such comparisons get operands that match without ambiguity.
   */
  private String join(String left, String right) {
    String operator = operator();
    if (operator.matches("[=!<>]+")) {
      return random.nextBoolean()
          ? "(max by (a, b) (%s) %s max by (a, b) (%s))".formatted(left, operator, right)
          : "(max by (a) (%s) %s on (a) group_right () %s)".formatted(left, operator, "level");
    }
    return "(%s %s %s (%s))".formatted(left, operator, matching(), right);
  }

  private String range(int depth) {
    return depth == 0 || random.nextBoolean()
        ? "%s[%s]%s".formatted(selector(), length(), modifier())
        : "(%s)[%s:%s]%s".formatted(exact(depth - 1), length(), pick(" 20s 45s 2m"), modifier());
  }

  private String selector() {
    return random.nextInt(12) == 0
        ? "{__name__=~'level|hits_total'}"
        : pick("level level hits_total hits_total none")
            + pick("  {a='x'} {a!='x'} {b=''} {b='1'} {a=~'x|y.'} {b!~'[12]'} {a='x',b=~'.+'}");
  }

  private String buckets() {
    String series = pick("wait_bucket wait_bucket{le!='2'} wait_bucket{le!='+Inf'}");
    return random.nextBoolean() ? series : "sum by (le) (idelta(%s[3m]))".formatted(series);
  }

  private String modifier() {
    return switch (random.nextInt(10)) {
      case 0 -> " offset " + pick("15s 1m 7m -45s");
      case 1 -> " @ " + (endSeconds - 15L * random.nextInt(80));
      case 2 -> " @ %s offset 2m".formatted(pick("start() end()"));
      default -> "";
    };
  }

  private String operator() {
    return random.nextBoolean()
        ? pick("+ - * %")
        : pick("== != > < >= <=") + (random.nextBoolean() ? " bool" : "");
  }

  private String matching() {
    return pick("  on(a) on(a,b) on() ignoring(b) on(a)group_left() ignoring(b)group_right(b)");
  }

  private String grouping() {
    return pick(" by(a) by(a,b) by(__name__) without(a) without()");
  }

  private String scalar() {
    return random.nextInt(6) == 0 ? "scalar(max(%s))".formatted(exact(0)) : number();
  }

  private String number() {
    return pick("0 1 2 3 5 10 -1 -4 0.5 100");
  }

  private String quantile() {
    return pick("0 0.1 0.5 0.9 0.99 1 -1 2 NaN");
  }

  private String length() {
    return pick("15s 30s 1m 100s 5m 12m");
  }

  /** Picks one of the words. Each further space adds an empty word. */
  private String pick(String words) {
    String[] choices = words.split(" ", -1);
    return choices[random.nextInt(choices.length)];
  }
}
