package dev.panopticon.core.cluster;

import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.Meaning;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.internal.machine.NodeSamples;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A {@link Reason} that applies, with the sample that fills in its texts. */
record FoundReason(Reason reason, Sample sample) {
  /** More causes than this are a fault of the platform, whose server should be spared. */
  private static final int MAX_COMPONENTS = 10;

  private static final String QUOTA = "resourcequota";
  private static final int MAX_LABEL_LENGTH = 253;
  private static final Pattern PLACEHOLDER =
      Pattern.compile("\\{\\{ *\\$(?:value|labels\\.(\\w+)) *}}");

  /** Labels come from samples, so only plain ones may be part of a command or a link. */
  private static final Pattern PLAIN = Pattern.compile("\\w[\\w.:/-]*");

  /** Asks for the reasons of the root causes, and returns the first that applies to each. */
  static Map<String, FoundReason> lookUp(ClusterStatus status, SampleSource source) {
    Map<String, List<Reason>> possible = new LinkedHashMap<>();
    for (RootCause cause : status.rootCauses()) {
      List<Reason> reasons =
          status.component(cause.id()).map(FoundReason::possible).orElse(List.of());
      if (!reasons.isEmpty() && possible.size() < MAX_COMPONENTS) {
        possible.put(cause.id(), reasons);
      }
    }
    if (possible.isEmpty()) {
      return Map.of();
    }
    Set<Query> queries = new LinkedHashSet<>();
    possible.values().forEach(reasons -> reasons.forEach(one -> queries.add(one.query())));
    Snapshot answers = source.fetch(queries);
    Map<String, FoundReason> found = new HashMap<>();
    possible.forEach((id, reasons) -> {
      Predicate<Sample> isRelevant = relevantTo(status.component(id).orElseThrow());
      reasons.stream()
          .flatMap(one -> in(answers, one, isRelevant).stream())
          .findFirst()
          .ifPresent(first -> found.put(id, first));
    });
    return found;
  }

  /**
   * A check that still waits for its hold time counts as failing. So does any check of a cause that
   * seems to have ended, because a container that keeps crashing works between two crashes.
   */
  private static List<Reason> possible(ComponentStatus cause) {
    List<String> failing =
        cause.checks().stream()
            .filter(one -> fails(one) || cause.isBlamedForEndedFault())
            .map(one -> one.check().id())
            .toList();
    return cause.component().reasons().stream()
        .filter(one ->
            failing.stream().anyMatch(id -> one.checks().isEmpty() || one.checks().contains(id)))
        .toList();
  }

  private static boolean fails(CheckStatus check) {
    return Signs.isOwn(check) && !Diagnosis.upcoming(check).isHealthy();
  }

  /** A component that rates all workloads is only explained by the pods of those that fail it. */
  private static Predicate<Sample> relevantTo(ComponentStatus cause) {
    List<Meaning> meanings = cause.checks().stream().map(one -> one.check().meaning()).toList();
    if (!meanings.contains(Meaning.WORKLOADS) || meanings.contains(Meaning.PODS)) {
      return sample -> true;
    }
    List<Workload> failing =
        cause.troubled().stream().flatMap(new CheckedWorkloads(cause.snapshot())::failing).toList();
    return sample ->
        sample.labels().value(Conventions.NAMESPACE_LABEL).isEmpty()
            || Workload.describedBy(sample.labels())
                .or(() -> Workload.ofPod(sample.labels()))
                .filter(failing::contains)
                .isPresent();
  }

  /** Takes the same sample in each round, so that the text stays the same. */
  private static Optional<FoundReason> in(
      Snapshot answers, Reason reason, Predicate<Sample> isRelevant) {
    Stream<Sample> samples =
        answers.answer(reason.query()) instanceof Answer.Samples found
            ? found.samples().stream()
            : Stream.empty();
    return samples
        .filter(isRelevant)
        .min(Comparator.comparing(one -> one.labels().toString()))
        .map(one -> new FoundReason(reason, one));
  }

  /** Returns the clause that says what is wrong. */
  String fault() {
    return filled(reason.fault(), /* isCommand= */ false)
        .strip()
        .replaceAll("\\s+", " ")
        .replaceFirst("\\.$", "");
  }

  /**
   * Returns a key that is the same for all components that one quota refuses, or that have the same
   * fault on one node. It is empty for any other reason.
   */
  Optional<String> shared() {
    if (names(QUOTA)) {
      Labels labels = sample.labels();
      return Optional.of(labels.value(Conventions.NAMESPACE_LABEL) + "/" + labels.value(QUOTA));
    }
    return names(NodeSamples.NODE) ? Optional.of(fault()) : Optional.empty();
  }

  private boolean names(String label) {
    return !sample.labels().value(label).isEmpty()
        && PLACEHOLDER
            .matcher(reason.fault())
            .results()
            .anyMatch(one -> label.equals(one.group(1)));
  }

  /** Returns the runbook; empty if the reason has none. */
  String runbook() {
    return filled(reason.runbook(), /* isCommand= */ true);
  }

  /** A label that is missing or unfit is shown as its name in capitals, like POD. */
  private String filled(String text, boolean isCommand) {
    return PLACEHOLDER
        .matcher(text)
        .replaceAll(placeholder -> {
          String label = placeholder.group(1);
          if (label == null) {
            return value();
          }
          String value = Text.abbreviate(sample.labels().value(label), MAX_LABEL_LENGTH);
          boolean isFit = isCommand ? PLAIN.matcher(value).matches() : !value.isEmpty();
          return Matcher.quoteReplacement(
              isFit ? Text.visible(value).replace('`', '\'') : label.toUpperCase(Locale.ROOT));
        });
  }

  private String value() {
    return Double.isFinite(sample.value())
        ? BigDecimal.valueOf(sample.value())
            .round(new MathContext(6))
            .stripTrailingZeros()
            .toPlainString()
        : Double.toString(sample.value());
  }
}
