package dev.panopticon.prometheus.internal.alerting;

import dev.panopticon.core.check.Ids;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A silence in Alertmanager's list.
 *
 * @param state {@code pending}, {@code active} or {@code expired}
 */
public record ListedSilence(String id, String state, SilenceContent content) {
  /** Returns the silences in a reply; empty if it is not a list. */
  public static Optional<List<ListedSilence>> read(String document) {
    return JsonValue.array(document).map(all -> all.stream().map(ListedSilence::read).toList());
  }

  private static ListedSilence read(JsonValue silence) {
    return new ListedSilence(
        silence.get("id").text(),
        silence.get("status").get("state").text(),
        SilenceContent.of(
            silence.get("matchers").items().stream().map(SilenceMatcher::read).toList(),
            silence.get("startsAt").instant().orElse(Instant.EPOCH),
            silence.get("endsAt").instant().orElse(Instant.EPOCH),
            silence.get("createdBy").text(),
            silence.get("comment").text()));
  }

  /** Returns whether it is in effect now. */
  public boolean isActive() {
    return state.equals("active");
  }

  /** Returns whether it has ended. */
  public boolean isExpired() {
    return state.equals("expired");
  }

  /** Returns whether it is limited to one cluster, as ours are. */
  public boolean names(String cluster) {
    return content.matchers().contains(SilenceMatcher.anyOf("cluster", List.of(cluster)));
  }

  /** Returns whether it can match an alert of a cluster that has one of these sets of labels. */
  public boolean canMatch(String cluster, Set<Map<String, String>> custom) {
    return content.matchers().stream().allMatch(matcher -> matcher.canMatch(cluster, custom));
  }

  /** Returns the components that it is limited to by name; empty if it names none. */
  public List<String> components() {
    return content.matchers().stream()
        .filter(matcher -> matcher.label().equals("component") && matcher.isEqual())
        .map(one -> one.isRegex() ? List.of(one.value().split("\\|", -1)) : List.of(one.value()))
        .filter(ids -> ids.stream().allMatch(Ids::isId))
        .findFirst()
        .orElse(List.of());
  }
}
