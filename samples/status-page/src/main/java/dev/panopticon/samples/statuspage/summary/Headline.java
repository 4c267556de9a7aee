package dev.panopticon.samples.statuspage.summary;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.cluster.ServiceState;
import dev.panopticon.core.insight.FaultTolerance;
import dev.panopticon.core.internal.plan.CatchAll;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.Since;
import dev.panopticon.core.watch.Subject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The first sentence of the page: whether a cluster works, and if not, why. It names the worst
 * cause and counts the others, but names none of their symptoms.
 *
 * @param verdict the answer alone, such as {@code Shop still runs}
 * @param text the answer with its cause
 */
public record Headline(String verdict, String text) {
  private static final String BUT = ", but ";
  private static final String UNNAMED = "the cluster";
  private static final String CRITICAL = "critical";

  /**
   * Returns the headline of a status that has no history, such as the result of a what-if
   * simulation.
   *
   * @param source the name of the source of samples, for use in a sentence
   */
  public static Headline of(ClusterStatus status, String source) {
    return of(Summary.withoutHistory(status, source));
  }

  /** Returns the headline of a round. */
  public static Headline of(Summary summary) {
    String name = name(summary);
    if (summary.state() == Summary.State.STARTING) {
      return join("Checking whether " + name + " works", "", summary);
    }
    Optional<Since> since =
        summary.round().since(Subject.cluster()).filter(known -> !known.isFirstSeen());
    if (summary.state() == Summary.State.NO_ANSWER && since.isPresent()) {
      Duration silence = Duration.between(since.get().at(), summary.status().at());
      return join(
          "No news of " + name + (silence.toMinutes() < 1 ? "" : " for " + Words.duration(silence)),
          ": ",
          summary);
    }
    return switch (summary.status().rating()) {
      case HEALTHY, WARNING -> join(name + " works", BUT, summary);
      case UNKNOWN -> unknown(summary);
      case CRITICAL -> critical(summary);
    };
  }

  /** Returns the text with a full stop, for the JSON field {@code sentence}. */
  public String sentence() {
    return text.endsWith(".") ? text : text + ".";
  }

  /** A site without a name gets the id {@code cluster} from {@code init}. */
  private static String name(Summary summary) {
    return summary.title().equals("cluster") ? UNNAMED : summary.title();
  }

  private static Headline unknown(Summary summary) {
    return join("Can’t tell whether " + name(summary) + " works", ": ", summary);
  }

  private static Headline critical(Summary summary) {
    String name = name(summary);
    List<ComponentStatus> front = front(summary.status());
    List<ComponentStatus> down =
        front.stream().filter(one -> one.rating() == Rating.CRITICAL).toList();
    if (down.size() == front.size()) {
      return join(name + " is " + state(front, summary), ": ", summary);
    }
    if (areAllMeasuredFailing(summary.status(), front)) {
      return join(name + " is failing", ": ", summary);
    }
    if (down.isEmpty()) {
      return front.stream().anyMatch(one -> one.rating() == Rating.UNKNOWN)
          ? unknown(summary)
          : isKnownToRun(summary.status())
              ? join(name + " still runs", BUT, summary)
              : join(name + " is critical", ": ", summary);
    }
    String state = state(down, summary);
    return join(name + (state.equals(CRITICAL) ? " is " : " is partly ") + state, ": ", summary);
  }

  /**
   * With guessed dependencies, the front also has stores and monitoring. Requests show which
   * components users really reach.
   */
  private static boolean areAllMeasuredFailing(ClusterStatus status, List<ComponentStatus> front) {
    List<ComponentStatus> measured =
        front.stream().filter(one -> one.service() != ServiceState.NOT_MEASURED).toList();
    return status.service() == ServiceState.FAILING
        && !measured.isEmpty()
        && measured.stream().allMatch(one -> one.service() == ServiceState.FAILING);
  }

  /** Returns the word for critical components. Only what serves nothing is down. */
  private static String state(List<ComponentStatus> critical, Summary summary) {
    if (!critical.isEmpty() && critical.stream().allMatch(summary::isDown)) {
      return "down";
    }
    return summary.status().service() == ServiceState.FAILING ? "failing" : CRITICAL;
  }

