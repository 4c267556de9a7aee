package dev.panopticon.prometheus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.prometheus.Silences.Silence;
import dev.panopticon.prometheus.internal.alerting.AlertmanagerApi;
import java.io.IOException;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SilenceReconcilerTest {
  private static final Instant NOON = WatchedPair.NOON;
  private static final Silence DB = silence("db", "Seen: disk");
  private static final Silence WEB = silence("web", "Seen: too long");

  /** The bodies of the requests that created the silences, by id. */
  private final Map<String, String> stored = new LinkedHashMap<>();

  private final Set<String> expired = new HashSet<>();
  private final Set<String> unanswered = new HashSet<>();
  private boolean isListForbidden;
  private int created;
  private Instant now = NOON;
  private final SilenceReconciler reconciler = reconciler();

  @Test
  void oneIsRefused_theOthersAreCreatedOnce() throws Exception {
    reconciler.reconcile(List.of(WEB, DB));
    SilenceReconciler.Result result = reconciler.reconcile(List.of(WEB, DB));

    assertThat(result.active()).isEqualTo(Map.of(DB, "1"));
    assertThat(result.others()).isEmpty();
    assertThat(result.problems()).containsExactly("Alertmanager rejects the silence, HTTP 400");
    assertThat(stored.get("1")).contains("\"name\":\"severity\",\"value\":\"warning\"");
  }

  @Test
  void lost_isCreatedAgain_butExpiredByHandIsNot() throws Exception {
    reconciler.reconcile(List.of(DB));
    stored.clear();
    assertThat(reconciler.reconcile(List.of(DB)).active()).isEqualTo(Map.of(DB, "2"));

    expired.add("2");
    stored.put("2", stored.get("2").replace(DB.to().toString(), NOON.toString()));
    reconciler.reconcile(List.of(DB));
    assertThat(reconciler.reconcile(List.of(DB)).active()).isEmpty();
    reconciler.reconcile(List.of());
    assertThat(reconciler.reconcile(List.of(DB)).active()).as("after a pause").isEmpty();
    assertThat(created).isEqualTo(2);
  }

  @Test
  void longSilence_isRenewedAfterARestart_andCreatedAgainIfItRanOut() throws Exception {
    List<Silence> wanted =
        List.of(new Silence("shop", List.of("db"), NOON, NOON.plusSeconds(720), "Ann", "Seen"));
    reconciler().reconcile(wanted);
    assertThat(stored.get("1")).contains("12:05:00Z");

    now = NOON.plusSeconds(120);
    reconciler.reconcile(wanted);
    assertThat(stored).containsOnlyKeys("1");
    assertThat(stored.get("1")).contains("12:07:00Z");

    now = NOON.plusSeconds(600);
    expired.add("1");
    reconciler.reconcile(wanted);
    assertThat(stored.get("2")).contains("12:12:00Z");
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 10, 60})
  void silence_reachesTheNextPoll_atAnyInterval(int minutes) throws Exception {
    List<Silence> wanted =
        List.of(new Silence("shop", List.of("db"), NOON, NOON.plusSeconds(86_400), "Ann", "Seen"));
    reconciler.reconcile(List.of());
    for (int poll = 0; poll < 5; poll++) {
      now = now.plusSeconds(60L * minutes);
      reconciler.reconcile(wanted);
      reconciler.reconcile(wanted); // as after a click
      Instant end = Instant.parse(stored.get("1").replaceFirst(".*\"endsAt\":\"([^\"]+).*", "$1"));
      assertThat(end)
          .isBetween(now.plusSeconds(120L * minutes), now.plusSeconds(120L * minutes + 300));
    }
  }

  @Test
  void unwanted_isExpiredAsSoonAsPossible() throws Exception {
    reconciler.reconcile(List.of(DB));
    unanswered.addAll(List.of("GET", "DELETE"));
    assertThat(reconciler.reconcile(List.of()).problems()).containsExactly("no answer");
    assertThat(expired).isEmpty();

    unanswered.clear();
    assertThat(reconciler.reconcile(List.of()).problems()).isEmpty();
    assertThat(expired).containsExactly("1");
  }

  @Test
  void createdWithoutAnAnswer_isStillExpired() throws Exception {
    unanswered.add("POST");
    reconciler.reconcile(List.of(DB));
    reconciler.reconcile(List.of());

    assertThat(expired).containsExactly("1");
  }

  @Test
  void restart_keepsTheWanted_andExpiresOnlyOwnLeftovers() throws Exception {
    reconciler.reconcile(List.of(DB, silence("web", "Seen: over"), silence("web", "By hand")));

    SilenceReconciler.Result result = reconciler().reconcile(List.of(DB));

    assertThat(result.active()).isEqualTo(Map.of(DB, "1"));
    assertThat(expired).containsExactly("2");
    assertThat(result.others())
        .containsExactly(
            new SilenceReconciler.Other(
                "3",
                "Ann",
                "By hand",
                DB.to(),
                "alertname=\"ClusterTrouble\", cluster=\"shop\", component=\"web\", severity=\"warning\"",
                List.of("web")));
  }

  @Test
  void twoReplicas_doNotKeepExpiringEachOthersSilences() throws Exception {
    SilenceReconciler other = reconciler();
    other.reconcile(List.of());
    reconciler.reconcile(List.of(DB));

    assertThat(other.reconcile(List.of()).others()).hasSize(1);
    assertThat(expired).isEmpty();
  }

  @Test
  void listIsForbidden_silencesAreStillCreatedAndExpired() throws Exception {
    isListForbidden = true;
    reconciler.reconcile(List.of(DB));
    assertThat(reconciler.reconcile(List.of(DB)).problems()).hasSize(1);
    reconciler.reconcile(List.of());

    assertThat(stored).containsOnlyKeys("1");
    assertThat(expired).containsExactly("1");
  }

  @Test
  void controlCharacters_becomeVisible() throws Exception {
    Silence raw = new Silence("shop", List.of("db"), NOON, DB.to(), "A\u001bnn", "Seen:\rnext");
    reconciler.reconcile(List.of(raw));

    assertThat(stored.get("1")).contains("A\\\\u001bnn", "Seen:\\\\u000dnext");
    assertThat(reconciler().reconcile(List.of(raw)).active()).isEqualTo(Map.of(raw, "1"));
  }

  @ParameterizedTest
  @CsvSource({
    "cluster,   shop,      false, true,  true",
    "cluster,   shop,      false, false, false",
    "cluster,   sh.*,      true,  true,  true",
    "cluster,   sh,        true,  true,  false",
    "cluster,   (,         true,  true,  true",
    "alertname, NodeDown,  false, true,  false",
    "namespace, default,   false, true,  false",
    "service,   shop/db,   false, true,  true",
    "severity,  info,      false, true,  false",
    "job,       db,        false, true,  false",
    "job,       db,        false, false, true",
  })
  void others_areThoseThatCanMatch(
      String label, String value, boolean isRegex, boolean isEqual, boolean isListed)
      throws Exception {
    stored.put(
        "7",
        "{\"matchers\":[{\"name\":\"%s\",\"value\":\"%s\",\"isRegex\":%b,\"isEqual\":%b}]}"
            .formatted(label, value, isRegex, isEqual));

    assertThat(reconciler.reconcile(List.of()).others()).hasSize(isListed ? 1 : 0);
  }

  @ParameterizedTest
  @CsvSource({"payments, 1", "search, 0"})
  void silenceOfATeam_isListedIfTheRulesHaveItsLabel(String team, int listed) throws Exception {
    stored.put(
        "9", "{\"matchers\":[{\"name\":\"team\",\"value\":\"payments\",\"isRegex\":false}]}");
    Cluster rules = WatchedPair.CLUSTER.withId("shop").withLabels(Map.of("team", team));

    assertThat(reconciler.reconcile(List.of(), rules).others()).hasSize(listed);
  }

  private static Silence silence(String component, String comment) {
    Instant end = NOON.plusSeconds(60);
    return new Silence("shop", List.of(component), NOON, end, "Ann", comment, Rating.WARNING);
  }

  private SilenceReconciler reconciler() {
    return new Silences(List.of(this::send), ((InstantSource) () -> now).withZone(ZoneOffset.UTC))
        .reconciler("shop", "Seen");
  }

  /** A request that gets no answer has its effect all the same. */
  private AlertmanagerApi.Reply send(String method, String path, byte[] body) throws IOException {
    AlertmanagerApi.Reply reply = reply(method, path, new String(body, UTF_8));
    if (unanswered.contains(method)) {
      throw new IOException("no answer");
    }
    return reply;
  }

  private AlertmanagerApi.Reply reply(String method, String path, String body) {
    if (method.equals("GET")) {
      String list = stored.keySet().stream().map(this::listed).toList().toString();
      return new AlertmanagerApi.Reply(isListForbidden ? 403 : 200, list);
    }
    if (method.equals("DELETE")) {
      expired.add(path.substring("silence/".length()));
      return new AlertmanagerApi.Reply(200, "");
    }
    if (body.contains("too long")) {
      return new AlertmanagerApi.Reply(400, "");
    }
    String update = "\"id\":\"" + created + "\",";
    created += body.contains(update) ? 0 : 1;
    stored.put(Integer.toString(created), body.replace(update, ""));
    return new AlertmanagerApi.Reply(200, "{\"silenceID\":\"" + created + "\"}");
  }

  private String listed(String id) {
    return "{\"id\":\"%s\",\"status\":{\"state\":\"%s\"},%s"
        .formatted(id, expired.contains(id) ? "expired" : "active", stored.get(id).substring(1));
  }
}
