package dev.panopticon.core.internal.engine;

import dev.panopticon.core.internal.text.LabelPattern;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/** The functions that change labels. They keep the metric name, unless that is their target. */
final class LabelFunctions {
  /** Without a limit, nested calls could double the length of a value again and again. */
  static final int MAX_VALUE_LENGTH = 100_000;

  private LabelFunctions() {}

  /** Compiles {@code label_replace(vector, target, replacement, source, pattern)}. */
  static Node.Vector replace(Arguments arguments) {
    Node.Vector vector = arguments.vector(0);
    String target = arguments.label(1);
    String replacement = arguments.string(2);
    String source = arguments.string(3);
    LabelPattern pattern = SeriesFilter.pattern(arguments.string(4), LabelPattern::parseWithGroups);
    long references = replacement.chars().filter(c -> c == '$').count();
    LabelSet.Change change =
        new LabelSet.Change(
            List.of("label_replace", target, replacement, source, arguments.string(4)),
            labels -> {
              String value = labels.value(source);
              requireShort(references * value.length());
              return pattern
                  .replace(value, replacement)
                  .map(replaced -> labels.with(target, replaced))
                  .orElse(labels);
            });
    return relabel(vector, change::apply);
  }

  /** Compiles {@code label_join(vector, target, separator, source, ...)}. */
  static Node.Vector join(Arguments arguments) {
    Node.Vector vector = arguments.vector(0);
    String target = arguments.label(1);
    String separator = arguments.string(2);
    List<String> sources = IntStream.range(3, arguments.size()).mapToObj(arguments::label).toList();
    return relabel(
        vector,
        labels -> {
          List<String> values = sources.stream().map(labels::value).toList();
          requireShort(values.stream().mapToLong(one -> one.length() + separator.length()).sum());
          return labels.with(target, String.join(separator, values));
        });
  }

  private static void requireShort(long length) {
    if (length > MAX_VALUE_LENGTH) {
      throw new RefusalException(
          Result.Kind.TOO_EXPENSIVE,
          "the query builds a label of more than %d characters".formatted(MAX_VALUE_LENGTH));
    }
  }

  private static Node.Vector relabel(Node.Vector vector, UnaryOperator<LabelSet> change) {
    return (evaluation, time) -> {
      List<Element> changed = new ArrayList<>();
      for (Element element : vector.at(evaluation, time)) {
        evaluation.countSamples(1);
        changed.add(new Element(change.apply(element.labels()), element.value()));
      }
      return Vectors.requireDistinct(changed);
    };
  }
}
