package dev.panopticon.samples.statuspage.summary;

import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.ComponentStatus;
import java.util.Collections;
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
    String users = summary.users().replaceFirst("^users are affected: ", "");
    return Stream.of(
            new Fact("Users", users.isEmpty() ? otherHarm(summary) : users + "."),
            new Fact(isOnlyGuessed(cause) ? "Also failing" : "Cause", cause(summary, cause)),
            new Fact("Changed", cause.change()))
        .filter(fact -> !fact.text().isEmpty())
        .toList();
  }

  /** Returns whether users are hurt, and nothing but a guess ties that to a cause. */
  static boolean isOnlyGuessed(Cause cause) {
    return !cause.harmed().isEmpty()
        && Collections.disjoint(cause.harmed(), cause.components())
        && Collections.disjoint(cause.harmed(), cause.surelyAffected());
  }

  /** Without this line, a harmless first cause would suggest that users are fine. */
  private static String otherHarm(Summary summary) {
    return summary.sentences().users().isEmpty()
        ? ""
        : "Some are affected, because of another fault.";
  }

  /** If only its requests show the fault of a service, the first line has the number already. */
  private static String cause(Summary summary, Cause cause) {
    return summary
        .symptom()
        .map(Symptom::component)
        .filter(one -> one.component().id().equals(cause.id()))
        .filter(one -> one.worst().filter(check -> check.check().isSymptom()).isPresent())
        .filter(one -> !summary.users().isEmpty())
        .map(Fact::suspect)
        .orElseGet(() -> summary.detail(cause).replace(cause.change(), "").strip());
  }

  private static String suspect(ComponentStatus service) {
    String title = ComponentText.title(service);
    return service
        .failingHost()
        .map(host -> "The calls of %s to %s fail.".formatted(title, host))
        .orElseGet(() -> "No measured fault explains the failures of %s.".formatted(title));
  }
}
