package dev.panopticon.samples.cli.month;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/** Something that happens on a site, with the recovery from it. The end is exclusive. */
record Event(String title, Expected expected, Instant from, Instant to) {

  /** Returns those of some rounds that belong to it. */
  List<Seen> of(List<Seen> rounds) {
    return rounds.stream()
        .filter(one -> !one.at().isBefore(from) && one.at().isBefore(to))
        .toList();
  }

  /** Describes what is wrong with its rounds. */
  Stream<String> mistakes(List<Seen> rounds) {
    List<Seen> own = of(rounds);
    List<String> all = expected.mistakes(own).toList();
    return all.isEmpty() ? Stream.of() : Stream.of(title + ": " + all + Seen.story(own) + "\n");
  }
}
