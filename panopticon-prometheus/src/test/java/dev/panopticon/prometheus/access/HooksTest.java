package dev.panopticon.prometheus.access;

import static dev.panopticon.prometheus.FakeServer.json;
import static dev.panopticon.prometheus.FakeServer.number;
import static dev.panopticon.prometheus.FakeServer.reply;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.prometheus.FakeServer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Token suppliers, signers and parameters from the application's code. */
class HooksTest {
  @Test
  void supplier_isAskedForEachRequestAndItsTokenIsHidden() throws Exception {
    AtomicInteger calls = new AtomicInteger();
    Access access =
        Access.builder().bearer(Secret.from(() -> "token-" + calls.incrementAndGet())).build();
    try (FakeServer server = echoing()) {
      ask(server, access, "up");

      assertThat(cause(ask(server, access, "up"))).contains("Bearer (secret)");
      assertThat(server.requests().get(1).headers()).contains("Authorization: Bearer token-2");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 40_000})
  void signer_seesTheRequestAsItIsSent(int length) throws Exception {
    AtomicReference<String> seen = new AtomicReference<>();
    Access access =
        Access.builder()
            .parameter("namespace", "a b")
            .parameter("namespace", "c")
            .signer((request, body) -> {
              seen.set(request.method() + request.uri() + new String(body, UTF_8));
              return Map.of("Host", List.of("other"), "Authorization", List.of("Sig hunter2"));
            })
            .build();
    try (FakeServer server = echoing()) {
      Answer answer = ask(server, access, "m".repeat(length));

      FakeServer.Request sent = server.requests().get(0);
      assertThat(seen).hasValue(sent.method() + server.base() + sent.target() + sent.form());
      assertThat(sent.target()).endsWith("namespace=a%20b&namespace=c");
      assertThat(sent.headers()).contains("Host: " + server.address());
      assertThat(cause(answer)).endsWith("Authorization: Sig (secret)");
    }
  }

  static Stream<Arguments> brokenHooks() {
    return Stream.of(
        Arguments.of(
            Access.builder().bearer(Secret.from(() -> "" + Integer.parseInt("hunter2"))),
            "its supplier threw java.lang.NumberFormatException"),
        Arguments.of(
            Access.builder().bearer(Secret.from(() -> null)), "its supplier returned nothing"),
        Arguments.of(
            Access.builder()
                .signer((request, body) -> {
                  throw new IOException("hunter2");
                }),
            "the signer threw java.io.IOException"),
        Arguments.of(
            Access.builder().signer((request, body) -> Map.of("hunter2 ", List.of("a"))),
            "an invalid or reserved name"),
        Arguments.of(
            Access.builder().signer((request, body) -> Map.of("X-Key", List.of("hunter2\nb"))),
            "which headers cannot carry"));
  }

  @ParameterizedTest(name = "{1}")
  @MethodSource("brokenHooks")
  void brokenHook_sendsNothingAndShowsNoSecret(Access.Builder access, String cause)
      throws Exception {
    try (FakeServer server = FakeServer.replying(request -> json(number("1")))) {
      assertThat(cause(ask(server, access.build(), "up")))
          .endsWith(cause)
          .doesNotContain("hunter2");
      assertThat(server.requests()).isEmpty();
    }
  }

  private static FakeServer echoing() throws IOException {
    return FakeServer.replying(request ->
        reply(
            "403 No",
            "text/plain",
            request.headers().stream()
                .filter(line -> line.startsWith("Authorization"))
                .findFirst()
                .orElse("")));
  }

  private static Answer ask(FakeServer server, Access access, String text) {
    Query query = Query.of(text);
    return FakeServer.source(server.base())
        .withDeadline(Duration.ofMinutes(1))
        .withAccess(access)
        .fetch(List.of(query))
        .answer(query);
  }

  private static String cause(Answer answer) {
    return ((Answer.Failed) answer).cause();
  }
}
