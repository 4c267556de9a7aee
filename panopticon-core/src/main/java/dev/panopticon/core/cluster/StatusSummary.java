package dev.panopticon.core.cluster;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.evidence.CheckClauses;
import dev.panopticon.core.evidence.RefillingWindows;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Answer;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Describes a status in a few sentences: how users are affected, what broke and where, and what to
 * do first. Immutable and thread-safe.
 *
 * <pre>{@code
 * StatusSummary summary = StatusSummary.of(status);
 * String users = summary.users(); // 24 % of the requests to shop fail
 * for (RootCause cause : status.rootCauses()) {
 *   String fault = summary.fault(cause); // PostgreSQL has no primary: db1 does not answer.
 *   String step = summary.firstStep(cause); // First: `pg_isready`, then read the log.
 *   String effects = summary.effects(cause); // This explains the failed requests of shop.
 * }
 * }</pre>
 *
 * <p>The sentences are meant for people, and their wording may change in any release. Each is one
 * line, in which control and format characters are escaped. {@link ClusterStatus#explain()} gives
 * all details, including formulas and their inputs.
 */
public final class StatusSummary {
  /** The titles of checks whose ratio is a share of failed requests. */
  private static final Pattern FAILED_REQUESTS = Pattern.compile("Failed (requests|calls)\\b.*");

  /** A sentence ends at a full stop outside of backticks, before a capital letter or a command. */
  private static final Pattern SENTENCE =
      Pattern.compile("(?:`[^`]*+`|[^.`]++|`|\\.(?! [\\p{Lu}`]))*+\\.?");

  private final ClusterStatus status;

  /** The number of components that have each title. */
  private final Map<String, Integer> titles = new HashMap<>();

  private record Symptom(ComponentStatus component, CheckStatus check) {}

  private StatusSummary(ClusterStatus status) {
    this.status = status;
    for (Component component : status.cluster().components()) {
      titles.merge(component.about().title(), 1, Integer::sum);
    }
  }

  /** Returns the summary of a status. */
  public static StatusSummary of(ClusterStatus status) {
    return new StatusSummary(Objects.requireNonNull(status, "status"));
  }

  /**
   * Returns how users are affected, as a clause without a full stop, such as {@code 24 % of the
   * requests to shop fail} or {@code shop serves its requests}. The result is empty if the effect
   * on users is {@linkplain ServiceState#NOT_MEASURED not measured}, or if only components that
   * others depend on are seen working. A component is only said to serve its requests if one of its
   * checks would have seen them fail.
   */
  public String users() {
    return users((id, check) -> true);
  }

  /** Returns how the users of some components are affected. */
  String users(BiPredicate<String, CheckStatus> checks) {
    return Text.visible(
        switch (status.service()) {
          case WORKING -> working();
          case DEGRADED, FAILING -> worstSymptom(checks).map(this::describe).orElse("");
          case NOT_MEASURED -> "";
        });
  }

  /**
   * Returns a sentence on what broke and where, such as {@code PostgreSQL has no primary: db1 does
   * not answer.} If the sentence gives a measured value, it also gives the threshold that the value
   * crossed, provided that the threshold is a constant. When an instance is down, the sentence says
   * so once, instead of listing each check that fails as a result.
   */
  public String fault(RootCause cause) {
    return sentence(
        faults(cause)
            .map(ComponentFaults::main)
            .orElseGet(() -> sourceFault() + ": " + String.join("; ", cause.reasons())));
  }

  private String sourceFault() {
    if (status.cluster().queries().isEmpty()) {
      return "Nothing is checked";
    }
    if (areOnlyHeld()) {
      return "The source of samples answers, but the new ratings wait for their hold times";
    }
    List<Answer.Failed> failures =
        status.cluster().queries().stream()
            .map(status.scenario().snapshot()::answer)
            .filter(Answer.Failed.class::isInstance)
            .map(Answer.Failed.class::cast)
            .toList();
    if (failures.isEmpty()
        && RefillingWindows.areOnlyFailure(
            status.components().stream().flatMap(one -> one.checks().stream()).toList())) {
      return "The source of samples answers, but the ranges of some checks are still filling";
    }
    return !failures.isEmpty() && failures.stream().allMatch(StatusSummary::needsMoreSamples)
        ? "The samples are not enough for all checks"
        : "The source of samples fails";
  }

  /** Returns whether the checks without an answer only keep the rating of an earlier round. */
  private boolean areOnlyHeld() {
    List<CheckStatus> unanswered =
        status.components().stream()
            .flatMap(component -> component.checks().stream())
            .filter(check -> !check.isAnswered())
            .toList();
    return !unanswered.isEmpty()
        && unanswered.stream().allMatch(check -> check.measured().isAnswered());
  }

  /** Such a source works, but has only seen one moment, as a saved scrape has. */
  private static boolean needsMoreSamples(Answer.Failed failure) {
    return failure.trouble() == Answer.Trouble.REJECTED && failure.gap() != Answer.Gap.NONE;
  }

  /**
   * Returns a sentence on what changed in a root cause or its dependencies just before its fault
   * began, such as {@code web was updated from 1.41.0 to 1.42.0, 40 s earlier.} The result is empty
   * if no change is known. A {@code Watch} on a Prometheus server looks changes up, and so does
   * {@code PrometheusSource.lookBack}. Rule files name the metrics under the key {@code changes}.
   */
  public String change(RootCause cause) {
    return status
        .component(cause.id())
        .flatMap(one -> one.change().flatMap(change -> one.since().map(change::sentence)))
        .orElse("");
  }

  /**
   * Returns the further problems of a root cause, with one sentence for each. The main problem is
   * left out, because {@link #fault} describes it. Checks that fail only because an instance is
   * gone are left out, too.
   */
  public List<String> otherFaults(RootCause cause) {
    return faults(cause).map(ComponentFaults::others).orElse(List.of()).stream()
        .map(StatusSummary::sentence)
        .toList();
  }

  /**
   * Returns the first step that an operator should take about a root cause. The text usually comes
   * from the runbook in the rules:
   *
   * <ul>
   *   <li>If the runbook starts with {@code First:}, the result is its first sentence, such as
   *       {@code First: `pg_isready`, then read the server's log.}
   *   <li>Any other runbook is returned in full, with the prefix {@code Runbook:}.
   * </ul>
   *
   * <p>The result is empty in these cases:
   *
   * <ul>
   *   <li>The failure has already ended, and only its effects last.
   *   <li>There is no runbook.
   *   <li>The runbook is a single word that is not an HTTP or HTTPS address.
   * </ul>
   */
  public String firstStep(RootCause cause) {
    return firstStep(cause, "Runbook: ");
  }

  /** Returns the first step, or else the whole runbook after a prefix. */
  String firstStep(RootCause cause, String prefix) {
    String runbook =
        faults(cause).map(ComponentFaults::runbook).orElse("").strip().replaceAll("\\s+", " ");
    if (!runbook.startsWith("First:")) {
      // A single word is a link, and only links to the web are safe to follow.
      boolean isUsable = runbook.contains(" ") || runbook.matches("(?i)https?://.+");
      return isUsable ? Text.visible(prefix + runbook) : "";
    }
    return Text.visible(SENTENCE.matcher(runbook).results().findFirst().orElseThrow().group());
  }

  /**
   * Returns a description of the effects of a root cause on other components, such as {@code This
   * explains the failed requests of shop.} If the connection is only {@linkplain LinkKind#GUESSED
   * guessed}, the text is {@code Also failing: shop.} The result is empty if no other component is
   * affected.
   */
  public String effects(RootCause cause) {
    return links().effects(List.of(cause.id()), cause.takesDown(), 0);
  }

  /**
   * Returns what is known about the causes of a component's faults, such as {@code Because of db.}
   * If the connection is only {@linkplain LinkKind#GUESSED guessed}, the text says what else fails,
   * and since when. The result is empty if no other component explains its faults.
   */
  public String causes(ComponentStatus component) {
    return links().causes(component);
  }

  LinkSentences links() {
    return new LinkSentences(status, root -> sentence(brief(root)));
  }

  /** Returns a fault to follow a semicolon or a colon, without what surrounds it. */
  String brief(RootCause cause) {
    return faults(cause).map(ComponentFaults::brief).orElseGet(() -> fault(cause));
  }

  /** Returns what users suffer, as the start of a sentence. */
  String describe(Harm harm) {
    ComponentStatus component = harm.component();
    return Text.visible(
        failedShare(harm.check())
            .map(share -> "%s %% of the requests to %s fail".formatted(share, harm.id()))
            .orElseGet(() -> faults(component, harm.check().rating()).symptom(harm.check())));
  }

  /** Names the working components that nothing else depends on. A probe only measures them. */
  private String working() {
    Set<String> behind = new HashSet<>();
    status.cluster().components().stream()
        .filter(one -> !isProbe(one))
        .forEach(one ->
            one.dependencies().stream()
                .filter(edge -> !edge.impact().equals(Impact.none()))
                .filter(edge -> !status.cluster().topology().areOnCycle(one.id(), edge.on()))
                .forEach(edge -> behind.add(edge.on())));
    List<String> front =
        status.components().stream()
            .filter(one -> one.service() == ServiceState.WORKING && !isInner(one.component()))
            .filter(one -> one.checks().stream().anyMatch(new Unmeasured(status)::wouldSeeFailures))
            .map(one -> one.component().id())
            .filter(id -> !behind.contains(id))
            .toList();
    return front.isEmpty()
        ? ""
        : Text.and(front)
            + Text.plural(front.size(), " serves its requests", " serve their requests");
  }

  private boolean isInner(Component service) {
    return status.cluster().components().stream()
        .filter(Component::isServiceOfStack)
        .filter(outer -> outer.position().distance() < service.position().distance())
        .anyMatch(outer -> status.cluster().topology().mayUse(outer, service));
  }

  private static boolean isProbe(Component component) {
    return component.checks().stream().anyMatch(Signs::isProbe)
        && component.checks().stream().allMatch(check -> check.idle().isEmpty());
  }

  /** Prefers real requests to probes, and dependents to what they depend on. */
  private Optional<Symptom> worstSymptom(BiPredicate<String, CheckStatus> checks) {
    List<Symptom> symptoms = new ArrayList<>();
    for (Component component : status.cluster().order()) {
      ComponentStatus one = status.component(component.id()).orElseThrow();
      one.troubled().stream()
          .filter(check -> checks.test(component.id(), check))
          .filter(check -> check.check().isSymptom() && check.isAnswered())
          .filter(check -> check.rating() != Rating.UNKNOWN)
          // Without a counter, a missing instance says nothing about what users get.
          .filter(check ->
              check.rating() == Rating.CRITICAL
                  || Signs.provesFault(check)
                  || !new Unmeasured(status).hasNoSeries(check.check()))
          .forEach(check -> symptoms.add(new Symptom(one, check)));
    }
    Comparator<Symptom> order =
        Comparator.comparing(
            Symptom::check,
            Comparator.comparing(CheckStatus::rating)
                .thenComparing(Signs::provesFault)
                .thenComparing(check -> failedShare(check).isPresent())
                .thenComparing(check -> !Signs.isProbe(check.check())));
    return symptoms.stream().reduce((one, later) -> order.compare(one, later) > 0 ? one : later);
  }

  private String describe(Symptom symptom) {
    String id = symptom.component().component().id();
    boolean isSilent =
        !Signs.provesFault(symptom.check()) && !CheckClauses.hasImproved(symptom.check());
    // The share of failed requests is outdated once no instance is left to count them.
    // An instance that is down also says more than the lack of its samples.
    CheckStatus check =
        symptom.component().checks().stream()
            .map(CheckStatus::measured)
            .filter(one ->
                Signs.isAllDown(one)
                    || (isSilent && one.check().isUp() && CheckClauses.gone(one) > 0))
            .findFirst()
            .orElse(symptom.check());
    if (CheckClauses.hasImproved(check) && servesAgain(symptom.component())) {
      return id + " serves its requests again, but not yet for long enough";
    }
    String prefix = status.service() == ServiceState.FAILING ? "users are affected: " : "";
    return failedShare(check)
        .map(share -> "%s %% of the requests to %s fail".formatted(share, id))
        .orElseGet(() ->
            prefix
                + new CheckClauses(
                        name(symptom.component().component()),
                        this::isOnLiveMachine,
                        symptom.component().component().position())
                    .of(check));
  }

  private static boolean servesAgain(ComponentStatus component) {
    return component.checks().stream()
        .filter(check -> countsFailures(check) && check.check().voters().by().isEmpty())
        .filter(CheckClauses::hasImproved)
        .flatMap(check -> check.voters().stream())
        .anyMatch(VoterStatus::provesWork);
  }

  static boolean countsFailures(CheckStatus check) {
    return check.check().isSymptom()
        && check.check().unit().filter(unit -> unit.name().equals("ratio")).isPresent()
        && FAILED_REQUESTS.matcher(check.check().about().title()).matches();
  }

  /** Returns the percentage of failed requests, if one number stands for the whole component. */
  static Optional<String> failedShare(CheckStatus check) {
    if (!countsFailures(check) || !check.check().voters().by().isEmpty()) {
      return Optional.empty();
    }
    return check.voters().stream()
        .filter(VoterStatus::provesFault)
        .filter(voter -> voter.value().orElse(0) > 0 && voter.value().orElse(0) <= 1)
        .findFirst()
        .map(StatusSummary::percent);
  }

  /** A request check has a sentence of its own, and both must show the same number. */
  private static String percent(VoterStatus voter) {
    double share = voter.value().orElseThrow();
    BigDecimal percent =
        voter.finding().isPresent()
            ? BigDecimal.valueOf(100 * share).round(new MathContext(2))
            : BigDecimal.valueOf(share)
                .movePointRight(2)
                .round(new MathContext(2, RoundingMode.DOWN));
    return percent.stripTrailingZeros().toPlainString();
  }

  private Optional<ComponentFaults> faults(RootCause cause) {
    return status.component(cause.id()).map(component -> faults(component, cause.rating()));
  }

  private ComponentFaults faults(ComponentStatus component, Rating rating) {
    return new ComponentFaults(
        component,
        name(component.component()),
        rating,
        this::isOnLiveMachine,
        new Unmeasured(status),
        check -> ProxyBackends.ownPart(check, component, status),
        symptom ->
            ProxyBackends.whoFails(symptom, component, status)
                + new NearbyFaults(status).clause(component, symptom));
  }

  private boolean isOnLiveMachine(VoterStatus voter) {
    return status.nodes().answering().contains(status.nodes().of(voter));
  }

  /** Returns the title, followed by the id unless the title alone identifies the component. */
  private String name(Component component) {
    String title = component.about().title();
    if (title.isBlank() || title.equals(component.id())) {
      return component.id();
    }
    String lowerCase = title.toLowerCase(Locale.ROOT);
    boolean isClear =
        titles.getOrDefault(title, 0) == 1
            && Stream.of(component.id().split("[-_.]", 2)).limit(1).anyMatch(lowerCase::contains);
    return isClear ? title : "%s (%s)".formatted(title, component.id());
  }

  private static String sentence(String text) {
    return Text.visible(text.endsWith(".") ? text : text + ".");
  }
}
