package dev.panopticon.rules.export;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Sample;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The series that exported rules have recorded for one cluster at one instant. */
record RecordedVerdicts(List<Sample> samples) {
  private Stream<Sample> select(String metric, String component, String check) {
    return samples.stream()
        .filter(sample ->
            sample.labels().metric().equals("panopticon:" + metric)
                && sample.labels().value("component").equals(component)
                && sample.labels().value("check").equals(check));
  }

  Rating rating(String metric, String component, String check) {
    List<Double> values = select(metric, component, check).map(Sample::value).toList();
    assertThat(values)
        .as("%s of %s/%s", metric, component, check)
        .hasSize(1)
        .isSubsetOf(0.0, 1.0, 2.0, 3.0);
    return Rating.values()[values.get(0).intValue()];
  }

  /** Returns the number of votes by kind, without those that nobody gave. */
  Map<String, Integer> votes(String component, String check) {
    Map<String, Integer> votes = new TreeMap<>();
    select("check_votes", component, check)
        .filter(sample -> sample.value() != 0)
        .forEach(sample -> votes.put(sample.labels().value("vote"), (int) sample.value()));
    return votes;
  }

  Map<String, Rating> rootCauses() {
    Map<String, Rating> causes = new TreeMap<>();
    samples.stream()
        .filter(sample -> sample.labels().metric().equals("panopticon:root_cause"))
        .map(sample -> sample.labels().value("component"))
        .forEach(id -> causes.put(id, rating("root_cause", id, "")));
    return causes;
  }
}
