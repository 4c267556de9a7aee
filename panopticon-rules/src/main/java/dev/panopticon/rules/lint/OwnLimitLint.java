package dev.panopticon.rules.lint;

import dev.panopticon.core.rating.Rating;
import dev.panopticon.rules.internal.expression.ExpressionNode;
import dev.panopticon.rules.internal.loader.RequestReader;
import dev.panopticon.rules.internal.loader.source.PackHeader;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Place;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds a team's limit whose rating has changed, because a release changed the keys around it. The
 * file may have been written before or after that release, so it gets today's check, and a step
 * that says how to get the earlier rating.
 */
record OwnLimitLint(LintedCheck check) {
  private static final String HEALTHY = "healthy";
  private static final String WARNING = "warning";
  private static final String ELSE = "else";
  private static final String RETRIED = "retried";

  void inspect() {
    List<Mapping> earlier =
        check.loaded().releasedForms().stream()
            .filter(form -> RequestReader.isRequestCheck(form) == check.loaded().isRequestCheck())
            .toList();
    if (earlier.isEmpty() || check.check().bands().otherwise() != Rating.CRITICAL) {
      return;
    }
    Optional<Place> ownElse = written(ELSE).or(this::removalOfElse);
    if (ownElse.isEmpty()
        && !check.map().has(ELSE)
        && earlier.stream().anyMatch(form -> form.text(ELSE).equals(WARNING))) {
      report(
          written(HEALTHY, WARNING),
          "is critical beyond this limit, but only warned in an earlier release; to keep the warning, give that check `else: warning`");
    } else if (isShipped(RETRIED) && earlier.stream().anyMatch(form -> !form.has(RETRIED))) {
      report(
          written(HEALTHY, WARNING).or(() -> ownElse),
          "only warns of failures that are retried or usual, which this line made critical in an earlier release; to be paged for them, give that check `retried: ~`");
    } else if (isShipped(WARNING) && !isShipped(HEALTHY)) {
      earlier.stream()
          .filter(this::ratesMoreNumbers)
          .findFirst()
          .ifPresent(form ->
              report(
                  written(HEALTHY),
                  "may only warn if this condition fails, but was critical in an earlier release; to be paged, give that check `warning: %s`"
                      .formatted(form.text(WARNING).strip())));
    }
  }

  /** Returns whether only the earlier warning reads one of the numbers that make a vote healthy. */
  private boolean ratesMoreNumbers(Mapping earlier) {
    return !check.loaded().isRequestCheck()
        && numbers(check.map(), HEALTHY).stream()
            .filter(numbers(earlier, WARNING)::contains)
            .anyMatch(name -> !numbers(check.map(), WARNING).contains(name));
  }

  private List<String> numbers(Mapping keys, String key) {
    return keys.scalar(key).flatMap(check::term).stream()
        .flatMap(ExpressionNode::names)
        .filter(check.numbers()::contains)
        .toList();
  }

  private boolean isShipped(String key) {
    return check.map().has(key) && PackHeader.isDefault(check.place(key));
  }

  /** Returns where a team has written the first of these keys, or a parameter that it names. */
  private Optional<Place> written(String... keys) {
    return Stream.of(keys)
        .filter(check.map()::has)
        .flatMap(key -> Stream.of(check.place(key), check.origin(key)))
        .filter(place -> !PackHeader.isDefault(place))
        .findFirst();
  }

  /** Returns where the cluster file has {@code else: ~}, which leaves no trace in the check. */
  private Optional<Place> removalOfElse() {
    Mapping root = check.cluster().root();
    return Stream.concat(
            Stream.of(root.section("override").section(check.path())),
            Stream.of("override", "components")
                .map(key -> root.section(key).section(check.component().id()))
                .map(keys -> keys.section("checks").section(check.check().id())))
        .flatMap(keys -> keys.get(ELSE).stream())
        .filter(Node::isNull)
        .map(Node::place)
        .findFirst();
  }

  private void report(Optional<Place> place, String step) {
    place.ifPresent(at ->
        check.report(
            Code.UPGRADE_STEP,
            at,
            "'%s' %s, and otherwise suppress this code".formatted(check.path(), step)));
  }
}
