package dev.panopticon.core.check;

import dev.panopticon.core.check.Condition.Truth;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.internal.pairing.SamplePairing;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Vote;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleList;
import dev.panopticon.core.sample.Snapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** Rates the samples of each voter. The worst of them is the voter's vote. */
final class VoterEvaluator {
  /**
   * The maximum number of rows that several queries or a split make for one voter. More than this
   * indicates a mistake in the rules.
   */
  static final int MAX_ROWS = 100;

  private static final int MAX_NAMED = 5;

  private final Check check;
  private final HostLabel hosts;
  private final StaleSamples staleSamples;
  private final RowEvaluator rows;
  private final boolean isPlain;
  private final SamplePairing pairing;

  private final List<String> unexpected = new ArrayList<>();
  private int unexpectedCount;

  VoterEvaluator(Check check, HostLabel hosts, Snapshot snapshot) {
    this.check = check;
    this.hosts = hosts;
    this.staleSamples = new StaleSamples(snapshot.at());
    this.rows = new RowEvaluator(check, hosts, snapshot);
    Question question = check.question();
    this.isPlain =
        question.inputs().size() == 1
            && question.inputs().get(0).split().isEmpty()
            && question.fold().isEmpty();
    this.pairing =
        new SamplePairing(
            question.inputs().stream().map(Input::alternatives).toList(),
            hosts.source(HostLabel.HOST));
  }

  VoterStatus rate(Object voter, VoterSamples.OfVoter ofVoter) {
    rows.start();
    if (isUnidentified(check, voter)) {
      rows.unusable(
          "no label "
              + missingLabels()
              + " identifies it; for a single number, write 'by: whole-cluster'");
    } else {
      ofVoter.groups().values().forEach(group -> rateGroup(group, ofVoter));
    }
    rows.unexpected().ifPresent(row -> remember(name(check, voter), row));
    return rows.finish(hosts, voter, ofVoter);
  }

  /** Rates the only sample of a voter, in a check that {@link FastVoteCounter} has counted. */
  VoterStatus rateOnly(String voter, SampleList samples, int index) {
    rows.start();
    rows.row().sample(samples, index);
    rows.rate();
    return rows.finish(hosts, voter, VoterSamples.OfVoter.NONE);
  }

  private void rateGroup(List<List<Sample>> group, VoterSamples.OfVoter ofVoter) {
    if (isPlain) {
      group.get(0).forEach(this::ratePlain);
      return;
    }
    RowBuilder columns = RowBuilder.of(check.question(), group, pairing);
    if (columns.missing().isPresent()) {
      rows.unusable("no sample of " + columns.missing().get() + ofPart(group, ofVoter));
    } else if (columns.hasTooManyRows()) {
      rows.unusable("its samples make more than " + MAX_ROWS + " combinations");
    } else {
      rows.tooOld(place -> tooOld(group, place));
      columns.forEachRow(rows.row(), rows::rate);
      columns.unpaired(rows.names).ifPresent(rows::unusable);
    }
  }

  /** Returns the labels that keep a group of a split query from the voter's other samples. */
  private String ofPart(List<List<Sample>> group, VoterSamples.OfVoter ofVoter) {
    Optional<Question.Split> split = check.question().inputs().get(0).split();
    if (split.isEmpty() || ofVoter.groups().size() == 1) {
      return "";
    }
    List<Sample> others =
        ofVoter.groups().values().stream().limit(MAX_ROWS).map(one -> one.get(0).get(0)).toList();
    Map<String, String> labels =
        DecidingLabels.differing(group.get(0).get(0).labels(), others, Set.of(split.get().label()));
    return (labels.isEmpty() ? "" : " for " + DecidingLabels.text(labels))
        + "; to rate samples whose labels differ together, set 'fold'";
  }

  /** Returns the reason why a group's samples are unusable for the number at this index. */
  private String tooOld(List<List<Sample>> group, int place) {
    List<Input> inputs = check.question().inputs();
    Optional<Question.Split> split = inputs.get(0).split();
    String nameless = place > 0 && split.isEmpty() ? nameless(group.get(place)) : "";
    return !nameless.isEmpty()
        ? "without the label " + nameless
        : split.isEmpty()
            ? staleSamples.problem(group.get(place), inputs.get(place))
            : staleSamples.problem(
                RowBuilder.withLabel(
                    group.get(0), split.get().label(), split.get().values().get(place)),
                inputs.get(0));
  }

  /** Returns the first label by which these samples are joined, and which one of them lacks. */
  private String nameless(List<Sample> samples) {
    List<String> joinOn = check.question().joinOn().orElse(check.voters().by());
    return samples.stream()
        .flatMap(sample -> joinOn.stream().filter(by -> hosts.label(sample.labels(), by).isEmpty()))
        .map(hosts::source)
        .findFirst()
        .orElse("");
  }

