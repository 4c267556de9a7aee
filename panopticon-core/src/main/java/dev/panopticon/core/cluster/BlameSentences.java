package dev.panopticon.core.cluster;

import dev.panopticon.core.cluster.CauseGraph.Link;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.rating.Rating;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/** Says why a cause is blamed for the faults of other components, and how to correct a guess. */
record BlameSentences(Topology topology) {
  private static final int MAX_SENTENCES = 20;
  private static final int MAX_NAMED = 8;

  /**
   * Returns a sentence for each component that the links explain, those closest to the root causes
   * first.
   */
  List<String> of(Stream<Link> links, Set<String> roots) {
    Comparator<Link> mostTelling =
        Comparator.<Link, Rating>comparing(link -> link.fault().rating())
            .thenComparing(Link::isGuess)
            .thenComparing(
                link -> topology.mayUse(link.fault().component(), link.cause().component()));
    Map<Component, Link> chosen = new LinkedHashMap<>();
    links
        .filter(link -> link.fault().isOwn() && !roots.contains(link.fault().component().id()))
        .forEach(link ->
            chosen.merge(link.fault().component(), link, BinaryOperator.maxBy(mostTelling)));
    return chosen.values().stream()
        .sorted(Comparator.comparing(link -> !roots.contains(link.cause().component().id())))
        .limit(MAX_SENTENCES)
        .map(this::sentence)
        .toList();
  }

  private String sentence(Link link) {
    String form =
        link.isGuess()
            ? "%s fails together with %s. They are grouped by a guess: %s (rule: %s).%s"
            : "%s explains the fault of %s, because %s (rule: %s).%s";
    return form.formatted(
        link.cause().component().id(),
        link.fault().component().id(),
        link.rule().reason(link.fault()),
        link.rule().title(),
        link.isGuess() ? advice(link) : "");
  }

  private String advice(Link link) {
    Component cause = link.cause().component();
    Component fault = link.fault().component();
    return switch (link.rule()) {
      case BROKEN_MACHINE ->
          " If it runs elsewhere, write %s.".formatted(line(cause.id(), Impact.none(), fault.id()));
      case FAILING_CALLER ->
          " To rule that out, write %s.".formatted(line(fault.id(), Impact.none(), cause.id()));

      // The rule that first blamed it is no longer known, and may have pointed at a caller.
      case REPAIRED_CAUSE -> topology.mayNeed(fault, cause) ? confirmOrRuleOut(fault, cause) : "";
      default -> confirmOrRuleOut(fault, cause);
    };
  }

  private String confirmOrRuleOut(Component user, Component used) {
    // With a hard dependency, the loss of any one machine would count against the user.
    Impact known = used.representsMachines() ? Impact.soft() : Impact.hard();
    Map<String, Set<String>> guesses = topology.lastGuesses(user, used);
    List<String> lines = new ArrayList<>();
    guesses.forEach((on, users) ->
        lines.add(
            line(on, Impact.none(), Text.list(List.copyOf(users), MAX_NAMED, " and ", " and "))));
    return " Write %s to confirm that, or %s to rule it out."
        .formatted(
            line(used.id(), known, user.id()),
            guesses.equals(Map.of(used.id(), Set.of(user.id())))
                ? "`{ " + used.id() + ": none }`"
                : String.join(" and ", lines));
  }

  private static String line(String on, Impact impact, String users) {
    return "`depends-on: { %s: %s }` under %s".formatted(on, impact.word(), users);
  }
}
