package dev.panopticon.samples.cli.month;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.Timeline;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.rules.RuleFiles;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A function that only passes queries on to a replay gives the same ratings as the replay itself.
 */
class PlainReplayIT {
  private static final String RULES =
      """
      panopticon: 1
      cluster: site
      ignored-jobs: []
      warn-unrated-jobs: failing
      components:
        db: { jobs: db, voters: 1 }
      """;

  @Test
  void failuresOfANewJob_areFound_althoughTheQueriesAreCopied(@TempDir Path folder)
      throws Exception {
    Site site = new Site();
    Scrapes out = site.scrapes;
    Instant first = out.now().plusSeconds(300);
    for (int i = 0; i < 70; i++, out.next()) {
      out.gauge("up", "job=db,instance=db:1", 1);
      if (i >= 20) {
        out.gauge("up", "job=mail,instance=mail:1", 1);
        out.counter("http_requests_total", "job=mail,instance=mail:1,code=200", i < 45 ? 10 : 0);
        out.counter("http_requests_total", "job=mail,instance=mail:1,code=500", i < 45 ? 0 : 10);
      }
    }
    Duration step = Duration.ofMinutes(1);
    Instant last = out.now().minus(step);
    List<Rating> direct = new ArrayList<>();
    List<Rating> copied = new ArrayList<>();

    try (SiteServer server = new SiteServer(site, folder);
        PrometheusSource source =
            PrometheusSource.at(server.uri()).withDeadline(Duration.ofMinutes(5))) {
      server.replay(RULES, first, last, round -> direct.add(round.status().rating()));
      Timeline.discovering(
          RuleFiles.load(folder.resolve("cluster.yaml")),
          queries -> source.range(first, last, step).snapshots(List.copyOf(queries)),
          step,
          round -> copied.add(round.status().rating()));
    }

    assertThat(copied).isEqualTo(direct).startsWith(Rating.HEALTHY);
    assertThat(copied.get(copied.size() - 1)).isIn(Rating.WARNING, Rating.CRITICAL);
  }
}