  /** One query, neither split nor folded: each sample is a row, and no columns are needed. */
  private void ratePlain(Sample sample) {
    rows.row().labels(List.of(sample.labels()));
    rows.row().set(0, sample.value());
    rows.tooOld(place -> staleSamples.problem(List.of(sample), check.question().inputs().get(0)));
    rows.rate();
  }

  private static boolean isUnidentified(Check check, Object voter) {
    return !check.voters().by().isEmpty()
        && (voter.equals("")
            || (voter instanceof List<?> parts && parts.stream().allMatch(""::equals)));
  }

  private String missingLabels() {
    return String.join(", ", check.voters().by().stream().map(hosts::source).toList());
  }

  /** Returns the name of a voter, of whom samples are grouped by this key. */
  static String name(Check check, Object voter) {
    if (voter instanceof List<?> parts) {
      return parts.isEmpty()
          ? "cluster"
          : String.join(", ", parts.stream().map(Objects::toString).toList());
    }
    return isUnidentified(check, voter)
        ? "(no " + check.voters().by().get(0) + ")"
        : voter.toString();
  }

  private void remember(String voter, Row row) {
    unexpectedCount++;
    if (unexpected.size() < MAX_NAMED) {
      unexpected.add(voter + ": " + CheckExplanation.values(check, row));
    }
  }

  /** Returns the remark on numbers that {@code expect} did not foresee. */
  Optional<String> expectation() {
    if (unexpected.isEmpty()) {
      return Optional.empty();
    }
    int more = unexpectedCount - unexpected.size();
    return check
        .bands()
        .expect()
        .map(expect ->
            "expected %s, found %s%s"
                .formatted(expect, String.join(", ", unexpected), Text.andMore(more)));
  }

  /** Rates rows and keeps the worst. */
  static final class RowEvaluator {
    private final Check check;
    private final Bands bands;
    private final List<String> names;
    private final Row row;
    private final @Nullable Measure measure;

    /** The number of values that come from queries rather than from a formula. */
    private final int inputs;

    private @Nullable Vote worst;
    private @Nullable Row worstRow;
    private String problem = "";
    private @Nullable Row unexpected;
    private final @Nullable Condition idle;

    /** Whether all rows of the voter so far were idle. */
    private boolean areAllIdle;

    /** Whether a row of the voter failed in a way that a missing exporter cannot cause. */
    private boolean hasProvedFault;

    /** Gives the reason why the samples at an index are too old, or an empty string. */
    private IntFunction<String> tooOld = place -> "";

    RowEvaluator(Check check, HostLabel hosts, Snapshot snapshot) {
      this(check, Row.of(check.question(), hosts, Row.nowOf(snapshot)));
    }

    private RowEvaluator(Check check, Row row) {
      this.check = check;
      this.bands = check.bands();
      this.idle = check.idle().orElse(null);
      this.names = check.question().names();
      this.row = row;
      this.measure = check.question().value().orElse(null);
      this.inputs = names.size() - (measure == null ? 0 : 1);
    }

    Row row() {
      return row;
    }

    void start() {
      worst = null;
      worstRow = null;
      problem = "";
      unexpected = null;
      areAllIdle = idle != null;
      hasProvedFault = false;
    }

    VoterStatus finish(HostLabel hosts, Object voter, VoterSamples.OfVoter samples) {
      Vote vote = worst == null ? Vote.SILENT : worst;
      VoterStatus.Doubt doubt = VoterStatus.Doubt.NONE;
      if (vote == Vote.HEALTHY && areAllIdle) {
        doubt = VoterStatus.Doubt.IDLE;
      } else if (vote != Vote.HEALTHY && !hasProvedFault) {
        doubt = VoterStatus.Doubt.UNSEEN;
      }
      return new VoterStatus(
          check, hosts, voter, vote, worstRow, problem, samples.ifSeveral(), doubt);
    }

    /** Returns the first numbers that were not as expected. */
    Optional<Row> unexpected() {
      return Optional.ofNullable(unexpected);
    }

    /** Sets the function that explains why the samples at an index are too old. */
    void tooOld(IntFunction<String> why) {
      tooOld = why;
    }

    void unusable(String why) {
      if (keepIfWorse(Vote.SILENT)) {
        problem = why;
        worstRow = null;
      }
    }

    /** Rates the row as it is filled now. */
    void rate() {
      boolean isIdle = isIdle();
      Vote vote = isIdle ? Vote.HEALTHY : voteIfBusy();
      if (vote == Vote.SILENT) {
        unusable(why());
        return;
      }
      areAllIdle &= isIdle;
      hasProvedFault |= vote != Vote.HEALTHY && !isUndercount();
      if (keepIfWorse(vote)) {
        problem = "";
        worstRow = row.copy();
      }
      expect();
    }

