package dev.panopticon.rules.export;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Rung;
import dev.panopticon.core.rating.Votes;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.problem.Place;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** The comment above the rules of a check: its title, source line and conditions. */
final class CheckComment {
  /** A text for the top of a file that explains these comments, and the rules below them. */
  static final String LEGEND =
      """
      Each check starts with a comment that has its name, as component/check, and its conditions. A voter that meets
      neither 'healthy' nor 'warning' is critical, unless 'else' says otherwise. 'combine' turns the votes into a rating:
      - quorum: healthy if all are, a warning if more than half are healthy or warn, and otherwise critical.
      - X, warning at Y: healthy if X are, a warning if Y are healthy or warn, and otherwise critical.
      - worst: the worst vote, and at least unknown if half or more are missing. 'of N' is the number of expected voters.
      How to read the votes of a check, from the inside out:
      - Each series gets a vote. Of alternatives that are joined by 'or', the first that has the series decides.
        A comparison keeps the series for which it holds, so they can be chained; with 'bool' it gives 1 or 0 instead.
        '(x or N * group by(...)(y))' is x, or the value of 'absent' where x has no sample.
        'group without()' turns any value into 1. '<= +Inf' drops NaN, and '<= bool +Inf == 0' finds it.
        'unless on(x) vector(1)' drops the series that lack the label x. What is dropped is left to the last alternative.
      - A vote that ends in .5 is 'silent': the samples are unusable. It counts as the rating before the .5, and so does an
        expected voter without samples ('unheard'). 2.9 and 9 are 'several': PromQL cannot join the samples, because a
        query has different values for the same labels, or a sample lacks one of these labels. 2.9 gives way to a
        critical series (3); 9 is used where that series may be wrongly joined.
      - 'max by' takes the worst vote of each voter (a host is an instance without its port), and 'count_values' counts them.
      - A last 'unless on()' drops all votes while the samples cannot be trusted. The check is then unknown.\
      """;

  private static final Pattern VALUE = Pattern.compile("\\bvalue\\b");

  private CheckComment() {}

  static String of(Component component, LoadedCheck loaded) {
    Check check = loaded.check();
    Place place = loaded.id().place();
    // The folder would make the output depend on where the command runs.
    String file = place.source().name().replaceFirst("^.*[/\\\\:]", "");
    String title = check.about().title();
    List<String> parts = new ArrayList<>();
    check.bands().valid().ifPresent(valid -> parts.add(text("valid", valid)));
    check.idle().ifPresent(idle -> parts.add(text("idle", idle)));
    parts.add(text("healthy", check.bands().healthy()));
    check.bands().warning().ifPresent(warning -> parts.add(text("warning", warning)));
    if (check.bands().otherwise() != Rating.CRITICAL) {
      parts.add("else: " + check.bands().otherwise().word());
    }
    if (parts.stream().anyMatch(part -> VALUE.matcher(part).find())) {
      check.question().value().ifPresent(value -> parts.add(0, "value: " + value.text()));
    }
    check
        .question()
        .absent()
        .ifPresent(number -> parts.add("absent: " + SampleText.number(number)));
    if (!check.voters().by().isEmpty()) {
      int expected = check.voters().expected();
      parts.add("combine: " + text(check.combination()) + (expected > 0 ? " of " + expected : ""));
    }
    check.atMost().ifPresent(cap -> parts.add("at-most: " + cap.word()));
    parts.add("no data: " + withoutSamples(check).word());
    addTime(parts, "for", check.holdTimes().worse());
    addTime(parts, "recover-for", check.holdTimes().better());
    addTime(parts, "unknown-grace", check.holdTimes().unknownGrace());
    return "%s/%s%s (%s:%d)\n%s"
        .formatted(
            component.id(),
            check.id(),
            title.isEmpty() ? "" : ": " + title,
            file,
            place.line(),
            String.join("; ", parts));
  }

  private static Rating withoutSamples(Check check) {
    Votes silent = new Votes(0, 0, 0, 0, check.voters().expected());
    return Rating.best(
        check.combination().rate(silent, check.silence()), check.atMost().orElse(Rating.CRITICAL));
  }

  private static void addTime(List<String> parts, String key, Duration time) {
    if (!time.isZero()) {
      parts.add(key + ": " + Durations.print(time));
    }
  }

  private static String text(Combination combination) {
    if (combination instanceof Combination.Ladder ladder) {
      return ladder.equals(Combination.quorum())
          ? "quorum"
          : "%s, warning at %s".formatted(text(ladder.healthy()), text(ladder.warning()));
    }
    return combination instanceof Combination.Exactly exactly
        ? "exactly " + exactly.count()
        : "worst";
  }

  private static String text(Rung rung) {
    if (rung instanceof Rung.Percent share) {
      return SampleText.number(share.percent()) + "%";
    }
    return rung instanceof Rung.Count count
        ? Integer.toString(count.votes())
        : rung.toString().toLowerCase(Locale.ROOT);
  }

  private static String text(String key, Condition condition) {
    String values = condition.where().isEmpty() ? "" : " (" + condition.where() + ")";
    return key + ": " + condition.text() + values;
  }
}
