package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.check.Voters;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.rules.internal.loader.parameter.ParameterValues;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.internal.schema.Choices;
import dev.panopticon.rules.internal.schema.Level;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.internal.yaml.Node.Sequence;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Notes;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Problems;
import dev.panopticon.rules.problem.Replacement;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the voters of a check: their number or names, and the labels that identify them. */
record VotersReader(MappingReader fields, Context context) {
  /** The maximum number of voters of a check. */
  static final int MAX_VOTERS = 1_000_000;

  private static final String VOTERS = "voters";
  private static final Pattern QUERY = Pattern.compile("(?s).*\\{.*}.*");
  private static final Pattern RANGE =
      Pattern.compile("(\\w+?)\\s*(?:\\.\\.+|…|–)\\s*\\w+|([0-9]{1,7})\\s*-\\s*([0-9]{1,7})");
  private static final String AT_LEAST = "at-least";
  private static final String AT_MOST = "at-most";

  /** Whether the expected number of voters is exact, a minimum, or zero. */
  enum Size {
    /** The number is exact. Additional voters cause a remark. */
    FIXED,
    /** The number is a minimum. */
    OR_MORE,
    /**
     * No voter is expected. Every instance that reports votes, and the check is healthy without
     * samples.
     */
    NOBODY
  }

  /** Returns the labels that name a voter. */
  List<String> by() {
    return fields.has("by") ? labels("by") : List.of("host");
  }

  /** Returns a list of label names. */
  List<String> labels(String key) {
    List<Scalar> labels = fields.scalars(key);
    for (Scalar label : labels) {
      if (!LabelNames.isValid(label)) {
        context.report(
            Code.NAME,
            label.place(),
            "'%s' in '%s' is not a valid label name%s"
                .formatted(label.text(), key, LabelNames.advice(label)));
      }
    }
    return labels.stream().map(LabelNames::of).toList();
  }

  Optional<Voters> read(List<String> by, Size size) {
    return switch (size) {
      case FIXED -> read(by);
      case OR_MORE -> read(by).map(Voters::withMore);
      case NOBODY -> withoutExpectedVoters(by);
    };
  }

  /** Returns whether a check by itself says {@code voters: 0}. */
  static boolean isNobody(Mapping check) {
    return check.text(VOTERS).equals("0");
  }

  /** Returns whether keys say {@code voters: { at-least: 0 }}, which checks can inherit. */
  static boolean mayBeNobody(Mapping keys) {
    Mapping size = keys.section(VOTERS);
    return size.keys().size() == 1 && size.text(AT_LEAST).equals("0");
  }

  private Optional<Voters> withoutExpectedVoters(List<String> by) {
    Optional<Rating> silence = fields.oneOf("silent", Choices.SILENT);
    if (by.isEmpty()) {
      fields.report(
          Code.VOTERS,
          VOTERS,
          "'voters: 0' needs labels that identify the instances, but 'by' is empty: write 'by: LABEL'");
      return Optional.empty();
    }
    return Optional.of(new Voters(by, 0, List.of(), silence, /* mayBeMore= */ true));
  }

  private Optional<Voters> read(List<String> by) {
    Optional<Rating> silence = fields.oneOf("silent", Choices.SILENT);
    if (by.isEmpty()) {
      return Optional.of(new Voters(by, 1, List.of(), silence));
    }
    Optional<Node> voters = fields.node(VOTERS);
    if (voters.isEmpty() && context.hasUnknownVoters()) {
      return Optional.empty();
    }
    if (voters.isEmpty()) {
      context.report(
          Code.VOTERS,
          fields.place(),
          "missing number of voters: add 'voters: N' here, to the component or to the cluster; for a single number without the label instance, add 'by: whole-cluster' instead");
      return Optional.empty();
    }
    if (voters.get() instanceof Mapping size) {
      return least(size, context)
          .flatMap(this::count)
          .map(least -> new Voters(by, least, List.of(), silence).withMore());
    }
    return voters.get() instanceof Sequence
        ? named(by, fields.scalars(VOTERS), silence)
        : fields.scalar(VOTERS).flatMap(text -> counted(by, text, silence));
  }

