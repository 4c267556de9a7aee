package dev.panopticon.samples.statuspage.summary;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.cluster.ServiceState;
import dev.panopticon.core.insight.FaultTolerance;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.text.Text;
import dev.panopticon.core.watch.Since;
import dev.panopticon.core.watch.Subject;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The first sentence of the page: whether a cluster works, and if not, why.
 *
 * @param verdict the answer alone, such as {@code Shop still runs}
 * @param text the answer with its cause
 */
public record Headline(String verdict, String text) {
  private static final String BUT = ", but ";
  private static final Pattern ID = Pattern.compile(" \\([a-z][a-z0-9-]*\\)");
  private static final Pattern REST = Pattern.compile("(?:\\.$|[:;] | (?=\\(|on |for ))(.*)");

  /** Any other first word may be a name, which keeps its spelling. */
  private static final Pattern PLAIN_START = Pattern.compile("(?:on|for|the|it|its|one|only|no) ");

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
    String name = summary.title();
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

  private static Headline unknown(Summary summary) {
    return join("Can’t tell whether " + summary.title() + " works", ": ", summary);
  }

  private static Headline critical(Summary summary) {
    String name = summary.title();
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
    return partlyCritical(summary, withoutCauses(down));
  }

  /** Leaves out what only explains the others, because the headline goes on to name it. */
  private static List<ComponentStatus> withoutCauses(List<ComponentStatus> critical) {
    Set<String> causes = new HashSet<>();
    critical.forEach(one -> causes.addAll(one.explainedBy()));
    List<ComponentStatus> rest =
        critical.stream().filter(one -> !causes.contains(one.component().id())).toList();
    return rest.isEmpty() ? critical : rest;
  }

  private static Headline partlyCritical(Summary summary, List<ComponentStatus> down) {
    String name = summary.title();
    // A count includes the components behind the front, as people compare it with the red tiles.
    List<ComponentStatus> named =
        down.size() > 2
            ? summary.status().components().stream()
                .filter(one -> one.rating() == Rating.CRITICAL)
                .toList()
            : down;
    String which =
        down.size() > 2
            ? named.size() + " components"
            : Text.and(down.stream().map(ComponentText::title).toList());
    String verdict =
        "%s: %s %s %s"
            .formatted(name, which, Text.plural(down.size(), "is", "are"), state(named, summary));
    boolean isItsOwnCause =
        down.size() == 1 && summary.causes().get(0).id().equals(down.get(0).component().id());
    return isItsOwnCause
        ? new Headline(verdict, join(name, ": ", summary).text())
        : join(verdict, ", ", summary);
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
    return summary.status().service() == ServiceState.FAILING ? "failing" : "critical";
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

  private static Headline join(String verdict, String separator, Summary summary) {
    List<Cause> causes = summary.causes();
    if (causes.isEmpty()) {
      return new Headline(verdict, verdict);
    }
    String more = causes.size() == 1 ? "" : ", and " + Text.count(causes.size() - 1, "more fault");
    return new Headline(verdict, verdict + separator + summary.headline(causes.get(0)) + more);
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
              .map(
                  was ->
                      was == Rating.CRITICAL
                          ? "It was critical until then."
                          : "It worked until then.")
              .orElse("This doesn’t mean that it’s down.");
      case RATED ->
          summary.causes().isEmpty()
              ? tolerance.map(known -> reserve(summary.status(), known)).orElse("")
              : (evidence(summary, summary.causes().get(0))
                      + " "
                      + summary.causes().get(0).change())
                  .strip();
    };
  }

  /** Says what users get and what shows the cause, without repeating the headline. */
  private static String evidence(Summary summary, Cause cause) {
    String detail = summary.detail(cause).replace(cause.change(), "").strip();
    String rest = after(summary.headline(cause), detail);
    String users = summary.sentences().users();
    String fact =
        users
            .replaceFirst("^users are affected: ", "")
            .replace(" of the requests to " + cause.id() + " fail", "");
    if (users.isEmpty() || detail.contains(fact)) {
      return rest.equals(detail) || !PLAIN_START.matcher(rest).lookingAt()
          ? rest
          : Words.capital(rest);
    }
    // After a sentence on another component, the rest needs its subject again.
    String subject =
        rest.isEmpty() || rest.equals(detail)
            ? ""
            : Titles.of(summary.status().cluster(), cause.id()) + ": ";
    return (users.replaceFirst("^users ", "Users ") + ". " + subject + rest).strip();
  }

  /**
   * Returns what a sentence adds to the headline that it begins with. It may name the component
   * with its id, as in {@code Orders (db) has no primary: db1 does not answer.}
   */
  static String after(String headline, String sentence) {
    String plain = sentence.startsWith(headline) ? sentence : ID.matcher(sentence).replaceFirst("");
    if (!plain.startsWith(headline)) {
      return sentence;
    }
    Matcher rest = REST.matcher(plain.substring(headline.length()));
    return rest.matches() ? rest.group(1).replaceFirst("^\\((.*)\\)(?=[.;])", "$1") : sentence;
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
