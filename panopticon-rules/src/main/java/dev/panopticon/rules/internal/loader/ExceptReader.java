package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.internal.promql.Exclusion;
import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.problem.Code;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Reads the key {@code except}, which leaves series and their instances out of checks. */
record ExceptReader(MappingReader fields, Context context) {
  static final String KEY = "except";

  private static final String HOST = "host";
  private static final String JOB = "job";

  /** Returns keys that also leave out what the map around them does. */
  static Mapping inherit(Mapping keys, Mapping around) {
    Entry outer = around.entries().get(KEY);
    if (outer == null || comparesWithKubernetes(keys)) {
      return keys;
    }
    Entry own = keys.entries().get(KEY);
    if (own == null) {
      return keys.with(outer.key(), outer.value());
    }
    List<Node> both = Stream.of(outer, own).flatMap(one -> one.value().items().stream()).toList();
    return keys.with(own.key(), new Node.Sequence(both, own.value().place()));
  }

  /** Kubernetes still counts a pod that is left out, so its target would seem to be missing. */
  private static boolean comparesWithKubernetes(Mapping check) {
    boolean isOfWholeJob =
        check
            .get("by")
            .filter(by -> by.scalars().allMatch(one -> one.text().equals(JOB)))
            .isPresent();
    List<String> metrics =
        Stream.of("query", "queries")
            .flatMap(key -> check.get(key).stream())
            .flatMap(Node::scalars)
            .flatMap(query -> QueryFacts.of(query.text()).metrics().stream())
            .toList();
    return isOfWholeJob
        && metrics.contains("up")
        && metrics.stream().anyMatch(name -> name.contains(Conventions.STATE_METRICS));
  }

  /** Returns the series to leave out of a query. */
  Exclusion read() {
    if (!fields.has(KEY)) {
      return Exclusion.NONE;
    }
    List<Exclusion.Value> values = new ArrayList<>();
    for (Node item : fields.node(KEY).orElseThrow().items()) {
      if (!(item instanceof Mapping labels) || labels.keys().isEmpty()) {
        context.report(
            Code.SHAPE,
            item.place(),
            "'except' takes a label and its values, like `except: { mountpoint: /data }` or `except: { instance: [db1, db2] }`");
      } else if (labels.keys().size() > 1) {
        context.report(
            Code.CONFLICT,
            item.place(),
            "'except' cannot leave out a combination of labels; to leave out each of them everywhere, write a list, like `except: [{ instance: db1 }, { mountpoint: /data }]`");
      } else {
        for (LabelMatcher one : new WhereReader(fields, context).read(KEY, labels)) {
          one.values().forEach(text -> values.add(value(one.label(), text, item)));
        }
      }
    }
    return Exclusion.of(values.stream().distinct().toList());
  }

  private Exclusion.Value value(String written, String text, Node item) {
    String label = resolved(written);
    if (text.isEmpty()) {
      context.report(
          Code.VALUE,
          item.place(),
          "an empty value would leave out every series without the label '%s'; name what to leave out"
              .formatted(label));
    }
    String pattern = new LabelMatcher(label, List.of(text)).pattern();
    boolean isHost = isAddress(label) && Voters.host(text).equals(text) && !text.contains("://");
    return new Exclusion.Value(label, text, isHost ? pattern + "(:[0-9]+)?" : pattern);
  }

  /**
   * Returns a check that knows which voters its queries leave out.
   *
   * @param scrapes the checks of {@code up} for its instances, which also show those that are down
   */
  Check withVoters(Check check, List<Check> scrapes, boolean areMachines) {
    List<Exclusion.Value> values = check.exclusion().values();
    Voters voters = check.voters();
    if (voters.by().isEmpty() || voters.expected() == 0) {
      return check;
    }
    Set<String> names = new TreeSet<>();
    Set<String> targets = new TreeSet<>();
    for (Exclusion.Value value : values) {
      scrapes.forEach(up -> selecting(value, up).forEach(targets::add));
      if (voters.by().stream().map(this::resolved).toList().equals(List.of(value.label()))) {
        voters.names().stream().filter(name -> name.matches(value.pattern())).forEach(names::add);
        selecting(value, check).forEach(targets::add);
      }
    }
    return with(
        check, new Exclusion(values, List.copyOf(names), List.copyOf(targets), !areMachines));
  }

  /** Returns a check that knows which series its queries leave out. */
  Check withValues(Check check) {
    return fields.has(KEY) ? with(check, read()) : check;
  }

  /** Refuses a label by which a request check recognizes failures. */
  void refuseFailureLabels(LoadedCheck check) {
    for (Entry label : labels().toList()) {
      if (check.guard().stream()
          .flatMap(guard -> guard.series().conditions())
          .anyMatch(one -> one.label().equals(label.name()))) {
        context.report(
            Code.CONFLICT,
            label.key().place(),
            "'except' cannot use the label '%s', because it tells which requests failed; leave out a route or an instance, or allow a larger share of errors"
                .formatted(label.name()));
      }
    }
  }

  /** Refuses to leave out all jobs that a check of {@code up} selects. */
  void refuseOwnJobs(Check check) {
    List<String> jobs =
        check.exclusion().values().stream()
            .filter(one -> one.label().equals(JOB))
            .flatMap(one -> Stream.of(one.text(), one.pattern()))
            .toList();
    if (jobs.isEmpty() || !check.isUp()) {
      return;
    }
    if (QueryFacts.of(check.queries().get(0).text()).selectors().stream()
        .limit(1)
        .flatMap(selector -> selector.matchers().stream())
        .filter(one -> one.selectsBy(JOB))
        .anyMatch(one -> jobs.containsAll(List.of(one.value().split("[|]", -1))))) {
      context.report(
          Code.CONFLICT,
          labels()
              .filter(one -> one.name().equals(JOB))
              .findFirst()
              .map(one -> one.key().place())
              .orElseGet(() -> fields.node(KEY).orElseThrow().place()),
          "'except' leaves out the component's own job, so no instance is left; to stop rating it, write `enabled: false`");
    }
  }

  private Stream<Entry> labels() {
    return fields.node(KEY).stream()
        .flatMap(node -> node.items().stream())
        .flatMap(item -> item instanceof Mapping labels ? labels.stream() : Stream.empty());
  }

  private static Check with(Check check, Exclusion exclusion) {
    return check.toBuilder().exclusion(exclusion).build();
  }

  /** Returns the main selector of a check, for the series with a value that it leaves out. */
  private static Stream<String> selecting(Exclusion.Value value, Check check) {
    String query = check.exclusion().removeFrom(check.queries().get(0).text());
    return QueryFacts.of(query).parsed().stream()
        .flatMap(parsed -> parsed.selectorTexts().stream())
        .limit(1)
        .map(first -> ParsedQuery.addMatchers(value.matcher(), first));
  }

  private String resolved(String label) {
    return label.equals(HOST) ? context.hostLabel() : label;
  }

  private boolean isAddress(String label) {
    return label.equals(HostGroupings.INSTANCE) || label.equals(context.hostLabel());
  }
}