  /** Returns the value of {@code at-least}. */
  private static Optional<Scalar> least(Mapping written, Context context) {
    if (written.has(AT_MOST)) {
      context.report(
          Code.UNKNOWN_KEY,
          written.keyPlace(AT_MOST),
          "remove 'at-most': the number of voters can have a minimum, but no maximum");
    }
    MappingReader size = context.reader(written.without(AT_MOST)).allowing(Level.VOTERS);
    if (size.isMissing(AT_LEAST, Level.VOTERS)) {
      context.report(Code.VOTERS, size.place(), "the minimum is missing: write { at-least: 20 }");
    }
    return size.scalar(AT_LEAST).filter(least -> !isShare(least, context.problems()));
  }

  /**
   * Returns {@code { at-least: N }} as components inherit it: they do not know the parameters that
   * it names.
   */
  static Optional<Node> inherited(Mapping written, Context context) {
    return least(written, context)
        .flatMap(least ->
            context
                .constant(least)
                .map(number -> atLeast(SampleText.number(number), least.place())));
  }

  /** Returns whether voters are written as {@code any}, and no parameter is called so. */
  static boolean isAny(Scalar voters, Context context) {
    return voters.text().strip().equals("any") && !context.parameters(voters).containsKey("any");
  }

  /** Returns {@code { at-least: N }}. */
  static Mapping atLeast(String number, Place place) {
    return Mapping.empty(place).with(Scalar.of(AT_LEAST, place), Scalar.of(number, place));
  }

  private Optional<Integer> count(Scalar text) {
    return context.constant(text).filter(number -> isCount(number, text)).map(Double::intValue);
  }

  private Optional<Voters> counted(List<String> by, Scalar text, Optional<Rating> silence) {
    if (context.parameters(text).get(text.text().strip()) instanceof List<?> names) {
      return ParameterValues.isStandIn(names)
          ? Optional.empty()
          : named(by, scalars(names, text.place()), silence);
    }
    if (isAny(text, context)) {
      return Optional.of(new Voters(by, 1, List.of(), silence).withMore());
    }
    if (isShare(text, context.problems()) || isList(text) || isRange(text) || isQuery(text)) {
      return Optional.empty();
    }
    return count(text).map(number -> new Voters(by, number, List.of(), silence));
  }

  /** Returns the items of a parameter as if they stood where it is named. */
  static List<Scalar> scalars(List<?> names, Place place) {
    return names.stream().map(name -> Scalar.of(name.toString(), place)).toList();
  }

  /** Returns whether a number of voters is written as a percentage; if so, that is reported. */
  static boolean isShare(Scalar voters, Problems problems) {
    String text = voters.text().strip();
    if (text.endsWith("%")) {
      problems.add(
          Code.VOTERS,
          voters.place(),
          "'voters' must be the number of expected voters, was '%s'; write the share that must be healthy in 'combine'"
              .formatted(text));
    }
    return text.endsWith("%");
  }

  /** Reports the smallest and largest size of a group, and returns whether that is written. */
  private boolean isRange(Scalar voters) {
    String text = voters.text().strip();
    Matcher range = RANGE.matcher(text);
    boolean isRange =
        range.matches()
            && (range.group(1) != null
                || Integer.parseInt(range.group(2)) < Integer.parseInt(range.group(3)));
    if (isRange) {
      String least =
          "{ at-least: %s }".formatted(range.group(1) == null ? range.group(2) : range.group(1));
      context.report(
          Code.VOTERS,
          voters.place(),
          "'voters' is one number; for a group that scales write " + least,
          Notes.suggesting(Replacement.of(voters.place(), text, least)));
    }
    return isRange;
  }

  /** Reports PromQL, and returns whether that is written. */
  private boolean isQuery(Scalar voters) {
    boolean isQuery = QUERY.matcher(voters.text()).matches();
    if (isQuery) {
      context.report(
          Code.VOTERS,
          voters.place(),
          "'voters' is computed from parameters and cannot query Prometheus; for a group that scales write { at-least: 20 }");
    }
    return isQuery;
  }