    /** Returns the vote for the current contents of the row, or silent if they are unusable. */
    Vote vote() {
      return isIdle() ? Vote.HEALTHY : voteIfBusy();
    }

    private Vote voteIfBusy() {
      for (int place = 0; place < inputs; place++) {
        if (Double.isNaN(row.number(place))) {
          return Vote.SILENT;
        }
      }
      // With an idle condition, isIdle has just computed the value.
      boolean hasValue =
          (idle == null || measure == null) ? measure() : !Double.isNaN(row.number(inputs));
      return hasValue && valid() == Truth.HOLDS ? banded() : Vote.SILENT;
    }

    /** Without traffic, a latency is NaN. So this comes before the test for NaN. */
    private boolean isIdle() {
      if (idle == null) {
        return false;
      }
      var _ = measure();
      return valid() != Truth.FAILS && idle.of(row) == Truth.HOLDS;
    }

    private boolean isUndercount() {
      return check.undercount().isPresent() && check.undercount().get().of(row) == Truth.HOLDS;
    }

    private boolean measure() {
      if (measure == null) {
        return true;
      }
      double value = measure.of(row);
      row.set(inputs, value);
      return !Double.isNaN(value);
    }

    private Truth valid() {
      Condition valid = bands.valid().orElse(null);
      return valid == null ? Truth.HOLDS : valid.of(row);
    }

    private Vote banded() {
      return switch (bands.healthy().of(row)) {
        case HOLDS -> Vote.HEALTHY;
        case UNDEFINED -> Vote.SILENT;
        case FAILS -> belowHealthy();
      };
    }

    private Vote belowHealthy() {
      Condition warning = bands.warning().orElse(null);
      return switch (warning == null ? Truth.FAILS : warning.of(row)) {
        case HOLDS -> Vote.of(check.limited(Rating.WARNING, row));
        case UNDEFINED -> Vote.SILENT;
        case FAILS -> Vote.of(check.limited(bands.otherwise(), row));
      };
    }

    /** Returns why the row is unusable. */
    private String why() {
      for (int place = 0; place < inputs; place++) {
        if (Double.isNaN(row.number(place))) {
          String old = tooOld.apply(place);
          return "%s is %s".formatted(names.get(place), old.isEmpty() ? "NaN" : old);
        }
      }
      if (measure != null && Double.isNaN(row.number(inputs))) {
        return CheckExplanation.timeProblem(check, row, measure.text())
            .orElseGet(() ->
                "%s cannot be computed%s (%s)"
                    .formatted(measure.text(), ofFolds(), CheckExplanation.inputs(check, row)));
      }
      Condition valid = bands.valid().orElse(bands.healthy());
      if (valid() == Truth.FAILS && check.requests().isPresent()) {
        return "its target is down";
      }
      if (valid() == Truth.FAILS) {
        return "%s is not plausible: valid is %s"
            .formatted(CheckExplanation.values(check, row), CheckExplanation.text(check, valid));
      }
      Condition earned =
          bands.healthy().of(row) == Truth.UNDEFINED
              ? bands.healthy()
              : bands.warning().orElse(bands.healthy());
      Condition undefined = valid() == Truth.HOLDS ? earned : valid;
      return CheckExplanation.timeProblem(check, row, undefined.text())
          .orElseGet(() ->
              "%s cannot be computed%s (%s)"
                  .formatted(
                      CheckExplanation.text(check, undefined),
                      ofFolds(),
                      CheckExplanation.values(check, row)));
    }

    /** Returns a note that blames {@code fold}, if the row would be usable without it. */
    private String ofFolds() {
      if (!row.hasFolds()) {
        return "";
      }
      Row single = row.copy();
      single.folds(List.of());
      RowEvaluator unfolded = new RowEvaluator(check, single);
      return unfolded.vote() == Vote.SILENT
          ? ""
          : " after 'fold: "
              + check.question().fold().orElseThrow().name().toLowerCase(Locale.ROOT)
              + "'";
    }

    private void expect() {
      if (unexpected == null
          && bands.expect().isPresent()
          && bands.expect().get().of(row) != Truth.HOLDS) {
        unexpected = row.copy();
      }
    }

    /** Takes a vote if it is worse than all before, and returns whether it is. */
    private boolean keepIfWorse(Vote vote) {
      boolean isWorse = worst == null || Vote.worst(worst, vote, check.silence()) != worst;
      if (isWorse) {
        worst = vote;
      }
      return isWorse;
    }
  }
}
