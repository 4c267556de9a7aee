package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rung;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.rules.internal.loader.parameter.ParameterValues;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.internal.schema.Choices;
import dev.panopticon.rules.internal.schema.Level;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Suggestion;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads how the votes of a check, or the members of a component, combine to one rating.
 *
 * @param expected the number of expected voters
 * @param mayBeMore whether that number is only a minimum of instances
 */
record CombinationReader(Context context, int expected, boolean mayBeMore) {
  private static final String EXACTLY = "exactly";
  private static final Map<String, Combination> NAMED =
      Map.of(
          "quorum", Combination.quorum(), "worst", Combination.worst(), "best", Combination.best());

  /** The keywords that {@code combine} accepts. */
  private static final List<String> WORDS =
      Stream.of(Choices.COMBINATION, Choices.RUNG).flatMap(List::stream).toList();

  Optional<Combination> read(MappingReader fields) {
    Optional<Node> node = fields.node("combine");
    if (node.isEmpty()) {
      return Optional.of(Combination.quorum());
    }
    if (node.get() instanceof Mapping exact && exact.has(EXACTLY)) {
      return exactly(exact);
    }
    if (node.get() instanceof Mapping ladder) {
      return ladder(context.reader(ladder).allowing(Level.LADDER));
    }
    return fields.scalar("combine").flatMap(this::word);
  }

  private Optional<Combination> exactly(Mapping map) {
    Optional<String> conflict = Level.LADDER.keys().stream().filter(map::has).findFirst();
    if (conflict.isPresent()) {
      context.report(
          Code.CONFLICT,
          map.keyPlace(conflict.get()),
          "'exactly' cannot be used with other keys: remove '%1$s', or in an override write `%1$s: ~`"
              .formatted(conflict.get()));
      return Optional.empty();
    }
    Optional<Scalar> count = context.reader(map).allowing(Level.EXACT).scalar(EXACTLY);
    if (count.isEmpty()) {
      return Optional.empty();
    }
    String text = count.get().text().strip();
    boolean isWord = Choices.RUNG.contains(text) || text.endsWith("%");
    Optional<Double> votes = isWord ? Optional.of(Double.NaN) : context.constant(count.get());
    if (votes.filter(number -> !isPossible(number)).isPresent()) {
      context.report(
          Code.RUNG,
          count.get().place(),
          "'exactly' must be a whole number of votes from 1 to the expected %d, was %s"
              .formatted(expected, isWord ? "'" + text + "'" : SampleText.number(votes.get())));
      return Optional.empty();
    }
    return votes.map(number -> Combination.exactly(number.intValue()));
  }

  private boolean isPossible(double votes) {
    return votes >= 1 && votes <= expected && votes == Math.rint(votes);
  }

  /**
   * A single vote decides alone. So an override can make the whole cluster one voter, whatever
   * number of instances the check needed before.
   */
  private boolean isMoreThanOne(double votes) {
    return expected == 1 && votes > 1 && votes == Math.rint(votes);
  }

  private Optional<Combination> word(Scalar scalar) {
    String word = scalar.text().strip();
    if (NAMED.containsKey(word)) {
      return Optional.of(NAMED.get(word));
    }
    context.report(
        Code.VALUE,
        scalar.place(),
        "'combine' must be quorum, worst, best, a share like 90%% or { healthy: 90%%, warning: majority }, was '%s'%s"
            .formatted(word, Suggestion.nearestOf(word, WORDS)),
        Suggestion.notes(scalar.place(), word, WORDS));
    return Optional.empty();
  }

  private Optional<Combination> ladder(MappingReader fields) {
    Optional<Rung> healthy =
        fields.has("healthy") ? rung(fields.scalar("healthy")) : Optional.of(Rung.all());
    if (mayBeMore
        && expected == 1
        && fields.has("warning")
        && healthy.equals(Optional.of(Rung.all()))) {
      // A minimum of one is not a single voter, so a warning may need more votes.
      return new CombinationReader(context, VotersReader.MAX_VOTERS, /* mayBeMore= */ true)
          .rung(fields.scalar("warning"))
          .map(warning -> Combination.ladder(Rung.all(), warning));
    }
    Optional<Rung> warning =
        fields.has("warning") ? rung(fields.scalar("warning")) : Optional.of(Rung.majority());
    if (healthy.isEmpty() || warning.isEmpty()) {
      return Optional.empty();
    }
    if (fields.has("healthy") && fields.has("warning")) {
      refuseInverted(fields, healthy.get(), warning.get());
    } else if (needsFewer(healthy.get(), warning.get())) {
      return Optional.of(Combination.ladder(healthy.get(), healthy.get()));
    }
    return Optional.of(Combination.ladder(healthy.get(), warning.get()));
  }

  /** Where one healthy vote is enough, one warning is enough for a warning. */
  private boolean needsFewer(Rung healthy, Rung warning) {
    return healthy.equals(Rung.any()) || healthy.votesOf(expected) < warning.votesOf(expected);
  }

  /** If healthy needs fewer votes than warning, the two are most likely swapped. */
  private void refuseInverted(MappingReader fields, Rung healthy, Rung warning) {
    int least = warning.votesOf(expected);
    if (healthy.votesOf(expected) < least) {
      fields.report(
          Code.RUNG,
          "healthy",
          "healthy needs %d of %d votes and warning %d: healthy must need at least as many"
              .formatted(healthy.votesOf(expected), expected, least));
    }
  }

  private Optional<Rung> rung(Optional<Scalar> scalar) {
    if (scalar.isEmpty()) {
      return Optional.empty();
    }
    String text = scalar.get().text().strip();
    return switch (text) {
      case "all" -> Optional.of(Rung.all());
      case "majority" -> Optional.of(Rung.majority());
      case "any" -> Optional.of(Rung.any());
      default -> text.endsWith("%") ? percent(scalar.get(), text) : count(scalar.get());
    };
  }

  private Optional<Rung> percent(Scalar scalar, String text) {
    Optional<Double> percent = ParameterValues.number(text.substring(0, text.length() - 1).strip());
    if (percent.isEmpty() || percent.get() <= 0 || percent.get() > 100) {
      context.report(
          Code.RUNG,
          scalar.place(),
          text.contains(",")
              ? "write a decimal point, not a comma: " + text.replace(',', '.')
              : "a percentage must be above 0 and at most 100, was '" + text + "'");
      return Optional.empty();
    }
    return percent.map(Rung::percent);
  }

  private Optional<Rung> count(Scalar scalar) {
    String text = scalar.text().strip();
    if (text.matches("[A-Za-z]+") && !context.parameters(scalar).containsKey(text)) {
      context.report(
          Code.RUNG,
          scalar.place(),
          "the required votes must be all, majority, any, a count, a percentage or an expression of parameters, was '%s'%s"
              .formatted(text, Suggestion.nearestOf(text, Choices.RUNG)),
          Suggestion.notes(scalar.place(), text, Choices.RUNG));
      return Optional.empty();
    }
    Optional<Double> votes =
        context.constant(scalar).map(number -> isMoreThanOne(number) ? 1 : number);
    boolean possible = votes.filter(this::isPossible).isPresent();
    if (votes.isPresent() && !possible) {
      context.report(
          Code.RUNG,
          scalar.place(),
          "the required votes must be a whole number from 1 to the expected %d, was %s"
              .formatted(expected, SampleText.number(votes.get())));
    }
    return possible ? votes.map(number -> Rung.count(number.intValue())) : Optional.empty();
  }
}
