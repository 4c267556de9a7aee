package dev.panopticon.rules.internal.loader.source;

import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.internal.yaml.Node.Sequence;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Problems;

/**
 * Limits the size of a cluster's files once aliases, includes and parameters are expanded. A few
 * lines can stand for more than any memory holds.
 */
public final class SizeBudget {
  static final int MAX_CHARACTERS = 1 << 24;

  /** The characters that a value counts besides its text. */
  private static final int VALUE = 10;

  private final Problems problems;
  private long characters;

  /** Returns a budget of which nothing is used. */
  public SizeBudget(Problems problems) {
    this.problems = problems;
  }

  /** Counts a string produced by substitution. Stops loading if the limit is exceeded. */
  public void add(String text, Place place) {
    characters += text.length();
    check(place);
  }

  /** Counts the content of a file. Stops loading if the limit is exceeded. */
  public void add(Mapping file, Place place) {
    write(file);
    check(place);
  }

  private void check(Place place) {
    if (characters > MAX_CHARACTERS) {
      problems.end(
          place,
          "the rule files have more than %d characters once aliases, includes and parameters are expanded"
              .formatted(MAX_CHARACTERS));
    }
  }

  /** Stops counting at the limit, because nested aliases can expand exponentially. */
  private void write(Node node) {
    if (characters > MAX_CHARACTERS) {
      return;
    }
    characters += VALUE;
    if (node instanceof Scalar scalar) {
      characters += scalar.text().length();
    } else if (node instanceof Sequence list) {
      list.items().forEach(this::write);
    } else if (node instanceof Mapping map) {
      for (Entry entry : map) {
        write(entry.key());
        write(entry.value());
      }
    }
  }

  /** Starts again, for another cluster of the same files. */
  public void reset() {
    characters = 0;
  }
}
