package dev.panopticon.packs;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.export.ExportOptions;
import dev.panopticon.rules.export.RuleExport;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExportSizeTest {
  /** The comment that names a check, further comments, and the first rule of the general form. */
  private static final Pattern GENERAL_FORM =
      Pattern.compile("# [\\w-]+/([\\w-]+).*\\n(?: *#.*\\n)* *- record: \\S+:raw\\b");

  /** Keeps the rules from growing unnoticed. */
  @Test
  void export_tenCommonPacks_takesLessThan195Kilobytes() {
    Path file = Path.of("src", "test", "resources", "ten-packs.yaml");

    RuleExport export = RuleExport.of(List.of(file), Map.of(), ExportOptions.defaults());

    assertThat(export.files().get("site.rules.yml")).hasSizeLessThan(195_000);
  }

  /** Without {@code join-on} or {@code fold}, a check of several queries may need four rules. */
  @Test
  void export_shippedChecks_doNotNeedTheGeneralForm(@TempDir Path folder) throws IOException {
    List<String> general = new ArrayList<>();
    for (Pack pack : Pack.all().stream().filter(ExportSizeTest::hasUnnamedJoin).toList()) {
      String label = Pack.text(pack.map("each"), "label");
      generalChecks(pack.writeAlone(folder, ""), pack.required(3), label)
          .forEach(check -> general.add(pack + ": " + check));
    }

    // "Packs" in CONTRIBUTING.md explains why.
    assertThat(general)
        .containsExactly(
            "elasticsearch.yaml: disk",
            "elasticsearch.yaml: disk-before-8-5",
            "kube-proxy.yaml: sync",
            "kubernetes-ready-pods.yaml: ready-pods",
            "traefik-trends.yaml: lost-services");
  }

  private static boolean hasUnnamedJoin(Pack pack) {
    return pack.map("checks").values().stream()
        .anyMatch(value ->
            value instanceof Map<?, ?> check
                && Pack.map(check, "queries").size() > 1
                && !check.containsKey("join-on")
                && !check.containsKey("fold"));
  }

  /** Returns the ids of the checks with a rule for raw samples. A family gets one member. */
  private static List<String> generalChecks(
      Path file, Map<String, ?> parameters, String memberLabel) {
    SampleSource oneMember =
        queries -> {
          Answer member = Answer.of(SampleText.parse("a{%s=\"a\"} 1\n".formatted(memberLabel)));
          return new Snapshot(
              Instant.EPOCH,
              queries.stream().distinct().collect(toMap(query -> query, query -> member)));
        };
    RuleExport export =
        RuleExport.of(List.of(file), parameters, ExportOptions.defaults().withDiscovery(oneMember));
    return GENERAL_FORM
        .matcher(String.join("\n", export.files().values()))
        .results()
        .map(found -> found.group(1))
        .toList();
  }
}
