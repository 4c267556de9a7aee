package dev.panopticon.rules.alert;

import dev.panopticon.core.internal.promql.PromqlExpression;
import dev.panopticon.core.internal.promql.PromqlExpression.Selector;
import dev.panopticon.core.internal.text.Names;
import dev.panopticon.rules.internal.promql.LabelSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Chooses the labels that name the voters of a check, by the labels that the texts of its alert
 * name.
 *
 * @param named the labels in the texts, in their order
 */
record AlertVoters(List<String> named) {
  static final String INSTANCE = "instance";

  /** In {@code by}, this is the instance without its port, and never a label of that name. */
  private static final String HOST = "host";

  private static final String JOB = "job";

  /** Labels that are the same for all series, or do not identify where a series comes from. */
  private static final Set<String> NOT_IDENTIFYING =
      Set.of("cluster", "le", "severity", "alertname");

  /** Metrics of exporters that Prometheus scrapes, so that their series have an instance. */
  private static final Pattern SCRAPED =
      Pattern.compile(
          "(?:.*_)?up|(?:node|windows|kube|kubelet|container|probe|scrape|prometheus)_.*");

  /** Returns the labels that texts name, as in {@code $labels.NAME}. */
  static AlertVoters of(Stream<String> texts) {
    return new AlertVoters(texts.flatMap(AlertTexts::labels).distinct().toList());
  }

  /**
   * Returns the labels that name a voter; none where the whole cluster is one.
   *
   * <p>A check cannot rate a series that has none of these labels. So {@code instance} is chosen
   * only if there is a sign of it: series that are pushed or recorded often lack it.
   */
  List<String> by(PromqlExpression query) {
    LabelSet labels = LabelSet.of(query);
    List<String> known = labels.areAll() ? labels.labels() : named;
    List<String> by =
        known.stream()
            .filter(labels::has)
            .filter(Names::isPlausibleLabel)
            .filter(label -> !NOT_IDENTIFYING.contains(label) && !label.equals(JOB))
            .filter(label -> !label.equals(HOST))
            .toList();
    if (!by.isEmpty()) {
      return by;
    }
    if (known.contains(JOB) && labels.has(JOB)) {
      return List.of(JOB);
    }
    return labels.has(INSTANCE) && !known.contains(HOST) && hasInstances(query)
        ? List.of(INSTANCE)
        : List.of();
  }

  private static boolean hasInstances(PromqlExpression query) {
    return query.all().stream()
        .allMatch(part -> !(part instanceof Selector selector) || hasInstance(selector));
  }

  private static boolean hasInstance(Selector selector) {
    return selector
            .name()
            .filter(name -> !name.contains(":") && SCRAPED.matcher(name).matches())
            .isPresent()
        || selector.matchers().stream()
            .anyMatch(matcher -> matcher.fixes(INSTANCE) && !matcher.value().isEmpty());
  }
}
