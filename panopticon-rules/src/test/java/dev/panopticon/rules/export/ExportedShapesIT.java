package dev.panopticon.rules.export;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.testing.Generation;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Shapes of samples that are common in practice. Each row of a table is a component with its own
 * job, so that one run of promtool rates them all.
 */
class ExportedShapesIT {
  /**
   * The rating of the library, the exported vote if it is {@code several}, the keys and the
   * samples. With {@code warned}, the ratings are equal but {@code check} warns, as it does for
   * that vote.
   */
  private static final String JOINS =
      """
      lag by topic and group | critical | several | queries: { a: a$, b: b$ }; healthy: a - b < 10 \
        | a{@,t="x"} 50; a{@,t="y"} 90; b{@,t="x",g="1"} 49; b{@,t="y",g="1"} 5
      lag, joined on the topic | critical | | queries: { b: b$, a: a$ }; join-on: [t]; healthy: a - b < 10 \
        | a{@,t="x"} 50; a{@,t="y"} 90; b{@,t="x",g="1"} 49; b{@,t="x",g="2"} 5; b{@,t="y",g="1"} 90
      a topic is offline | critical | several | queries: { a: a$, b: b$ }; healthy: a - b < 10 \
        | a{@,t="x"} 50; b{@,t="x",g="1"} 49; b{@,t="y",g="1"} 700
      a joined topic is offline | critical | | queries: { b: b$, a: a$ }; join-on: [t]; healthy: a - b < 10 \
        | a{@,t="x"} 50; b{@,t="x",g="1"} 49; b{@,t="y",g="1"} 700
      the first query loses a part | critical | | queries: { a: a$, b: b$ }; healthy: a < b \
        | a{@,d="x"} 1; b{@,d="x"} 5; b{@,d="y"} 5
      the second query loses a part | critical | | queries: { a: a$, b: b$ }; healthy: a < b \
        | a{@,d="x"} 1; a{@,d="y"} 1; b{@,d="x"} 5
      usage and limit by container | critical | several | queries: { a: a$, b: b$ }; by: pod; healthy: a < b \
        | a{pod="p",c="x",id="1"} 1; a{pod="p",c="y",id="2"} 7; b{pod="p",c="x",uid="u"} 9; b{pod="p",c="y",uid="u"} 5
      joined containers | critical | | queries: { a: a$, b: b$ }; by: pod; join-on: [pod, c]; healthy: a < b \
        | a{pod="p",c="x",id="1"} 1; a{pod="p",c="y",id="2"} 7; b{pod="p",c="x",uid="u"} 9; b{pod="p",c="y",uid="u"} 5
      a container has no limit | critical | several | queries: { a: a$, b: b$ }; by: pod; healthy: a < b \
        | a{pod="p",c="x",id="1"} 1; a{pod="p",c="y",id="2"} 2; b{pod="p",c="x",uid="u"} 9
      different label names | healthy | | queries: { a: a$, b: b$ }; healthy: a < b \
        | a{@,c="0"} 7; a{@,d="x"} 1; b{@,c="0"} 9; b{@,d="x"} 5
      different label names, and a bad pair | critical | | queries: { a: a$, b: b$ }; healthy: a < b \
        | a{@,c="0"} 1; a{@,d="x"} 7; b{@,c="0"} 9; b{@,d="x"} 5
      different label names in later queries | healthy | | queries: { v: v$, a: a$, b: b$ }; healthy: a < b && v == 1 \
        | v{@} 1; a{@,c="0"} 7; a{@,d="x"} 1; b{@,c="0"} 9; b{@,d="x"} 5
      sums by topic, and their partitions | healthy | | queries: { a: a$, b: b$ }; healthy: a < b \
        | a{@,t="x"} 7; a{@,t="x",p="0"} 1; a{@,t="y"} 1; b{@,t="x"} 9; b{@,t="x",p="0"} 5; b{@,t="y"} 2
      totals and parts | healthy | several | queries: { a: a$, b: b$ }; healthy: a < b \
        | a{@} 7; a{@,d="x"} 1; b{@} 9; b{@,d="x"} 5
      a limit for the total and the parts | critical | several | queries: { a: a$, b: b$ }; healthy: a < b \
        | a{@} 1; a{@,d="x"} 7; b{@} 5
      a voter spans zones | critical | several | queries: { a: a$, b: b$ }; by: whole-cluster; healthy: a < b \
        | up{@,z="e"} 1; up{instance="n2",z="w"} 1; a{@,z="e",d="x"} 1; a{instance="n2",z="w",d="x"} 1; b{@,z="e"} 5
      no complete row | healthy | | queries: { a: a$, b: b$, c: c$ }; absent: 0; healthy: b + c < 9 && a > 0 \
        | a{@,d="x"} 1; a{@,d="y"} 1; b{@,d="x"} 5; c{@,d="y"} 5
      a limit for all parts | healthy | | queries: { a: a$, b: b$ }; healthy: a < b \
        | up{@,env="p"} 1; a{@,env="p",d="x"} 1; a{@,env="p",d="y"} 2; b{@,env="p"} 5
      a limit for the only database | healthy | several | queries: { a: a$, b: b$ }; healthy: a < b \
        | up{@} 1; a{@,db="x",s="idle"} 1; a{@,db="x",s="busy"} 2; b{@,db="x"} 5
      a label of the only first sample | healthy | | queries: { a: a$, b: b$ }; healthy: a < b && labels.d == "" \
        | a{@} 1; b{@,d="x"} 2; b{@,d="y"} 3
      a partner lacks a join label | critical | several | queries: { a: a$, b: b$ }; join-on: [d]; absent: 9; healthy: a < b \
        | a{@,d="x"} 1; b{@} 0
      errors by code appear | critical | warned | queries: { a: a$, b: b$ }; join-on: [instance]; absent: 0; healthy: b < a / 10 \
        | a{@} 100; b{@,code="500"} 50; b{@,code="503"} 1
      both reasons for several | critical | several | queries: { a: a$, b: b$ }; join-on: [instance, d]; absent: 9; combine: best; healthy: a < b \
        | a{@,d="x"} 9; b{@} 0; a{instance="n2",d="x"} 1; b{instance="n2",d="x",e="1"} 0; b{instance="n2",d="x",e="2"} 5
      equal partners | healthy | warned | queries: { a: a$, b: b$ }; join-on: [instance]; healthy: a <= b \
        | a{@} 2; b{@,t="x"} 3; b{@,t="y"} 3
      limits of other pools | critical | several | queries: { a: a$, b: b$ }; healthy: a < b \
        | a{@,p="w"} 1; a{@,p="x"} 1; b{@,p="y"} 5; b{@,p="z"} 5
      values that the queries select | healthy | | queries: { a: 'm{t="used"}', b: 'm{t="total"}' }; healthy: a < b \
        | m{@,t="used"} 1; m{@,t="total"} 5
      a split of two pools | healthy | | query: a$; split-by: { s: [x, y] }; healthy: x < y \
        | a{@,s="x",p="1"} 1; a{@,s="x",p="2"} 6; a{@,s="y",p="1"} 5; a{@,s="y",p="2"} 9
      a split lacks a value of one pool | critical | | query: a$; split-by: { s: [x, y] }; healthy: x < y \
        | a{@,s="x",p="1"} 0; a{@,s="x",p="2"} 0; a{@,s="y",p="1"} 5
      a part of a total loses its partner | critical | several | queries: { a: a$, b: b$ }; healthy: a < b \
        | a{@} 7; a{@,d="x"} 1; a{@,d="y"} 6; b{@} 9; b{@,d="x"} 5
      partners without a host differ | critical | several | queries: { a: a$, b: b$ }; join-on: [d]; combine: best; healthy: a < b \
        | a{@,d="x"} 1; a{d="x"} 1; b{d="x",e="1"} 0; b{d="x",e="2"} 5
      partners that pass different tests | healthy | several | queries: { a: a$, b: b$ }; join-on: [d]; healthy: '!(b <= 2 && a <= b)' \
        | a{@,d="x"} 5; b{@,d="x",e="1"} 1; b{@,d="x",e="2"} 9
      a split query has no samples | critical | | query: a$; by: whole-cluster; split-by: { s: [x, y] }; absent: 1; healthy: x <= y | c{@} 1
      the roles of a node | critical | | queries: { a: a$, b: elasticsearch_nodes_roles$ }; by: name; healthy: a < 5; warning: b == 0 \
        | a{@,name="n",p="x"} 1; a{@,name="n",p="y"} 7; elasticsearch_nodes_roles{@,name="n",role="d"} 0; elasticsearch_nodes_roles{@,name="n",role="m"} 1
      a missing role is bad | critical | several | queries: { a: a$, b: elasticsearch_nodes_roles$ }; by: name; healthy: a < 5; warning: b == 1 \
        | a{@,name="n",p="x"} 1; a{@,name="n",p="y"} 7; elasticsearch_nodes_roles{@,name="n",role="d"} 0; elasticsearch_nodes_roles{@,name="n",role="m"} 1
      two exporters of one version | critical | | queries: { v: elasticsearch_version$, a: a$ }; by: [cluster, instance]; healthy: a < 5 \
        | elasticsearch_version{@,cluster="c",version="7"} 1; a{@,cluster="c",p="x"} 6; a{@,cluster="c",p="y"} 1; \
          elasticsearch_version{instance="n2",cluster="c",version="7"} 1; a{instance="n2",cluster="c",p="x"} 7
      no data | critical | | queries: { a: a$, b: b$ }; healthy: a < b | c{@} 1
      no data, and none expected | healthy | | query: a$; voters: 0; healthy: value > 0 | c{@} 1
      """;

