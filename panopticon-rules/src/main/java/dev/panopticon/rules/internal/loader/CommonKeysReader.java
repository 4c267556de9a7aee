package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.check.About;
import dev.panopticon.core.check.HoldTimes;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Selector;
import dev.panopticon.rules.internal.expression.DurationHint;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.internal.schema.Choices;
import dev.panopticon.rules.internal.schema.Level;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Notes;
import dev.panopticon.rules.problem.Replacement;
import java.time.Duration;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the keys that checks, components and clusters share: texts, hold times and limits. */
record CommonKeysReader(MappingReader fields, Context context) {
  /** The keys of hold times. */
  static final List<String> TIMES = List.of("for", "recover-for", "unknown-grace", "flapping");

  private static final Pattern PARAMETER = Pattern.compile("\\$\\{([^}]*)}");
  private static final String MAX_AGE = "max-age";

  About about() {
    fields.map("suppress").ifPresent(this::suppress);
    MappingReader needs = context.reader(fields.section("needs")).allowing(Level.NEEDS);
    needs.text("exporter");
    needs.text("versions");
    needs.scalars("metrics");
    needs.scalars("transient");
    Map<String, String> links = new LinkedHashMap<>();
    Mapping named = fields.section("links");
    MappingReader texts = context.reader(named);
    named.keys().forEach(name -> links.put(name, withParameters(texts, name, /* isLink= */ true)));
    return new About(
        withParameters("title"), withParameters("description"), withParameters("runbook"), links);
  }

  /** Returns the end of the sentence that tells the fault. */
  String fault() {
    return withParameters("fault");
  }

  /** Returns the heading under which pages list a component. */
  String group() {
    return withParameters("group");
  }

  /** Returns the unit of a number, if there is a right one. */
  Optional<String> unit() {
    Optional<Scalar> unit = fields.scalar("unit");
    if (unit.isEmpty()) {
      return Optional.empty();
    }
    String text = unit.get().text().strip();
    Optional<String> meant =
        Choices.UNIT.stream()
            .filter(word -> !word.equals(text))
            .filter(word -> word.replaceAll("s$", "").equalsIgnoreCase(text.replaceAll("s$", "")))
            .findFirst();
    if (meant.isEmpty() && !Character.isDigit(text.charAt(0))) {
      return Optional.of(text);
    }
    context.report(
        Code.VALUE,
        unit.get().place(),
        "'unit' must be ratio, bytes, seconds or a noun such as servers, was '%s'".formatted(text),
        Notes.suggesting(meant.flatMap(word -> Replacement.of(unit.get().place(), text, word))));
    return Optional.empty();
  }

  private String withParameters(String key) {
    return withParameters(fields, key, /* isLink= */ false);
  }

  private String withParameters(MappingReader keys, String key, boolean isLink) {
    Optional<Scalar> text = keys.scalar(key);
    if (text.isEmpty()) {
      return "";
    }
    String inserted =
        InsertedText.of(text.get().text().strip(), context.parameters(text.get()), isLink);
    if (inserted.length() > text.get().text().length()) {
      context.budget().add(inserted, text.get().place());
    }
    return inserted;
  }

  private void suppress(Mapping suppressed) {
    if (suppressed.keys().equals(Set.of("until"))) {
      context.report(
          Code.MISSING_KEY,
          suppressed.keyPlace("until"),
          "'suppress' needs the code of a problem, like { PAN-041: why, until: 2027-01-31 }");
    }
    for (Node.Entry entry : suppressed) {
      String code = entry.name();
      if (!code.matches("PAN-[0-9]{3}|until")) {
        context.report(
            Code.VALUE,
            entry.key().place(),
            "'suppress' takes problem codes like PAN-041, and 'until'; was '%s'".formatted(code));
      }
      if (entry.value().shape().equals("nothing")) {
        context.report(
            Code.SHAPE,
            entry.key().place(),
            "give the reason: `%s: why this is intended`".formatted(code));
      } else {
        context.reader(suppressed).text(code);
      }
    }
    context.reader(suppressed).scalar("until").ifPresent(this::date);
  }

  /**
   * Returns whether a check, component or cluster suppresses the remark on more voters than
   * expected. After its last day it still does: a status does not depend on the date.
   */
  static boolean allowsMoreVoters(Mapping level) {
    return level.section("suppress").has(Code.TOO_MANY_VOTERS.id());
  }

  private void date(Scalar until) {
    try {
      LocalDate.parse(until.text().strip());
    } catch (DateTimeParseException noDate) {
      context.report(
          Code.VALUE,
          until.place(),
          "'until' must be a date, like 2027-01-31, was '%s'".formatted(until.text()));
    }
  }

  Optional<Rating> atMost() {
    return fields.oneOf("at-most", Choices.AT_MOST);
  }

