package dev.panopticon.prometheus.internal.query;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.prometheus.FakeServer;
import dev.panopticon.prometheus.access.Access;
import dev.panopticon.prometheus.internal.exchange.FailureMessages;
import dev.panopticon.prometheus.internal.exchange.MemoryBudget;
import dev.panopticon.prometheus.internal.exchange.Server;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

/** Many large answers at once take as much memory as one that is larger than any may be. */
class LargeAnswersTest {
  private static final int MEBIBYTE = 1 << 20;

  @Test
  void read_answersThatAreTooLargeTogether_onlyThoseThatFit() throws Exception {
    String vector = FakeServer.vector("{\"metric\":{\"a\":\"b\"},\"value\":[1,\"1\"]}");
    String body = " ".repeat(MEBIBYTE * 2 / 3) + vector;
    byte[] reply =
        "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\nContent-Length: %d\r\n\r\n%s"
            .formatted(body.length(), body)
            .getBytes(StandardCharsets.UTF_8);
    try (FakeServer server = FakeServer.replying(request -> reply)) {
      ResponseReader replies =
          new ResponseReader(
              new FailureMessages(Server.at(server.base()), Access.open()),
              QueryRequests.at(
                  Server.at(server.base()), Instant.ofEpochSecond(1), Duration.ofSeconds(1)));
      MemoryBudget memory = new MemoryBudget(MEBIBYTE);

      assertThat(replies.read(get(server.base()), memory).answer())
          .isInstanceOf(Answer.Samples.class);
      assertThat(((Answer.Failed) replies.read(get(server.base()), memory).answer()).cause())
          .endsWith(
              " sends a broken answer: all answers together are larger than 1 MiB, an eighth of"
                  + " the 8 MiB of this process: query less, or raise -Xmx");
    }
  }

  private static HttpResponse<InputStream> get(URI address)
      throws IOException, InterruptedException {
    HttpRequest request = HttpRequest.newBuilder(URI.create(address + "/api?query=a")).build();
    return HttpClient.newHttpClient().send(request, BodyHandlers.ofInputStream());
  }
}
