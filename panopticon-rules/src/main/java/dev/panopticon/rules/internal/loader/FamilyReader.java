package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.check.HoldTimes;
import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.parameter.ParameterScope;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.internal.schema.Level;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Problems;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads the keys {@code each} and {@code calls} of a component. */
final class FamilyReader {
  private static final Duration CALLS_REMEMBERED = Duration.ofDays(1);
  private static final Duration CALLS_STEP = Duration.ofMinutes(5);
  private static final int MAX_STEPS = 1_440;

  private final MappingReader fields;
  private final Context context;
  private final Problems problems;

  /**
   * Creates a reader.
   *
   * @param keys the keys of the component, with those that it inherits from the cluster
   */
  FamilyReader(Mapping keys, Context context) {
    this.fields = context.reader(keys);
    this.context = context;
    this.problems = context.problems();
  }

  /** Returns the family, or empty if the component is none or has an error in these keys. */
  Optional<Family> read(LoadedComponent template) {
    if (fields.isMissing(Family.EACH, Level.COMPONENT)) {
      refuse(Family.CALLS, "'calls' needs 'each', which finds the components that call each other");
      return Optional.empty();
    }
    refuse("members", "a component has 'each' or 'members', not both");
    if (WorkloadTemplate.isOne(template.source())) {
      refuse(
          Family.CALLS, "the calls of workloads are found in their client metrics; remove 'calls'");
      return Optional.empty();
    }
    Optional<Lookup> calls =
        section(Family.CALLS, Level.CALLS, "query", "from", "to").flatMap(this::calls);
    Optional<MappingReader> each = section(Family.EACH, Level.EACH, "query", "label");
    int atLeast = each.map(this::atLeast).orElse(1);
    HoldTimes holdTimes = new CommonKeysReader(fields, context).holdTimes();
    return each.flatMap(this::each)
        .map(lookup ->
            new Family(template, lookup, atLeast, calls, targets(template, lookup), holdTimes));
  }

  /** Without {@code remember}, the query alone says who is a member. */
  private static Optional<Targets> targets(LoadedComponent template, Lookup each) {
    return template.component().checks().stream()
        .filter(any -> !each.remember().isZero())
        .flatMap(check -> check.queries().stream())
        .flatMap(query -> Targets.of(query).stream())
        .findFirst();
  }

  private void refuse(String key, String message) {
    if (fields.has(key)) {
      fields.report(Code.CONFLICT, key, message);
    }
  }

  private Optional<MappingReader> section(String key, Level level, String... required) {
    Optional<MappingReader> section =
        fields
            .map(key)
            .map(map -> new MappingReader(map.at(fields.keyPlace(key)), problems).allowing(level));
    for (String wanted : required) {
      if (section.isPresent() && section.get().isMissing(wanted, level)) {
        fields.report(Code.MISSING_KEY, key, "'%s' needs the key '%s'".formatted(key, wanted));
      }
    }
    return section;
  }

  private Optional<Lookup> each(MappingReader each) {
    Optional<Query> query = query(each);
    Optional<String> label = label(each, "label");
    Duration remember =
        new CommonKeysReader(each, context).duration("remember").orElse(Duration.ZERO);
    List<String> labels = new ArrayList<>(label.stream().toList());
    for (Scalar copied : copiedLabels(each)) {
      boolean isStack = copied.text().equals("namespace") && fields.has(Stacks.KEY);
      if ((isStack || LabelsReader.isAllowed(copied, problems))
          && !labels.contains(copied.text().strip())) {
        labels.add(copied.text().strip());
      } else if (label.equals(Optional.of(copied.text().strip()))) {
        problems.add(
            Code.CONFLICT,
            copied.place(),
            "'%1$s' names the members; to make it a label too, write labels: { %1$s: \"${name}\" } next to 'each'"
                .formatted(label.get()));
      }
    }
    Duration step = Duration.ofMinutes(Math.max(1, remember.toMinutes() / MAX_STEPS));
    return query
        .filter(any -> label.isPresent())
        .map(text -> new Lookup(text, labels, remember, step));
  }

  /**
   * Returns the labels of the series that are copied, under their own names or under others too.
   */
  private List<Scalar> copiedLabels(MappingReader each) {
    if (!(fields.section(Family.EACH).get("labels").orElse(null) instanceof Mapping renamed)) {
      return each.someScalars("labels");
    }
    MappingReader names = new MappingReader(renamed, problems);
    return renamed.stream()
        .filter(name -> LabelsReader.isAllowed(name.key(), problems))
        .flatMap(name -> names.scalar(name.name()).stream())
        .toList();
  }

  private Optional<Lookup> calls(MappingReader calls) {
    Optional<Query> query = query(calls);
    Optional<String> from = label(calls, "from");
    Optional<String> to = label(calls, "to");
    if (from.isPresent() && from.equals(to)) {
      calls.report(Code.CONFLICT, "to", "'from' and 'to' must be two different labels");
    }
    return query.isEmpty() || from.isEmpty() || to.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Lookup(query.get(), List.of(from.get(), to.get()), CALLS_REMEMBERED, CALLS_STEP));
  }

  private Optional<String> label(MappingReader section, String key) {
    return section
        .scalar(key)
        .flatMap(label -> new VotersReader(section, context).labels(key).stream().findFirst());
  }

  /** Returns a query with the matchers of {@code where}, except those that select one member. */
  private Optional<Query> query(MappingReader section) {
    Optional<Scalar> text = section.scalar("query");
    Optional<Query> query = text.flatMap(scalar -> new QueryTemplate(scalar, context).build());
    if (query.isEmpty()) {
      return query;
    }
    if (query.get().text().replace("\\", "").contains(ParameterScope.NAME_REFERENCE)) {
      problems.add(
          Code.QUERY,
          text.orElseThrow().place(),
          "this query runs once for the whole family, so it cannot use ${name}");
      return Optional.empty();
    }
    WhereReader where = new WhereReader(fields, context);
    List<LabelMatcher> matchers =
        where.read().stream()
            .filter(matcher ->
                matcher.values().stream()
                    .noneMatch(value -> value.contains(ParameterScope.NAME_REFERENCE)))
            .toList();
    return where.limit(query.get(), matchers, text.orElseThrow());
  }

  private int atLeast(MappingReader each) {
    Optional<Scalar> text = each.scalar("at-least");
    double number = text.flatMap(context::constant).filter(value -> !value.isNaN()).orElse(1.0);
    if (number < 0 || number > Family.MAX_MEMBERS || number != Math.rint(number)) {
      problems.add(
          Code.VALUE,
          text.orElseThrow().place(),
          "'at-least' must be a whole number from 0 to %d, the most members that a family can have; was %s"
              .formatted(Family.MAX_MEMBERS, SampleText.number(number)));
    }
    return (int) number;
  }
}
