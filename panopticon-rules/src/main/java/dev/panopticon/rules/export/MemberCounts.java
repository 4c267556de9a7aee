package dev.panopticon.rules.export;

import static dev.panopticon.rules.export.Promql.call;

import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rating;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The votes of the members of a group, which are their ratings.
 *
 * @param ratings a sample for each member
 */
record MemberCounts(Promql ratings) implements CombinationTranslator.Counts {
  private static final List<String> KINDS =
      Stream.of(Rating.values()).map(VotesRule::kind).toList();

  /** Returns the rating of the group. */
  Promql combine(Combination combination) {
    CombinationTranslator translator =
        new CombinationTranslator(
            combination, combination.defaultSilence(), Set.copyOf(KINDS), /* hasOneVoter= */ false);
    return CombinationTranslator.ratings(
        rating -> translator.conditions(rating, this), Promql.vector(1), List.of());
  }

  @Override
  public Promql sum(List<String> kinds) {
    List<Integer> codes = kinds.stream().filter(KINDS::contains).map(Integer::valueOf).toList();
    if (!codes.isEmpty() && codes.get(codes.size() - 1) == codes.size() - 1) {
      return count("<=", codes.size() - 1);
    }
    if (codes.equals(List.of(1, 2, 3))) {
      return count(">", 0);
    }
    return codes.stream()
        .map(code -> count("==", code))
        .reduce((one, other) -> one.apply("+", other))
        .orElse(Promql.vector(0));
  }

  private Promql count(String operator, int code) {
    return call("sum", ratings.apply(operator + " bool", code));
  }

  @Override
  public Stream<Promql> any(List<String> kinds) {
    return kinds.stream().anyMatch(KINDS::contains)
        ? Stream.of(sum(kinds).apply(">", 0))
        : Stream.empty();
  }
}