  /** If users' requests are not measured, a guessed dependency may be one that they need. */
  static boolean isKnownToRun(ClusterStatus status) {
    if (status.service() != ServiceState.NOT_MEASURED) {
      return status.service() != ServiceState.FAILING;
    }
    return status.cluster().components().stream()
        .flatMap(component -> component.dependencies().stream())
        .filter(edge -> edge.impact().equals(Impact.maybe()))
        .flatMap(edge -> status.component(edge.on()).stream())
        .noneMatch(guessed -> guessed.rating() == Rating.CRITICAL);
  }

  private static Headline join(String words, String separator, Summary summary) {
    String verdict = words.startsWith(UNNAMED) ? Words.capital(words) : words;
    List<Cause> causes = summary.causes();
    if (causes.isEmpty()) {
      return new Headline(verdict, verdict);
    }
    String more = causes.size() == 1 ? "" : ", and " + Text.count(causes.size() - 1, "more fault");
    String link =
        separator.equals(": ") && Fact.isOnlyGuessed(causes.get(0)) ? ", and " : separator;
    return new Headline(verdict, verdict + link + summary.headline(causes.get(0)) + more);
  }

  /**
   * Returns the components that users reach: those that can make the cluster critical, and that no
   * other such component depends on.
   */
  public static List<ComponentStatus> front(ClusterStatus status) {
    List<ComponentStatus> vital =
        status.components().stream()
            .filter(one -> one.component().atMost().orElse(Rating.CRITICAL) == Rating.CRITICAL)
            .filter(one -> !ComponentText.isQuietlyRemoved(one))
            .filter(one -> !one.component().id().equals(CatchAll.ID))
            .toList();
    Set<String> needed = new HashSet<>();
    for (ComponentStatus one : vital) {
      one.component().dependencies().stream()
          .filter(edge -> !edge.impact().passes(Rating.CRITICAL).isHealthy())
          .forEach(edge -> needed.add(edge.on()));
    }
    status
        .cluster()
        .components()
        .forEach(one -> one.group().ifPresent(group -> needed.addAll(group.members())));
    return vital.stream().filter(one -> !needed.contains(one.component().id())).toList();
  }

  /**
   * Returns the sentence below the headline.
   *
   * @param tolerance the fault tolerance of the status, if it is known
   */
  public static String detail(Summary summary, Optional<FaultTolerance> tolerance) {
    return switch (summary.state()) {
      case STARTING -> "";
      case NO_DATA, NO_ANSWER ->
          ComponentText.before(summary.round(), Subject.cluster())
              .map(was ->
                  was == Rating.CRITICAL ? "It was critical until then." : "It worked until then.")
              .orElse("This doesn’t mean that it’s down.");
      case RATED ->
          summary.causes().isEmpty()
              ? tolerance.map(known -> reserve(summary.status(), known)).orElse("")
              : evidence(summary, summary.causes().get(0));
    };
  }

  /** Says what users get and what shows the cause, leaving out a sentence that adds nothing. */
  private static String evidence(Summary summary, Cause cause) {
    List<String> sentences = new ArrayList<>();
    String users = summary.users();
    boolean isSeenByUsers =
        summary
            .status()
            .component(cause.id())
            .filter(one ->
                one.service() == ServiceState.FAILING || one.service() == ServiceState.DEGRADED)
            .isPresent();
    if (!users.isEmpty() && !isSeenByUsers) {
      // Any other first word is an id, which keeps its spelling.
      sentences.add((users.startsWith("users ") ? Words.capital(users) : users) + ".");
    }
    String fault = summary.evidence(cause);
    if (!fault.equalsIgnoreCase(summary.headline(cause) + ".")) {
      sentences.add(fault);
    }
    sentences.add(cause.change());
    return String.join(" ", sentences).strip();
  }

  private static String reserve(ClusterStatus status, FaultTolerance tolerance) {
    boolean lacksSamples = Summary.checks(status).anyMatch(CheckStatus::isRecorded);
    int losses = tolerance.survivedLosses();
    // The search takes each pod for a node, and does not know which pods share one.
    boolean hasPods = !status.pods().isEmpty();
    if (lacksSamples || hasPods || tolerance.nodes() < 2 || losses >= tolerance.nodes()) {
      return "";
    }
    if (losses < 1) {
      return tolerance.nodeSets().stream().anyMatch(set -> set.size() == 1)
          ? "The loss of one node can be critical."
          : "";
    }
    return "It can lose any %s of its %d nodes."
        .formatted(losses == 1 ? "one" : losses, tolerance.nodes());
  }
}
