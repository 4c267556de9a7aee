package dev.panopticon.packs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A Spring service has the same users alone and as a member of the family. */
class SpringProbesTest {
  private static final Pattern IGNORED = Pattern.compile("uri!~\"([^\"]+)\"");

  @ParameterizedTest
  @CsvSource({
    "/health, true",
    "/actuator/info, true",
    "/q/health, true",
    "/metrics, true",
    "/cart, false"
  })
  void requestsAndTraffic_leaveOutTheSameProbes(String path, boolean isProbe) {
    List<String> patterns =
        Pack.all().stream()
            .filter(pack ->
                List.of("spring-services.yaml", "jvm-service-trends.yaml").contains(pack.file()))
            .flatMap(pack ->
                Stream.of("requests", "traffic").map(id -> pack.map("checks").get(id).toString()))
            .flatMap(check -> IGNORED.matcher(check).results().map(found -> found.group(1)))
            .toList();

    assertThat(patterns)
        .hasSizeGreaterThanOrEqualTo(4)
        .allMatch(pattern -> path.matches(pattern) == isProbe);
  }
}
