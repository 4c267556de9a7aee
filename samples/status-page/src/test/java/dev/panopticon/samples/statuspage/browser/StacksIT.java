package dev.panopticon.samples.statuspage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.samples.statuspage.RunningPage;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A site of two stacks, in which a service takes its entrance down. */
@ExtendWith(Chromium.Shared.class)
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class StacksIT {
  private static final String RULES =
      """
      panopticon: 1
      cluster: site
      by: []
      components:
        web: { stack: shop, checks: { c: { query: bad, symptom: true, healthy: value == 1 } } }
        cart: { stack: shop, checks: { c: { query: bad, symptom: true, healthy: value == 1 } } }
        db: { stack: shop, checks: { c: { query: good, healthy: value == 1 } } }
        tax: { stack: billing, checks: { c: { query: good, symptom: true, healthy: value == 1 } } }
        pay:
          stack: billing
          group: Money
          depends-on: { tax: maybe }
          checks: { c: { query: good, symptom: true, healthy: value == 1 } }
        cache: { stack: all, checks: { c: { query: good, healthy: value == 1 } } }
      """;

  @Test
  void overview_ofATeam_leadsWithItsOwnFailure_andNamesAddresses(
      Chromium chromium, @TempDir Path temp) throws Exception {
    Path rules =
        Files.writeString(
            temp.resolve("site.yaml"),
            """
            panopticon: 1
            cluster: site
            for: 0
            components:
              redis: { jobs: redis, voters: 1, labels: { team: Data Platform } }
              mail: { jobs: mail, voters: 1, labels: { team: office } }
              tax: { jobs: tax, voters: 1, labels: { team: payments } }
              ledger:
                labels: { team: payments }
                depends-on: { redis: maybe }
                checks:
                  answers: { query: probe_success, by: instance, voters: 4, combine: worst, symptom: true, healthy: value == 1 }
            """);
    Path samples =
        Files.writeString(
            temp.resolve("site.prom"),
            """
            up{job="redis",instance="r:1"} 0
            up{job="mail",instance="m:1"} 1
            up{job="tax",instance="t:1"} 1
            probe_success{instance="https://a.example/"} 0
            probe_success{instance="https://b.example/"} 1
            probe_success{instance="https://c.example/"} 0
            probe_success{instance="https://d.example/"} 1
            """);
    try (RunningPage served = LabPage.serve(temp, rules, "--interval=1s", "--samples", samples);
        Visit visit = chromium.visit(served.origin())) {
      visit.open("/").awaitRating("critical");
      visit.picture("teams");
      visit.link("payments").press("Enter");

      assertThat(visit.at("h1")).containsText("payments: ledger");
      assertThat(visit.at(".rows .name")).hasText(new String[] {"ledger", "redis", "tax"});
      assertThat(visit.at("#failing"))
          .containsText("The probes of https://a.example/ and https://c.example/ fail");
      assertThat(visit.at("[data-action=acknowledge]")).hasAttribute("data-id", "ledger");
      visit.inspect("team");

      visit.link("office").press("Enter");
      assertThat(visit.at("h1")).hasText("All components of office are healthy");
      assertThat(visit.open("/?team=ofice").at("h1")).hasText("No component has the team ofice");
      visit.assertQuiet();
    }
  }

  @Test
  void manyStacks_showWhichOneFails(Chromium chromium, @TempDir Path temp) throws Exception {
    StringBuilder text = new StringBuilder(RULES);
    for (int i = 0; i < 70; i++) {
      text.append(
          "  app%d: { stack: team-%d, checks: { c: { query: good, healthy: value == 1 } } }\n"
              .formatted(i, i % 7));
    }
    Path rules = Files.writeString(temp.resolve("site.yaml"), text);
    Path samples = Files.writeString(temp.resolve("site.prom"), "good 1\nbad 0\n");
    try (RunningPage served = LabPage.serve(temp, rules, "--interval=1s", "--samples", samples);
        Visit visit = chromium.visit(served.origin())) {
      assertThat(visit.open("/").at("#names summary"))
          .containsText(new String[] {"cart and web", "billing", "team-0"});
      assertThat(visit.open("/wall").at(".groups li.critical"))
          .hasText(new String[] {"cart", "web", "shop: 1 of 3"});
      assertThat(visit.at(".groups li").last()).hasText("team-6: 10 of 10");
      visit.assertQuiet();
    }
  }

  @Test
  void overview_groupsByStack_andDrawsOnlyGuessesThatExplain(Chromium chromium, @TempDir Path temp)
      throws Exception {
    Path rules = Files.writeString(temp.resolve("site.yaml"), RULES);
    Path samples = Files.writeString(temp.resolve("site.prom"), "good 1\nbad 0\n");
    try (RunningPage served = LabPage.serve(temp, rules, "--interval=1s", "--samples", samples);
        Visit visit = chromium.visit(served.origin())) {
      visit.open("/").awaitRating("critical");
      assertThat(visit.at("#others h3"))
          .hasText(new String[] {"shop", "billing", "Money", "Shared"});
      assertThat(visit.at("#others .rows").first().locator(".name"))
          .hasText(new String[] {"cart", "web", "db"});
      assertThat(visit.at(".edge.is-maybe")).hasAttribute("data-edge", "web cart");
      assertThat(visit.at(".edge.is-call")).hasAttribute("data-edge", "pay tax");

      assertThat(visit.at("#why")).containsText("cart comes first by a guess. Also failing: web");

      String stranger =
          "  ads: { stack: media, checks: { c: { query: bad, symptom: true, healthy: value == 1 } } }\n";
      Files.writeString(rules, RULES + stranger);
      assertThat(visit.at(".say")).containsText("1 more fault");
      assertThat(visit.at(".say")).not().containsText("of ads");

      Files.writeString(rules, RULES.replace("billing", "shop").replace("    group: Money\n", ""));
      assertThat(visit.at("#others h3")).hasCount(0);

      Object headline =
          visit
              .page()
              .evaluate(
                  """
                  async () => (await import("/js/pages/incident.js")).headlineOf(
                    { headline: "Redis is down or refuses connections", to: "x", length: 60, removed: [] })
                  """);
      assertThat((String) headline).endsWith(": Redis is down or refuses connections");
      visit.assertQuiet();
    }
  }
}
