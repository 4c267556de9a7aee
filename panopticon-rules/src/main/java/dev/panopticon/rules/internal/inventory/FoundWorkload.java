package dev.panopticon.rules.internal.inventory;

import dev.panopticon.core.evidence.Workload;
import dev.panopticon.rules.internal.counter.Protocol;
import dev.panopticon.rules.internal.words.Words;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A discovered workload, together with its canary.
 *
 * @param wanted the pods that each of its deployments, stateful sets and other controllers wants
 * @param created when the oldest of them was created, in seconds since 1970; infinite if that is
 *     not known
 * @param scrapes how it is scraped, or was when it last had targets
 * @param services the Services in front of its pods, or its further host names on Docker
 * @param lacksService whether its pods are known to be behind no Service
 * @param protocols those in which it has served requests in the last day
 */
public record FoundWorkload(
    WorkloadName name,
    State state,
    boolean isListed,
    Map<Workload, Integer> wanted,
    double created,
    Map<Scrape, Metrics> scrapes,
    Set<String> services,
    boolean lacksService,
    Set<Protocol> protocols,
    Optional<OnDocker> docker) {

  /**
   * A workload that runs on Docker.
   *
   * @param containers the names of its containers, or of its service in Swarm
   * @param images the names of its images, without registries and tags
   * @param machines the short names of those on which it has run
   */
  public record OnDocker(
      DockerService service, List<String> containers, Set<String> images, Set<String> machines) {
    /** Returns whether its name or its image is that of a web server or a proxy. */
    public boolean isProxy() {
      return Stream.concat(Stream.of(service.name()), images.stream())
          .anyMatch(name -> Words.PROXY_NAMES.matcher(name).find());
    }

    /** Returns whether its name or its image is that of a store. */
    public boolean isStore() {
      return StackChoice.namesStore(service.name().replace('_', '-'))
          || images.stream().anyMatch(StackChoice::namesStore);
    }
  }

  /** Returns whether it has a deployment or a stateful set. */
  public boolean isCounted() {
    return wanted.keySet().stream().anyMatch(Owners::isCounted);
  }

  /**
   * Returns the names of its deployments that are canaries although they lack that ending. Flagger
   * leaves the plain name to the canary, and serves users from NAME-primary.
   */
  public Set<String> canaries() {
    Workload primary =
        new Workload(name.namespace(), Workload.DEPLOYMENT, name.name() + "-primary");
    return wanted.getOrDefault(primary, 0) > 0 ? Set.of(name.name()) : Set.of();
  }

  /** The state of a workload, which says whether it should run. */
  public enum State {
    /** Kubernetes wants pods of it, or has not said otherwise. */
    WANTED,
    /**
     * It is wanted again, since less than a quarter of an hour. Its traffic has yet to come back.
     */
    RETURNED,
    /** It was deleted or scaled to zero within the last hour. */
    REMOVED,
    /** It was deleted or scaled to zero before that. */
    GONE;

    /** Returns whether Kubernetes wants pods of it. */
    public boolean isWanted() {
      return this == WANTED || this == RETURNED;
    }
  }

  /**
   * The signs of one scrape.
   *
   * @param recent those of the last day, because a counter is missing after a restart until the
   *     first request
   */
  public record Metrics(Set<Sign> current, Set<Sign> recent) {}
}
