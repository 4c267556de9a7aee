package dev.panopticon.samples.statuspage.document;

import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.Subject;
import dev.panopticon.samples.statuspage.archive.Archive;
import dev.panopticon.samples.statuspage.archive.ArchiveException;
import dev.panopticon.samples.statuspage.archive.RatingRepository;
import dev.panopticon.samples.statuspage.archive.Timeline.LastRatings;
import dev.panopticon.samples.statuspage.json.JsonObject;
import dev.panopticon.samples.statuspage.summary.Summary;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The last ratings before the source stopped answering, as JSON. They come from the history: the
 * tracker only knows each previous rating, which may itself be an effect of the gap.
 */
public final class LastKnownDocument {
  private LastKnownDocument() {}

  /** Returns the document; empty while samples arrive, and if the history does not have them. */
  public static Optional<JsonObject> of(Summary summary, Archive archive) {
    if (summary.state() == Summary.State.RATED || summary.state() == Summary.State.STARTING) {
      return Optional.empty();
    }
    List<Component> components = summary.status().cluster().order();
    List<Subject> checks = new ArrayList<>();
    for (Component component : components) {
      component.checks().forEach(check -> checks.add(Subject.check(component.id(), check.id())));
    }
    try {
      return archive.timeline().beforeGap(checks).map(last -> document(last, components));
    } catch (ArchiveException unreadable) {
      return Optional.empty();
    }
  }

  private static JsonObject document(LastRatings last, List<Component> components) {
    return JsonObject.of("at", last.at())
        .with("rating", rating(last, Subject.cluster()))
        .with(
            "components",
            components.stream()
                .map(Component::id)
                .map(id ->
                    JsonObject.of("id", id).with("rating", rating(last, Subject.component(id))))
                .toList());
  }

  private static String rating(LastRatings last, Subject subject) {
    String word = last.ratings().getOrDefault(subject.toString(), RatingRepository.UNSEEN);
    return word.equals(RatingRepository.UNSEEN) ? Rating.UNKNOWN.word() : word;
  }
}
