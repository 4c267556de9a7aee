package dev.panopticon.rules.internal.counter;

import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.internal.text.PodNames;
import dev.panopticon.core.sample.Query;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The protocol of a counter with status codes. The {@link Shapes} say what shows each. */
public enum Protocol {
  HTTP("HTTP"),
  GRPC("gRPC");

  private final String title;

  Protocol(String title) {
    this.title = title;
  }

  /** Returns the name that people use for it. */
  public String title() {
    return title;
  }

  /** Returns the series of well-known counters that have counted a request other than a probe. */
  public List<String> served(Shapes shapes) {
    Shapes own = in(shapes);
    Shapes counters = own.section("counters");
    String ignored = "!~" + Names.quoted(own.text("ignored"));
    List<String> all = new ArrayList<>();
    for (String counter : counters.keys()) {
      all.add(
          Stream.concat(
                  counters.list(counter).stream().map(label -> label + ignored),
                  own.list("only").stream())
              .collect(Collectors.joining(",", counter + "{", "} > 0")));
    }
    return all;
  }

  /**
   * Returns whether a query for failed requests has a metric, a label or a status code of this
   * protocol.
   */
  public boolean isCountedBy(Query failed, Shapes shapes) {
    Shapes own = in(shapes);
    List<PromqlExpression.Selector> read = QueryFacts.of(failed.text()).selectors();
    return read.stream().anyMatch(one -> own.matches("names", one.name().orElse("")))
        || read.stream()
            .flatMap(one -> one.labelMatchers().stream())
            .filter(one -> !namesService(one.label()))
            .anyMatch(
                one -> own.matches("names", one.label()) || own.matches("codes", one.value()));
  }

  private static boolean namesService(String label) {
    return Stream.of(
            List.of("job"),
            Conventions.NAMESPACE_LABELS,
            Conventions.APPLICATION_LABELS,
            PodNames.LABELS)
        .anyMatch(labels -> labels.contains(label));
  }

  private Shapes in(Shapes shapes) {
    return shapes.section("protocols").section(name().toLowerCase(Locale.ROOT));
  }
}
