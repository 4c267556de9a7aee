package dev.panopticon.rules.export;

import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Group;
import dev.panopticon.core.rating.Rating;
import java.util.ArrayList;
import java.util.List;

/**
 * The rules of one component's rating, and of its own rating if it has no checks.
 *
 * @param passed the ratings that its dependencies pass on
 */
record ComponentRules(Ruler ruler, Component component, PassedRatings passed) {
  List<RecordingRule> rules() {
    List<RecordingRule> rules = new ArrayList<>();
    if (component.group().isPresent()) {
      rules.add(
          rule(Series.OWN_RATING, ofMembers(component.group().get()))
              .withComment(component.id() + ": the votes of its members"));
    } else if (component.checks().isEmpty()) {
      rules.add(rule(Series.OWN_RATING, RatingValue.of(Rating.HEALTHY)));
    }
    rules.add(rule(Series.COMPONENT_RATING, passed.rating(component, ruler)));
    if (passed.hasAlertRating(component)) {
      rules.add(rule(Series.ALERT_RATING, passed.alerting(component, ruler)));
    }
    return rules;
  }

  private Promql ofMembers(Group group) {
    Series members = ruler.series(Series.COMPONENT_RATING).with(Series.COMPONENT, group.members());
    Promql ratings = members.select().by("max", List.of(Series.COMPONENT));
    return new MemberCounts(ratings)
        .combine(group.combination())
        .when(ruler.areFresh(members, group.members().size()))
        .or(RatingValue.of(Rating.UNKNOWN));
  }

  private RecordingRule rule(String metric, Promql expression) {
    return ruler.rule(ruler.series(metric, component), expression);
  }
}
