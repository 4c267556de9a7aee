package dev.panopticon.core.internal.series;

import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.HoldTimes;
import dev.panopticon.core.check.Measure;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Rung;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleText;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.zip.CRC32;

/**
 * A checksum of the settings that decide the ratings of checks.
 *
 * <p>Exported recording rules store it, so that a reader of their ratings can detect whether they
 * were made from the same checks. Titles, runbooks and other texts do not count. Conditions count
 * by their text and the values of their parameters.
 */
public final class CheckFingerprint {
  private final CRC32 checksum = new CRC32();

  private CheckFingerprint() {}

  /**
   * Returns the fingerprint of some checks, whatever their order, from 0 to 2<sup>32</sup> - 1. It
   * stays the same in later releases.
   *
   * @param hostLabel the label from which their cluster derives the host of a sample
   */
  public static long of(Collection<Check> checks, String hostLabel) {
    // A new setting may only be added if a check uses it, or all recorded fingerprints change.
    CheckFingerprint fingerprint = new CheckFingerprint();
    fingerprint.add("host", hostLabel);
    checks.stream().sorted(Comparator.comparing(Check::id)).forEach(fingerprint::addCheck);
    return fingerprint.checksum.getValue();
  }

  private void addCheck(Check check) {
    add("check", check.id());
    addQuestion(check.question());
    addConditions(check);
    addVoting(check);
    HoldTimes times = check.holdTimes();
    add("hold", millis(times.worse()), millis(times.better()), millis(times.unknownGrace()));
  }

  private void addQuestion(Question question) {
    for (Question.Input input : question.inputs()) {
      add("input", input.name());
      add("queries", input.alternatives().stream().map(Query::text).toList());
      input.split().ifPresent(split -> add("split " + split.label(), split.values()));
      input.maxAge().ifPresent(age -> add("max-age", millis(age)));
    }
    question.value().ifPresent(this::addValue);
    question.joinOn().ifPresent(labels -> add("join-on", labels));
    question.fold().ifPresent(fold -> add("fold", fold.name()));
    question.absent().ifPresent(value -> add("absent", SampleText.number(value)));
  }

  private void addValue(Measure value) {
    add("value", value.text());
    if (value.formula() instanceof CompiledFormula compiled) {
      add("constants", compiled.constants().stream().map(SampleText::number).toList());
    }
  }

  private void addConditions(Check check) {
    Bands bands = check.bands();
    bands.valid().ifPresent(valid -> add("valid", valid.text(), valid.where()));
    add("healthy", bands.healthy().text(), bands.healthy().where());
    bands.warning().ifPresent(warning -> add("warning", warning.text(), warning.where()));
    add("otherwise", bands.otherwise().name());
    check.idle().ifPresent(idle -> add("idle", idle.text(), idle.where()));
  }

  private void addVoting(Check check) {
    Voters voters = check.voters();
    add("by", voters.by());
    add("voters " + voters.expected(), voters.names().stream().sorted().toList());
    add("silent", check.silence().name());
    add("at-most", check.atMost().orElse(Rating.CRITICAL).name());
    if (check.combination() instanceof Combination.Ladder ladder) {
      add("ladder", rung(ladder.healthy()), rung(ladder.warning()));
    } else if (check.combination() instanceof Combination.Exactly exactly) {
      add("exactly", Integer.toString(exactly.count()));
    }
  }

  private static String rung(Rung rung) {
    if (rung instanceof Rung.Count count) {
      return Integer.toString(count.votes());
    }
    return rung instanceof Rung.Percent percent
        ? SampleText.number(percent.percent()) + "%"
        : ((Rung.Share) rung).name();
  }

  private static String millis(Duration duration) {
    return Long.toString(duration.toMillis());
  }

  private void add(String key, String... values) {
    add(key, List.of(values));
  }

  private void add(String key, List<String> values) {
    checksum.update(
        (key + "\0" + String.join("\0", values) + "\1").getBytes(StandardCharsets.UTF_8));
  }
}
