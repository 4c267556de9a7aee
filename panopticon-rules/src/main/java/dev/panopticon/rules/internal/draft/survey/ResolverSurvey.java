package dev.panopticon.rules.internal.draft.survey;

import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.rules.internal.inventory.Target;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the name servers that stand in for each other, if only the DNS probes of the blackbox
 * exporter show them. No series has the question of a probe, so everything else must be equal: its
 * job, its labels, such as the module and the site, and the number of records in its answer.
 */
final class ResolverSurvey {
  private static final String RECORDS = "max_over_time(probe_dns_answer_rrs[1d])";
  private static final String ADDRESSES =
      "last_over_time(probe_ip_addr_hash[5m]) != 0 and last_over_time(probe_dns_answer_rrs[5m])";

  /** What a server is asked, and answers. */
  private record Question(Labels labels, double records) {}

  private ResolverSurvey() {}

  /** Returns the groups of at least two servers, each as the keys of their targets. */
  static List<Set<List<String>>> run(ServerQueries server, List<Target> probes) {
    if (probes.size() < 2) {
      return List.of();
    }
    Set<List<String>> current =
        probes.stream().map(one -> Target.key(one.labels())).collect(Collectors.toSet());
    Map<List<String>, Set<Question>> questions = new HashMap<>();
    for (Sample one : server.tryToAsk(RECORDS).orElse(List.of())) {
      if (current.contains(Target.key(one.labels()))) {
        questions
            .computeIfAbsent(Target.key(one.labels()), key -> new HashSet<>())
            .add(new Question(withoutAddress(one.labels()), one.value()));
      }
    }
    List<Set<List<String>>> groups =
        questions.keySet().stream()
            .collect(Collectors.groupingBy(questions::get, Collectors.toSet()))
            .values()
            .stream()
            .filter(group -> group.size() > 1)
            .toList();
    return groups.isEmpty()
        ? groups
        : server.tryToAsk(ADDRESSES).stream()
            .flatMap(found -> groups.stream().filter(group -> areDifferentServers(group, found)))
            .toList();
  }

  /** Many configurations repeat the instance in another label, such as {@code target}. */
  private static Labels withoutAddress(Labels labels) {
    Map<String, String> others = new HashMap<>(labels.asMap());
    others.values().removeIf(labels.value("instance")::equals);
    return Labels.of(others);
  }

  /** Where one server is asked for several names, those names are often the instances. */
  private static boolean areDifferentServers(Set<List<String>> group, List<Sample> addresses) {
    return addresses.stream()
        .filter(one -> group.contains(Target.key(one.labels())))
        .collect(
            Collectors.groupingBy(
                Sample::value,
                Collectors.mapping(one -> Target.key(one.labels()), Collectors.toSet())))
        .values()
        .stream()
        .allMatch(targets -> targets.size() == 1);
  }
}
