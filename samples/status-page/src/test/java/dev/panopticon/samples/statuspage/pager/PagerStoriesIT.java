package dev.panopticon.samples.statuspage.pager;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Check;
import dev.panopticon.samples.statuspage.pager.Story.Mishap;
import dev.panopticon.samples.statuspage.pager.Story.Plan;
import dev.panopticon.testing.TestSize;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * From the samples in a real Prometheus, through the unedited rules of {@code init}, to the
 * notifications. {@code -Dseed} chooses the first site, and {@code -Dsites} and {@code -Dstories}
 * say how many sites there are, and how many stories each has.
 */
class PagerStoriesIT {
  private static final int SITES = Integer.getInteger("sites", TestSize.isQuick() ? 1 : 4);
  private static final int STORIES = Integer.getInteger("stories", TestSize.isQuick() ? 2 : 8);

  static Stream<Arguments> interruptions() {
    return Stream.of(
        Arguments.of(
            "a gap delays the hold time of a second symptom",
            List.of(new Outage(Outage.Kind.FAILED_REQUESTS, 300, 1_200, 300, 300, 1_680)),
            List.of(new Plan(Mishap.BLIND, 330, 660, -1))),
        Arguments.of(
            "a replica takes over the alert of a fault that comes and goes",
            List.of(new Outage(Outage.Kind.FLAKY_STORE, 360, 840, 300, 480, 1_320)),
            List.of(new Plan(Mishap.NONE, -1, -1, -1), new Plan(Mishap.STOPPED, 540, 660, -1))),
        Arguments.of(
            "a gap hides the end of a fault that came and went, and a lasting one follows",
            List.of(
                new Outage(Outage.Kind.FLAKY_STORE, 300, 780, 300, 300, 1_320),
                new Outage(Outage.Kind.DEAD_STORE, 1_320, 1_800, 1_320, 1_320, 2_280)),
            List.of(new Plan(Mishap.BLIND, 795, 1_125, -1), new Plan(Mishap.NONE, -1, -1, -1))),
        Arguments.of(
            "a fault comes and goes briefly, then for long, and a lasting one follows",
            List.of(
                new Outage(Outage.Kind.FLAKY_STORE, 300, 780, 300, 300, 1_500),
                new Outage(Outage.Kind.FLAKY_STORE, 1_500, 2_340, 1_740, 1_920, 3_060),
                new Outage(Outage.Kind.DEAD_STORE, 3_060, 4_260, 3_000, 3_180, 4_980)),
            List.of(
                new Plan(Mishap.NONE, -1, -1, -1),
                new Plan(Mishap.NONE, -1, -1, -1),
                new Plan(Mishap.NONE, -1, -1, -1),
                new Plan(Mishap.STOPPED, 2_400, 2_700, -1),
                new Plan(Mishap.NONE, -1, -1, -1),
                new Plan(Mishap.NONE, -1, -1, -1))),
        Arguments.of(
            "a fault returns and is acknowledged, and then there is a gap",
            List.of(
                new Outage(Outage.Kind.DEAD_SERVICE, 300, 780, 300, 300, 1_020),
                new Outage(Outage.Kind.DEAD_SERVICE, 1_020, 1_800, 1_020, 1_020, 2_280)),
            List.of(
                new Plan(Mishap.NONE, -1, -1, -1), new Plan(Mishap.BLIND, 1_200, 1_440, 1_170))),
        Arguments.of(
            "a second brief outage is acknowledged while it is still shown, and a third follows",
            List.of(
                new Outage(Outage.Kind.DEAD_STORE, 300, 360, 300, 300, 1_080),
                new Outage(Outage.Kind.FLAKY_STORE, 1_080, 1_260, 1_080, 1_080, 1_800),
                new Outage(Outage.Kind.DEAD_STORE, 1_800, 1_980, 1_800, 1_800, 2_460)),
            List.of(
                new Plan(Mishap.NONE, -1, -1, -1),
                new Plan(Mishap.NONE, -1, -1, 1_320),
                new Plan(Mishap.NONE, -1, -1, -1))),
        Arguments.of(
            "a replica starts long after the page, and soon gets one good sample",
            List.of(new Outage(Outage.Kind.FLAKY_STORE, 300, 1_020, 300, 300, 1_500)),
            List.of(new Plan(Mishap.NONE, -1, -1, -1), new Plan(Mishap.STOPPED, 360, 720, -1))),
        Arguments.of(
            "the first sample of a replica that starts after the page is a good one",
            List.of(new Outage(Outage.Kind.FLAKY_STORE, 300, 1_020, 300, 300, 1_500)),
            List.of(new Plan(Mishap.STOPPED, 345, 645, -1), new Plan(Mishap.NONE, -1, -1, -1))),
        Arguments.of(
            "one good sample follows a gap that began with the page",
            List.of(new Outage(Outage.Kind.FLAKY_STORE, 300, 1_500, 300, 300, 1_980)),
            List.of(new Plan(Mishap.BLIND, 450, 960, -1))),
        Arguments.of(
            "a replica restarts while a fault comes and goes, and a lasting one follows",
            List.of(
                new Outage(Outage.Kind.FLAKY_STORE, 300, 1_500, 540, 1_140, 2_220),
                new Outage(Outage.Kind.DEAD_STORE, 2_220, 3_420, 2_160, 2_760, 4_140)),
            List.of(
                new Plan(Mishap.NONE, -1, -1, 450),
                new Plan(Mishap.STOPPED, 405, 435, 450),
                new Plan(Mishap.NONE, -1, -1, -1),
                new Plan(Mishap.BLIND, 2_400, 2_430, -1))),
        Arguments.of(
            "a replica that has missed the page gets one good sample under a silence",
            List.of(new Outage(Outage.Kind.FLAKY_PROBE, 360, 840, 300, 300, 1_560)),
            List.of(new Plan(Mishap.NONE, -1, -1, 600), new Plan(Mishap.STOPPED, 375, 675, -1))),
        Arguments.of(
            "the first sample of a replica after its gap is a good one, under a silence",
            List.of(new Outage(Outage.Kind.FLAKY_STORE, 360, 840, 300, 300, 1_560)),
            List.of(
                new Plan(Mishap.STOPPED, 780, 1_080, 600), new Plan(Mishap.BLIND, 525, 645, -1))),
        Arguments.of(
            "a short gap ends with the repair of a service that has lost its traffic",
            List.of(new Outage(Outage.Kind.DEAD_SERVICE, 300, 1_500, 300, 300, 1_980)),
            List.of(new Plan(Mishap.BLIND, 1_470, 1_500, -1))),
        Arguments.of(
            "two gaps hide most of an outage, and the second ends with its repair",
            List.of(new Outage(Outage.Kind.DEAD_SERVICE, 360, 840, 300, 480, 1_560)),
            List.of(new Plan(Mishap.BLIND, 540, 840, -1))),
        Arguments.of(
            "a gap at the start of an outage delays it more than the warning of a route",
            List.of(new Outage(Outage.Kind.FAILED_REQUESTS, 300, 840, 300, 300, 1_320)),
            List.of(
                new Plan(Mishap.NONE, -1, -1, -1), new Plan(Mishap.RATES_TIME_OUT, 315, 435, -1))),
        Arguments.of(
            "a restarted replica gets one good sample just before a gap",
            List.of(new Outage(Outage.Kind.FLAKY_STORE, 300, 1_140, 540, 720, 1_860)),
            List.of(new Plan(Mishap.NONE, -1, -1, -1), new Plan(Mishap.STOPPED, 375, 495, -1))),
        Arguments.of(
            "it gets a good sample, bad ones within their hold time, and then a gap",
            List.of(new Outage(Outage.Kind.FLAKY_STORE, 300, 1_500, 540, 1_140, 2_220)),
            List.of(new Plan(Mishap.STOPPED, 315, 435, -1), new Plan(Mishap.NONE, -1, -1, -1))),
        Arguments.of(
            "a restarted replica still has the old incident when the next outage begins",
            List.of(
                new Outage(Outage.Kind.FLAKY_STORE, 300, 1_140, 300, 300, 1_620),
                new Outage(Outage.Kind.DEAD_STORE, 1_620, 1_800, 1_620, 1_620, 2_520)),
            List.of(
                new Plan(Mishap.BLIND, 1_230, 1_245, 540),
                new Plan(Mishap.STOPPED, 1_065, 1_365, -1),
                new Plan(Mishap.NONE, -1, -1, -1),
                new Plan(Mishap.NONE, -1, -1, -1))),
        Arguments.of(
            "one replica sees the symptom only after the page and the acknowledgement",
            List.of(new Outage(Outage.Kind.DEAD_STORE, 300, 1_140, 300, 300, 1_860)),
            List.of(
                new Plan(Mishap.STOPPED, 315, 330, 540),
                new Plan(Mishap.RATES_TIME_OUT, 315, 615, 540))),
        Arguments.of(
            "a replica is blind when the next outage follows an acknowledged one",
            List.of(
                new Outage(Outage.Kind.FLAKY_STORE, 300, 780, 720, 900, 1_380),
                new Outage(Outage.Kind.DEAD_STORE, 1_380, 1_560, 1_320, 1_500, 2_040)),
            List.of(
                new Plan(Mishap.STOPPED, 765, 1_065, 450),
                new Plan(Mishap.RATES_TIME_OUT, 480, 495, 540),
                new Plan(Mishap.BLIND, 1_455, 1_755, -1),
                new Plan(Mishap.NONE, -1, -1, -1))),
        Arguments.of(
            "one replica still warns when the other sees the end",
            List.of(new Outage(Outage.Kind.FAILED_REQUESTS, 300, 1_500, 300, 300, 2_220)),
            List.of(
                new Plan(Mishap.RATES_TIME_OUT, 360, 480, 450),
                new Plan(Mishap.NONE, -1, -1, 450))),
        Arguments.of(
            "a replica takes over an alert in a gap that began with one good sample",
            List.of(new Outage(Outage.Kind.FLAKY_PROBE, 300, 1_020, 540, 720, 1_740)),
            List.of(new Plan(Mishap.NONE, -1, -1, -1), new Plan(Mishap.BLIND, 390, 510, -1))),
        Arguments.of(
            "a replica sees the end of a flaky store late, and the next outage follows",
            List.of(
                new Outage(Outage.Kind.FLAKY_STORE, 300, 1_500, 300, 300, 1_980),
                new Outage(Outage.Kind.DEAD_STORE, 1_980, 2_160, 1_980, 1_980, 2_640)),
            List.of(
                new Plan(Mishap.BLIND, 1_485, 1_785, 540),
                new Plan(Mishap.NONE, -1, -1, 450),
                new Plan(Mishap.NONE, -1, -1, -1),
                new Plan(Mishap.NONE, -1, -1, -1))));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("interruptions")
  void interruptedOutage_pagesOnce(
      String name, List<Outage> outages, List<Plan> plans, @TempDir Path folder) throws Exception {
    TestSize.skipUnlessIncluded(name, 6);
    RecordedSite site = new RecordedSite(outages, folder);
    Iterator<Plan> next = plans.iterator();

    assertThat(new Story(site, plans.size() / outages.size(), any -> next.next()).play()).isEmpty();
  }

  static LongStream seeds() {
    return LongStream.iterate(Long.getLong("seed", 1), seed -> seed + 1).limit(SITES);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  void eachOutagePagesOnce_andNothingElseDoes(long seed, @TempDir Path folder) throws Exception {
    Random random = new Random(new SplittableRandom(seed).nextLong());
    RecordedSite site = new RecordedSite(Outage.draw(random), folder);
    assertThat(site.rules.component("redis").orElseThrow().checks())
        .extracting(Check::id)
        .as("a range of five minutes")
        .contains("rejected");

    List<String> mistakes = new ArrayList<>();
    for (int story = 0; story < STORIES; story++) {
      for (String mistake :
          new Story(site, 1 + story % 2, outage -> Story.draw(outage, random)).play()) {
        mistakes.add("story %d: %s".formatted(story, mistake));
      }
    }

    site.outages.stream()
        .filter(outage -> outage.kind().isScripted())
        .forEach(outage -> mistakes.addAll(new IncidentStory(site, outage).play()));

    assertThat(mistakes).withFailMessage(() -> String.join("\n", mistakes)).isEmpty();
  }
}
