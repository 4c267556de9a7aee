package dev.panopticon.samples.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.incident.Incident;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.FakeWatch;
import dev.panopticon.rules.RuleFiles;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The code that the docs show for incidents. */
class ChatTest {

  private interface Chat {
    void send(String text);
  }

  @Test
  void outage_isOneMessageAtItsStart_andOneAtItsEnd() {
    List<String> messages = new ArrayList<>();
    Chat chat = messages::add;
    try (FakeWatch watch =
        FakeWatch.of(RuleFiles.load(Path.of("../../rules/swarm-cluster.yaml")))) {
      watch.onIncident(event -> chat.send(event.message()));
      watch.rate("consul", Rating.CRITICAL);
      Incident incident = watch.tracker().state().incidents().get(0);
      Instant until = incident.since().plusSeconds(3600);
      watch.tracker().change(state -> state.acknowledgedIncident(incident.id(), "Ann", until));
      watch.reset();
    }

    assertThat(messages)
        .hasSize(2)
        .allSatisfy(text -> assertThat(text).containsIgnoringCase("consul"));
    assertThat(messages.get(1)).endsWith(": It is over: consul is healthy again.");
  }
}
