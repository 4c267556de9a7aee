package dev.panopticon.samples.statuspage.pager;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.check.Check;
import dev.panopticon.testing.TestSize;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * From the samples in a real Prometheus, through the unedited rules of {@code init}, to the
 * notifications. {@code -Dseed} chooses the first site, and {@code -Dsites} and {@code -Dstories}
 * say how many sites there are, and how many stories each has.
 */
class PagerStoriesIT {
  private static final int SITES = Integer.getInteger("sites", TestSize.isQuick() ? 1 : 4);
  private static final int STORIES = Integer.getInteger("stories", TestSize.isQuick() ? 2 : 8);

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
      for (String mistake : new Story(site, 1 + story % 2, random).play()) {
        mistakes.add("story %d: %s".formatted(story, mistake));
      }
    }

    site.outages.stream()
        .filter(outage -> outage.kind().isScripted())
        .forEach(outage -> mistakes.addAll(new IncidentStory(site, outage).play()));

    assertThat(mistakes).withFailMessage(() -> String.join("\n", mistakes)).isEmpty();
  }
}
