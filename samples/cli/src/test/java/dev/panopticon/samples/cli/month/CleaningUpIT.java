package dev.panopticon.samples.cli.month;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.rating.Rating;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** To remove something that has already paged opens no further page. */
class CleaningUpIT {
  @TempDir private Path folder;

  @ParameterizedTest(name = "{0}")
  @CsvSource({"with its route, false, HEALTHY", "while its route still fails, true, CRITICAL"})
  void crashingWorkload_thatIsRemoved_pagesOnce(String name, boolean keepsRoute, Rating atTheEnd)
      throws Exception {
    Site site = new Site();
    Workload archive = site.deploy("library", "archive", Program.HTTP);
    List<Workload> routes =
        new ArrayList<>(List.of(archive, site.deploy("library", "search", Program.HTTP)));
    site.deploy("ingress-nginx", "ingress-nginx-controller", Program.ingressNginx(routes));
    site.run(30);
    Instant calm = site.scrapes.now().minus(Scrapes.INTERVAL);
    archive.isCrashing = true;
    site.run(9);
    site.delete(archive);
    routes.removeIf(one -> one == archive && !keepsRoute);
    site.run(15);

    List<Seen> rounds = replay(site.scrapes, calm);

    Seen last = rounds.get(rounds.size() - 1);
    assertThat(rounds.stream().mapToInt(Seen::pages).sum()).as(Seen.story(rounds)).isOne();
    assertThat(last.rating()).as(Seen.story(rounds)).isEqualTo(atTheEnd);
    assertThat(last.pagedTeams().isEmpty()).isEqualTo(atTheEnd.isHealthy());
  }

  @Test
  void failingSite_thatIsRemoved_doesNotPageAsItsRequestsLeaveTheWindows() throws Exception {
    MachineSite site = new MachineSite();
    site.host("www.example.org");
    MachineSite.Host forum = site.host("forum.example.org");
    site.run(30);
    Instant calm = site.scrapes.now().minus(Scrapes.INTERVAL);
    forum.failing = 1;
    site.run(7);
    site.remove(forum);
    site.run(35);

    List<Seen> rounds = replay(site.scrapes, calm);

    assertThat(rounds.stream().mapToInt(Seen::pages).sum()).as(Seen.story(rounds)).isOne();
  }

  private List<Seen> replay(Scrapes scrapes, Instant calm) throws Exception {
    try (SiteServer server = new SiteServer(scrapes, folder)) {
      return server.replay(server.init(calm), calm, scrapes.now());
    }
  }
}
