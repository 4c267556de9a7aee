package dev.panopticon.rules.internal.loader;

import static dev.panopticon.rules.internal.loader.RequestReader.DURATIONS;
import static dev.panopticon.rules.internal.loader.RequestReader.REQUESTS;

import dev.panopticon.core.check.RequestCheck;
import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.sample.Query;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.internal.schema.Level;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the counters of a request check, with their failures, and adds them to its builder. */
final class CounterReader {
  private static final String FAILED = "failed";
  private static final String RELABEL = "relabel";
  private static final int MAX_ITEMS = 20;

  /** Matchers without the name of a metric, with or without braces. */
  static final Pattern MATCHERS =
      Pattern.compile("(?s)\\{?\\s*(?!__name__)(\\w+|\"[^\"]+\")\\s*(=~?|![=~])\\s*[\"'`].*");

  private final MappingReader fields;
  private final Context context;
  private final RequestCheck check;
  private final List<LabelMatcher> where;
  private boolean isWhole = true;

  CounterReader(MappingReader fields, Context context, RequestCheck check) {
    this.fields = fields;
    this.context = context;
    this.check = check;
    this.where = new WhereReader(fields, context).read();
  }

  /** Returns whether everything could be read. */
  boolean isWhole() {
    return isWhole;
  }

  /** Reads the counters of the key that decides the kind of the check. */
  void read(String kind) {
    if (kind.equals(DURATIONS) && fields.has(REQUESTS)) {
      add(fields.scalar(REQUESTS), check::counter);
      add(fields.scalar(DURATIONS), check::secondsCounter);
      relabel(fields);
      return;
    }
    for (Node item : items(kind, fields)) {
      MappingReader own =
          item instanceof Mapping keys ? context.reader(keys).allowing(Level.COUNTER) : fields;
      Optional<Scalar> counter =
          item instanceof Scalar text ? Optional.of(text) : own.scalar("counter");
      if (counter.isEmpty()) {
        refuse(
            Code.SHAPE,
            item.place(),
            "write a selector in '%s', or a map with the key 'counter'".formatted(kind));
      }
      add(counter, kind.equals(DURATIONS) ? check::histogram : check::counter);
      relabel(own.has(RELABEL) ? own : fields);
      if (kind.equals(REQUESTS)) {
        failures(own.has(FAILED) ? own : fields);
      }
    }
  }

  private List<Node> items(String key, MappingReader owner) {
    Node node = owner.node(key).orElseThrow();
    List<Node> items = node.items();
    if (items.isEmpty() || items.size() > MAX_ITEMS || node.shape().equals("nothing")) {
      refuse(
          Code.SHAPE,
          owner.keyPlace(key),
          "'%s' must have 1 to %d entries".formatted(key, MAX_ITEMS));
      return List.of();
    }
    return items;
  }

  private void failures(MappingReader owner) {
    if (!owner.has(FAILED)) {
      if (isWhole && owner.isMissing(FAILED, Level.CHECK)) {
        refuse(
            Code.MISSING_KEY,
            owner.keyPlace(REQUESTS),
            "say which of these requests failed, such as `failed: { code: 5.. }`");
      }
      isWhole = false;
      return;
    }
    for (Node item : items(FAILED, owner)) {
      switch (item) {
        case Mapping labels when !labels.entries().isEmpty() ->
            failedIf(matchers(labels), item.place());
        case Scalar text when MATCHERS.matcher(text.text()).matches() ->
            failedIf(text.text().strip().replaceAll("(?s)^\\{(.*)}$", "$1"), item.place());
        case Scalar text -> add(Optional.of(text), check::failedCounter);
        default ->
            refuse(
                Code.SHAPE,
                item.place(),
                "'failed' must be labels like { code: 5.. } or a counter");
      }
    }
  }

  private String matchers(Mapping labels) {
    MappingReader values = context.reader(labels);
    List<String> matchers = new ArrayList<>();
    for (Node.Entry entry : labels) {
      String pattern =
          values.someScalars(entry.name()).stream()
              .map(value -> StatusCodes.pattern(value.text().strip()))
              .collect(Collectors.joining("|"));
      matchers.add(Names.label(label(entry.key())) + "=~" + Names.quoted(pattern));
    }
    return String.join(",", matchers);
  }

  /** Matchers get their parameters as part of a selector. */
  private void failedIf(String matchers, Place place) {
    Optional<Query> selector =
        new QueryTemplate(Scalar.of("m{" + matchers + "}", place), context).build();
    isWhole &= selector.isPresent();
    if (isWhole) {
      String text = selector.orElseThrow().text();
      attempt(place, () -> check.failedIf(text.substring(2, text.length() - 1)));
    }
  }

  private void relabel(MappingReader owner) {
    Mapping labels = owner.section(RELABEL);
    MappingReader sources = context.reader(labels);
    for (Node.Entry entry : labels) {
      String label = label(entry.key());
      Optional<String> source = sources.scalar(entry.name()).map(this::label);
      if (isWhole && source.isPresent()) {
        check.relabel(label, source.get());
      }
    }
  }

  private String label(Scalar name) {
    if (!LabelNames.isValid(name)) {
      refuse(
          Code.NAME,
          name.place(),
          "'%s' is not a valid label name%s".formatted(name.text(), LabelNames.advice(name)));
    }
    return LabelNames.of(name);
  }

  private void add(Optional<Scalar> text, Consumer<String> add) {
    Optional<Query> counter = text.flatMap(this::query);
    isWhole &= counter.isPresent();
    if (isWhole) {
      attempt(text.orElseThrow().place(), () -> add.accept(counter.orElseThrow().text()));
    }
  }

  /** Returns a query with its parameters, and with the matchers of {@code where}. */
  Optional<Query> query(Scalar text) {
    boolean isOfCallers =
        fields
            .node(REQUESTS)
            .filter(counters -> PackScopes.readsCallers(counters, context))
            .isPresent();
    List<LabelMatcher> matchers = isOfCallers ? PackScopes.ofCallers(where) : where;
    return new QueryTemplate(text, context)
        .build()
        .map(query -> new HostGroupings(fields, context).adapt(query, text))
        .map(query -> isOfCallers ? PackScopes.intoNamespace(query, text, where) : query)
        .flatMap(query -> new WhereReader(fields, context).limit(query, matchers, text));
  }

  /** Calls the builder, and reports what it rejects. */
  void attempt(Place place, Runnable call) {
    try {
      call.run();
    } catch (IllegalArgumentException rejected) {
      refuse(Code.QUERY, place, String.valueOf(rejected.getMessage()));
    }
  }

  private void refuse(Code code, Place place, String message) {
    isWhole = false;
    context.report(code, place, message);
  }
}
