package dev.panopticon.rules.internal.schema;

import dev.panopticon.rules.internal.schema.Relation.Excludes;
import dev.panopticon.rules.internal.schema.Relation.IsFor;
import dev.panopticon.rules.internal.schema.Relation.Needs;
import dev.panopticon.rules.internal.schema.Relation.Partner;
import dev.panopticon.rules.internal.schema.Relation.Requires;
import dev.panopticon.rules.internal.schema.Value.Changes;
import dev.panopticon.rules.internal.schema.Value.Either;
import dev.panopticon.rules.internal.schema.Value.Keys;
import dev.panopticon.rules.internal.schema.Value.Many;
import dev.panopticon.rules.internal.schema.Value.Named;
import dev.panopticon.rules.internal.schema.Value.OneOf;
import dev.panopticon.rules.internal.schema.Value.Single;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Writes the reference of the format. */
final class ReferenceText {
  private static final String INTRODUCTION =
      """
      # The format of rule files

      ```yaml
      panopticon: 1
      cluster: shop
      components:
        web:                              # a service that scales
          runbook: https://wiki.example.org/web
          jobs: web                       # adds the check `up`: are the targets of this job up?
          voters: { at-least: 20 }        # at least 20 instances must report
          depends-on: database
          checks:
            up: { combine: 90% }          # healthy if 90% of the targets are up
            errors:
              title: Failed requests
              query: web_error_ratio      # any PromQL, with one value for each instance
              healthy: value < 0.01
              warning: value < 0.05       # anything else is critical
              combine: 90%
              for: 5m                     # ignore short peaks
        database:                         # a pair that elects a leader
          runbook: https://wiki.example.org/database
          jobs: database
          voters: 2
          checks:
            up: { combine: any }          # one of the two is enough
            leader:
              title: One leader
              query: database_is_leader
              healthy: value == 1
              combine: { exactly: 1 }     # two leaders are as bad as none
      ```

      Most checks need only eight keys: `title`, `query`, `healthy`, `warning`, `by`, `voters`, `combine` and `for`.
      The value of each instance is rated healthy, warning or critical, and this rating is the instance's vote. An
      expected instance without a value votes critical. `combine` turns the votes into the rating of the check. By
      default, the check is healthy if all instances are healthy, a warning if a majority is healthy or warning, and
      critical otherwise.

      A rule file is a YAML file that describes one cluster or one component. Loading is strict: an unknown or
      duplicate key, a second YAML document, a wrong type or an unknown name is an error, and all errors are reported
      at once. Values are read as strings and then converted to the type that their key expects, so `no` is not a
      boolean and `1:30` is not a number. [Writing rules](../docs/rules/writing-rules.md) shows examples,
      [PROBLEMS.md](PROBLEMS.md) explains errors and warnings, and editors can use
      [panopticon.schema.json](panopticon.schema.json).

      **Names.** Ids of clusters, components and checks match `[a-z][a-z0-9-]*`. A component cannot be called
      `cluster` or `source`. Parameter names match `[a-z][a-z0-9_]*`, and the names of queries and split values match
      `[A-Za-z_][A-Za-z0-9_]*`. These names must not be reserved words of the expression language.

      **Durations** are written as in Prometheus: `15s`, `1m30s`, `1w` or `0`. The units are `y` (365 days), `w`
      (7 days), `d`, `h`, `m`, `s` and `ms`. Write larger units first, each at most once and with a whole number.
      A space may come before a unit. In an expression, a parameter that is a duration stands for its seconds.
      So does a duration in a condition or a `value`, as in `value > now + 14d`. There, `80%` is 0.8.

      **Expressions** compute with IEEE doubles. They consist of numbers, `+ - * / %`, comparisons (which cannot be
      chained), `&& || !` and parentheses. They can refer to `value` or the named queries and split values of the
      check, to the parameters of the file, to `labels.NAME` or `labels["NAME"]` (a missing label is ""), and to
      `now`, the time of the samples in seconds since 1970. The functions are `quorum(n)`, `min`, `max`, `abs`,
      `floor`, `ceil`, `round`, `percent(part, whole)` and `oneOf(x, a, b)`. Quote a condition that begins with one of
      `{ [ ! & * > |` or contains ` #` or `: `.

      **Conditions** describe the acceptable values, not the bad ones. `healthy` is tried first, then `warning`. A
      sample that meets neither gets the rating in `else`. There is no condition for critical.

      """;

  /** The keys of several main maps, by purpose. */
  private static final Map<String, List<Key>> SHARED = new LinkedHashMap<>();

  static {
    SHARED.put("Documentation", SharedKeys.about());
    SHARED.put("Instances", SharedKeys.voting());
    SHARED.put("Hold times", SharedKeys.times());
  }

  private ReferenceText() {}

