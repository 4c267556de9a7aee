package dev.panopticon.core.cluster;

import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.SampleSource;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The components that a cluster generates from the labels in the data, such as one for each
 * service.
 *
 * <p>A <em>family</em> is a template for such components. Rule files define one with the key {@code
 * each}. The family generates one component, called a <em>member</em>, for each value of a label.
 * Querying the source for these values is called <em>discovery</em>.
 *
 * <p>Applications call {@link Cluster#discover(SampleSource)}, and use this type only to see the
 * result. Implementations are thread-safe. The members of one object never change: {@link #refresh}
 * returns another object if it finds different ones.
 */
public interface Discovery {
  /**
   * Returns the queries that find out which components exist, and which of them call each other.
   */
  Set<Query> queries();

  /**
   * Returns the queries with which every {@link #refresh} begins. The default is all {@link
   * #queries()}.
   */
  default Set<Query> firstQueries() {
    return queries();
  }

  /**
   * Returns whether the cluster needs this discovery for its components, which is the default. One
   * that only adds checks for jobs without rules returns false, and {@link Cluster#discovery()}
   * omits it.
   */
  default boolean hasFamilies() {
    return true;
  }

  /**
   * Returns the ids of the components that serve requests which their checks do not count, by the
   * name of the protocol. The default is none.
   */
  default Map<String, List<String>> unratedProtocols() {
    return Map.of();
  }

  /**
   * Returns whether a missing component or check is no longer needed, so that its alert may end.
   * The default is false.
   *
   * @param path the id of a component, or the path of a check
   */
  default boolean isRetired(String path) {
    return false;
  }

  /**
   * Returns the ids of the generated components (members), keyed by the id of their template
   * (family). The list of a family is empty before its first discovery.
   */
  Map<String, List<String>> members();

  /**
   * Returns the reasons why some components may not have been found, such as a failed query. Each
   * reason is one sentence. The list is empty after a successful discovery.
   */
  List<String> problems();

  /**
   * Returns all components of the cluster. These are the ones that the rule files define directly,
   * the generated ones, and one for each template (family) itself.
   */
  List<Component> components();

  /**
   * Queries the source for the components that currently exist, and returns the result. Failures of
   * the source are reported in {@link #problems()}, and are not thrown.
   *
   * @param previous the result of the last call. If the source fails, the components that were
   *     found then are kept. This result may belong to an earlier version of the rules
   * @return {@code previous} itself if the rules are the same and the queries found nothing
   *     different
   */
  Discovery refresh(SampleSource source, Discovery previous);
}
