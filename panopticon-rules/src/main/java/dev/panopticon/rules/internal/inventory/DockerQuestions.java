package dev.panopticon.rules.internal.inventory;

import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.sample.Query;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The queries about the containers of a site.
 *
 * @param jobs the jobs of cAdvisor
 * @param ended the {@linkplain DockerService#path paths} of the services that may end
 */
public record DockerQuestions(List<String> jobs, List<LabelMatcher> where, List<String> ended) {
  /** The parameter of the template that lists the services that may end. */
  public static final String ENDED = "docker_ended";

  private static final String LAST_SEEN = "container_last_seen";

  /** Returns the queries of every round. */
  List<Query> frequent() {
    return List.of(lastSeen(), health(), engines());
  }

  /** Returns the query for when each container of the last minutes was seen. */
  public Query lastSeen() {
    return byContainer("max", containers(LAST_SEEN));
  }

  /** Returns the query for the health of containers, which is 1 if they pass a health check. */
  Query health() {
    return byContainer("max", containers("container_health_state"));
  }

  Query started() {
    return byContainer("min", containers("container_start_time_seconds"));
  }

  /** Returns the query for the numbers of containers that the engines have in each state. */
  Query engines() {
    return Query.of(ParsedQuery.addMatchers(where, "engine_daemon_container_states_containers"));
  }

  /**
   * Returns the queries for when each container was last seen after running long enough to be
   * expected.
   */
  public Map<Duration, Query> past() {
    Map<Duration, Query> all = new TreeMap<>();
    for (DockerService.Form form : DockerService.Form.values()) {
      all.computeIfAbsent(form.minAge(), this::lastSeenAtAge);
    }
    return all;
  }

  /**
   * It must also have run halfway through, because Compose starts the container of a migration
   * again.
   */
  private Query lastSeenAtAge(Duration age) {
    long minutes = age.toMinutes() + 1;
    return byContainer(
        "max",
        "last_over_time((%1$s > (%1$s offset %2$dm > %1$s offset %3$dm) >= %1$s offset %3$dm + %4$d)[%5$dh:1m])"
            .formatted(
                containers(LAST_SEEN),
                minutes / 2,
                minutes,
                age.toSeconds(),
                WorkloadMemory.REMEMBERED.toHours()));
  }

  private String containers(String metric) {
    return ParsedQuery.addMatchers(
        where, "%s{%s,name!=\"\"}".formatted(metric, new LabelMatcher("job", jobs)));
  }

  private static Query byContainer(String function, String series) {
    return Query.of(
        "%s by (instance, %s) (%s)"
            .formatted(function, Names.labels(DockerService.LABELS), series));
  }
}
