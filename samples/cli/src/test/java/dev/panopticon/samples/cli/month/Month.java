package dev.panopticon.samples.cli.month;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.BlameCounts;
import dev.panopticon.core.cluster.BlameCounts.Outcome;
import dev.panopticon.testing.TestSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/** The events of a month on a site, one after the other and without the calm days between them. */
final class Month {
  static final Path REPORTS = Path.of("target", "months");

  private static final int HISTORY_MINUTES = 120;
  private static final int EVENT_MINUTES = 20;
  private static final int MAX_RECOVERY_MINUTES = 8;
  private static final int MIN_RECOVERY_MINUTES = 6;

  private final Site site;
  private final Instant start;
  private final List<Event> events = new ArrayList<>();
  private int nextNumber;

  /** Gives the site some history. Event 0 is a calm time. */
  Month(Site site) {
    this.site = site;
    site.run(HISTORY_MINUTES);
    start = now();
    event("nothing happens", Expected.QUIET, () -> {});
  }

  Instant start() {
    return start;
  }

  Instant now() {
    return site.scrapes.now();
  }

  /** Plays an event that no later one needs. A quick run plays about a quarter of these. */
  void sampledEvent(String title, Expected expected, Runnable script) {
    if (TestSize.includes(title, 4)) {
      event(title, expected, script);
    } else {
      nextNumber++;
    }
  }

  /** Plays an event, and lets the site recover. */
  void event(String title, Expected expected, Runnable script) {
    Instant from = now();
    script.run();
    long minutes = Duration.between(from, now()).toMinutes();
    long rest = Math.max(EVENT_MINUTES - minutes, MIN_RECOVERY_MINUTES);
    // An event that takes no time is a lasting change, whose effects may come late.
    site.run(TestSize.isQuick() && minutes > 0 ? Math.min(rest, MAX_RECOVERY_MINUTES) : rest);
    events.add(new Event(nextNumber++ + ". " + title, expected, from, now()));
  }

  /** Prints what each blame rule has contributed, if the server has tried them. */
  void countBlameRules(String name, SiteServer server, List<Seen> rounds) {
    if (server.omissions().isEmpty()) {
      return;
    }
    BlameCounts counts = new BlameCounts();
    server
        .omissions()
        .forEach((rule, omission) -> {
          for (Event event : events) {
            boolean isUsed =
                event.of(rounds).stream().anyMatch(one -> omission.uses().contains(one.at()));
            counts.add(
                rule,
                event.title(),
                isUsed,
                outcome(event, rounds),
                outcome(event, omission.rounds()));
          }
        });
    System.out.printf("%s, %d events:%n%s%n", name, events.size(), counts.text());
  }

  private static Outcome outcome(Event event, List<Seen> rounds) {
    List<Seen> own = event.of(rounds);
    List<String> mistakes = event.expected().mistakes(own).toList();
    List<List<String>> paged =
        own.stream().filter(one -> one.pages() > 0).map(Seen::causes).toList();
    return new Outcome(mistakes.isEmpty(), !mistakes.isEmpty(), mistakes + " " + paged);
  }

  /**
   * Returns a test for each event, and writes the rules and all verdicts to {@code target/months}.
   */
  Stream<DynamicTest> judge(String name, String rules, List<Seen> rounds) throws IOException {
    assertThat(rounds).hasSize((int) Duration.between(start, now()).dividedBy(Scrapes.INTERVAL));
    List<DynamicTest> tests = new ArrayList<>();
    List<String> report = new ArrayList<>();
    for (Event event : events) {
      List<Seen> own = event.of(rounds);
      List<String> mistakes = event.expected().mistakes(own).toList();
      String title = name + " " + event.title();
      String story = title + Seen.story(own);
      report.add((mistakes.isEmpty() ? "right: " : "WRONG " + mistakes + ": ") + story + "\n");
      tests.add(
          DynamicTest.dynamicTest(title, () -> assertThat(mistakes).as("%s", story).isEmpty()));
    }
    Path folder = Files.createDirectories(REPORTS);
    Files.writeString(folder.resolve(name + ".yaml"), rules);
    Files.write(folder.resolve(name + ".txt"), report);
    return tests.stream();
  }
}
