package dev.panopticon.samples.statuspage.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import at.favre.lib.crypto.bcrypt.BCrypt;
import dev.panopticon.core.internal.text.NotTextException;
import dev.panopticon.core.internal.text.TextDecoder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * The users who may read the page, with their passwords. Thread-safe.
 *
 * <p>The file has a line {@code NAME:HASH} for each user, as {@code htpasswd -B} writes it.
 * Accepted passwords are remembered as fast keyed hashes. Only one thread at a time computes bcrypt
 * hashes, so that guessing passwords uses at most one core.
 */
public final class Users implements Passwords {
  private static final Pattern LINE =
      Pattern.compile(
          "([^:\\s\\p{Z}]{1,100}):(\\$2[aby]\\$(?:0[4-9]|[12]\\d|3[01])\\$[./A-Za-z0-9]{53})");

  private static final Pattern SPACES_AROUND = Pattern.compile("^[\\s\\p{Z}]+|[\\s\\p{Z}]+$");

  /** Bcrypt ignores further bytes, so longer passwords would match others. */
  private static final int MAX_PASSWORD_BYTES = 72;

  private static final int COST = 10;

  /** The salt and hash that are computed only to take time. No password matches them. */
  private static final String NOBODY = "abcdefghijklmnopqrstuuJv1nXn3pF8sgnsK4.cJHVTKCF7DNX4i";

  private final Map<String, String> hashes;
  private final int maxCost;
  private final BiPredicate<byte[], String> verifier;
  private final Map<String, byte[]> accepted = new ConcurrentHashMap<>();
  private final SecretKeySpec key;

  /**
   * Creates the users.
   *
   * @param verifier returns whether a password matches a bcrypt hash
   */
  Users(Map<String, String> hashes, BiPredicate<byte[], String> verifier) {
    this.hashes = Map.copyOf(hashes);
    this.verifier = verifier;
    maxCost = hashes.values().stream().mapToInt(Users::cost).max().orElseThrow();
    byte[] random = new byte[32];
    new SecureRandom().nextBytes(random);
    key = new SecretKeySpec(random, "HmacSHA256");
  }

  /**
   * Reads a file of users.
   *
   * @throws IOException if it cannot be read or used; the message says why and never contains a
   *     hash
   */
  public static Users read(Path file) throws IOException {
    Map<String, String> hashes = new HashMap<>();
    int number = 0;
    for (String written : text(file).lines().toList()) {
      number++;
      String line = SPACES_AROUND.matcher(written).replaceAll("");
      if (line.isEmpty() || line.startsWith("#")) {
        continue;
      }
      Matcher user = LINE.matcher(line);
      if (!user.matches()) {
        throw new IOException(
            "%s:%d: must be NAME:HASH with a bcrypt hash, as printed by: htpasswd -nB NAME"
                .formatted(file, number));
      }
      hashes.put(user.group(1), user.group(2));
    }
    if (hashes.isEmpty()) {
      throw new IOException("%s has no users; add a line: htpasswd -nB NAME".formatted(file));
    }
    return new Users(hashes, Users::verify);
  }

  /**
   * Returns one user.
   *
   * @param written the text of the file with the password
   */
  static Users single(String name, String written, Path passwordFile) throws IOException {
    String password = written.strip();
    byte[] bytes = password.getBytes(UTF_8);
    if (password.lines().count() != 1 || bytes.length >= MAX_PASSWORD_BYTES) {
      throw new IOException(
          "%s must have one line of at most %d bytes; delete it to get a generated password"
              .formatted(passwordFile, MAX_PASSWORD_BYTES - 1));
    }
    return new Users(
        Map.of(name, new String(BCrypt.withDefaults().hash(COST, bytes), UTF_8)), Users::verify);
  }

  static String text(Path file) throws IOException {
    try {
      return TextDecoder.decode(Files.readAllBytes(file));
    } catch (NotTextException codePage) {
      throw new IOException(
          "%s:%d: not UTF-8 text; save the file as UTF-8".formatted(file, codePage.line()),
          codePage);
    }
  }

  @Override
  public boolean accept(String name, String password) {
    byte[] bytes = password.getBytes(UTF_8);
    if (bytes.length > MAX_PASSWORD_BYTES) {
      return false;
    }
    byte[] mark = mark(name, bytes);
    byte[] known = accepted.get(name);
    if (known != null && MessageDigest.isEqual(known, mark)) {
      return true;
    }
    boolean isRight = isRight(name, bytes);
    if (isRight) {
      accepted.put(name, mark);
    }
    return isRight;
  }

  /**
   * Every refusal takes as much work as the most expensive hash in the file, so its duration does
   * not tell whether the name exists. Each step of the cost doubles the work, so the hashes from a
   * user's cost up to the maximum fill the difference.
   */
  private synchronized boolean isRight(String name, byte[] password) {
    String hash = hashes.getOrDefault(name, nobody(maxCost));
    if (verifier.test(password, hash) && hashes.containsKey(name)) {
      return true;
    }
    for (int cost = cost(hash); cost < maxCost; cost++) {
      var _ = verifier.test(password, nobody(cost));
    }
    return false;
  }

  private static String nobody(int cost) {
    return String.format(Locale.ROOT, "$2y$%02d$%s", cost, NOBODY);
  }

  private static int cost(String hash) {
    return Integer.parseInt(hash.substring(4, 6));
  }

  private static boolean verify(byte[] password, String hash) {
    try {
      return BCrypt.verifyer().verify(password, hash.getBytes(UTF_8)).verified;
    } catch (IllegalArgumentException tooLong) {
      return false;
    }
  }

  private byte[] mark(String name, byte[] password) {
    try {
      Mac mac = Mac.getInstance("HmacSHA256");
      mac.init(key);
      mac.update((name + ":").getBytes(UTF_8));
      return mac.doFinal(password);
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException("HmacSHA256 is not available", impossible);
    }
  }
}
