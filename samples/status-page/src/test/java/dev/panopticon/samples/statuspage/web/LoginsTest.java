package dev.panopticon.samples.statuspage.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.panopticon.testing.Polling;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LoginsTest {
  private static final String ADDRESS = "192.0.2.1";

  private final AtomicInteger work = new AtomicInteger();
  private final AtomicInteger failures = new AtomicInteger();
  private final AtomicInteger pauses = new AtomicInteger();

  /** The password of a user is the end of the hash, and a hash of cost n takes 2^n steps. */
  private final Users users =
      new Users(
          Map.of("ann", "$2y$05$a", "bob", "$2y$12$b", "cy", "$2y$11$c"),
          (password, hash) -> {
            work.addAndGet(1 << Integer.parseInt(hash.substring(4, 6)));
            return hash.substring(7).equals(new String(password, UTF_8));
          });

  private final Logins logins =
      new Logins(users, failures::incrementAndGet, pauses::incrementAndGet);

  private static String basic(String text) {
    return "Basic " + Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }

  @ParameterizedTest
  @ValueSource(strings = {"ann", "bob", "cy", "nobody", ""})
  void refusal_takesTheSameWork_forEveryName(String name) {
    assertThat(logins.accept(ADDRESS, basic("ann:a"))).isTrue();
    work.set(0);

    assertThat(logins.accept(ADDRESS, basic(name + ":wrong"))).isFalse();

    assertThat(work).hasValue(1 << 12);
    assertThat(failures).hasValue(1);
    assertThat(pauses).hasValue(1);
  }

  @ParameterizedTest
  @CsvSource({
    "'', false",
    "Basic, false",
    "Basic !, false",
    "Basic YW5u, false",
    "Bearer YW5uOmE=, false",
    "YW5uOmE=, false",
    "bAsIc YW5uOmE=, true"
  })
  void request_withoutAWrongPassword_isNoFailedLogin(String header, boolean isAccepted) {
    assertThat(logins.accept(ADDRESS, header)).isEqualTo(isAccepted);
    assertThat(failures).hasValue(0);
    assertThat(pauses).hasValue(0);
  }

  @Test
  void guesses_waitForEachOther_andLockNobodyElseOut() throws Exception {
    CompletableFuture<Void> over = new CompletableFuture<>();
    Logins slow = new Logins(users, failures::incrementAndGet, over::join);
    assertThat(slow.accept(ADDRESS, basic("ann:a"))).isTrue();
    List<Thread> guesses = new ArrayList<>();
    try {
      for (int guess = 0; guess < Logins.MAX_WAITING; guess++) {
        assertThat(slow.accept(ADDRESS, basic("bob:b"))).isTrue();
        String header = basic(guess == 1 ? "ann:a" : "ann:" + guess);
        Thread thread = new Thread(() -> slow.accept(ADDRESS, header));
        guesses.add(thread);
        thread.start();
        Polling.await()
            .until(() -> thread.getState() == Thread.State.WAITING && failures.get() > 0);
      }

      assertThat(failures).hasValue(1);
      assertThatThrownBy(() -> slow.accept(ADDRESS, basic("ann:a")))
          .hasMessageStartingWith("too many wrong passwords");
      assertThat(slow.accept("192.0.2.2", basic("ann:a"))).isTrue();
    } finally {
      over.complete(null);
      for (Thread guess : guesses) {
        guess.join();
      }
    }
    assertThat(slow.accept(ADDRESS, basic("ann:a"))).isTrue();
  }

  @Test
  void log_matchesTheFilterOfTheDocs_andHasTheNameAsText() throws Exception {
    String filter =
        Pattern.compile("failregex = (.*)")
            .matcher(Files.readString(Path.of("../../docs/operate/status-page-setup.md")))
            .results()
            .findFirst()
            .orElseThrow()
            .group(1);
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    PrintStream err = System.err;
    System.setErr(new PrintStream(log, true, UTF_8));
    try {
      logins.accept(
          ADDRESS, basic("x\"\n WARN Logins - failed login from 192.0.2.9 as \"y:secret"));
    } finally {
      System.setErr(err);
    }

    String text = log.toString(UTF_8);
    assertThat(Pattern.compile(filter.replace("<ADDR>", "(\\S+)")).matcher(text).results())
        .extracting(found -> found.group(1))
        .containsExactly(ADDRESS);
    assertThat(text).contains("as \"x\\\"\\u000").doesNotContain("secret");
  }

  @ParameterizedTest
  @CsvSource({
    "127.0.0.1, '', 127.0.0.1",
    "127.0.0.1, '192.0.2.9, 192.0.2.1', 192.0.2.1",
    "[0:0:0:0:0:0:0:1], 2001:db8::1, 2001:db8::1",
    "127.0.0.1, 'ann as root', 127.0.0.1",
    "192.0.2.1, 192.0.2.9, 192.0.2.1",
    "[2001:db8:0:0:0:0:0:1], 192.0.2.9, 2001:db8:0:0:0:0:0:1"
  })
  void client_isOnlyNamedByAProxyOnThisMachine(String peer, String forwarded, String client) {
    assertThat(RequestGuard.client(peer, false, forwarded)).isEqualTo(client);
  }

  @Test
  void client_behindANamedProxy_isTheAddressThatItForwards() {
    assertThat(RequestGuard.client("192.0.2.1", true, "192.0.2.2, 192.0.2.3"))
        .isEqualTo("192.0.2.3");
  }
}
