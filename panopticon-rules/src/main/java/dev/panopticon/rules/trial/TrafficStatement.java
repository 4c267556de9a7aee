package dev.panopticon.rules.trial;

import dev.panopticon.core.internal.text.Durations;
import java.util.EnumMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What a test says about some requests, such as {@code 20 a second, 30 % fail}.
 *
 * @param counters the counters of the requests that it is about
 * @param measured the counters of their failures and durations
 * @param secondary those among these that count another kind of failure than the one that is meant
 * @param missing those among these that do not count the status of the failing requests
 * @param labels the labels of the requests, other than their instance
 * @param instance their instance, or an empty string for all
 */
record TrafficStatement(
    Set<String> counters,
    Set<String> measured,
    Set<String> secondary,
    Set<String> missing,
    Map<String, String> labels,
    String instance,
    Map<Fact, Double> facts) {
  private static final String NUMBER = "([0-9]{1,12}(?:\\.[0-9]{1,12})?)";
  private static final Pattern SEPARATOR = Pattern.compile(", *(and +)?| and +");
  private static final Pattern RATE =
      Pattern.compile(
          "(?:none|"
              + NUMBER
              + "(?: requests?)?(?: an? | per | ?/ ?)(s|second|m|min|minute|h|hour))"
              + "(?: (earlier|earlier today|yesterday|last week))?");
  private static final Pattern CODE = Pattern.compile(" with (?:([\\w.]+) ?= ?)?\"?([\\w.-]+)\"?");
  private static final Pattern SHARE =
      Pattern.compile(
          "(?:(all)|none|" + NUMBER + " ?%) fail(?:s|ed|ing)?(?:" + CODE.pattern() + ")?");
  private static final Pattern DURATION = Pattern.compile(NUMBER + " ?(ms|s|m|min) each");

  /** The numbers that can be stated. Rates are requests a second. */
  enum Fact {
    RATE,
    EARLIER,
    YESTERDAY,
    LAST_WEEK,
    FAILED_SHARE,
    SECONDS_EACH;

    boolean isPast() {
      return this == EARLIER || this == YESTERDAY || this == LAST_WEEK;
    }
  }

  /** Returns the facts in a statement, or empty if a part is not understood or repeats another. */
  static Optional<Map<Fact, Double>> parse(String text) {
    Map<Fact, Double> facts = new EnumMap<>(Fact.class);
    for (String part : SEPARATOR.split(text.strip().replaceAll("\\s+", " "), -1)) {
      Optional<Map.Entry<Fact, Double>> fact = fact(part.strip());
      if (fact.isEmpty() || facts.put(fact.get().getKey(), fact.get().getValue()) != null) {
        return Optional.empty();
      }
    }
    return Optional.of(facts);
  }

  /** Returns the status that a statement gives its failures, if it names one. */
  static Optional<FailureCode> code(String text) {
    return CODE.matcher(text.replaceAll("\\s+", " "))
        .results()
        .findFirst()
        .map(code ->
            new FailureCode(Objects.toString(code.group(1), ""), String.valueOf(code.group(2))));
  }

  private static Optional<Map.Entry<Fact, Double>> fact(String part) {
    Matcher rate = RATE.matcher(part);
    if (rate.matches()) {
      Fact when =
          switch (String.valueOf(rate.group(3))) {
            case "earlier", "earlier today" -> Fact.EARLIER;
            case "yesterday" -> Fact.YESTERDAY;
            case "last week" -> Fact.LAST_WEEK;
            default -> Fact.RATE;
          };
      double perSecond =
          rate.group(1) == null
              ? 0
              : Double.parseDouble(rate.group(1)) / seconds(rate.group(2).substring(0, 1));
      return Optional.of(Map.entry(when, perSecond));
    }
    Matcher share = SHARE.matcher(part);
    if (share.matches()) {
      double percent =
          share.group(2) != null
              ? Double.parseDouble(share.group(2))
              : share.group(1) != null ? 100 : 0;
      return Optional.of(Map.entry(Fact.FAILED_SHARE, percent / 100)).filter(one -> percent <= 100);
    }
    Matcher each = DURATION.matcher(part);
    return each.matches()
        ? Optional.of(
            Map.entry(
                Fact.SECONDS_EACH,
                Double.parseDouble(each.group(1)) * seconds(each.group(2).replace("min", "m"))))
        : Optional.empty();
  }

  private static double seconds(String unit) {
    return Durations.parse("1" + unit).orElseThrow().toMillis() / 1000.0;
  }
}
