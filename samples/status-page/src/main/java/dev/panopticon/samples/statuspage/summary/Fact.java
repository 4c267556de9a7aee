package dev.panopticon.samples.statuspage.summary;

import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.ComponentStatus;
import java.util.List;
import java.util.stream.Stream;

/** A labelled line below the headline. */
public record Fact(String label, String text) {
  /** Returns what users get, the first cause and what changed, as far as they are known. */
  public static List<Fact> of(Summary summary) {
    if (summary.state() != Summary.State.RATED || summary.causes().isEmpty()) {
      return List.of();
    }
    Cause cause = summary.causes().get(0);
    String users = summary.sentences().users().replaceFirst("^users are affected: ", "");
    return Stream.of(
            new Fact("Users", users.isEmpty() ? "" : users + origin(summary, cause) + "."),
            new Fact("Cause", cause(summary, cause)),
            new Fact("Changed", cause.change()))
        .filter(fact -> !fact.text().isEmpty())
        .toList();
  }

  /** The worst harm may be in another stack than the cause on the next line. */
  private static String origin(Summary summary, Cause cause) {
    return Symptom.worst(summary.status(), id -> true)
        .map(symptom -> symptom.component().component().id())
        .filter(id -> !reaches(cause, id) && summary.sentences().users().contains(id))
        .filter(id -> summary.causes().stream().anyMatch(other -> reaches(other, id)))
        .map(id -> ", because of another fault")
        .orElse("");
  }

  private static boolean reaches(Cause cause, String id) {
    return cause.components().contains(id) || cause.affected().contains(id);
  }

  /** If only its requests show the fault of a service, the first line has the number already. */
  private static String cause(Summary summary, Cause cause) {
    return Symptom.worst(summary.status(), id -> true)
        .map(Symptom::component)
        .filter(one -> one.component().id().equals(cause.id()))
        .filter(one -> one.worst().filter(check -> check.check().isSymptom()).isPresent())
        .filter(one -> !summary.sentences().users().isEmpty())
        .map(Fact::suspect)
        .orElseGet(() -> summary.detail(cause).replace(cause.change(), "").strip());
  }

  private static String suspect(ComponentStatus service) {
    String title = ComponentText.title(service);
    return service
        .failingHost()
        .map(host -> "The calls of %s to %s fail.".formatted(title, host))
        .orElseGet(() -> "Probably %s itself. No other fault explains it.".formatted(title));
  }
}