  static String print() {
    StringBuilder text = new StringBuilder(INTRODUCTION);
    text.append(
        Level.all().stream()
            .map(ReferenceText::link)
            .collect(Collectors.joining(" ·\n", "", "\n")));
    for (Level level : Level.all()) {
      level(level, text);
      if (level.equals(Level.CHECK)) {
        shared(text);
      }
    }
    return text.toString();
  }

  private static void level(Level level, StringBuilder text) {
    text.append("\n## ").append(title(level)).append("\n\n");
    List<Key> shared = Level.MAIN.contains(level) ? sharedKeys() : List.of();
    table(level.described().stream().filter(key -> !shared.contains(key)).toList(), text);
    if (!shared.isEmpty()) {
      text.append("\nAll [shared keys](#shared-keys) are allowed too.\n");
    }
    if (!Relation.of(level).isEmpty()) {
      text.append('\n');
    }
    Relation.of(level).forEach(one -> text.append("- ").append(sentence(one)).append('\n'));
  }

  /** Keys that mean the same in several of the main maps. */
  private static void shared(StringBuilder text) {
    text.append("\n## Shared keys\n");
    SHARED.forEach((purpose, keys) -> {
      text.append("\n### ").append(purpose).append("\n\n");
      table(keys, text);
    });
  }

  private static List<Key> sharedKeys() {
    return SHARED.values().stream().flatMap(List::stream).toList();
  }

  private static void table(List<Key> keys, StringBuilder text) {
    text.append("| key | type | default | meaning |\n|---|---|---|---|\n");
    for (Key key : keys) {
      text.append(
          "| %s | %s | %s | %s |\n"
              .formatted(
                  code(key.name()),
                  holds(key.value()),
                  key.isRequired() ? "**required**" : key.byDefault(),
                  key.meaning()));
    }
  }

  private static String holds(Value value) {
    if (value instanceof Single single) {
      return single.words();
    } else if (value instanceof OneOf choice) {
      return listed(choice.words(), "or");
    } else if (value instanceof Many many) {
      String item = holds(many.item());
      return (many.mayBeBare() ? item + ", or a list of these" : "list of " + item)
          + (many.least() > 0 && !many.mayBeBare() ? " (" + many.least() + " or more)" : "");
    } else if (value instanceof Named named) {
      return named.kinds().stream()
          .map(kind -> "%s: %s".formatted(kind.name().words(), holds(kind.value())))
          .collect(Collectors.joining("; ", "map of ", ""));
    } else if (value instanceof Keys keys) {
      return "keys of " + link(keys.level());
    } else if (value instanceof Changes changes) {
      return "keys of %s, or `~`".formatted(link(changes.level()));
    } else if (value instanceof Either either) {
      return either.values().stream()
          .map(ReferenceText::holds)
          .collect(Collectors.joining("; or "));
    }
    throw new IllegalArgumentException("must have words, was " + value);
  }

  private static String sentence(Relation relation) {
    if (relation instanceof Requires requires) {
      return (requires.isAlone()
              ? "Exactly one of %s is required."
              : "At least one of %s is required.")
          .formatted(listed(requires.keys(), "and"));
    } else if (relation instanceof Relation.RequiresUnless requires) {
      return "%s is required, except with `%s: %s`."
          .formatted(listed(requires.keys(), "or"), requires.other(), requires.word());
    } else if (relation instanceof Excludes excludes) {
      return "%s cannot be used with %s."
          .formatted(code(excludes.key()), listed(excludes.others(), "or"));
    } else if (relation instanceof Needs needs) {
      return "%s needs %s."
          .formatted(
              code(needs.key()),
              needs.others().stream()
                  .map(ReferenceText::partner)
                  .collect(Collectors.joining(", or ")));
    } else if (relation instanceof IsFor isFor) {
      return "%s is for `%s: %s` only.".formatted(code(isFor.key()), isFor.other(), isFor.word());
    }
    throw new IllegalArgumentException("must have a sentence, was " + relation);
  }

  private static String partner(Partner partner) {
    return code(partner.key())
        + (partner.least() > 0 ? " with at least %d names".formatted(partner.least()) : "");
  }

  private static String listed(List<String> words, String last) {
    List<String> codes = words.stream().map(ReferenceText::code).toList();
    int most = codes.size() - 1;
    return most == 0
        ? codes.get(0)
        : String.join(", ", codes.subList(0, most)) + " " + last + " " + codes.get(most);
  }

  private static String code(String text) {
    return "`" + text + "`";
  }

  private static String link(Level level) {
    return "[%s](#%s)".formatted(level.words(), level.words().replace(' ', '-'));
  }

  private static String title(Level level) {
    return level.words().substring(0, 1).toUpperCase(java.util.Locale.ROOT)
        + level.words().substring(1);
  }
}
