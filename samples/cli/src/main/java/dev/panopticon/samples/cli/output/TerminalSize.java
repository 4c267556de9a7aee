package dev.panopticon.samples.cli.output;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.regex.Pattern;

/** The size of the terminal. */
public record TerminalSize(int rows, int columns) {
  private static final String USUAL = "24 80";
  private static final String NUMBER = "[1-9][0-9]{0,3}";
  private static final Pattern COLOUR = Pattern.compile("\u001b\\[[0-9]+m");

  /** Returns that of {@code LINES} and {@code COLUMNS}, else of the terminal, else 24 by 80. */
  public static TerminalSize of(Map<String, String> env) {
    String told = env.containsKey("LINES") ? USUAL : terminalSize().strip();
    String[] size = (told.matches(NUMBER + " " + NUMBER) ? told : USUAL).split(" ", -1);
    return new TerminalSize(number(env, "LINES", size[0]), number(env, "COLUMNS", size[1]));
  }

  private static int number(Map<String, String> env, String name, String otherwise) {
    String value = env.getOrDefault(name, "").strip();
    return Integer.parseInt(value.matches(NUMBER) ? value : otherwise);
  }

  /**
   * Returns whether the output and the next prompt fit on the screen; long lines take several rows.
   */
  public boolean fits(String text) {
    String plain = COLOUR.matcher(text).replaceAll("");
    return plain.lines().mapToInt(line -> 1 + Math.max(0, line.length() - 1) / columns).sum()
        < rows;
  }

  /** Runs {@code stty size}, which prints the rows and columns of the terminal that it reads. */
  private static String terminalSize() {
    try {
      Process stty =
          new ProcessBuilder("stty", "size")
              .redirectInput(ProcessBuilder.Redirect.INHERIT)
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      return new String(stty.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
    } catch (IOException noSuchProgram) {
      return "";
    }
  }
}