  /** Samples that the library's source prepares. Only the exported rating is compared. */
  private static final String SOURCES =
      """
      a declared replica label | | unknown | query: a$; fold: sum; healthy: value >= 2 \
        | a{@,server="1"} 1; a{@,server="2"} 1
      replicas of the check's cluster | | unknown | query: a$; where: { site: w }; fold: sum; healthy: value >= 2 \
        | up{@,site="w",replica="1"} 1; up{@,site="w",replica="2"} 1; a{@,site="w",replica="1"} 1; a{@,site="w",replica="2"} 1
      replicas of a job without up | | unknown | query: a$; fold: sum; healthy: value >= 2 \
        | a{@,replica="1"} 1; a{@,replica="2"} 1
      replicas next to a scraped target | | unknown | query: a$; fold: sum; healthy: value >= 2 \
        | a{@,replica="1"} 1; a{@,replica="2"} 1; up{instance="n2"} 1
      replicas of another cluster | | healthy | query: a$; where: { site: e }; healthy: value == 1 \
        | up{@,site="w",replica="1"} 1; up{@,site="w",replica="2"} 1; a{@,site="w",replica="1"} 0; a{@,site="e"} 1
      replicas of other jobs | | healthy | query: a$; healthy: value == 1 | up{@} 1; a{@} 1
      a label of the exporter | | healthy | query: a$; fold: sum; healthy: value == 2 \
        | up{@} 1; a{@,replica="1"} 1; a{@,replica="2"} 1
      a job pushes by OTLP | | unknown | query: up$; voters: 0; healthy: value == 1 | target_info{@} 1
      a job has samples but no up | | unknown | queries: { on: up$, a: a$ }; voters: 0; healthy: a < on | a{@} 5
      a batch job pushes | | healthy | query: a$; healthy: value == 1 | push_time_seconds{@} 1; a{@} 1
      a histogram has another name | | unknown \
        | query: last_over_time(http_server_request_duration_seconds_count$[1m]); voters: 0; healthy: value < 1 \
        | http_server_request_duration_count{@} 5
      """;

