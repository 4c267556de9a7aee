package dev.panopticon.core.evidence;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.Meaning;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.internal.text.PodNames;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.rating.Vote;
import dev.panopticon.core.rating.Votes;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Predicate;

/** Describes the failing checks of one component, in clauses without full stops. */
public final class CheckClauses {

  private static final int MAX_SITES = 3;

  private final String name;
  private final Predicate<VoterStatus> isOnLiveMachine;
  private final Position position;

  /**
   * Prepares the clauses.
   *
   * @param name the name of the component in a sentence
   * @param isOnLiveMachine whether something else answers on the machine of a voter
   * @param position says which checks come from its proxies
   */
  public CheckClauses(String name, Predicate<VoterStatus> isOnLiveMachine, Position position) {
    this.position = position;
    this.name = name;
    this.isOnLiveMachine = isOnLiveMachine;
  }

  /** Returns whether only a hold time keeps a check from being healthy. */
  public static boolean hasImproved(CheckStatus check) {
    return check.measured().rating().isHealthy();
  }

  /** Returns whether the voters of a check are machines or instances. */
  public static boolean isOfNodes(CheckStatus check) {
    return Measurement.isOfNodes(check.check());
  }

  /**
   * Describes a check that passes at the moment by its last fault, which may be about to return.
   *
   * @param instances those that have failed while the fault lasted
   */
  public String ofImproved(CheckStatus check, List<String> instances) {
    List<String> names =
        names(
            check.measured().voters().stream()
                .filter(one -> instances.contains(one.voter()))
                .toList());
    String fault =
        check.check().fault().isEmpty()
            ? which(check) + " has failed"
            : name + " " + check.check().fault();
    String place =
        check.check().meaning() == Meaning.REMOVAL || isOfOnlyBackend(check)
            ? ""
            : on(check, names);
    return fault + place + "; the check passes again, but not yet for long enough";
  }

  /** The name that a proxy has for the component itself tells a reader nothing new. */
  private boolean isOfOnlyBackend(CheckStatus check) {
    return position.isOfProxy(check.check()) && check.measured().voters().size() == 1;
  }

  private String which(CheckStatus check) {
    String title = check.check().about().title();
    return "the check \"%s\" of %s".formatted(title.isBlank() ? check.check().id() : title, name);
  }

  /** Describes one failing check, as a clause. */
  public String of(CheckStatus check) {
    String which = which(check);
    if (hasImproved(check)) {
      return ofImproved(check, List.of());
    }
    if (check.measured().votes().isEmpty()) {
      return "%s cannot be rated: %s".formatted(which, check.measured().reason());
    }
    if (Signs.isLiveness(check.check()) && gone(check) > 0 && !hasFaultOfWholeJob(check)) {
      return noAnswer(check);
    }
    Votes votes = Signs.votes(check);
    if (check.check().meaning() == Meaning.DISCOVERY && votes.usable() == 0) {
      return "kube-state-metrics lists no workload";
    }
    boolean isExact = check.check().combination() instanceof Combination.Exactly;
    List<VoterStatus> bad = voters(check, vote -> vote != Vote.HEALTHY && vote != Vote.SILENT);
    if (isExact ? !Signs.provesFault(check) : votes.usable() == votes.healthy()) {
      return "%s has no usable sample%s".formatted(which, silent(check));
    }
    // A discovery that fails is unknown, although its own fault has been measured.
    if (check.check().meaning() == Meaning.DISCOVERY && !check.check().fault().isEmpty()) {
      return name + " " + check.check().fault() + on(check, names(bad));
    }
    if (Signs.isOfSites(check.check()) && bad.stream().allMatch(CheckClauses::hasShare)) {
      return ofSites(bad);
    }
    String fault =
        check
            .fault(name)
            .orElseGet(() -> which + " fails" + (isExact ? "" : on(check, names(bad))));
    Optional<String> finding =
        isOfOnlyBackend(check)
            ? bad.stream().findFirst().flatMap(VoterStatus::finding)
            : Measurement.finding(check.check(), bad, fault);
    if (finding.isPresent()) {
      return fault + ": " + finding.get();
    }
    String detail = isExact ? counts(check) : Measurement.ofWorst(check.check(), bad, fault);
    return detail.isEmpty() ? fault : "%s (%s)".formatted(fault, detail);
  }

  private static boolean hasShare(VoterStatus site) {
    return site.finding().isPresent() && site.value().orElse(0) > 0;
  }

