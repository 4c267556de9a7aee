package dev.panopticon.core.sample;

import dev.panopticon.core.internal.engine.CompiledQuery;
import dev.panopticon.core.internal.text.LabelPattern;
import dev.panopticon.core.internal.text.Text;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * A source that answers queries from saved samples instead of a Prometheus server. Immutable.
 *
 * <p>It evaluates PromQL that reads one point in time, such as {@code sum by (job) (up)}. A query
 * with a range or an offset fails with a message that says so.
 *
 * <p>A query can {@linkplain Query#timed() ask when its samples were scraped}. A sample that was
 * saved without a timestamp then gets the time of the snapshot.
 *
 * <p>Files may have been saved from the wrong system. So if the samples were read from files and no
 * query finds a series, the queries fail with "no data" ({@link Answer.Trouble#NO_DATA}).
 */
public final class RecordedSamples implements SampleSource {
  private static final Answer NEEDS_PAST =
      needsMore(
          "saved samples show one moment: ranges and offsets need a watch that scrapes, or a Prometheus");
  private static final Answer NEEDS_ONE_REPLICA =
      needsMore("saved samples of several replicas answer plain selectors only");
  private static final Answer NOT_COMPUTED =
      needsMore(
          "recorded samples answer plain selectors only: functions and operators need a Prometheus");

  private static final Set<String> TARGET_METRICS =
      Set.of("up", "scrape_duration_seconds", "scrape_samples_scraped");

  private static final Set<String> TARGET_LABELS = Set.of("job", "instance");
  private static final int MAX_REMARKS = 10;

  private static final String NO_SERIES =
      "the recording has no series of these rules; save a scrape as JOB/INSTANCE.prom";

  private final Instant at;
  private final List<Sample> samples;

  /** The samples without those of late replicas. */
  private final List<Sample> current;

  private final Map<String, List<Sample>> byMetric = new HashMap<>();

  /** The samples of a metric by their value of a label, for the pairs that were asked for. */
  private final Map<List<String>, Map<String, List<Sample>>> byValue = new ConcurrentHashMap<>();

  private final Map<Labels, String> unreadable;
  private final List<String> remarks;
  private final List<Labels> missing;
  private final ReplicaLabels replicaLabels;
  private final ReplicaLabels.Found replicas;

  private final Origin origin;

  /** Whether no sample has a job or an instance, so that it is unknown which targets are up. */
  private final boolean isWithoutTargets;

  /** Where the samples come from. */
  private enum Origin {
    /** They were saved, perhaps from the wrong system. */
    FILES,
    /** The caller has passed all series that exist. */
    CALLER,
    /** They are all series of a test, which states the results of computed queries itself. */
    TEST
  }

  private RecordedSamples(
      Instant at,
      List<Sample> samples,
      Map<Labels, String> unreadable,
      List<String> remarks,
      List<Labels> missing,
      ReplicaLabels replicaLabels,
      Origin origin) {
    this.origin = origin;
    this.remarks = remarks;
    this.at = at;
    this.samples = samples;
    this.isWithoutTargets =
        origin == Origin.FILES
            && !samples.isEmpty()
            && samples.stream()
                .map(Sample::labels)
                .allMatch(labels -> labels.only(TARGET_LABELS).equals(Labels.none()));
    this.unreadable = unreadable;
    this.missing = missing;
    this.replicaLabels = replicaLabels;
    this.replicas = replicaLabels.find(samples);
    this.current = replicas.current(samples);
    current.forEach(sample ->
        byMetric
            .computeIfAbsent(sample.labels().metric(), metric -> new ArrayList<>())
            .add(sample));
  }

  /**
   * Returns a source that answers queries from the given samples, for example in a test.
   *
   * <p>Every {@link Snapshot} that the source returns has the same time: the newest timestamp among
   * the samples.
   *
   * @param samples the samples in which queries look for matching series
   * @param otherwiseAt the time to use instead if none of the samples has a timestamp
   */
  public static RecordedSamples of(Collection<Sample> samples, Instant otherwiseAt) {
    Instant at =
        samples.stream()
            .flatMap(sample -> sample.time().stream())
            .max(Instant::compareTo)
            .orElse(otherwiseAt);
    return new RecordedSamples(
        at,
        List.copyOf(samples),
        Map.of(),
        List.of(),
        List.of(),
        ReplicaLabels.known(),
        Origin.CALLER);
  }

  /**
   * Returns a copy of this source that knows which scrape targets are missing from the recording.
   * If a query could have matched a series of such a target, its result is marked as incomplete.
   *
   * <p>There is an exception for {@code up}, {@code scrape_duration_seconds} and {@code
   * scrape_samples_scraped}, which Prometheus writes even for a target that is down. If the
   * recording has such a series for the missing target, a query for that series is not marked as
   * incomplete because of this target.
   *
   * @param missing the labels of each missing target, such as {@code
   *     {job="db",instance="db1:9187"}}
   */
  public RecordedSamples lacking(Collection<Labels> missing) {
    return new RecordedSamples(
        at, samples, unreadable, remarks, List.copyOf(missing), replicaLabels, origin);
  }

  /**
   * Returns a copy of this source that also uses the given labels to identify which Prometheus
   * replica stored a series. {@code replica} and {@code prometheus_replica} are recognized by
   * default.
   */
  public RecordedSamples withReplicaLabels(Collection<String> labels) {
    return new RecordedSamples(
        at, samples, unreadable, remarks, missing, replicaLabels.with(labels), origin);
  }

  /**
   * Returns a copy that gives empty results if no query finds a series. It is meant for tests.
   *
   * <p>Normally, a source that was read from files lets all queries fail with "no data" in that
   * case, because the files may have been saved from the wrong system.
   *
   * <p>The copy answers only plain {@linkplain Selector selectors}, so that a test with a few
   * samples is not rated by sums and joins that it says nothing about.
   */
  public RecordedSamples complete() {
    return new RecordedSamples(
        at, samples, unreadable, remarks, missing, replicaLabels, Origin.TEST);
  }

  /**
   * Reads recorded samples from a file or a folder.
   *
   * <p>Subfolders contain saved scrapes, named {@code JOB/INSTANCE.prom}, each exactly as its
   * exporter served it. The {@code job} and {@code instance} labels are taken from the path. An
   * {@code up} sample is added as Prometheus would add it: 1, or 0 if the file is not in the
   * Prometheus text format. In that case, answers that contain this {@code up} sample carry a
   * warning with the position of the error, and answers that may lack samples from the file are
   * marked as incomplete.
   *
   * <p>A single file, and each {@code *.prom} file directly in the folder, is read as it is: no
   * labels are added to its samples.
   *
   * <p>Files may be UTF-16, begin with a byte-order mark, or be compressed with gzip. Files that
   * are ignored or damaged are listed in {@link Snapshot#remarks()}.
   *
   * @param otherwiseAt the time of the snapshots if no sample has a timestamp
   * @throws IOException if the path cannot be read, contains no {@code .prom} file, or contains
   *     more samples than fit into memory
   * @throws SampleTextException if a single file, or a file directly in the folder, is not in the
   *     Prometheus text format
   */
  public static RecordedSamples read(Path path, Instant otherwiseAt) throws IOException {
    return read(path, WantedSeries.all(), otherwiseAt);
  }

  /**
   * Reads recorded samples like {@link #read(Path, Instant)}, but keeps only the series that the
   * given queries select, so the recording may be larger than the available memory. Do not use the
   * returned source for other queries.
   */
  public static RecordedSamples read(Path path, Collection<Query> queries, Instant otherwiseAt)
      throws IOException {
    return read(path, WantedSeries.of(queries), otherwiseAt);
  }

  private static RecordedSamples read(Path path, WantedSeries wanted, Instant otherwiseAt)
      throws IOException {
    RecordingReader recording = new RecordingReader(path, wanted).read();
    return new RecordedSamples(
        recording.newest().orElse(otherwiseAt),
        recording.samples(),
        recording.unreadable(),
        recording.remarks(),
        recording.missing(),
        ReplicaLabels.known(),
        Origin.FILES);
  }

  /** Returns the samples in the order they were read. */
  public List<Sample> samples() {
    return samples;
  }

  @Override
  public Snapshot fetch(Collection<Query> queries) {
    Map<Query, Answer> answers = new LinkedHashMap<>();
    queries.forEach(query -> answers.computeIfAbsent(query, this::answer));
    Snapshot snapshot = new Snapshot(at, answers, remarks(answers.values()), replicas.current());
    return snapshot.isEmpty() && origin == Origin.FILES
        ? snapshot.withoutData(NO_SERIES)
        : snapshot;
  }

  /** Adds a remark for each unreadable scrape, unless an answer with its {@code up} reports it. */
  private List<String> remarks(Collection<Answer> answers) {
    Map<Labels, String> unreported = new LinkedHashMap<>(unreadable);
    answers.forEach(answer -> {
      if (!unreported.isEmpty() && answer instanceof Answer.Samples found) {
        found.samples().forEach(sample -> unreported.remove(sample.labels()));
      }
    });
    List<String> all = new ArrayList<>(replicas.remarks());
    all.addAll(unreported.values());
    all.addAll(remarks);
    return Text.limit(all, MAX_REMARKS);
  }

  private Answer answer(Query query) {
    QueryReading reading = QueryReading.of(query);
    CompiledQuery computation = reading.computation();
    if (!reading.problem().isEmpty()) {
      return Answer.rejected(reading.problem());
    }
    try {
      return computation == null
          ? answer(reading.selectors().get(0), query.isTimed())
          : compute(computation, reading.selectors());
    } catch (LabelPattern.CostlyException costly) {
      return Answer.failed(String.valueOf(costly.getMessage()));
    }
  }

  private Answer.Samples answer(Selector selector, boolean isTimed) {
    List<Sample> selected = select(selector);
    List<String> warnings = new ArrayList<>();
    selected.forEach(sample -> {
      if (unreadable.containsKey(sample.labels())) {
        warnings.add(unreadable.get(sample.labels()));
      }
    });
    List<Sample> result =
        isTimed ? selected.stream().map(sample -> sample.orAt(at)).toList() : selected;
    return new Answer.Samples(result, warnings, missing(selector));
  }

  private Answer compute(CompiledQuery query, List<Selector> selectors) {
    if (origin == Origin.TEST) {
      return NOT_COMPUTED;
    }
    if (query.readsOtherTimes()) {
      return NEEDS_PAST;
    }
    if (replicas.current().areSeveral()) {
      return NEEDS_ONE_REPLICA; // A sum would count each series once for each of them.
    }
    return ComputedAnswers.of(
        query, selectors.stream().map(one -> answer(one, /* isTimed= */ false)).toList(), at);
  }

  private static Answer needsMore(String cause) {
    return new Answer.Failed(
        cause, Answer.Trouble.REJECTED, /* isWrongQuery= */ false, Answer.Gap.UNREAD_PAST);
  }

  private List<Labels> missing(Selector selector) {
    String metric = selector.metric().orElse("");
    if (isWithoutTargets
        && (TARGET_METRICS.contains(metric)
            || TARGET_LABELS.stream().anyMatch(selector::dependsOn))) {
      return List.of(Labels.none());
    }
    Set<Labels> known =
        !missing.isEmpty() && TARGET_METRICS.contains(metric)
            ? byMetric.getOrDefault(metric, List.of()).stream()
                .map(Sample::labels)
                .collect(Collectors.toSet())
            : Set.of();
    return missing.stream()
        .filter(selector::mayMatch)
        .filter(target -> known.isEmpty() || !known.contains(target.with(Labels.NAME, metric)))
        .toList();
  }

  private List<Sample> select(Selector selector) {
    List<Sample> selected = new ArrayList<>();
    List<Sample> candidates =
        selector.metric().map(name -> byMetric.getOrDefault(name, List.of())).orElse(current);
    List<Sample> fewest = candidates;
    for (Map.Entry<String, String> fixed : selector.fixedValues().entrySet()) {
      List<Sample> own =
          byValue
              .computeIfAbsent(
                  List.of(selector.metric().orElse(""), fixed.getKey()),
                  key ->
                      candidates.stream()
                          .collect(
                              Collectors.groupingBy(one -> one.labels().value(fixed.getKey()))))
              .getOrDefault(fixed.getValue(), List.of());
      fewest = own.size() < fewest.size() ? own : fewest;
    }
    for (Sample sample : fewest) {
      if (selector.selects(sample.labels())) {
        selected.add(sample);
      }
    }
    return selected;
  }
}
