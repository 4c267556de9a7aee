package dev.panopticon.prometheus.internal.alerting;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.prometheus.WatchedPair;
import dev.panopticon.testing.Polling;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class SenderPoolTest {
  @Test
  void allThreadsAreStuck_waitingClustersReportIt_andAreSentLater() {
    CountDownLatch answers = new CountDownLatch(1);
    AtomicInteger posts = new AtomicInteger();
    AlertmanagerApi api =
        (method, path, body) -> {
          answers.await();
          posts.addAndGet(method.equals("POST") ? 1 : 0);
          return new AlertmanagerApi.Reply(200, "");
        };
    List<ClusterDelivery.Target> targets =
        List.of(new ClusterDelivery.Target(api, new SenderPool("am:9093", Duration.ofMillis(50))));
    List<ClusterDelivery> clusters = new ArrayList<>();
    try {
      for (int i = 0; i < 10; i++) {
        WatchedPair pair = new WatchedPair("tenant-" + i);
        clusters.add(new ClusterDelivery(AlertSettings.DEFAULT, targets, pair.clock(), line -> {}));
        clusters.get(i).accept(pair.round("critical", "healthy"), List.of());
      }
      Polling.await()
          .untilAsserted(() ->
              assertThat(clusters.get(9).problem(0))
                  .contains("am:9093 is too slow: alerts are waiting to be sent"));

      answers.countDown();

      Polling.await().until(() -> posts.get() == 10 && clusters.get(9).problem(0).isEmpty());
    } finally {
      clusters.forEach(ClusterDelivery::end);
    }
  }
}
