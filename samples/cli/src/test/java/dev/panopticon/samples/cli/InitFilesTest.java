package dev.panopticon.samples.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.draft.ClusterDraft;
import dev.panopticon.rules.draft.DraftException;
import dev.panopticon.rules.internal.draft.pack.Catalogue;
import dev.panopticon.rules.internal.draft.pack.Pack;
import dev.panopticon.rules.internal.draft.part.Draft;
import dev.panopticon.rules.internal.draft.print.DraftSummary;
import dev.panopticon.rules.internal.draft.print.DraftText;
import dev.panopticon.rules.internal.draft.site.RefusalException;
import dev.panopticon.rules.internal.draft.steps.Steps;
import dev.panopticon.rules.internal.draft.survey.ServerQueries;
import dev.panopticon.rules.problem.Problem;
import dev.panopticon.testing.TestSize;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares the file and the summary of {@code init} for each {@link RecordedSite} with those beside
 * the recording. {@code -Dinit.record} writes them again, so that the diff shows what a change
 * does.
 */
class InitFilesTest {
  /** Reading the packs for each site would take most of the time. */
  private static final Catalogue PACKS = Catalogue.read();

  private static final Pattern KEY_OR_PACK =
      Pattern.compile("(?m)^ {4}[a-z-]+:|classpath:[\\w-]+|PAN-\\d+");

  @TempDir private Path folder;

