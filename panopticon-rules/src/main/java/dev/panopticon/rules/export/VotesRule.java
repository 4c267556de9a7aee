package dev.panopticon.rules.export;

import static dev.panopticon.rules.export.Promql.call;
import static dev.panopticon.rules.export.Promql.number;
import static dev.panopticon.rules.export.Promql.on;
import static dev.panopticon.rules.export.Promql.text;
import static dev.panopticon.rules.export.Promql.vector;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.SampleText;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The rule that counts the votes of a check, with one series for each kind of vote.
 *
 * <p>A kind without voters is written as 0. If its series ended, a ruler that writes no staleness
 * markers would go on counting the old votes.
 */
record VotesRule(Ruler ruler, Check check, CheckLabels labels, Rows rows) {
  static final String VOTE = "vote";
  static final String SILENT = "silent";
  static final String UNHEARD = "unheard";
  static final String SEVERAL = "several";

  /** All kinds of votes. */
  static final List<String> KINDS = List.of("0", "1", "2", "3", SILENT, UNHEARD, SEVERAL);

  private static final String VOTER = "panopticon_voter";
  private static final String NAMED = "panopticon_named";

  static String kind(Rating rating) {
    return Integer.toString(RatingValue.code(rating));
  }

  /** Returns the kinds of votes that the check can have. */
  Set<String> kinds() {
    Set<String> kinds =
        new TreeSet<>(
            List.of(kind(Rating.HEALTHY), kind(check.bands().otherwise()), SILENT, UNHEARD));
    check.bands().warning().ifPresent(warning -> kinds.add(kind(Rating.WARNING)));
    if (rows.incomplete().isPresent() || rows.doubtful().isPresent()) {
      kinds.add(SEVERAL);
    }
    return kinds;
  }

  /** Returns whether a rule of the cluster counts the unheard voters, and not this one. */
  boolean leavesUnheard() {
    return ruler.isInOrder() && check.voters().names().isEmpty() && check.voters().expected() > 0;
  }

  Promql expression() {
    RowVotes votes = new RowVotes(check, rows);
    Promql ofRows = rows.withVoter(new Promql.Block(votes.expression()));
    Promql ofVoters = rows.areVoters() ? ofRows : ofRows.by("max", labels.voter());
    Promql counts =
        renamed(call("count_values", text(VOTE), ofVoters), List.of(votes.silent()), SILENT);
    Set<String> zeros = kinds();
    if (zeros.contains(SEVERAL)) {
      counts = renamed(counts, List.copyOf(votes.several().keySet()), SEVERAL);
    }
    if (check.voters().expected() > 0) {
      zeros.remove(UNHEARD);
      counts = leavesUnheard() ? counts : counts.or(unheard().withLabel(VOTE, UNHEARD));
    }
    if (ruler.isInOrder()) {
      counts = counts.or(on(VOTE), zeros(zeros));
    } else {
      for (String kind : zeros) {
        counts = counts.or(Promql.zero(VOTE, kind));
      }
    }
    return rows.whileAnswered(counts);
  }

  /** Selects the shared zeros of some kinds of votes. */
  private Promql zeros(Set<String> kinds) {
    Series all = ruler.series(Series.NO_VOTES);
    List<String> others = KINDS.stream().filter(kind -> !kinds.contains(kind)).toList();
    return Series.shortest(all.with(VOTE, List.copyOf(kinds)), all.except(VOTE, others)).select();
  }

  /** Gives the counts of one or two numbers the name of their kind of vote. */
  private static Promql renamed(Promql counts, List<Double> numbers, String kind) {
    // The dot of a number needs no escape, because no other number differs from it only there.
    List<String> texts = numbers.stream().map(SampleText::number).toList();
    if (texts.size() == 1) {
      return counts.replaceLabel(VOTE, kind, VOTE, texts.get(0));
    }
    // Two series must not have the same labels, so one keeps its number until they are added up.
    return counts
        .replaceLabel(Promql.VALUE, texts.get(1), VOTE, texts.get(1))
        .replaceLabel(VOTE, kind, VOTE, String.join("|", texts))
        .by("sum", List.of(VOTE));
  }

  private Promql unheard() {
    Promql heard = rows.withVoter(rows.ofVoters(rows.all().series())).by("group", labels.voter());
    Promql count =
        call("count", check.voters().names().isEmpty() ? heard : named(heard)).or(vector(0));
    return call("clamp_min", number(check.voters().expected()).apply("-", count), number(0));
  }

  /** Keeps the voters that the check expects by name. */
  private Promql named(Promql voters) {
    List<Promql> arguments = new ArrayList<>(List.of(voters, text(VOTER), text(", ")));
    labels.voter().forEach(label -> arguments.add(text(label)));
    return new Promql.Call("label_join", arguments)
        .by("group", List.of(VOTER))
        .replaceLabel(NAMED, "yes", VOTER, Promql.anyOf(check.voters().names()))
        .having(NAMED, "yes");
  }
}
