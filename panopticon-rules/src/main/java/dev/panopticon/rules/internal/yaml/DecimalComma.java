package dev.panopticon.rules.internal.yaml;

import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Replacement;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;

/**
 * A decimal comma in braces, as in <code>{ min: 0,5 }</code>. YAML reads the digits after it as a
 * key without a value.
 */
final class DecimalComma {
  private DecimalComma() {}

  /**
   * Returns the entries of a map with such numbers as they are meant.
   *
   * @param found takes each of them
   */
  static List<NodeTuple> joined(List<NodeTuple> entries, Consumer<ScalarNode> found) {
    List<NodeTuple> joined = new ArrayList<>();
    for (NodeTuple entry : entries) {
      NodeTuple before = joined.isEmpty() ? entry : joined.get(joined.size() - 1);
      if (isFraction(entry, before.getValueNode())) {
        ScalarNode whole = (ScalarNode) before.getValueNode();
        ScalarNode fraction = (ScalarNode) entry.getKeyNode();
        ScalarNode number =
            new ScalarNode(
                whole.getTag(),
                whole.getValue() + "." + fraction.getValue(),
                whole.getStartMark(),
                fraction.getEndMark(),
                ScalarStyle.PLAIN);
        found.accept(number);
        joined.set(joined.size() - 1, new NodeTuple(before.getKeyNode(), number));
      } else {
        joined.add(entry);
      }
    }
    return joined;
  }

  /** Returns whether a key is digits without a value, right behind a number and its comma. */
  private static boolean isFraction(NodeTuple entry, Node before) {
    return entry.getKeyNode() instanceof ScalarNode digits
        && entry.getValueNode() instanceof ScalarNode value
        && before instanceof ScalarNode whole
        && value.getValue().isEmpty()
        && digits.getValue().matches("[0-9]+%?")
        && whole.getValue().matches("[+-]?[0-9]+")
        && value.getScalarStyle() == ScalarStyle.PLAIN
        && whole.getEndMark().getIndex() + 1 == digits.getStartMark().getIndex();
  }

  static YamlHint hint(Place begin, String number) {
    Place place = begin.withLength(number.length());
    return new YamlHint(
        place,
        "write a decimal point, not a comma",
        Replacement.of(place, number.replace('.', ','), number));
  }
}
