package dev.panopticon.samples.cli.status;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.rating.Votes;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.sample.VisibleText;
import dev.panopticon.rules.explain.EffectiveRules;
import dev.panopticon.rules.explain.Setting;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Names the number to lower if a component has fewer instances than its rules expect. */
final class SizeHint {
  /** A number of voters that is given by one parameter, such as {@code 3 (redis_servers)}. */
  private static final Pattern PARAMETER = Pattern.compile("\\d+ \\((\\w+)\\)");

  private SizeHint() {}

  /**
   * Returns the hint if instances have vanished from all checks. One that is down still has series.
   *
   * @param rules returns the effective rules of the cluster; only called if there is a hint
   */
  static Optional<String> of(
      ComponentStatus component, Snapshot snapshot, Supplier<Optional<EffectiveRules>> rules) {
    for (CheckStatus check : component.troubled()) {
      int expected = check.check().voters().expected();
      int leftOut = Math.max(0, expected - check.votes().map(Votes::expected).orElse(expected));
      int seen =
          component.checks().stream()
                  .filter(other -> other.check().voters().by().equals(check.check().voters().by()))
                  .mapToInt(other -> other.voters().size())
                  .max()
                  .orElse(0)
              + leftOut;
      if (check.votes().isPresent() && seen > leftOut && seen < expected) {
        String id = component.component().id();
        if (check.check().voters().by().equals(List.of("host"))
            && instances(check, snapshot) >= expected) {
          return Optional.of(
              "Instances on one host count as one. To count each, give %s `by: instance`."
                  .formatted(id));
        }
        String number =
            rules
                .get()
                .flatMap(known -> parameter(known, id, check.check().id()))
                .orElse("`voters` of " + id);
        return Optional.of(
            VisibleText.of(
                "If %s removed on purpose, lower %s from %d to %d."
                    .formatted(
                        Text.count(expected - seen, "instance was", "instances were"),
                        number,
                        expected,
                        seen)));
      }
    }
    return Optional.empty();
  }

  private static long instances(CheckStatus check, Snapshot snapshot) {
    return snapshot.answer(check.check().queries().get(0)) instanceof Answer.Samples found
        ? found.samples().stream()
            .map(sample -> sample.labels().value("instance"))
            .distinct()
            .count()
        : 0;
  }

  private static Optional<String> parameter(EffectiveRules rules, String component, String check) {
    Optional<Setting> found = Optional.of(new Setting("", "", "", rules.settings()));
    for (String key : List.of("components", component, "checks", check, "voters")) {
      found =
          found.flatMap(
              parent -> parent.parts().stream().filter(part -> part.key().equals(key)).findFirst());
    }
    return found
        .map(voters -> PARAMETER.matcher(voters.value()))
        .filter(Matcher::matches)
        .map(name -> "`" + name.group(1) + "`");
  }
}
