package dev.panopticon.core.check;

import dev.panopticon.core.internal.traffic.SteadyRule;
import dev.panopticon.core.internal.traffic.Window;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Rates a check whose queries read more time than their source has observed. This happens while a
 * source without a server fills its memory.
 *
 * <p>Such a check is unknown, with two exceptions:
 *
 * <ul>
 *   <li>A request check needs only its short window. Its rule is made for counters that are younger
 *       than its longer windows, and for services that had no traffic yesterday.
 *   <li>A failure counts if the rest of the time could not undo it. More time adds to counts, so
 *       the check must fail in the same way with much higher numbers.
 * </ul>
 */
final class UnobservedTime {
  private static final double MUCH_HIGHER = 1e18;

  private final Check check;
  private final Snapshot snapshot;

  /** The queries whose answers lack some time. */
  private final List<Query> incomplete;

  private UnobservedTime(Check check, Snapshot snapshot, List<Query> incomplete) {
    this.check = check;
    this.snapshot = snapshot;
    this.incomplete = incomplete;
  }

  /** Returns empty if all the time that the check reads was observed. */
  static Optional<UnobservedTime> of(Check check, Snapshot snapshot) {
    List<Query> incomplete = new ArrayList<>();
    for (Query query : check.queries()) {
      if (lacksTime(snapshot.answer(query))) {
        incomplete.add(query);
      }
    }
    return incomplete.isEmpty()
        ? Optional.empty()
        : Optional.of(new UnobservedTime(check, snapshot, incomplete));
  }

  private static boolean lacksTime(Answer answer) {
    return (answer.gap() == Answer.Gap.REFILLING || answer.gap() == Answer.Gap.UNREAD_PAST)
        && answer instanceof Answer.Samples samples
        && samples.missing().contains(Labels.none());
  }

  /**
   * Returns the status of the check.
   *
   * @param evaluate rates the check on other answers
   */
  CheckStatus rate(Function<Snapshot, CheckStatus> evaluate) {
    CheckStatus status = evaluate.apply(asIfComplete(List.of()));
    List<Query> needed = incomplete.stream().filter(query -> !isOptional(query)).toList();
    if (needed.isEmpty() || !status.isAnswered()) {
      return status;
    }
    String reason = reason(needed.get(needed.size() - 1));
    return isProvedFailure(status, needed, evaluate)
        ? status.withRemark(reason)
        : CheckStatus.unanswered(check, List.of(reason), List.of())
            .withGaps(Set.of(Answer.Gap.REFILLING));
  }

  private boolean isProvedFailure(
      CheckStatus status, List<Query> needed, Function<Snapshot, CheckStatus> evaluate) {
    if (status.rating().isHealthy()
        || status.rating() == Rating.UNKNOWN
        || status.votes().filter(votes -> votes.silent() == 0).isEmpty()
        || needed.stream()
            .anyMatch(query -> snapshot.answer(query).gap() == Answer.Gap.UNREAD_PAST)) {
      return false;
    }
    Optional<TrafficFormula> formula = TrafficFormula.of(check);
    if (formula.isPresent()) {
      // Requests that failed or were slow did so, but few requests in a short time are no loss.
      return !(formula.get().rule() instanceof SteadyRule);
    }
    // A series that a query lacks so far may still come, and no higher number stands for that.
    // A formula can divide one query by another, so each is also raised alone.
    return needed.stream().noneMatch(query -> samples(query).samples().isEmpty())
        && Stream.concat(Stream.of(incomplete), needed.stream().map(List::of))
            .allMatch(raised -> evaluate.apply(asIfComplete(raised)).rating() == status.rating());
  }

  /** Returns whether only the longer windows and the past of a request check read a query. */
  private boolean isOptional(Query query) {
    List<String> readers =
        check.question().inputs().stream()
            .filter(input -> input.alternatives().contains(query))
            .map(Question.Input::name)
            .toList();
    return TrafficFormula.of(check).isPresent()
        && !readers.isEmpty()
        && readers.stream().allMatch(UnobservedTime::isBeyondShortWindow);
  }

  private static boolean isBeyondShortWindow(String input) {
    return SteadyRule.ABOUT_THE_PAST.contains(input)
        || Window.MEDIUM.names().containsValue(input)
        || Window.LONG.names().containsValue(input);
  }

  /**
   * Returns the check's answers without the marks of missing time. Failed targets stay missing.
   *
   * @param raised the queries whose numbers become much higher
   */
  private Snapshot asIfComplete(List<Query> raised) {
    Map<Query, Answer> answers = new HashMap<>(snapshot.answers());
    for (Query query : incomplete) {
      Answer.Samples answer = samples(query);
      answers.put(
          query,
          new Answer.Samples(
              raised.contains(query)
                  ? answer.samples().stream()
                      .map(one -> Sample.of(one.labels(), MUCH_HIGHER))
                      .toList()
                  : answer.samples(),
              List.of(),
              answer.missing().stream().filter(target -> !target.equals(Labels.none())).toList(),
              answer.lost()));
    }
    return snapshot.with(answers);
  }

  private String reason(Query query) {
    return samples(query).warnings().stream()
        .findFirst()
        .orElse("the source has not observed all the time that the query reads");
  }

  private Answer.Samples samples(Query query) {
    return (Answer.Samples) snapshot.answer(query);
  }
}
