package dev.panopticon.rules.internal.draft.measure;

import dev.panopticon.core.sample.Sample;
import dev.panopticon.rules.internal.draft.part.Draft;
import dev.panopticon.rules.internal.draft.part.Part;
import dev.panopticon.rules.internal.draft.part.Value;
import dev.panopticon.rules.internal.draft.survey.ServerQueries;
import dev.panopticon.rules.internal.inventory.DockerQuestions;
import dev.panopticon.rules.internal.inventory.DockerService;
import dev.panopticon.rules.internal.inventory.Job;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Finds the services of Docker that discovery would expect, although they have already ended. */
final class EndedServices {
  /** An update replaces a container sooner, and Docker restarts one that has crashed. */
  private static final int MAX_PAUSE_SECONDS = 60;

  private EndedServices() {}

  static Draft add(ServerQueries server, Draft draft) {
    return draft.map(part -> {
      List<String> ended = part.declares(DockerQuestions.ENDED) ? find(server, part) : List.of();
      return ended.isEmpty()
          ? part
          : part.withParameter(
              DockerQuestions.ENDED,
              Value.list(ended).because("these had ended; remove any that should run"));
    });
  }

  private static List<String> find(ServerQueries server, Part part) {
    DockerQuestions questions =
        new DockerQuestions(
            part.jobs().stream().map(Job::label).distinct().toList(), List.of(), List.of());
    Optional<List<Sample>> recent = server.tryToAsk(questions.lastSeen().text());
    if (recent.isEmpty()) {
      return List.of();
    }
    Map<String, Double> lastSights = new HashMap<>();
    recent.get().forEach(one -> lastSights.merge(instance(one), one.value(), Math::max));
    Map<String, Boolean> haveEnded = new TreeMap<>();
    questions
        .past()
        .forEach((age, query) -> {
          for (Sample old : server.tryToAsk(query.text()).orElse(List.of())) {
            DockerService.of(old.labels())
                .filter(one -> one.hasUsableName() && one.form().minAge().equals(age))
                .ifPresent(one ->
                    haveEnded.merge(one.path(), hasEnded(old, lastSights), Boolean::logicalAnd));
          }
        });
    recent.get().stream()
        .filter(one -> !hasEnded(one, lastSights))
        .flatMap(one -> DockerService.of(one.labels()).stream())
        .forEach(one -> haveEnded.remove(one.path()));
    return haveEnded.keySet().stream().filter(haveEnded::get).toList();
  }

  /**
   * A cAdvisor that is down or blind shows nothing, so it must have seen another container since.
   */
  private static boolean hasEnded(Sample lastSeen, Map<String, Double> lastSights) {
    return lastSights.getOrDefault(instance(lastSeen), 0.0) - lastSeen.value() > MAX_PAUSE_SECONDS;
  }

  private static String instance(Sample sample) {
    return sample.labels().value("instance");
  }
}
