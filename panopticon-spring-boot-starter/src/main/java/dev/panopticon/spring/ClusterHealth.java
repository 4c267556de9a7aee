package dev.panopticon.spring;

import dev.panopticon.core.check.About;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.cluster.StatusSummary;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.VisibleText;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Maps the latest status of a cluster to health indicators, independently of the Spring Boot
 * version. There is one indicator named {@code cluster} and one for each current component. Reading
 * them never blocks.
 *
 * <p>A component is never reported as worse than the cluster, so that Spring's aggregate is the
 * status of the cluster. Otherwise a component with a limited impact would take the service down.
 * The details contain its real rating.
 */
final class ClusterHealth {
  /** The name of the child for the whole cluster, which no component can have. */
  private static final String CLUSTER = "cluster";

  private static final String UP = "UP";
  private static final String OUT_OF_SERVICE = "OUT_OF_SERVICE";
  private static final String DOWN = "DOWN";

  private final Supplier<ClusterStatus> status;
  private final String unknownCode;

  /** The cluster or a component, with the code of its health status. */
  record Child(String name, String code, Supplier<Map<String, Object>> details) {}

  /**
   * Creates the health of a cluster.
   *
   * @param aggregateWithUp returns the application's aggregate of a status code and {@code UP}
   */
  ClusterHealth(Supplier<ClusterStatus> status, UnaryOperator<String> aggregateWithUp) {
    this.status = status;
    // Spring ranks UP above UNKNOWN, and above any code that is missing from the status order.
    unknownCode = aggregateWithUp.apply(OUT_OF_SERVICE).equals(UP) ? DOWN : OUT_OF_SERVICE;
  }

  Stream<Child> children() {
    ClusterStatus now = status.get(); // once, so that all children are of the same round
    return Stream.concat(
        Stream.of(new Child(CLUSTER, code(now.rating()), () -> details(now))),
        now.components().stream().map(component -> childOf(component, now.rating())));
  }

  Optional<Child> child(String name) {
    return children().filter(child -> child.name().equals(name)).findFirst();
  }

  /** Returns the code of the health status. A warning is still up; the details show it. */
  String code(Rating rating) {
    return switch (rating) {
      case HEALTHY, WARNING -> UP;
      case UNKNOWN -> unknownCode;
      case CRITICAL -> DOWN;
    };
  }

  private Child childOf(ComponentStatus component, Rating cluster) {
    Rating effect = Rating.best(component.rating(), cluster);
    return new Child(component.component().id(), code(effect), () -> details(component));
  }

  private static Map<String, Object> details(ClusterStatus status) {
    Map<String, Object> details = new LinkedHashMap<>();
    details.put("cluster", status.cluster().id());
    details.put("rating", status.rating().word());
    details.put("at", status.at().toString());
    details.put("rootCauses", status.rootCauses().stream().map(RootCause::id).toList());
    details.put("service", status.service().word());
    details.put("summary", summary(status));
    String unmeasured = status.unmeasured();
    if (!unmeasured.isEmpty()) {
      details.put("unmeasured", unmeasured);
    }
    details.put("since", starts(status));
    details.put("remarks", visible(status.remarks()));
    details.put("explanation", visible(status.explain().lines().toList()));
    return details;
  }

  private static Map<String, Object> details(ComponentStatus status) {
    Map<String, Object> details = new LinkedHashMap<>();
    details.put("rating", status.rating().word());
    details.put("own", status.own().word());
    details.put("role", status.role().word());
    details.put("because", visible(status.because()));
    details.put("service", status.service().word());
    if (status.isRecovering()) {
      details.put("recovering", true);
    }
    About about = status.component().about();
    if (!about.title().isEmpty()) {
      details.put("title", VisibleText.of(about.title()));
    }
    if (!about.runbook().isEmpty()) {
      details.put("runbook", VisibleText.of(about.runbook()));
    }
    if (!about.links().isEmpty()) {
      details.put("links", visible(lines(about.links())));
    }
    return details;
  }

  /** Returns the start of each root cause for which it is known. */
  private static Map<String, String> starts(ClusterStatus status) {
    Map<String, String> starts = new LinkedHashMap<>();
    for (RootCause cause : status.rootCauses()) {
      status
          .component(cause.id())
          .flatMap(ComponentStatus::since)
          .ifPresent(since -> starts.put(cause.id(), since.toString()));
    }
    return starts;
  }

  /** Returns what users get, and for each cause its fault, first step and effects. */
  private static List<String> summary(ClusterStatus status) {
    Stream<String> causes =
        status.causes().stream()
            .flatMap(cause ->
                Stream.of(cause.sentence(), cause.change(), cause.firstStep(), cause.effects()));
    return Stream.concat(Stream.of(StatusSummary.of(status).users()), causes)
        .filter(line -> !line.isEmpty())
        .toList();
  }

  private static List<String> lines(Map<String, String> links) {
    return links.entrySet().stream().map(link -> link.getKey() + ": " + link.getValue()).toList();
  }

  private static List<String> visible(List<String> texts) {
    return texts.stream().map(VisibleText::of).toList();
  }
}