  boolean isEnabled() {
    return fields.node("enabled").filter(CommonKeysReader::saysUnmeasured).isEmpty()
        && fields.flag("enabled", true);
  }

  /** Returns whether a check is disabled, and each status should say so. */
  static boolean isUnmeasured(Node.Mapping check) {
    return check.get("enabled").filter(CommonKeysReader::saysUnmeasured).isPresent();
  }

  private static boolean saysUnmeasured(Node value) {
    return value instanceof Scalar word && word.text().strip().equals("unmeasured");
  }

  HoldTimes holdTimes() {
    return new HoldTimes(
        holdTime("for"), holdTime("recover-for"), holdTime("unknown-grace"), holdTime("flapping"));
  }

  /** Returns how much earlier than a fault its cause may have started, if that is set and valid. */
  Optional<Duration> together() {
    Optional<Duration> limit = duration("together");
    if (limit.isPresent() && limit.get().isZero()) {
      fields.report(
          Code.VALUE,
          "together",
          "'together' must be above 0; remove it to use the default of 10m");
      return Optional.empty();
    }
    return limit;
  }

  private Duration holdTime(String key) {
    return duration(key).orElse(Duration.ZERO);
  }

  /** Returns the duration, or nothing if the key is missing or wrong; the latter is reported. */
  Optional<Duration> duration(String key) {
    Optional<Scalar> scalar = fields.scalar(key);
    if (scalar.isEmpty()) {
      return Optional.empty();
    }
    String text = scalar.get().text().strip();
    if (context.parameters(scalar.get()).get(text) instanceof Duration parameter) {
      return Optional.of(parameter);
    }
    Matcher inserted = PARAMETER.matcher(text);
    if (inserted.matches()) {
      context.report(
          Code.VALUE,
          scalar.get().place(),
          "'%s' takes a parameter by its name alone: %s".formatted(key, inserted.group(1)),
          Notes.suggesting(Replacement.of(scalar.get().place(), text, "" + inserted.group(1))));
      return Optional.empty();
    }
    Optional<Duration> duration = Durations.parse(text);
    if (duration.isEmpty()) {
      context.report(
          Code.VALUE,
          scalar.get().place(),
          "'%s' must be a duration like 1h30m, 15s or 500ms, or a parameter that is one; was '%s'%s"
              .formatted(key, text, DurationHint.tooLong(text)),
          Notes.suggesting(
              DurationHint.nearest(text)
                  .flatMap(meant -> Replacement.of(scalar.get().place(), text, meant))));
    }
    return duration;
  }

  /** Returns the inputs with {@code max-age} applied, if it is present and valid. */
  List<Input> withMaxAge(List<Input> inputs) {
    Optional<Duration> maxAge = duration(MAX_AGE);
    if (maxAge.isEmpty() || !isValidMaxAge(maxAge.get(), inputs)) {
      return inputs;
    }
    return inputs.stream().map(input -> input.withMaxAge(maxAge.get())).toList();
  }

  private boolean isValidMaxAge(Duration maxAge, List<Input> inputs) {
    if (maxAge.isZero()) {
      fields.report(
          Code.VALUE, MAX_AGE, "'max-age' must be above 0; remove it to accept samples of any age");
      return false;
    }
    Optional<String> refusal =
        inputs.stream()
            .flatMap(input -> input.alternatives().stream())
            .flatMap(query -> refusal(query).stream())
            .findFirst();
    refusal.ifPresent(why -> fields.report(Code.CONFLICT, MAX_AGE, "'max-age' " + why));
    return refusal.isEmpty();
  }

  /** The age comes from {@code timestamp(...)}, whose result has no names of metrics. */
  private static Optional<String> refusal(Query query) {
    try {
      if (Selector.parse(query.text()).fixes(Labels.NAME)) {
        return Optional.empty();
      }
    } catch (IllegalArgumentException other) {
      return Optional.of(
          QueryFacts.of(query.text())
                  .parsed()
                  .map(parsed -> parsed.root() instanceof PromqlExpression.Selector)
                  .orElse(true)
              ? "works with plain selectors only: " + other.getMessage()
              : "works with plain selectors only, such as up{job=\"node\"}: the result of '%s' always has the time of the query, however old its samples are; query the series and calculate in the check (queries, value, fold), or remove 'max-age'"
                  .formatted(query));
    }
    return QueryFacts.of(query.text()).metrics().isEmpty()
            && QueryFacts.of(query.text()).matchers().stream()
                .noneMatch(one -> one.label().equals("__name__"))
        ? Optional.of(
            "needs the name of a metric: '%s' selects several metrics, and a server does not return which time belongs to which; add the name"
                .formatted(query))
        : Optional.empty();
  }
}
