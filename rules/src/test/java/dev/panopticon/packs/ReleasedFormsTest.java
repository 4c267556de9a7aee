package dev.panopticon.packs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.rules.internal.loader.Extensions;
import dev.panopticon.rules.internal.loader.source.ShortForms;
import dev.panopticon.rules.internal.schema.Level;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.YamlReader;
import dev.panopticon.rules.problem.Problems;
import dev.panopticon.rules.problem.Source;
import dev.panopticon.testing.Released;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

/** Derives the loader's history of checks from the recorded releases and today's packs. */
class ReleasedFormsTest {
  private static final Path RECORDED = Path.of("src/test/resources/released/checks.txt.gz");
  private static final Path DERIVED =
      Path.of(
          "../panopticon-rules/src/main/resources/dev/panopticon/rules/internal/loader/released-checks.yaml");
  private static final String HEADER =
      """
      # Written by ReleasedFormsTest with -Dreleased.record. Each new or rewritten check has today's form, and then those
      # of the releases, the newest first. {} stands for a release whose pack lacked the check.
      """;

  @Test
  void newAndRewrittenChecks_haveTheirReleasedForms() throws IOException {
    Map<String, Map<String, Map<String, String>>> recorded = recorded();
    StringBuilder text = new StringBuilder(HEADER);
    for (Pack pack : Pack.all()) {
      List<Map<String, String>> releases =
          new ArrayList<>(recorded.getOrDefault(pack.file(), Map.of()).values());
      Collections.reverse(releases);
      Mapping checks =
          Extensions.ofPack(pack.file(), new Problems()).orElseThrow().section("checks");
      for (String id : new TreeSet<>(checks.keys())) {
        Set<String> forms = new LinkedHashSet<>(List.of(form(checks.section(id))));
        releases.forEach(release -> forms.add(release.getOrDefault(id, "{}")));
        // The checks that `jobs` adds have no formula in the pack.
        if (forms.size() > 1 && Level.OF_SOURCES.stream().anyMatch(checks.section(id)::has)) {
          text.append("\n%s/%s:\n".formatted(pack.file().replace(".yaml", ""), id));
          forms.forEach(form -> text.append("- ").append(form).append('\n'));
        }
      }
    }
    if (Released.isRecording()) {
      Files.writeString(DERIVED, text);
    }

    assertThat(DERIVED)
        .as(
            "a check is new or rewritten: run this test with -Dreleased.record, and commit the file")
        .usingCharset(StandardCharsets.UTF_8)
        .hasContent(text.toString());
  }

  private static String form(Mapping check) {
    Map<String, Entry> keys = new TreeMap<>(check.entries());
    keys.keySet().removeAll(Set.of("title", "description", "fault", "runbook"));
    return new Mapping(keys, check.place()).flow();
  }

  private static Mapping parse(String json) {
    return ShortForms.writtenOut(
        YamlReader.read(Source.of("recorded", json), json, new Problems()).orElseThrow());
  }

  /** Returns the forms by pack, release and check. */
  private static Map<String, Map<String, Map<String, String>>> recorded() throws IOException {
    Map<String, Map<String, Map<String, String>>> packs = new HashMap<>();
    try (InputStream bytes = new GZIPInputStream(Files.newInputStream(RECORDED))) {
      for (String line :
          new String(bytes.readAllBytes(), StandardCharsets.UTF_8).lines().toList()) {
        String[] words = line.split(" ", 4);
        packs
            .computeIfAbsent(words[0], pack -> new LinkedHashMap<>())
            .computeIfAbsent(words[1], release -> new HashMap<>())
            .put(words[2], form(parse(words[3])));
      }
    }
    return packs;
  }
}