  /** Users know the name of a site, but not that of the program that counts its requests. */
  private static String ofSites(List<VoterStatus> failing) {
    List<VoterStatus> sites =
        failing.stream()
            .sorted(
                Comparator.comparing(VoterStatus::rating)
                    .thenComparingDouble(site -> site.value().orElseThrow())
                    .reversed())
            .toList();
    List<String> names = names(sites);
    BigDecimal percent =
        BigDecimal.valueOf(100 * sites.get(0).value().orElseThrow()).round(new MathContext(2));
    return "%s %% of the requests to %s fail%s"
        .formatted(
            percent.stripTrailingZeros().toPlainString(),
            names.get(0),
            names.size() == 1
                ? ""
                : ", and so do requests to "
                    + Text.list(names.subList(1, names.size()), MAX_SITES, " and ", " and "));
  }

  /** The usual sentence is about the instances of a component, and does not suit whole jobs. */
  private boolean hasFaultOfWholeJob(CheckStatus check) {
    return check.check().voters().by().equals(List.of("job")) && check.fault(name).isPresent();
  }

  private static String counts(CheckStatus check) {
    return check.measured().summary().replaceFirst(", one more loss is \\w+", "");
  }

  private static String silent(CheckStatus check) {
    List<VoterStatus> silent = voters(check, vote -> vote == Vote.SILENT);
    Votes votes = Signs.votes(check);
    if (check.check().voters().by().isEmpty() || votes.silent() == 0) {
      return "";
    }
    return silent.size() == votes.silent()
        ? on(check, names(silent))
        : " for %d of %s".formatted(votes.silent(), Text.count(votes.expected(), "instance"));
  }

  private String noAnswer(CheckStatus check) {
    List<String> names = names(voters(check, vote -> vote != Vote.HEALTHY));
    Votes votes = Signs.votes(check);
    String who =
        Signs.isScrape(check.check()) && !names.isEmpty() ? "the exporter of " + name : name;
    if (names.size() < gone(check)) {
      return "no answer from %d of %s of %s"
          .formatted(gone(check), Text.count(votes.expected(), "instance"), name);
    }
    return "no answer from "
        + who
        + (names.equals(List.of(name)) ? "" : on(check, names))
        + (votes.expected() > 1
            ? " (%d of %d instances)".formatted(gone(check), votes.expected())
            : "");
  }

  /** Says which instances do not answer, to follow another clause about the component. */
  public String goneClause(CheckStatus check) {
    List<String> names = names(voters(check, vote -> vote != Vote.HEALTHY));
    int gone = gone(check);
    List<String> distinct = names.stream().distinct().toList();
    String who = Text.and(distinct);
    boolean isCounted = names.size() < gone || check.check().voters().by().isEmpty();
    if (isCounted) {
      who = "%d of %s".formatted(gone, Text.count(Signs.votes(check).expected(), "instance"));
    } else if (Signs.isScrape(check.check())) {
      who = Text.plural(distinct.size(), "the exporter on ", "the exporters on ") + who;
    } else if (check.check().exporter().isPresent() && PodNames.isOfExporter(who)) {
      return who + " cannot reach it";
    } else if (check.check().voters().by().equals(List.of("host"))
        && voters(check, vote -> vote != Vote.HEALTHY).stream().anyMatch(isOnLiveMachine)) {
      return "it does not answer on " + who;
    }
    return who
        + Text.plural(isCounted ? gone : distinct.size(), " does not answer", " do not answer");
  }

  /** Returns a clause to append if the next loss is critical. */
  public static String reserve(CheckStatus check) {
    boolean isLast =
        check.rating() == Rating.WARNING
            && check.check().voters().expected() > 0
            && check.check().isMeasuredInLosses()
            && check.lossesUntil(Rating.CRITICAL).equals(OptionalInt.of(1));
    return isLast ? "; one more loss is critical" : "";
  }

  /** Returns the number of voters that are not healthy. */
  public static int gone(CheckStatus check) {
    return Signs.votes(check).expected() - Signs.votes(check).healthy();
  }

  private static List<VoterStatus> voters(CheckStatus check, Predicate<Vote> which) {
    return check.voters().stream().filter(voter -> which.test(voter.vote())).toList();
  }

  private static List<String> names(List<VoterStatus> voters) {
    return voters.stream().map(Measurement::name).toList();
  }

  private static String on(CheckStatus check, List<String> names) {
    return Measurement.place(check.check(), Text.and(names.stream().distinct().toList()));
  }
}
