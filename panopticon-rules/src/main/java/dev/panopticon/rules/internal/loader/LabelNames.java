package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.internal.text.Names;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import java.util.regex.Pattern;

/**
 * Reads the name of a label in a rule file.
 *
 * <p>Classic names and names with dots, such as {@code app.kubernetes.io/part-of}, are written as
 * they are. Any other name must be in quotes, because {@code node-name} is usually a misspelling of
 * {@code node_name}.
 */
final class LabelNames {
  private static final Pattern DOTTED = Pattern.compile("[A-Za-z_][\\w/-]*+\\.[\\w./-]*\\w");

  private LabelNames() {}

  /** Returns the name, without the quotes of PromQL if it was copied from a query. */
  static String of(Scalar written) {
    String text = written.text().strip();
    boolean isQuoted = text.length() > 1 && text.startsWith("\"") && text.endsWith("\"");
    return isQuoted ? text.substring(1, text.length() - 1) : text;
  }

  static boolean isValid(Scalar written) {
    String name = of(written);
    return written.plain()
        ? Names.isLabel(name) || DOTTED.matcher(name).matches()
        : Names.isPlausibleLabel(name);
  }

  /** Returns the end of the message about an invalid name. */
  static String advice(Scalar written) {
    return Names.isPlausibleLabel(of(written))
        ? "; if the label really has this name, put it in quotes"
        : "";
  }
}
