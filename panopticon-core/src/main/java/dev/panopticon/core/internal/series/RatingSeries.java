package dev.panopticon.core.internal.series;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Votes;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ObjIntConsumer;

/**
 * The series that exported rules record, for the status page and the starter to publish. One
 * dashboard then works with all three.
 */
public enum RatingSeries {
  /** The rating of the cluster. */
  CLUSTER("cluster_rating", "The rating of the cluster, from 0 for healthy to 3 for critical"),
  /** The root causes. */
  ROOT_CAUSE("root_cause", "The rating of a root cause; absent for other components"),
  /** The ratings of components. */
  COMPONENT("component_rating", "The rating of a component, including its dependencies"),
  /** The ratings of components without their dependencies. */
  OWN("component_own_rating", "The rating of a component, without its dependencies"),
  /** The ratings of checks. */
  CHECK("check_rating", "The rating of a check that is in effect"),
  /** The ratings of checks before hold times. */
  MEASURED("check_measured_rating", "The rating of a check before hold times"),
  /** The votes of checks. */
  VOTES("check_votes", "The number of voters of a check with each vote");

  private final String suffix;
  private final String help;

  RatingSeries(String suffix, String help) {
    this.suffix = suffix;
    this.help = help;
  }

  /** Returns a rating as the value of a series, so that the worst is the maximum. */
  public static int code(Rating rating) {
    return switch (rating) {
      case HEALTHY -> 0;
      case WARNING -> 1;
      case UNKNOWN -> 2;
      case CRITICAL -> 3;
    };
  }

  /** Returns the name of the metric. */
  public String metric() {
    return "panopticon:" + suffix;
  }

  /** Returns the description of the metric. */
  public String help() {
    return help;
  }

  /** Passes each series of a status to an action: label names and values in turn, and a value. */
  public void forEach(ClusterStatus status, ObjIntConsumer<String[]> action) {
    List<String> cluster = List.of("cluster", status.cluster().id());
    ObjIntConsumer<List<String>> add =
        (labels, value) -> action.accept(labels.toArray(String[]::new), value);
    if (this == CLUSTER) {
      add.accept(cluster, code(status.rating()));
    } else if (this == ROOT_CAUSE) {
      for (RootCause cause : status.rootCauses()) {
        add.accept(with(cluster, "component", cause.id()), code(cause.rating()));
      }
    } else {
      for (ComponentStatus one : status.components()) {
        component(one, with(cluster, "component", one.component().id()), add);
      }
    }
  }

  private void component(
      ComponentStatus component, List<String> labels, ObjIntConsumer<List<String>> add) {
    if (this == COMPONENT || this == OWN) {
      add.accept(labels, code(this == OWN ? component.own() : component.rating()));
      return;
    }
    for (CheckStatus check : component.checks()) {
      List<String> ofCheck = with(labels, "check", check.check().id());
      if (this == VOTES) {
        check.votes().ifPresent(votes -> votes(votes, ofCheck, add));
      } else {
        add.accept(ofCheck, code((this == MEASURED ? check.measured() : check).rating()));
      }
    }
  }

  private static void votes(Votes votes, List<String> labels, ObjIntConsumer<List<String>> add) {
    for (Rating rating : Rating.values()) {
      add.accept(with(labels, "vote", Integer.toString(code(rating))), votes.count(rating));
    }
    add.accept(with(labels, "vote", "silent"), votes.silent());
  }

  private static List<String> with(List<String> labels, String name, String value) {
    List<String> all = new ArrayList<>(labels);
    all.addAll(List.of(name, value));
    return all;
  }
}
