package dev.panopticon.samples.statuspage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.samples.statuspage.RunningPage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A service on Kubernetes, one of whose pods does not answer on either of its ports. */
@ExtendWith(Chromium.Shared.class)
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class PodsIT {
  private static final String RULES =
      """
      panopticon: 1
      cluster: site
      components:
        cart:
          jobs: cart
          voters: 2
          checks: { ready: { query: ready, by: [], voters: 1, unit: pods, healthy: value > 0 } }
        machines: { jobs: node, voters: 1 }
      """;
  private static final String SAMPLES =
      """
      up{job="cart",instance="10.244.0.1:80",pod="cart-0"} 1
      up{job="cart",instance="10.244.0.2:80",pod="cart-1"} 0
      up{job="cart",instance="10.244.0.2:81",pod="cart-1"} 0
      ready 2
      up{job="node",instance="10.0.0.1:9100",pod="node-exporter-x2x4b"} 1
      """;

  @Test
  void pods_goByTheirNames_andAreNoNodes(Chromium chromium, @TempDir Path temp) throws Exception {
    Path rules = Files.writeString(temp.resolve("site.yaml"), RULES);
    Path samples = Files.writeString(temp.resolve("site.prom"), SAMPLES);
    try (RunningPage served = LabPage.serve(temp, rules, "--interval=1s", "--samples", samples);
        Visit visit = chromium.visit(served.origin())) {
      visit.open("/").link("Open incident").click();
      assertThat(visit.at("main")).containsText("Copy as Markdown");
      assertNamesPods(visit);
      for (String path : new String[] {"/", "/components/cart/up", "/what-if"}) {
        assertNamesPods(visit.open(path));
      }
      assertThat(visit.open("/components/cart").at("main")).containsText("ready: the check passes");
      assertThat(visit.open("/wall").at(".verdict")).containsText("1 of 1 node ");
      visit.assertQuiet();
    }
  }

  @Test
  void removedWorkload_doesNotLookLikeAWorkingOne(Chromium chromium, @TempDir Path temp)
      throws Exception {
    String removed =
        """
          ads:
            by: namespace
            voters: 1
            checks:
              removed: { queries: { since_removal: kube_gone }, healthy: since_removal >= 0 }
        """;
    Path rules = Files.writeString(temp.resolve("site.yaml"), RULES + removed);
    Path samples =
        Files.writeString(
            temp.resolve("site.prom"), SAMPLES + "kube_gone{namespace=\"shop\"} 60\n");
    try (RunningPage served = LabPage.serve(temp, rules, "--interval=1s", "--samples", samples);
        Visit visit = chromium.visit(served.origin())) {
      assertThat(visit.open("/").at("#others li").last())
          .containsText("Removed or scaled to zero.");
      assertThat(visit.at("#others li > .glyph use").last()).hasAttribute("href", "#removed");
      assertThat(visit.open("/components/ads").at("h1"))
          .hasText("ads was removed or scaled to zero");
      assertThat(visit.open("/wall").at(".verdict")).containsText("1 of 2 components");
      visit.assertQuiet();
    }
  }

  /** An address remains only with its port, to say which target of a pod fails. */
  private static void assertNamesPods(Visit visit) {
    assertThat(visit.at("main")).containsText("cart-1");
    assertThat(visit.at("main")).not().containsText(Pattern.compile("10\\.244\\.0\\.\\d(?!:8)"));
  }
}
