package dev.panopticon.samples.statuspage.summary;

import dev.panopticon.core.cluster.Cause;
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
            new Fact("Users", users.isEmpty() ? "" : users + "."),
            new Fact("Cause", cause(summary, cause)),
            new Fact("Changed", cause.change()))
        .filter(fact -> !fact.text().isEmpty())
        .toList();
  }

  /** If only its requests show the fault of a service, the first line has the number already. */
  private static String cause(Summary summary, Cause cause) {
    return Symptom.worst(summary.status(), id -> true)
        .map(Symptom::component)
        .filter(one -> one.component().id().equals(cause.id()))
        .filter(one -> one.worst().filter(check -> check.check().isSymptom()).isPresent())
        .filter(one -> !summary.sentences().users().isEmpty())
        .map(
            one ->
                "Probably %s itself. No other fault explains it."
                    .formatted(ComponentText.title(one)))
        .orElseGet(() -> summary.detail(cause).replace(cause.change(), "").strip());
  }
}