  /** Reports names that are written as one string, and returns whether they are. */
  private boolean isList(Scalar voters) {
    String text = voters.text().strip();
    boolean isList = text.contains(",") && text.matches("[\\w.:-]+(?:\\s*,\\s*[\\w.:-]+)+");
    if (isList) {
      Place begin = voters.plain() ? voters.place() : voters.place().after(-1);
      String list = "[" + text.replaceAll("\\s*,\\s*", ", ") + "]";
      context.report(
          Code.VOTERS,
          voters.place(),
          "write the names of voters as a list: " + list,
          Notes.suggesting(
              Stream.of(text, '"' + text + '"', "'" + text + "'")
                  .flatMap(written -> Replacement.of(begin, written, list).stream())
                  .findFirst()));
    }
    return isList;
  }

  /** Reports a single name with spaces, unless it is in quotes. */
  private void refuseSpaces(Scalar only) {
    String text = only.text().strip();
    if (only.plain() && text.matches("\\S+(?:\\s+\\S+)+")) {
      context.report(
          Code.VOTERS,
          only.place(),
          "'%s' is one voter with spaces in its name: put a ',' between several, or quotes around one"
              .formatted(text),
          Notes.suggesting(Replacement.of(only.place(), text, text.replaceAll("\\s+", ", "))));
    }
  }

  /** A wrong value of a parameter is reported at its own place, once for all checks that use it. */
  private boolean isCount(double number, Scalar text) {
    boolean isCount = number >= 1 && number <= MAX_VOTERS && number == Math.rint(number);
    String parameter = text.text().strip();
    Optional<Place> source = context.valuePlace(parameter);
    if (!isCount) {
      context.report(
          Code.VOTERS,
          source.orElse(text.place()),
          "%s must be a whole number from 1 to 1000000, was %s%s"
              .formatted(
                  source.isPresent()
                      ? "'%s' is a number of voters, which".formatted(parameter)
                      : "'voters'",
                  SampleText.number(number),
                  number == 0 && source.isEmpty()
                      ? "; 'voters: 0' is allowed only in a check"
                      : ""),
          source.isPresent() ? Notes.related(text.place(), "used here") : Notes.none());
    }
    return isCount;
  }

  private Optional<Voters> named(List<String> by, List<Scalar> named, Optional<Rating> silence) {
    if (named.isEmpty()) {
      fields.report(Code.VOTERS, VOTERS, "the list of voters is empty; name at least one");
      return Optional.empty();
    }
    if (named.size() == 1) {
      refuseSpaces(named.get(0));
    }
    Map<String, Place> names = new LinkedHashMap<>();
    for (Scalar voter : named) {
      String name = voter.text().strip();
      if (by.equals(List.of("host"))) {
        refusePort(name, voter);
      }
      Place first = names.putIfAbsent(name, voter.place());
      if (first != null) {
        refuseSecond(name, voter.place(), first);
      }
    }
    return Optional.of(new Voters(by, names.size(), List.copyOf(names.keySet()), silence));
  }

  /** Hosts are compared without their port, so such a voter would always be silent. */
  private void refusePort(String name, Scalar voter) {
    String host = Voters.host(name);
    if (!host.equals(name)) {
      context.report(
          Code.VOTERS,
          voter.place(),
          "a voter is a host here, without a port: write '%s', or 'by: instance'; was '%s'"
              .formatted(host, name),
          Notes.suggesting(Replacement.of(voter.place(), name, host)));
    }
  }

  /** One of them is misspelt: the other voter is not expected, and a quorum is too small. */
  private void refuseSecond(String name, Place place, Place first) {
    context.report(
        Code.DUPLICATE_ID,
        place,
        "duplicate voter '%s'; correct its name, or remove it".formatted(name),
        first.equals(place) ? Notes.none() : Notes.related(first, "first named here"));
  }
}