  static List<String> sites() throws IOException {
    return RecordedSite.names();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("sites")
  void draft_isThePinnedFile(String site) throws IOException, RefusalException {
    RecordedSite recorded = RecordedSite.read(site);
    Draft draft = Steps.run(new ServerQueries(recorded, recorded.where()), PACKS);
    String actual =
        DraftText.file("site", draft) + "---\n" + String.join("\n", DraftSummary.of(draft)) + "\n";
    Path pinned = RecordedSite.FOLDER.resolve(site + ".txt");
    if (RecordedSite.IS_RECORDING) {
      Files.writeString(pinned, actual);
    }

    assertThat(pinned)
        .as("if this is intended, run with -Dinit.record; after a change of queries, the ITs first")
        .usingCharset(StandardCharsets.UTF_8)
        .hasContent(actual);
  }

  /** A quick run skips a file if each of its packs and keys has occurred in an earlier one. */
  @Test
  void pinnedFiles_passTheCheck() throws IOException {
    Set<String> seen = new HashSet<>();
    List<Problem> warnings = new ArrayList<>();
    for (String site : sites()) {
      String text =
          Files.readString(RecordedSite.FOLDER.resolve(site + ".txt")).split("(?m)^---$", 2)[0];
      List<String> words =
          KEY_OR_PACK.matcher(text).results().map(one -> one.group().strip()).toList();
      if (seen.addAll(words) || !TestSize.isQuick()) {
        Path file = Files.writeString(folder.resolve(site + ".yaml"), text);
        warnings.addAll(RuleFiles.lint(file, Map.of(), LocalDate.EPOCH));
      }
    }

    assertThat(warnings).isEmpty();
  }

  @ParameterizedTest(name = "{0} servers")
  @CsvSource({"2, the loss of either is critical", "6, use an odd number"})
  void evenQuorum_passesTheCheck_withTheAdviceInTheFile(int servers, String advice)
      throws IOException, DraftException {
    RecordedSite site = RecordedSite.read("packs-ensembles");
    Map<String, List<Sample>> answers = new HashMap<>(site.answers());
    answers.replaceAll((query, samples) ->
        samples.stream()
            .map(one -> one.value() == 3 ? Sample.of(one.labels(), servers) : one)
            .toList());
    RecordedSite resized = new RecordedSite(site.where(), answers);
    ClusterDraft draft = resized.draft();
    Cluster loaded = RuleFiles.parse("cluster.yaml", draft.text(), Map.of());

    String text = draft.fittedTo(loaded, resized.fetch(loaded.plan())).text();

    assertThat(text).contains("zookeeper_servers: " + servers, advice);
    assertThat(
            RuleFiles.lint(
                Files.writeString(folder.resolve("cluster.yaml"), text), Map.of(), LocalDate.EPOCH))
        .isEmpty();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          as written         | 'labels: { team: $1 }'   | 'labels: { team: people }'
          with other names   | 'labels: { team: t-$1 }' | 'labels: { team: t-people }'
          without any labels | ''                       | ''
          """)
  void addedTo_newComponent_getsTheTeamThatTheFileGivesToItsStack(
      String name, String written, String added) throws IOException, DraftException {
    ClusterDraft draft = RecordedSite.read("cause-company").draft();
    String text =
        draft
            .text()
            .replaceAll("labels: \\{ team: (\\w+) }", written)
            .replaceFirst("(?m)^  memcached-slips:\n(    .*\n)+", "");

    String updated = draft.addedTo(Files.writeString(folder.resolve("cluster.yaml"), text));

    assertThat(
            updated
                .substring(updated.indexOf("  memcached-slips:"))
                .lines()
                .map(String::strip)
                .filter(line -> line.startsWith("labels"))
                .collect(Collectors.joining()))
        .isEqualTo(added);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          REFILLING | samples have just resumed after a gap, so run init --force in five minutes
          NONE      | a query failed or took too long, so try init --force with a longer --deadline
          """)
  void fittedTo_checksWithoutAnswers_advisesToWaitOnlyAfterAGap(Answer.Gap gap, String advice)
      throws IOException, DraftException {
    ClusterDraft draft = RecordedSite.read("packs-creeping").draft();
    Cluster loaded =
        RuleFiles.load(Files.writeString(folder.resolve("cluster.yaml"), draft.text()));
    Answer failure =
        new Answer.Failed("no samples", Answer.Trouble.NO_ANSWER, /* isWrongQuery= */ false, gap);
    Map<Query, Answer> answers =
        loaded.queries().stream().collect(Collectors.toMap(query -> query, query -> failure));

    ClusterDraft fitted = draft.fittedTo(loaded, new Snapshot(Instant.EPOCH, answers));

    assertThat(fitted.summary())
        .filteredOn(line -> line.startsWith("left out: the search for missing metrics"))
        .singleElement()
        .asString()
        .endsWith(advice);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({"shop, shop", "shop test, ''"})
  void member_ofAFamilyByNamespace_hasItsOnlyNamespaceAsItsTeam(String namespaces, String team)
      throws IOException {
    String text =
        """
        panopticon: 1
        cluster: site
        components:
          all:
            extends: classpath:kubernetes-deployments.yaml
            stack: [shop, test]
            each: { labels: { team: namespace } }
        """;
    Cluster cluster = RuleFiles.load(Files.writeString(folder.resolve("cluster.yaml"), text));
    Answer rows =
        Answer.of(
            Stream.of(namespaces.split(" "))
                .map(
                    one -> Sample.of(Labels.of(Map.of("deployment", "later", "namespace", one)), 1))
                .toList());

    Cluster found =
        cluster.discover(queries ->
            new Snapshot(
                Instant.EPOCH,
                queries.stream()
                    .distinct()
                    .collect(Collectors.toMap(query -> query, query -> rows))));

    assertThat(found.component("later").orElseThrow().labels().getOrDefault("team", ""))
        .isEqualTo(team);
  }

  @ParameterizedTest
  @ValueSource(strings = {"blue", "Data Platform", "R&D", "org/team", "a, b: {c} #d"})
  void teamOfTheTargets_labelsAComponent_whateverItsStack(String team)
      throws IOException, DraftException {
    RecordedSite site = RecordedSite.read("cause-ingress");
    site.answers()
        .replaceAll((query, samples) ->
            samples.stream()
                .map(one ->
                    !one.labels().value("instance").isEmpty()
                        ? Sample.of(one.labels().with("team", team), one.value())
                        : one)
                .toList());

    String text = site.draft().text();

    assertThat(text).contains("stack: prod").doesNotContain("team: prod");
    assertThat(RuleFiles.parse("site", text, Map.of()).components())
        .anyMatch(one -> team.equals(one.labels().get("team")));
  }

  @ParameterizedTest(name = "{1}")
  @CsvSource(
      textBlock =
          """
          redis,    shop-redis,       redis,      shop-redis,     Redis shop
          redis,    sessions,         redis,      redis-sessions, Redis sessions
          haproxy,  shop-haproxy,     haproxy,    shop-haproxy,   HAProxy shop
          blackbox, shop-probe,       shop-probe, shop-probe,     Blackbox probes shop
          blackbox, probe/shop/probe, probe-shop, probe-shop,     Blackbox probes
          blackbox, probes_eu,        probes-eu,  probes-eu,      Blackbox probes eu
          blackbox, blackbox_tcp,     blackbox,   blackbox-tcp,   Blackbox probes tcp
          blackbox, shop,             blackbox,   blackbox-shop,  Blackbox probes shop
          """)
  void idAndTitle_sayOnceWhatAComponentIs(
      String name, String job, String alone, String amongOthers, String title) {
    Pack pack = PACKS.named(name).orElseThrow();

    assertThat(List.of(pack.idFor(job, true), pack.idFor(job, false), pack.titleFor(job, "")))
        .containsExactly(alone, amongOthers, title);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"pages: false", "except: { mountpoint: /data }", "except: { instance: web1 }"})
  void editOfOneLine_passesTheCheck_andSurvivesAnUpdate(String line)
      throws IOException, DraftException {
    ClusterDraft draft = RecordedSite.read("cause-proxied-machines").draft();
    String text = draft.text().replace("\n  linux-host:\n", "\n  linux-host:\n    " + line + "\n");
    Path file = Files.writeString(folder.resolve("cluster.yaml"), text);

    assertThat(RuleFiles.lint(file, Map.of(), LocalDate.EPOCH)).isEmpty();
    assertThat(draft.comparedWith(file)).isEmpty();
    assertThat(draft.addedTo(file)).contains(line).isEqualTo(text);
  }

  /** The files are those that each release wrote for two of the recorded sites. */
  @ParameterizedTest(name = "{0}")
  @ValueSource(
      strings = {
        "d7a2411",
        "c7ba3f29",
        "c4e082e0",
        "bbbda62c",
        "b684e5e6",
        "83a17421",
        "38c291a7",
        "4c2e07f1",
        "b01dea88",
        "5b362167"
      })
  void addedTo_fileOfARelease_addsOnlyTheNewJob(String release) throws IOException, DraftException {
    Path released = Path.of("src/test/resources/released/init");
    Path same = released.resolve("kubernetes-own.%s.yaml".formatted(release));
    assertThat(RecordedSite.read("kubernetes-own").draft().addedTo(same))
        .isEqualTo(Files.readString(same));

    // The site "known" has MySQL in place of Memcached.
    String text =
        Files.readString(released.resolve("stack-tiers.%s.yaml".formatted(release)))
            .replace("tiers", "known");
    Path file = Files.writeString(folder.resolve("cluster.yaml"), text);
    int before = RuleFiles.load(file).components().size();
    ClusterDraft later = RecordedSite.read("stack-known").draft();

    String updated = later.addedTo(file);

    assertThat(updated.lines()).containsSubsequence(text.lines().toList());
    assertThat(RuleFiles.load(Files.writeString(file, updated)).components())
        .hasSize(before + 1)
        .anyMatch(one -> one.id().equals("mysql"));
    assertThat(later.comparedWith(file))
        .contains("no targets any more: {job=\"sessions\"}")
        .noneMatch(line -> line.startsWith("new jobs"));
  }
}
