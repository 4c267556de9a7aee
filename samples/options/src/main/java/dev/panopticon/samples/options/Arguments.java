package dev.panopticon.samples.options;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/**
 * The arguments of a command, as Java decodes them. In the locale C, which cron jobs and containers
 * have, {@code Zürich} arrives as another name, and no sample would match it.
 */
public final class Arguments {
  private static final String REPLACEMENT = "\uFFFD";

  private Arguments() {}

  /** Returns the error to report if an argument is not the text that the user wrote. */
  public static Optional<CommandException> problem(String... arguments) {
    Charset charset = Charset.forName(System.getProperty("sun.jnu.encoding", UTF_8.name()));
    return problem(charset, arguments);
  }

  static Optional<CommandException> problem(Charset charset, String... arguments) {
    return Arrays.stream(arguments)
        .filter(argument -> isMisread(argument, charset))
        .findFirst()
        .map(argument ->
            CommandException.usage(
                "the locale does not use UTF-8, so '%s' cannot be read"
                    .formatted(argument.replace(REPLACEMENT, "?")),
                "Set it before the command: LC_ALL=C.UTF-8"));
  }

  private static boolean isMisread(String argument, Charset charset) {
    if (charset.equals(UTF_8) || argument.chars().allMatch(character -> character < 128)) {
      return false;
    }
    return argument.contains(REPLACEMENT)
        || (isUtf8(argument.getBytes(charset)) && !Files.exists(Path.of(argument)));
  }

  private static boolean isUtf8(byte[] bytes) {
    try {
      UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes));
      return true;
    } catch (CharacterCodingException otherText) {
      return false;
    }
  }
}
