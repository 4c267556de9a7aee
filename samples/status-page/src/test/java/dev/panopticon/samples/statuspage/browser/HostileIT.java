package dev.panopticon.samples.statuspage.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.samples.statuspage.RunningPage;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A rule file and label values that try to be more than texts. */
@ExtendWith(Chromium.Shared.class)
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class HostileIT {
  private static final String MARKUP =
      "<img src=x onerror=document.title='owned'><script>document.title='owned'</script>";
  private static final String LONG = "W".repeat(9_800);

  private static final String RULES =
      """
      panopticon: 1
      cluster: hostile
      title: "%2$s"
      runbook: "https://example.org/%%22onmouseover=alert(1)"
      components:
        constructor:
          title: "%1$s \\u202Edesrever\\u0007 \\u05E9\\u05DC\\u05D5\\u05DD"
          group: "%1$s"
          runbook: "First: `%1$s`. %2$s"
          description: "%2$s"
          links: { "%1$s": "javascript:document.title='owned'" }
          checks:
            tostring:
              title: "%2$s"
              fault: "%1$s"
              query: broken
              by: name
              voters: 3
              healthy: value == 1
        proto:
          title: "%2$s"
          depends-on: { constructor: hard }
      """
          .formatted(MARKUP, LONG);

  private static final String SAMPLES =
      """
      broken{name="%1$s"} 0
      broken{name="%2$s"} 0
      broken{name="__proto__"} 1
      """
          .formatted(MARKUP, LONG);

  @TempDir Path temp;

  @Test
  void pages_ofHostileTexts_showThemAndNothingElse(Chromium chromium) throws Exception {
    Path rules = Files.writeString(temp.resolve("hostile.yaml"), RULES);
    Path samples = Files.writeString(temp.resolve("hostile.prom"), SAMPLES);
    try (RunningPage served = LabPage.serve(temp, rules, "--samples", samples);
        Visit visit = chromium.visit(served.origin())) {
      visit.open("/").awaitRating("critical");
      visit.press("a").page().getByLabel("Your name").fill("<img src=x>" + "W".repeat(60));
      assertThat(visit.press("Enter").at(".care")).containsText("<img src=x>");
      String incident = visit.link("Open incident").getAttribute("href");
      visit.picture("hostile");
      for (String path :
          List.of(
              "/",
              "/map?component=constructor",
              "/components/constructor",
              "/components/constructor/tostring",
              "/components/proto",
              "/what-if?without=%3Cb%3E&critical=proto",
              "/incidents",
              incident,
              "/maintenance",
              "/clusters",
              "/wall")) {
        assertOnlyText(visit.open(path), path);
      }
      assertThat(visit.countInSight(".fault, .groups li")).isEqualTo(3);
      visit.assertQuiet();
      for (String path :
          List.of(
              "/components/%3Cimg%20src=x%3E",
              "/components/__proto__/constructor", "/incidents/%3Cimg%20src=x%3E")) {
        assertThat(visit.open(path).at("h1")).hasText("Page not available");
        assertOnlyText(visit, path);
      }
      visit.forgiveMissingPages();
      visit.assertQuiet();
    }
  }

  private static void assertOnlyText(Visit visit, String path) {
    assertThat(visit.at("body img, body script, a[href^='javascript:']")).hasCount(0);
    assertThat(visit.page().title()).doesNotStartWith("owned");
    for (Visit.Size size : Visit.Size.values()) {
      assertThat(visit.resize(size).overflow().get(0)).as("%s on a %s", path, size).isZero();
    }
  }
}
