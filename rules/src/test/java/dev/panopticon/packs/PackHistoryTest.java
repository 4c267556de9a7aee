package dev.panopticon.packs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.rules.internal.loader.Extensions;
import dev.panopticon.rules.internal.loader.source.PackHistory;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.problem.Problems;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The recorded history ends with the checks of today, as the loader reads them. */
class PackHistoryTest {

  private static final Set<String> NOT_COMPARED =
      Set.of("title", "description", "fault", "runbook", PackHistory.IMPLIED);

  @Test
  void history_hasTheChecksOfToday() {
    assertThat(PackHistory.all()).isNotEmpty();
    for (PackHistory pack : PackHistory.all()) {
      Mapping checks =
          Extensions.ofPack(pack.id() + ".yaml", new Problems()).orElseThrow().section("checks");
      List<String> recorded =
          pack.checks().entrySet().stream()
              .flatMap(check -> lines(check.getKey(), check.getValue().in(PackHistory.TODAY)))
              .toList();

      assertThat(checks.keys().stream().flatMap(id -> lines(id, checks.section(id))))
          .as("%s has changed: run config/record-released-packs.py, then LastReleaseIT", pack.id())
          .containsExactlyInAnyOrderElementsOf(recorded);
    }
  }

  private static Stream<String> lines(String id, Mapping check) {
    return check.keys().stream()
        .filter(key -> !NOT_COMPARED.contains(key))
        .map(key -> "%s/%s: %s".formatted(id, key, check.flow(key)));
  }
}
