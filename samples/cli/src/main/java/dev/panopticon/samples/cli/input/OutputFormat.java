package dev.panopticon.samples.cli.input;

import dev.panopticon.core.sample.VisibleText;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** The output format of most commands. */
public enum OutputFormat {
  /** Text, with an empty line between two results. */
  TEXT,
  /** A JSON document for each result. */
  JSON;

  /**
   * Returns all results in this format.
   *
   * @param text prints one result as text that ends with a newline
   * @param json prints one result as a JSON document that ends with a newline
   */
  public <T> String print(List<T> results, Function<T, String> text, Function<T, String> json) {
    return switch (this) {
      case TEXT -> String.join("\n", results.stream().map(text).toList());
      case JSON -> String.join("", results.stream().map(json).map(VisibleText::ofLines).toList());
    };
  }

  /** Returns the name that the command line uses. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Parses the value of {@code --format}. */
  public static final class Converter extends EnumConverter<OutputFormat> {
    Converter() {
      super(List.of(values()));
    }
  }
}
