package dev.panopticon.samples.statuspage.document;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.watch.Subject;
import dev.panopticon.rules.explain.EffectiveRules;
import dev.panopticon.samples.options.CheckSetting;
import dev.panopticon.samples.statuspage.json.JsonObject;
import dev.panopticon.samples.statuspage.live.LiveCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tells which parameter in which line changes a check. That needs the rule files to be read again,
 * which happens in the background, on demand and once for each version of the rules. Thread-safe.
 */
public final class CheckTuning {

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
    CheckSetting.of(rules)
        .forEach((id, all) -> checks.put(id, all.stream().map(CheckTuning::json).toList()));
    return checks;
  }

  private static JsonObject json(CheckSetting setting) {
    return JsonObject.of("key", setting.key())
        .with("parameter", setting.parameter())
        .with("value", setting.value())
        .with("origin", setting.origin())
        .with("include", setting.include());
  }
}
