package dev.panopticon.packs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.testing.GeneratedPods;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LongPodNamesTest {
  private static final String RULES =
      """
      panopticon: 1
      cluster: shop
      components:
        own:
          extends: classpath:kubernetes-pods.yaml
          parameters: { deployment: NAME, deployment_job: apps }
        others:
          extends: classpath:kubernetes-workloads-trends.yaml
          parameters: { kubernetes_rated_apart: [cart, NAME] }
      """;

  @Test
  void patternsOfPacks_nameOfAnyLength_matchItsPods(@TempDir Path folder) throws IOException {
    for (int length = 44; length <= 63; length++) {
      String name = "a.b-" + "o".repeat(length - 4);
      Cluster cluster =
          RuleFiles.load(Files.writeString(folder.resolve("c.yaml"), RULES.replace("NAME", name)));
      List<String> patterns =
          cluster.queries().stream()
              .flatMap(query -> ParsedQuery.parse(query.text()).selectors().stream())
              .flatMap(selector -> selector.matchers().stream())
              .filter(matcher -> matcher.label().equals("pod"))
              .map(matcher -> matcher.value())
              .distinct()
              .toList();

      assertThat(patterns).hasSize(2);
      for (String pattern : patterns) {
        assertThat(GeneratedPods.ofDeployment(name)).allMatch(pod -> pod.matches(pattern));
        assertThat(GeneratedPods.ofDeployment(name.replace('.', 'x')))
            .noneMatch(pod -> pod.matches(pattern));
      }
    }
  }
}