  @TempDir private Path folder;

  private record Shape(String name, String library, String exported, String keys, String samples) {
    static List<Shape> parse(String table) {
      return table
          .lines()
          .map(line -> Stream.of(line.split("\\|", -1)).map(String::strip).toList())
          .map(row -> new Shape(row.get(0), row.get(1), row.get(2), row.get(3), row.get(4)))
          .toList();
    }

    String id() {
      return name.toLowerCase(Locale.ROOT).replaceAll("[^a-z]+", "-");
    }

    /** In the keys, {@code $} stands for the matcher of the job. */
    String yaml() {
      String check =
          keys.replaceAll("(\\w+)\\$(?=[, ])", "'$1\\$'").replace("$", "{job=\"" + id() + "\"}");
      String jobs = keys.contains("voters: 0") ? "  jobs: " + id() + "\n" : "";
      return "%s:\n%s  checks:\n    works:\n%s"
          .formatted(id(), jobs, check.replace("; ", "\n").indent(6));
    }

    /** In the samples, {@code @} stands for the host {@code n1}. */
    Stream<Sample> parsed() {
      String text =
          samples.replace("{", "{job=\"" + id() + "\",").replace("@", "instance=\"n1:1\"");
      return SampleText.parse(text.replace("; ", "\n") + "\n").stream();
    }
  }

