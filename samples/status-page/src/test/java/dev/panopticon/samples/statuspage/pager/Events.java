package dev.panopticon.samples.statuspage.pager;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Predicate;

/** Makes random sequences of the events that {@link Simulation} understands, and shortens them. */
final class Events {
  private static final int LENGTH = 8;

  /** Each line is as likely as the others. The second event of a line follows a little later. */
  private static final List<String> CHOICES =
      """
      fail COMPONENT NODE
      fail COMPONENT NODE
      fail db NODE; repair db NODE
      fail COMPONENT NODE; repair COMPONENT NODE
      lose NODE
      lose NODE; return NODE
      lose NODE; repair COMPONENT NODE
      disk low
      disk low; disk ok
      disk full; disk low
      fail cache node1; fail cache node2
      release bad; release good
      timeout QUERY; answer QUERY
      timeout QUERY; answer QUERY
      timeout QUERY; answer QUERY
      repair-all
      acknowledge COMPONENT
      acknowledge db
      acknowledge db
      acknowledge COMPONENT; take-back
      maintain NODE
      maintain NODE; end-maintenance
      maintain COMPONENT
      rules cut-off; rules whole
      prometheus down; prometheus up
      prometheus down; prometheus up
      alertmanager stop; alertmanager up
      alertmanager crash; alertmanager up
      alertmanager unreachable; alertmanager up
      page down; page up
      page down; page up
      writes fail; writes work
      """
          .lines()
          .toList();

  /** The further choices for rules with a probe and a proxy. */
  private static final List<String> OF_SITE =
      """
      fail probe blog
      fail probe login; repair probe login
      fail probe blog; fail probe login
      fail proxy cart; repair proxy cart
      fail proxy cart; fail proxy search
      flap proxy search
      release flawed
      release flawed; release bad
      acknowledge web
      acknowledge probe
      maintain probe
      later
      later
      later
      """
          .lines()
          .toList();

  /** Words that select the queries of one check, or of several. */
  private static final List<String> QUERIES =
      List.of("host", "db", "disk", "web", "failed", "cache");

  private Events() {}

  /** Returns the events of a text, in which they are separated by a comma and a space. */
  static List<String> of(String text) {
    return List.of(text.split(", ", -1));
  }

  static List<String> random(Shop.Rules rules, long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    List<List<String>> moments = new ArrayList<>();
    for (int i = 0; i < LENGTH; i++) {
      moments.add(new ArrayList<>());
    }
    for (int i = 0; i < LENGTH; i++) {
      String[] events =
          pick(rules == Shop.Rules.SITE && random.nextBoolean() ? OF_SITE : CHOICES, random)
              .replace("COMPONENT", pick(Shop.COMPONENTS, random))
              .replace("QUERY", pick(QUERIES, random))
              .replace("NODE", pick(Shop.NODES, random))
              .split("; ", -1);
      moments.get(i).add(events[0]);
      if (events.length > 1) {
        moments.get(Math.min(LENGTH - 1, i + random.nextInt(4))).add(events[1]);
      }
    }
    List<String> sequence = new ArrayList<>();
    for (List<String> moment : moments) {
      for (String event : moment) {
        sequence.add(event);
        sequence.addAll(
            pick(List.of(List.of(), List.of("wait"), List.of("wait"), List.of("settle")), random));
      }
    }
    return sequence;
  }

  private static <T> T pick(List<T> choices, SplittableRandom random) {
    return choices.get(random.nextInt(choices.size()));
  }

  /** Removes events for as long as the rest still fails. */
  static List<String> shorten(List<String> sequence, Predicate<List<String>> fails) {
    for (int i = 0; i < sequence.size(); i++) {
      List<String> shorter = new ArrayList<>(sequence);
      shorter.remove(i);
      if (fails.test(shorter)) {
        return shorten(shorter, fails);
      }
    }
    return sequence;
  }
}
