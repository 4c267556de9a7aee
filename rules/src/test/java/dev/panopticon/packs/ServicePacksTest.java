package dev.panopticon.packs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The packs for well-known counters rate them as {@code service.yaml} does. They cannot extend it,
 * because released overrides and rule tests find a check by the file that defines it.
 */
class ServicePacksTest {
  /** The keys that depend on the counter, and hold times that were released with other values. */
  private static final Set<String> OWN =
      Set.of(
          "requests", "failed", "durations", "steady", "relabel", "by", "unless", "runbook", "for");

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "http-service,       http_,    http_job,    restarts requests errors routes callers latency traffic hanging",
    "jvm-service-trends, service_, service_job, restarts requests errors routes callers latency traffic hanging",
    "spring-services,    calls_,   name,        restarts requests routes latency hanging"
  })
  void checks_exceptForTheirCounters_areThoseOfAnyService(
      String pack, String prefix, String job, String checks) {
    for (String id : checks.split(" ", -1)) {
      Map<String, String> expected = sharedKeys("service", id);
      expected.replaceAll(
          (key, value) -> value.replace("service_job", job).replace("service_", prefix));

      assertThat(sharedKeys(pack, id)).as(id).isEqualTo(expected);
    }
  }

  private static Map<String, String> sharedKeys(String pack, String check) {
    Map<String, String> keys = new TreeMap<>();
    Pack.map(Pack.map(Pack.read(pack + ".yaml"), "checks"), check)
        .forEach((key, value) -> keys.put(key.toString(), value.toString()));
    keys.keySet().removeAll(OWN);
    return keys;
  }
}
