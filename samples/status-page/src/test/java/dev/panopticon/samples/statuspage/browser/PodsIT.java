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
        cart: { jobs: cart, voters: 2 }
        machines: { jobs: node, voters: 1 }
      """;
  private static final String SAMPLES =
      """
      up{job="cart",instance="10.244.0.1:80",pod="cart-0"} 1
      up{job="cart",instance="10.244.0.2:80",pod="cart-1"} 0
      up{job="cart",instance="10.244.0.2:81",pod="cart-1"} 0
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
      assertThat(visit.open("/wall").at(".verdict")).containsText("1 of 1 node ");
      visit.assertQuiet();
    }
  }

  /** An address remains only with its port, to say which target of a pod fails. */
  private static void assertNamesPods(Visit visit) {
    assertThat(visit.at("main")).containsText("cart-1");
    assertThat(visit.at("main")).not().containsText(Pattern.compile("10\\.244\\.0\\.\\d(?!:8)"));
  }
}
