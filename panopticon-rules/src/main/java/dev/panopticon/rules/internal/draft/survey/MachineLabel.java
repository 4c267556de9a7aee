package dev.panopticon.rules.internal.draft.survey;

import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.rules.internal.draft.site.RefusalException;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.words.Words;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Finds the label that tells machines apart if {@code instance} does not. That is the case if each
 * machine has an agent that scrapes {@code localhost:9100} and adds an external label.
 */
final class MachineLabel {
  /** The targets that have the same job and instance as another. One URL may have many probes. */
  private static final String TWINS =
      "(up and on (job, instance) (count by (job, instance) (up{%s}) > 1)".formatted(Job.NO_SIDECAR)
          + " unless on (job, instance) probe_success)";

  /** The past counts, as all machines but one may be dead. A change of labels overlaps briefly. */
  private static final String QUERY =
      "%1$s or count_over_time(%1$s[1h:2m]) > 3 or count_over_time(%1$s[1d:10m]) > 1"
          .formatted(TWINS);

  private MachineLabel() {}

  /**
   * Returns the label, or nothing if {@code instance} tells all targets apart.
   *
   * @throws RefusalException if a label tells targets apart, but may not name machines
   */
  static Optional<String> find(ServerQueries server) throws RefusalException {
    Collection<List<Labels>> groups =
        server.ask(QUERY).stream()
            .map(Sample::labels)
            .collect(
                Collectors.groupingBy(
                    one -> one.value("job") + " " + one.value("instance"),
                    TreeMap::new,
                    Collectors.toList()))
            .values();
    List<List<Labels>> twins = groups.stream().filter(one -> !differing(one).isEmpty()).toList();
    List<Labels> all = twins.stream().flatMap(List::stream).toList();
    Optional<String> label =
        twins.stream()
            .flatMap(group -> differing(group).stream())
            .distinct()
            .max(
                Comparator.comparingLong((String name) -> toldApart(twins, name))
                    .thenComparing(name -> Words.MACHINE_LABELS.matcher(name).matches())
                    .thenComparing(Comparator.reverseOrder()));
    if (label.isEmpty()
        || Words.MACHINE_LABELS.matcher(label.get()).matches()
        || all.stream().allMatch(MachineLabel::isLocal)) {
      return label;
    }
    if (!server.ask("count(up{%s=\"\"})".formatted(Names.label(label.get()))).isEmpty()) {
      // It is no external label, so one target is probably scraped in several ways.
      return label.filter(name -> all.stream().anyMatch(MachineLabel::isLocal));
    }
    // The same addresses in several places: sites that are built alike, or a pair of scrapers.
    String value =
        all.stream().map(one -> one.value(label.get())).max(String::compareTo).orElse("");
    throw new RefusalException(
        "several targets have the same job and instance, and differ in the label " + label.get(),
        true,
        "Write a file for one of its values, in a folder of its own: --where %s=%s"
            .formatted(label.get(), value));
  }

  /** Returns the labels that have several values among targets of the same job and instance. */
  private static Set<String> differing(List<Labels> twins) {
    Set<String> names = new TreeSet<>();
    if (values(twins, "pod") == 1) {
      return names; // one pod behind several services
    }
    twins.forEach(one -> names.addAll(one.asMap().keySet()));
    names.removeIf(name -> Words.SCRAPE_LABELS.matcher(name).matches() || values(twins, name) < 2);
    return names;
  }

  private static long toldApart(List<List<Labels>> groups, String label) {
    return groups.stream().mapToLong(twins -> values(twins, label)).sum();
  }

  private static long values(List<Labels> series, String label) {
    return series.stream()
        .map(one -> one.value(label))
        .filter(v -> !v.isEmpty())
        .distinct()
        .count();
  }

  private static boolean isLocal(Labels target) {
    return Words.LOOPBACK.matcher(target.value("instance")).matches();
  }
}
