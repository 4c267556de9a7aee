package dev.panopticon.prometheus.internal.alerting;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.incident.AlertMessage;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.prometheus.WatchedPair;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AlertJsonTest {
  private static final Instant NOON = WatchedPair.NOON;

  @Test
  void of_firingAndResolved_isAnArrayOfBothWithoutEmptyValues() {
    Alert firing =
        new Alert(
            new Alert.Name("lab", "consul", Rating.CRITICAL),
            NOON.plusMillis(5),
            new AlertMessage(
                "consul is \"down\"",
                "one\ntwo \u00e9",
                "Start it.",
                "wiki: https://wiki/consul",
                ""));
    Alert ended =
        new Alert(
            new Alert.Name("lab", "host", Rating.WARNING),
            NOON,
            new AlertMessage("host is warning", "", "", "", ""));
    ActiveAlerts.Notice notice =
        new ActiveAlerts.Notice(
            1,
            List.of(firing),
            List.of(new ActiveAlerts.Resolved(ended, NOON.plusSeconds(9), 1)),
            Optional.empty());
    Optional<URI> page =
        Optional.of(
            URI.create("https://status.example.org/?zone=zürich&%7Bcomponent%7D=%7Bstart%7D"));
    AlertSettings settings = new AlertSettings(false, page, Duration.ofMinutes(1), false);

    assertThat(new String(AlertJson.of(notice, settings, NOON), UTF_8))
        .isEqualTo(
            """
            [{"labels":{"alertname":"ClusterTrouble","cluster":"lab","component":"consul",\
            "severity":"critical","namespace":"lab/consul","service":"lab/consul"},\
            "annotations":{"summary":"consul is \\"down\\"","explanation":"one\\ntwo \u00e9",\
            "runbook":"Start it.","links":"wiki: https://wiki/consul"},\
            "startsAt":"2026-01-01T12:00:00.005Z","endsAt":"2026-01-01T13:00:00Z",\
            "generatorURL":"https://status.example.org/?zone=z%C3%BCrich&consul=1767268800005"},\
            {"labels":{"alertname":"ClusterTrouble","cluster":"lab","component":"host",\
            "severity":"warning","namespace":"lab/host","service":"lab/host"},\
            "annotations":{"summary":"host is warning"},\
            "startsAt":"2026-01-01T12:00:00Z","endsAt":"2026-01-01T12:00:09Z",\
            "generatorURL":"https://status.example.org/?zone=z%C3%BCrich&host=1767268800000"}]\
            """);
  }
}
