package dev.panopticon.packs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.core.sample.Selector;
import dev.panopticon.rules.draft.RulePack;
import dev.panopticon.rules.draft.RulePack.Parameter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;

/**
 * The selectors with which the jobs of packs are found, held against the samples of their tests.
 */
class FoundByTest {
  private static final List<RulePack> PACKS =
      RulePack.all().stream()
          .filter(pack -> !pack.file().endsWith("-trends.yaml") && job(pack) != null)
          .filter(pack -> Files.exists(tests(pack)))
          .toList();

  static Stream<RulePack> packs() {
    return PACKS.stream();
  }

  private static Path tests(RulePack pack) {
    return Path.of("tests", pack.file());
  }

  private static Parameter job(RulePack pack) {
    return pack.parameters().stream()
        .filter(one -> !one.foundBy().isEmpty() && one.type().matches("text|list"))
        .findFirst()
        .orElse(null);
  }

  /** Packs with the same parameter rate the same jobs, such as Nomad and its jobs. */
  private static boolean isCompanion(RulePack one, RulePack other) {
    return !one.equals(other) && job(one).name().equals(job(other).name());
  }

  @ParameterizedTest
  @MethodSource("packs")
  void selectors_inTheSamplesOfAPack_findNoOtherPack(RulePack pack) throws IOException {
    LoaderOptions options = new LoaderOptions();
    options.setMaxAliasesForCollections(1_000);
    Map<?, ?> tests = new Yaml(options).load(Files.readString(tests(pack)));
    List<Sample> samples = SampleText.parse(Pack.text(tests, "samples"));
    Set<String> found = new TreeSet<>();
    for (RulePack other : packs().filter(one -> !isCompanion(one, pack)).toList()) {
      for (String text : job(other).foundBy().split(" or ", -1)) {
        Selector selector = Selector.parse(text);
        if (samples.stream().anyMatch(sample -> selector.matches(sample.labels()))) {
          found.add(other.file());
        }
      }
    }
    assertThat(found).isSubsetOf(Set.of(pack.file()));
  }
}
