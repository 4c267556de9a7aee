package dev.panopticon.rules.trial;

import dev.panopticon.core.cluster.ServiceState;
import dev.panopticon.rules.problem.Place;
import java.util.List;
import java.util.Optional;

/**
 * The ratings, root causes and explanations that a test expects; anything else may have any value.
 *
 * @param services what users get from the cluster or a component
 * @param recovering the root causes that are recovering, in any order
 */
record Expectation(
    List<PathRating> ratings,
    List<PathService> services,
    Optional<List<String>> rootCauses,
    Optional<List<String>> recovering,
    List<String> fragments) {
  /** The path that stands for the whole cluster. */
  static final String CLUSTER = "cluster";

  /** The word for a voter that gave no usable answer. */
  static final String SILENT = "silent";

  /** The word for a voter that is healthy because it had nothing to measure. */
  static final String IDLE = "idle";

  /** What users are expected to get from {@code cluster} or from a component. */
  record PathService(String path, ServiceState state) {}

  /**
   * The expected rating of the cluster, a component, a check or a voter.
   *
   * @param path {@code cluster}, {@code component}, {@code component/check} or {@code
   *     component/check/voter}
   * @param word the rating's word; of a voter also {@code silent} or {@code idle}
   */
  record PathRating(String path, String word, Place place) {
    /** Returns its parts: up to three, as voters may have a slash in their names. */
    String[] parts() {
      return path.split("/", 3);
    }

    /** Returns whether it is a voter's. */
    boolean isOfVoter() {
      return parts().length == 3;
    }

    /** Returns where one of its parts stands. */
    Place part(int index) {
      return part(index, path, place);
    }

    static Place part(int index, String path, Place place) {
      String[] parts = path.split("/", 3);
      int offset = 0;
      for (int i = 0; i < index; i++) {
        offset += parts[i].codePointCount(0, parts[i].length()) + 1;
      }
      return place.after(offset).withLength(parts[index].codePointCount(0, parts[index].length()));
    }
  }

  Expectation {
    ratings = List.copyOf(ratings);
    services = List.copyOf(services);
    rootCauses = rootCauses.map(List::copyOf);
    recovering = recovering.map(List::copyOf);
    fragments = List.copyOf(fragments);
  }

  static Expectation nothing() {
    return new Expectation(List.of(), List.of(), Optional.empty(), Optional.empty(), List.of());
  }

  boolean isEmpty() {
    return size() == 0;
  }

  int size() {
    return ratings.size()
        + services.size()
        + fragments.size()
        + (rootCauses.isPresent() ? 1 : 0)
        + (recovering.isPresent() ? 1 : 0);
  }

  /** Returns whether a rating of a check, or of one of its voters, is expected. */
  boolean names(String check) {
    return ratings.stream()
        .anyMatch(one -> one.path().equals(check) || one.path().startsWith(check + "/"));
  }
}
