package dev.panopticon.samples.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.rules.draft.ClusterDraft;
import dev.panopticon.rules.draft.DraftException;
import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * What a real server answered to {@code init} for one site of the integration tests. With {@code
 * -Dinit.record}, those tests record their sites again.
 *
 * <p>Only answers with samples are kept, and any other query has none. So a new pack does not
 * outdate a recording.
 */
record RecordedSite(Map<String, String> where, Map<String, List<Sample>> answers)
    implements SampleSource {
  static final Path FOLDER = Path.of("src/test/resources/init");
  static final boolean IS_RECORDING = System.getProperty("init.record") != null;

  private static final Set<String> RECORDED = ConcurrentHashMap.newKeySet();
  private static final String ENDING = ".gz";
  private static final String FOUND = "found";
  private static final String JOBS = "job(=~?|!=)\"[^\"]*\"";

  /** The searches for connections, last successes, calls and scrape intervals. */
  private static final Pattern SEARCH =
      Pattern.compile("\\.\\+_up|last\\.\\*succe|net_peer_name|offset 5s");

  /** One query looks for the metrics of many packs. Each of its numbered terms is kept apart. */
  private static final Pattern TERM =
      Pattern.compile("label_replace\\((.*?), \"found\", \"(\\d+)\", \"job\", \"\\.\\*\"\\)");

  static List<String> names() throws IOException {
    try (Stream<Path> files = Files.list(FOLDER)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.endsWith(ENDING))
          .map(name -> name.replace(ENDING, ""))
          .sorted()
          .toList();
    }
  }

  /** Records the site that one label selects, if recording is switched on. */
  static void record(String group, URI server, String label, String value) {
    if (IS_RECORDING) {
      try (PrometheusSource source =
          PrometheusSource.at(server).withDeadline(Duration.ofMinutes(1))) {
        record(group + "-" + value, source, Map.of(label, value));
      }
    }
  }

  /** Records a site, if recording is switched on and {@code init} accepts the site. */
  static void record(String name, SampleSource source, Map<String, String> where) {
    if (!IS_RECORDING || !RECORDED.add(name)) {
      return;
    }
    RecordedSite site = new RecordedSite(new TreeMap<>(where), new TreeMap<>());
    Path file = FOLDER.resolve(name.replaceAll("\\W+", "-") + ENDING);
    try {
      ClusterDraft.of("site", queries -> site.keep(source.fetch(queries)), site.where);
      site.write(file);
    } catch (DraftException refused) {
      assertThat(refused.isAnswered()).as(refused.getMessage()).isTrue();
    } catch (IOException unwritable) {
      throw new UncheckedIOException(unwritable);
    }
  }

  ClusterDraft draft() throws DraftException {
    return ClusterDraft.of("site", this, where);
  }

  private Snapshot keep(Snapshot snapshot) {
    snapshot
        .answers()
        .forEach((query, answer) -> {
          if (answer instanceof Answer.Samples found) {
            List<MatchResult> terms = terms(query);
            if (terms.isEmpty()) {
              answers.put(query.text(), found.samples());
            }
            for (MatchResult term : terms) {
              answers.put(
                  term.group(1),
                  found.samples().stream()
                      .filter(one -> one.labels().value(FOUND).equals(term.group(2)))
                      .toList());
            }
          }
        });
    answers.values().removeIf(List::isEmpty);
    return snapshot;
  }

  /**
   * A search names the jobs that it covers only to save work, so any other list gets its answer.
   */
  private List<Sample> answer(String query) {
    if (answers.containsKey(query) || !SEARCH.matcher(query).find()) {
      return answers.getOrDefault(query, List.of());
    }
    String search = query.replaceAll(JOBS, "");
    return answers.entrySet().stream()
        .filter(one -> one.getKey().replaceAll(JOBS, "").equals(search))
        .flatMap(one -> one.getValue().stream())
        .toList();
  }

  private static List<MatchResult> terms(Query query) {
    return TERM.matcher(query.text()).results().toList();
  }

  @Override
  public Snapshot fetch(Collection<Query> queries) {
    Map<Query, Answer> all = new LinkedHashMap<>();
    for (Query query : queries) {
      List<Sample> samples = new ArrayList<>(answer(query.text()));
      for (MatchResult term : terms(query)) {
        for (Sample one : answers.getOrDefault(term.group(1), List.of())) {
          samples.add(Sample.of(one.labels().with(FOUND, term.group(2)), one.value()));
        }
      }
      all.put(query, Answer.of(samples.stream().distinct().toList()));
    }
    return new Snapshot(Instant.EPOCH, all);
  }

  static RecordedSite read(String name) throws IOException {
    try (DataInputStream in =
        new DataInputStream(
            new BufferedInputStream(
                new GZIPInputStream(Files.newInputStream(FOLDER.resolve(name + ENDING)))))) {
      RecordedSite site = new RecordedSite(readLabels(in), new TreeMap<>());
      for (int queries = in.readInt(); queries > 0; queries--) {
        List<Sample> samples = new ArrayList<>();
        site.answers.put(in.readUTF(), samples);
        for (int left = in.readInt(); left > 0; left--) {
          samples.add(Sample.of(Labels.of(readLabels(in)), in.readDouble()));
        }
      }
      return site;
    }
  }

  private static Map<String, String> readLabels(DataInputStream in) throws IOException {
    Map<String, String> labels = new TreeMap<>();
    for (int left = in.readInt(); left > 0; left--) {
      labels.put(in.readUTF(), in.readUTF());
    }
    return labels;
  }

  private void write(Path file) throws IOException {
    try (DataOutputStream out =
        new DataOutputStream(new GZIPOutputStream(Files.newOutputStream(file)))) {
      writeLabels(out, where);
      out.writeInt(answers.size());
      for (Map.Entry<String, List<Sample>> answer : answers.entrySet()) {
        out.writeUTF(answer.getKey());
        out.writeInt(answer.getValue().size());
        for (Sample sample : answer.getValue()) {
          writeLabels(out, sample.labels().asMap());
          out.writeDouble(sample.value());
        }
      }
    }
  }

  private static void writeLabels(DataOutputStream out, Map<String, String> labels)
      throws IOException {
    out.writeInt(labels.size());
    for (Map.Entry<String, String> label : labels.entrySet()) {
      out.writeUTF(label.getKey());
      out.writeUTF(label.getValue());
    }
  }
}
