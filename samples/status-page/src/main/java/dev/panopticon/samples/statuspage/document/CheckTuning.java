package dev.panopticon.samples.statuspage.document;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.watch.Subject;
import dev.panopticon.rules.explain.EffectiveRules;
import dev.panopticon.rules.explain.Setting;
import dev.panopticon.samples.statuspage.json.JsonObject;
import dev.panopticon.samples.statuspage.live.LiveCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells which parameter in which line changes a check. That needs the rule files to be read again,
 * which happens in the background, on demand and once for each version of the rules. Thread-safe.
 */
public final class CheckTuning {

  /** The keys that decide when a check fires. */
  private static final Set<String> KEYS =
      Set.of("healthy", "warning", "for", "recover-for", "window", "voters", "combine");

  /** These are listed even if no parameter sets them. */
  private static final Set<String> LIMITS = Set.of("healthy", "warning");

  private static final Pattern NAME = Pattern.compile("[A-Za-z_]\\w*");
  private static final String INCLUDED = ", included at ";
  private static final Duration PATIENCE = Duration.ofSeconds(1);

  /** A check can be missing because the files were broken, or its discovery failed. */
  private static final Duration RETRY = Duration.ofMinutes(1);

  private final LiveCluster live;
  private @Nullable Reading last;

  private record Reading(
      Cluster cluster, Instant at, CompletableFuture<Map<String, List<JsonObject>>> checks) {}

  /** Creates it for a cluster. */
  public CheckTuning(LiveCluster live) {
    this.live = live;
  }

  /** Returns the settings of a check; empty while they are being read, or if they are unknown. */
  public Optional<List<JsonObject>> of(Subject check) {
    Map<String, List<JsonObject>> checks =
        reading(check.toString())
            .copy()
            .completeOnTimeout(Map.of(), PATIENCE.toMillis(), TimeUnit.MILLISECONDS)
            .join();
    return Optional.ofNullable(checks.get(check.toString()));
  }

  private synchronized CompletableFuture<Map<String, List<JsonObject>>> reading(String check) {
    Cluster cluster = live.status().cluster();
    boolean isFailed =
        last != null
            && last.checks().isDone()
            && !last.checks().join().containsKey(check)
            && last.at().plus(RETRY).isBefore(live.now());
    if (last == null || !last.cluster().equals(cluster) || isFailed) {
      LiveCluster.Plan plan = live.plan();
      last =
          new Reading(
              cluster,
              live.now(),
              CompletableFuture.supplyAsync(() -> read(plan.rules().explain(plan.feed().source())))
                  .exceptionally(brokenFiles -> Map.of()));
    }
    return last.checks();
  }

  /** Returns the settings of all checks, by {@code component/check}. */
  static Map<String, List<JsonObject>> read(EffectiveRules rules) {
    Map<String, List<JsonObject>> checks = new HashMap<>();
    for (Setting component : parts(rules.settings(), "components")) {
      Map<String, Setting> parameters = new HashMap<>();
      Stream.of(rules.settings(), component.parts())
          .flatMap(owner -> parts(owner, "parameters").stream())
          .forEach(parameter -> parameters.put(parameter.key(), parameter));
      for (Setting check : parts(component.parts(), "checks")) {
        checks.put(
            component.key() + "/" + check.key(),
            check.parts().stream()
                .filter(key -> KEYS.contains(key.key()))
                .flatMap(key -> settings(key, parameters, component))
                .toList());
      }
    }
    return checks;
  }

  private static Stream<JsonObject> settings(
      Setting key, Map<String, Setting> parameters, Setting component) {
    List<Setting> used =
        Stream.concat(Stream.of(key), key.parts().stream())
            .flatMap(part -> NAME.matcher(part.value()).results())
            .map(MatchResult::group)
            .distinct()
            .flatMap(name -> Stream.ofNullable(parameters.get(name)))
            .toList();
    if (used.isEmpty() && LIMITS.contains(key.key())) {
      return Stream.of(setting(key, "", key, component));
    }
    return used.stream().map(parameter -> setting(key, parameter.key(), parameter, component));
  }

  private static JsonObject setting(
      Setting key, String parameter, Setting value, Setting component) {
    int included = component.origin().indexOf(INCLUDED);
    // The files of the class path cannot be edited, so the include is the place for a change.
    boolean isShipped = included >= 0 && value.origin().startsWith("classpath:");
    return JsonObject.of("key", key.key())
        .with("parameter", parameter)
        .with("value", value.value())
        .with("origin", value.origin().replaceFirst("(, [a-z ]+| overrides .*)+$", ""))
        .with(
            "include", isShipped ? component.origin().substring(included + INCLUDED.length()) : "");
  }

  private static List<Setting> parts(List<Setting> settings, String key) {
    return settings.stream()
        .filter(setting -> setting.key().equals(key))
        .flatMap(setting -> setting.parts().stream())
        .toList();
  }
}
