package dev.panopticon.rules.internal.discovery;

import dev.panopticon.core.check.About;
import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.Condition.Truth;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.rules.internal.loader.Family;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The component that stands for a family itself, and says whether all its members are known. */
record FamilyComponent(Family family, FamilyFindings found) {

  /** The label that gives the check of the discovery its only voter. */
  private static final String VOTER = "family";

  /** Returns the family's own component, which rates nothing but the discovery. */
  Component component(List<String> problems) {
    Component written = family.template().component();
    Map<String, String> labels = new HashMap<>(written.labels());
    labels.values().removeIf(Family::isOfMember);
    Component.Builder component =
        Component.builder(family.id())
            .about(new About("", "The discovery of the members of this family.", "", Map.of()))
            .displayGroup(family.heading())
            .labels(labels)
            .pages(written.pages())
            .check(check(String.join("; ", problems)));
    written.atMost().ifPresent(component::atMost);
    return component.build();
  }

  /**
   * Returns the check of the discovery. Without a problem, it counts the current members. A cluster
   * that is not discovered again, such as an exported one, is then unknown once there are more.
   *
   * @param problem the reason why the check is unknown, or an empty string
   */
  Check check(String problem) {
    Query count =
        Query.of(
            "label_replace(count(group by (%s) (%s)), \"%s\", \"%s\", \"\", \"\")"
                .formatted(
                    Names.label(family.label()), family.each().written(), VOTER, family.id()));
    double limit = found.isAsWritten() ? Double.POSITIVE_INFINITY : found.count();
    Condition isKnown =
        new Condition(
            "value <= " + SampleText.number(limit),
            "members at the time of discovery",
            new Condition.Limit(
                0, problem.isEmpty() ? limit : -1, Truth.HOLDS, Truth.HOLDS, Truth.FAILS),
            List.of());
    // A rule test discovers once and then changes its samples, so its voters count the members.
    int expected =
        found.isAsWritten() && family.each().remember().isZero()
            ? family.atLeast()
            : Math.min(1, family.atLeast());
    Voters voters =
        new Voters(
            List.of(found.isAsWritten() ? family.label() : VOTER),
            // Remembered members must not hide that all series are gone.
            problem.isEmpty() ? expected : 0,
            List.of(),
            Optional.of(Rating.UNKNOWN),
            true);
    return Check.builder(
            "discovery",
            Question.of(found.isAsWritten() ? family.each().saved().selector() : count),
            voters,
            Bands.healthy(isKnown).withOtherwise(Rating.UNKNOWN))
        .about(
            new About(
                "Discovery of members",
                "Whether every member of the family '%s' is known and rated."
                    .formatted(family.id()),
                "Run the query of 'each': " + family.each().written(),
                Map.of()))
        .combine(Combination.worst())
        .holdTimes(family.holdTimes())
        .unknownBecause(problem)
        .build();
  }
}
