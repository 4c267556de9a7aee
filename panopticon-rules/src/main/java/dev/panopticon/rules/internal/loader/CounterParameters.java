package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.PromqlException;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.text.Names;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Place;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Lets string parameters name the counters of a request check, as in <code>
 * requests: ${counter}{job="shop",${route}!="/health"}</code>. The matchers in braces are added to
 * each selector of the value. Any other query takes strings only in quotes.
 */
final class CounterParameters {
  private static final List<String> KEYS = List.of("requests", "failed", "durations", "steady");
  private static final Pattern COUNTER = Pattern.compile("(?s)\\$\\{(\\w+)}(?:\\{(.*)})?");
  private static final Pattern LABEL = Pattern.compile("(?<=^|,)\\s*\\$\\{(\\w+)}(?=[=!]|$)");

  private final Context context;
  private boolean isValid = true;

  private CounterParameters(Context context) {
    this.context = context;
  }

  /** Returns the keys of a check with its counters inserted, or nothing if one has an error. */
  static Optional<Mapping> insert(Mapping check, Context context) {
    CounterParameters parameters = new CounterParameters(context);
    Map<String, Entry> entries = new LinkedHashMap<>(check.entries());
    entries.replaceAll((key, entry) -> parameters.insert(entry));
    return parameters.isValid ? Optional.of(new Mapping(entries, check.place())) : Optional.empty();
  }

  private Entry insert(Entry entry) {
    if (KEYS.contains(entry.name()) && entry.value() instanceof Scalar text) {
      return new Entry(entry.key(), counter(text, entry.name().equals("failed")));
    }
    if (entry.name().equals("relabel") && entry.value() instanceof Mapping labels) {
      Mapping inserted = labels;
      for (Entry label : labels) {
        if (label.value() instanceof Scalar source && LABEL.matcher(source.text()).matches()) {
          String name = withLabels(source.text(), source, UnaryOperator.identity());
          inserted = inserted.with(label.key(), Scalar.of(name, source.place()));
        }
      }
      return new Entry(entry.key(), inserted);
    }
    return entry;
  }

  private Scalar counter(Scalar written, boolean isOfFailures) {
    Matcher reference = COUNTER.matcher(written.text().strip());
    if (!reference.matches()
        || !(context.parameters(written).get(reference.group(1)) instanceof String value)) {
      return written;
    }
    String name = reference.group(1);
    Place place = context.valuePlace(name).orElse(written.place());
    // The name of a family's member comes from samples, so it must never become PromQL.
    if (value.contains("${")) {
      refuse(place, "'%s' names a counter, so it cannot contain another parameter".formatted(name));
      return written;
    }
    if (isOfFailures && CounterReader.MATCHERS.matcher(value).matches()) {
      return Scalar.of(value, place);
    }
    if (QueryFacts.of(value).selectors().isEmpty()) {
      String wanted =
          isOfFailures
              ? "matchers like code=~\"5..\", or a counter of failures"
              : "the name of a metric, with or without matchers";
      refuse(place, "'%s' must be %s; was '%s'".formatted(name, wanted, value));
      return written;
    }
    String matchers = Objects.requireNonNullElse(reference.group(2), "");
    try {
      return Scalar.of(
          ParsedQuery.addMatchers(withLabels(matchers, written, Names::label), value), place);
    } catch (PromqlException unusable) {
      refuse(place, "'%s' cannot be used: %s".formatted(name, unusable.getMessage()));
      return written;
    }
  }

  /** Inserts the parameters that stand for the names of labels. */
  private String withLabels(String text, Scalar origin, UnaryOperator<String> print) {
    return LABEL
        .matcher(text)
        .replaceAll(found -> Matcher.quoteReplacement(print.apply(label(found.group(1), origin))));
  }

  private String label(String parameter, Scalar origin) {
    if (context.parameters(origin).get(parameter) instanceof String name
        && name.matches("[A-Za-z_][\\w.]*")) {
      return name;
    }
    refuse(
        context.valuePlace(parameter).orElse(origin.place()),
        "'%s' must be a parameter with the name of a label, such as path".formatted(parameter));
    return parameter;
  }

  private void refuse(Place place, String message) {
    isValid = false;
    context.report(Code.PARAMETER_VALUE, place, message);
  }
}
