package dev.panopticon.core.evidence;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Finds the step at which the probes of the blackbox exporter fail. It changes no rating. */
public final class ProbeSteps {

  private static final int NOT_FOUND = 404;

  private ProbeSteps() {}

  /** Returns the queries that show the step; none if the check is not that of a probe. */
  public static List<Query> queries(Check check) {
    if (!Signs.isProbe(check) || check.queries().size() != 1) {
      return List.of();
    }
    QueryFacts success = QueryFacts.of(check.queries().get(0).text());
    return success.isSelectorOf(Conventions.PROBE_SUCCESS)
            && check.voters().by().contains("instance")
        ? List.of(
            Query.of(success.withMetric(Conventions.PROBE_PROTOCOL)),
            Query.of(success.withMetric(Conventions.PROBE_STATUS)))
        : List.of();
  }

  /** Says which addresses fail at which step; empty unless the check is that of a failing probe. */
  public static Optional<String> describe(CheckStatus check, Snapshot snapshot) {
    List<Query> queries = queries(check.check());
    if (queries.isEmpty() || !Signs.provesFault(check)) {
      return Optional.empty();
    }
    Map<String, Double> protocols = byAddress(snapshot.answer(queries.get(0)));
    Map<String, Double> statuses = byAddress(snapshot.answer(queries.get(1)));
    Map<String, List<String>> addresses = new TreeMap<>();
    for (VoterStatus voter : check.voters()) {
      if (voter.provesFault()) {
        String address = voter.label("instance");
        String step =
            step(
                address,
                protocols.getOrDefault(address, -1.0),
                statuses.getOrDefault(address, -1.0));
        addresses.computeIfAbsent(step, key -> new ArrayList<>()).add(address);
      }
    }
    return addresses.entrySet().stream()
        .map(step ->
            Text.plural(step.getValue().size(), "the probe of %s fails", "the probes of %s fail")
                    .formatted(Text.and(step.getValue()))
                + step.getKey())
        .reduce((one, next) -> one + "; " + next);
  }

  /** Returns whether a failing probe gets the status 404. */
  public static boolean isNotFound(CheckStatus check, Snapshot snapshot) {
    List<Query> queries = queries(check.check());
    Map<String, Double> statuses =
        queries.isEmpty() ? Map.of() : byAddress(snapshot.answer(queries.get(1)));
    return check.voters().stream()
        .filter(VoterStatus::provesFault)
        .anyMatch(voter -> statuses.getOrDefault(voter.label("instance"), 0.0) == NOT_FOUND);
  }

  private static String step(String address, double protocol, double status) {
    if (protocol == 0) {
      return " to resolve the name, which points to DNS";
    }
    if (status > 0) {
      return " at the answer, which has the status " + (int) status;
    }
    if (status < 0) {
      // DNS, TCP and gRPC probes have no HTTP status, and may have got a wrong answer.
      return "";
    }
    // The exporter gives the same samples for each of these.
    return address.startsWith("https:")
        ? " before any answer (no connection, a timeout or a rejected certificate)"
        : " before any answer (no connection or a timeout)";
  }

  private static Map<String, Double> byAddress(Answer answer) {
    Map<String, Double> values = new HashMap<>();
    if (answer instanceof Answer.Samples found) {
      found
          .samples()
          .forEach(one -> values.merge(one.labels().value("instance"), one.value(), Math::min));
    }
    return values;
  }
}
