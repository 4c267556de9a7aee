package dev.panopticon.core.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.RootCause;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A connection pool fails, and the threads of a service wait for it until scrapes time out, on one
 * instance after the other. In some rows, another component fails at the same time.
 */
class BlockedServiceTest {
  private static final int LATEST_ROUND = 3;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "lb for 15: app soft; app for 60: pool maybe; pool for 60",
        "lb for 45: app maybe; app for 15: pool maybe; pool for 60",
        "lb: app maybe, other maybe; app for 60: pool maybe; pool for 120; other",
        "lb for 15: app maybe; app for 60: pool maybe; pool for 60: other maybe; other"
      })
  void service_isNeverACause_whicheverCheckFailsFirst(String components) {
    for (int exhausted = 0; exhausted <= LATEST_ROUND; exhausted++) {
      for (int blocked = exhausted; blocked <= LATEST_ROUND; blocked++) {
        for (int noticed = 0; noticed <= LATEST_ROUND; noticed++) {
          assertThat(causes(components, exhausted, blocked, noticed))
              .as(
                  "exhausted in round %d, blocked in %d, noticed in %d",
                  exhausted, blocked, noticed)
              .contains("pool")
              .doesNotContain("app", "lb");
        }
      }
    }
  }

  private static List<String> causes(String components, int exhausted, int blocked, int noticed) {
    BlameScene scene = new BlameScene(BlameScene.cluster(components));
    scene.step(BlameScene.INTERVAL);
    scene.set("other/errors critical, pool/errors critical, app/errors idle");
    List<String> causes = new ArrayList<>();
    for (int round = 0; round < 15; round++) {
      scene.set(round == exhausted ? "pool/disk critical" : "");
      scene.set(
          round == blocked - 1 && round > exhausted
              ? "app/up@n1 critical, app/errors@n1 silent"
              : "");
      scene.set(round == blocked ? "app/up critical, app/errors silent, app/disk silent" : "");
      scene.set(round == noticed ? "lb/errors critical" : "");
      scene.step(BlameScene.INTERVAL).rootCauses().stream().map(RootCause::id).forEach(causes::add);
    }
    return causes;
  }
}
