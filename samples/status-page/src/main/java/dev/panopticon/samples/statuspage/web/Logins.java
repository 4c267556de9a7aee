package dev.panopticon.samples.statuspage.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.panopticon.core.sample.VisibleText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the logins of requests, and slows, logs and counts the wrong ones. Thread-safe.
 *
 * <p>The requests of one address for one name are checked in turn, and a wrong password keeps the
 * turn for {@link #PAUSE}. The right password waits for its turn too, or a client could send many
 * guesses at once and look for the quick answer. Other addresses and other names do not wait, so
 * guessing locks nobody out.
 */
final class Logins {
  private static final Logger LOG = LoggerFactory.getLogger(Logins.class);
  private static final String BASIC = "Basic ";
  private static final Duration PAUSE = Duration.ofSeconds(1);
  private static final int MAX_LOGGED_CHARACTERS = 100;

  /** The number of threads that an address can occupy while it sends wrong passwords. */
  static final int MAX_WAITING = 16;

  private final Passwords users;
  private final Runnable failed;
  private final Runnable pause;
  private final List<Attempt> attempts = new ArrayList<>();

  private record Credentials(String name, String password) {}

  /** A login that is being checked, or waits for its turn. */
  private static final class Attempt {
    final String address;
    final String name;
    final Lock turn;
    volatile boolean isWrong;

    Attempt(String address, String name, Lock turn) {
      this.address = address;
      this.name = name;
      this.turn = turn;
    }
  }

  /**
   * Creates the check.
   *
   * @param failed runs for each wrong login
   * @param pause delays the answer to a wrong login
   */
  Logins(Passwords users, Runnable failed, Runnable pause) {
    this.users = users;
    this.failed = failed;
    this.pause = pause;
  }

  /** Waits for {@link #PAUSE}. */
  static void pause() {
    try {
      Thread.sleep(PAUSE.toMillis());
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Returns whether an {@code Authorization} header has a user and the right password. A request
   * without them is not a failed login, because browsers always begin with one.
   *
   * @throws RequestException if the address sends wrong passwords faster than they are checked
   */
  boolean accept(String address, String authorization) {
    return parse(authorization).filter(given -> accept(address, given)).isPresent();
  }

  private boolean accept(String address, Credentials given) {
    Attempt attempt = enter(address, given.name());
    attempt.turn.lock();
    try {
      if (users.accept(given.name(), given.password())) {
        return true;
      }
      attempt.isWrong = true;
      failed.run();
      LOG.warn("failed login from {} as \"{}\"", address, shown(given.name()));
      pause.run();
      return false;
    } finally {
      attempt.turn.unlock();
      leave(attempt);
    }
  }

  private synchronized Attempt enter(String address, String name) {
    List<Attempt> others = attempts.stream().filter(one -> one.address.equals(address)).toList();
    if (others.size() >= MAX_WAITING && others.stream().anyMatch(one -> one.isWrong)) {
      throw new RequestException(
          429, "too many wrong passwords from this address: try again later");
    }
    Lock turn =
        others.stream()
            .filter(one -> one.name.equals(name))
            .map(one -> one.turn)
            .findFirst()
            .orElseGet(() -> new ReentrantLock(true));
    Attempt attempt = new Attempt(address, name, turn);
    attempts.add(attempt);
    return attempt;
  }

  private synchronized void leave(Attempt attempt) {
    attempts.remove(attempt);
  }

  /** A name cannot end its quotes or its line, and so cannot put another address into the log. */
  private static String shown(String name) {
    String start = name.substring(0, Math.min(name.length(), MAX_LOGGED_CHARACTERS));
    return VisibleText.of(start.replace("\\", "\\\\").replace("\"", "\\\""));
  }

  /** Returns the name in an {@code Authorization} header that was accepted. */
  static String name(String authorization) {
    return parse(authorization).orElseThrow().name();
  }

  private static Optional<Credentials> parse(String authorization) {
    if (!authorization.regionMatches(true, 0, BASIC, 0, BASIC.length())) {
      return Optional.empty();
    }
    try {
      byte[] bytes = Base64.getDecoder().decode(authorization.substring(BASIC.length()).strip());
      String[] parts = new String(bytes, UTF_8).split(":", 2);
      return parts.length < 2 ? Optional.empty() : Optional.of(new Credentials(parts[0], parts[1]));
    } catch (IllegalArgumentException noBase64) {
      return Optional.empty();
    }
  }
}
