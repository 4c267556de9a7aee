package dev.panopticon.samples.statuspage.web;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.HexFormat;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A file with the password of the only user. It is read for each login. Thread-safe. */
public final class PasswordFile implements Passwords {
  private static final Logger LOG = LoggerFactory.getLogger(PasswordFile.class);
  private static final String USER = "admin";
  private static final int RANDOM_BYTES = 16;

  private final Path file;
  private String text;
  private Users users;
  private boolean isUnusable;

  private PasswordFile(Path file) throws IOException {
    this.file = file;
    this.text = Users.text(file);
    this.users = Users.single(USER, text, file);
  }

  /**
   * Reads the file, after writing a random password to it if it does not exist.
   *
   * @throws IOException if it cannot be used; the message never contains the password
   */
  public static PasswordFile open(Path file) throws IOException {
    if (!Files.exists(file)) {
      generate(file.toAbsolutePath());
    }
    PasswordFile opened = new PasswordFile(file);
    LOG.info("sign in as {}, with the password in {}", USER, file.toAbsolutePath());
    return opened;
  }

  @Override
  public boolean accept(String name, String password) {
    return current().accept(name, password);
  }

  /** The last password stays while the file is missing or half written. */
  private synchronized Users current() {
    try {
      String now = Users.text(file);
      if (!now.equals(text)) {
        users = Users.single(USER, now, file);
        text = now;
        LOG.info("the password in {} has changed", file.toAbsolutePath());
      }
      isUnusable = false;
    } catch (IOException unusable) {
      if (!isUnusable) {
        LOG.warn("{} cannot be used, so the last password stays", file.toAbsolutePath());
      }
      isUnusable = true;
    }
    return users;
  }

  private static void generate(Path file) throws IOException {
    byte[] random = new byte[RANDOM_BYTES];
    new SecureRandom().nextBytes(random);
    try {
      // Only its owner can read a temporary file.
      Path next =
          Files.createTempFile(Files.createDirectories(file.resolveSibling("")), ".password", "");
      Files.writeString(next, HexFormat.of().formatHex(random) + "\n", StandardOpenOption.SYNC);
      Files.move(next, file);
    } catch (IOException refused) {
      throw new IOException(
          "%s cannot be created; choose a writable folder".formatted(file), refused);
    }
  }
}