  private Path write(List<Shape> shapes) throws Exception {
    StringBuilder yaml =
        new StringBuilder("panopticon: 1\ncluster: shop\nvoters: 1\ncomponents:\n");
    shapes.forEach(shape -> yaml.append(shape.yaml().indent(2)));
    return Files.writeString(folder.resolve("cluster.yaml"), yaml);
  }

  private RecordedVerdicts export(List<Shape> shapes, Generation generation) throws Exception {
    ExportOptions options = ExportOptions.defaults().withReplicaLabels(List.of("server"));
    String rules =
        RuleExport.of(List.of(write(shapes)), Map.of(), options).files().get("shop.rules.yml");
    List<Sample> samples = shapes.stream().flatMap(Shape::parsed).toList();
    return new Promtool(folder, generation).evaluate(rules, List.of(samples)).get(0);
  }

  @ParameterizedTest
  @EnumSource
  void joins_giveTheLibrarysRating_orVoteSeveralAfterAWarning(Generation generation)
      throws Exception {
    List<Shape> shapes = Shape.parse(JOINS);
    RecordedVerdicts recorded = export(shapes, generation);

    SoftAssertions each = new SoftAssertions();
    for (Shape shape : shapes) {
      Path file = write(List.of(shape));
      Cluster cluster = RuleFiles.load(file);
      var snapshot = RandomCluster.snapshot(cluster, shape.parsed().toList(), Instant.EPOCH);
      Rating library =
          cluster.evaluate(snapshot).components().get(0).checks().stream()
              .filter(check -> check.check().id().equals("works"))
              .findFirst()
              .orElseThrow()
              .rating();
      boolean isSeveral = shape.exported().equals(VotesRule.SEVERAL);
      each.assertThat(library.word()).as(shape.name()).isEqualTo(shape.library());
      each.assertThat(recorded.rating("check_rating", shape.id(), "works"))
          .as(shape.name())
          .isEqualTo(isSeveral ? Rating.UNKNOWN : library);
      each.assertThat(recorded.votes(shape.id(), "works").containsKey(VotesRule.SEVERAL))
          .as("vote of %s", shape.name())
          .isEqualTo(isSeveral);
      each.assertThat(RandomCluster.warnsOfJoins(file, shape.parsed().toList()))
          .as("warning of %s", shape.name())
          .isEqualTo(!shape.exported().isEmpty());
    }
    each.assertAll();
  }

  @ParameterizedTest
  @EnumSource
  void samples_thatTheLibraryWouldPrepare_areUnknown(Generation generation) throws Exception {
    List<Shape> shapes = Shape.parse(SOURCES);
    RecordedVerdicts recorded = export(shapes, generation);

    assertThat(shapes)
        .allSatisfy(shape ->
            assertThat(recorded.rating("check_rating", shape.id(), "works").word())
                .isEqualTo(shape.exported()));
  }
}
