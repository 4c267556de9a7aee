package dev.panopticon.rules.lint;

import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.rules.internal.loader.QueryLocation;
import dev.panopticon.rules.internal.loader.source.AmbiguousOverride;
import dev.panopticon.rules.internal.loader.source.ShippedPacks;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.lint.Lint.CheckLint;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Source;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds overrides that turn a check of a pack back into its earlier formula, and checks that
 * replace one of a pack by accident.
 */
final class ReleasedFormulaLint implements CheckLint {

  private static final Pattern LIMIT =
      Pattern.compile("value *<=? *([0-9]{1,9}(?:\\.[0-9]{1,20})?)");
  private static final List<String> KEYS =
      List.of("healthy", "warning", "query", "queries", "value", "valid", "idle", "absent");

  @Override
  public void inspect(LintedCheck check) {
    for (AmbiguousOverride override : check.owner().source().ambiguous()) {
      if (override.check().equals(check.check().id())) {
        check.report(
            Code.RELEASED_FORMULA,
            override.place(),
            "this override applies to '%s' of an earlier release, because today's check would change its meaning; today's check has `%s`; to use it, add that, and make your own queries and value fit it (see `panopticon explain` without the override)"
                .formatted(override.check(), String.join("` and `", override.lines())));
        return;
      }
    }
    Optional<Place> replacing = replacingQuery(check);
    if (replacing.isPresent()) {
      check.report(
          Code.RELEASED_FORMULA,
          replacing.get(),
          "this check replaces '%s' of %s, which has the same id; rename it to keep both, or write it as '%s' under 'override'"
              .formatted(
                  check.check().id(), check.loaded().id().place().source().name(), check.path()));
      return;
    }
    for (String key : check.map().keys()) {
      String kind = check.loaded().restoredFor(key).orElse("");
      if (List.of("requests", "durations", "steady").contains(kind)) {
        report(check, kind, check.map().keyPlace(key).source());
        return;
      }
    }
  }

  /**
   * Returns the query of a complete check that has the id of an inherited one, but seems unrelated
   * to it. The signs are that it does not keep the title, and that the pack does not know its
   * metrics. One is enough for a shipped pack, whose ids its author may never have seen.
   */
  private static Optional<Place> replacingQuery(LintedCheck check) {
    Source pack = check.loaded().id().place().source();
    // The id of a check that a pack for services inherits has its place in that pack.
    boolean isInherited =
        check.owner().source().bases().stream()
            .anyMatch(base ->
                base.checks().contains(check.check().id())
                    && base.keys().place().source().equals(check.place("healthy").source()));
    if (isInherited
        || check.check().isUp()
        || check.place("healthy").source().equals(pack)
        || ShippedPacks.contain(check.place("healthy"))
        || check.cluster().root().section("override").has(check.path())) {
      return Optional.empty();
    }
    boolean lacksTitle =
        check.map().get("title").filter(title -> title.place().source().equals(pack)).isEmpty();
    boolean isShipped = ShippedPacks.nameOf(pack).isPresent();
    return QueryLocation.of(check.loaded()).stream()
        .findFirst()
        .filter(query -> query.place().source().equals(check.place("healthy").source()))
        .filter(query ->
            isShipped ? lacksTitle || isForeign(query, pack) : lacksTitle && isForeign(query, pack))
        .map(QueryLocation::place);
  }

  private static boolean isForeign(QueryLocation query, Source pack) {
    return QueryFacts.of(query.query().text()).selectors().stream()
        .flatMap(selector -> selector.name().stream())
        .noneMatch(metric -> mentions(pack, metric));
  }

  private static boolean mentions(Source pack, String metric) {
    return IntStream.rangeClosed(1, pack.lineCount())
        .anyMatch(line -> pack.line(line).contains(metric));
  }

  private static void report(LintedCheck check, String kind, Source pack) {
    for (String key : Stream.concat(KEYS.stream(), check.map().keys().stream()).toList()) {
      Optional<Scalar> own =
          check.map().get(key).stream()
              .flatMap(Node::scalars)
              .filter(text -> !text.place().source().equals(pack))
              .findFirst();
      if (own.isPresent()) {
        check.report(
            Code.RELEASED_FORMULA,
            own.get().place(),
            "this override replaces the request check '%s' with the weaker formula of an earlier release; %s"
                .formatted(check.check().id(), advice(kind, key, own.get().text().strip())));
        return;
      }
    }
  }

  private static String advice(String kind, String key, String text) {
    if (!key.equals("healthy") && !key.equals("warning")) {
      return "remove '%s', and set '%s' or the limits instead".formatted(key, kind);
    }
    Matcher limit = LIMIT.matcher(text);
    Optional<BigDecimal> number =
        limit.matches() ? Optional.of(new BigDecimal(limit.group(1))) : Optional.empty();
    String example =
        switch (kind) {
          case "requests" ->
              number.map(share -> share.movePointRight(2).toPlainString()).orElse("1") + "%";
          case "durations" -> number.map(BigDecimal::toPlainString).orElse("1") + "s";
          default -> "0.2";
        };
    return "write only the limit, as in `%s: %s`".formatted(key, example);
  }
}
