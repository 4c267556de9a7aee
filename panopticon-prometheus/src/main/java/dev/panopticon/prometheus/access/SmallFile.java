package dev.panopticon.prometheus.access;

import dev.panopticon.core.internal.text.NotTextException;
import dev.panopticon.core.internal.text.TextDecoder;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads whole files of certificates and secrets. */
final class SmallFile {
  /** Ten times the certificates of all public CAs. */
  private static final long MAX_BYTES = 4L * 1024 * 1024;

  private SmallFile() {}

  /**
   * Returns the current content of a file.
   *
   * @param role the purpose of the file, for messages
   */
  static byte[] read(String role, Path file) throws AccessException {
    if (Files.notExists(file)) {
      throw new AccessException(role, file, "there is no such file");
    }
    if (Files.exists(file) && !Files.isRegularFile(file)) {
      throw new AccessException(role, file, "not a regular file");
    }
    try {
      if (Files.size(file) > MAX_BYTES) {
        throw new AccessException(role, file, "it is larger than 4 MiB");
      }
      return Files.readAllBytes(file);
    } catch (AccessDeniedException denied) {
      throw new AccessException(role, file, "permission denied");
    } catch (IOException broken) {
      throw new AccessException(
          role, file, "it cannot be read (" + broken.getClass().getSimpleName() + ")");
    }
  }

  /** Returns the text that a file holds now, without any byte order mark. */
  static String text(String role, Path file) throws AccessException {
    byte[] bytes = read(role, file);
    try {
      String text = TextDecoder.decode(bytes);
      if (text.indexOf(0) >= 0) {
        // UTF-32, or a line that a program has appended in another encoding.
        throw new AccessException(
            role, file, "it has zero bytes, or mixes encodings: save it as UTF-8");
      }
      return text;
    } catch (NotTextException other) {
      throw new AccessException(role, file, "it is not in UTF-8");
    }
  }
}
