package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.cluster.Reason;
import dev.panopticon.core.sample.Query;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.internal.schema.Level;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Suggestion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reads the key {@code reasons} of a component.
 *
 * @param around the keys that limit the component's queries
 */
record ReasonReader(Mapping around, Context context) {
  static final String KEY = "reasons";

  /** Returns the reasons that are written without errors, in their order. */
  List<Reason> read(Mapping reasons) {
    List<Reason> read = new ArrayList<>();
    MappingReader all = context.reader(reasons);
    for (Entry entry : reasons) {
      all.map(entry.name())
          .flatMap(keys -> read(entry, keys.at(entry.key().place())))
          .ifPresent(read::add);
    }
    return read;
  }

  private Optional<Reason> read(Entry entry, Mapping keys) {
    MappingReader fields = context.reader(keys).allowing(Level.REASON);
    for (String key : List.of("query", "fault")) {
      if (fields.isMissing(key, Level.REASON)) {
        context.report(
            Code.MISSING_KEY,
            entry.key().place(),
            "the reason '%s' needs '%s', as in `{ query: disk_full == 1, fault: its disk is full }`"
                .formatted(entry.name(), key));
      }
    }
    Optional<Entry> where = Optional.ofNullable(around.entries().get(WhereReader.KEY));
    WhereReader limits =
        new WhereReader(
            context.reader(ExceptReader.inherit(WhereReader.inherit(keys, where), around)),
            context);
    Optional<Query> query =
        fields
            .scalar("query")
            .flatMap(text ->
                OwnPods.areReadBy(text.text()) && !keys.has(WhereReader.KEY)
                    ? limits.queryOfPods(text)
                    : limits.query(text));
    Set<String> checks =
        fields.someScalars("checks").stream()
            .map(id -> id.text().strip())
            .collect(Collectors.toSet());
    CommonKeysReader texts = new CommonKeysReader(fields, context);
    String fault = texts.fault();
    String runbook = texts.about().runbook();
    return query.map(asked -> new Reason(entry.name(), asked, checks, fault, runbook));
  }

  /** Reports the reasons of which no check exists, because they would never be asked for. */
  void requireChecks(Mapping reasons, Set<String> ids) {
    for (String name : reasons.keys()) {
      List<Scalar> named = context.reader(reasons.section(name)).scalars("checks");
      if (!named.isEmpty() && named.stream().noneMatch(id -> ids.contains(id.text().strip()))) {
        Scalar first = named.get(0);
        context.report(
            Code.UNKNOWN_NAME,
            first.place(),
            "the component has no check '%s'%s"
                .formatted(first.text(), Suggestion.of(first.text(), ids)));
      }
    }
  }
}
