package dev.panopticon.core.internal.pairing;

import static dev.panopticon.core.internal.pairing.SamplePairing.anyDiffers;

import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The rows of one voter. A row has one sample of each query, and its samples agree in their labels.
 *
 * <p>A sample that lacks a label, such as a default limit, agrees with any value. But if several
 * queries have samples both with and without a label, the latter are totals, and agree only with
 * each other.
 *
 * <p>The time grows with the samples and the rows, not with their combinations.
 */
public final class PairedSamples {
  /** The maximum by which the number of rows may exceed the number of samples. */
  private static final int MAX_EXTRA_ROWS = 10_000;

  /** The value of a label that a total lacks. */
  private static final String TOTAL = "\0";

  /** A sample, and its values of the compared labels. */
  private record Member(Sample sample, Labels key) {}

  /** The first members of a row, and the values of the compared labels that any of them has. */
  private record Begun(List<Optional<Sample>> samples, Labels key) {
    Begun with(Optional<Member> next) {
      List<Optional<Sample>> longer = new ArrayList<>(samples);
      longer.add(next.map(Member::sample));
      Map<String, String> merged = new HashMap<>(key.asMap());
      next.ifPresent(member -> member.key().forEach(merged::put));
      return new Begun(longer, Labels.of(merged));
    }
  }

  private final List<List<Sample>> columns;
  private final Set<String> compared;
  private final List<List<Member>> members = new ArrayList<>();
  private final boolean hasTooManyRows;
  private final List<List<Optional<Sample>>> rows;

  PairedSamples(List<List<Sample>> columns, Set<String> compared, boolean hasAbsent) {
    this.columns = columns;
    this.compared = compared;
    columns.forEach(samples -> members.add(members(samples, members.isEmpty())));
    int most = MAX_EXTRA_ROWS + columns.stream().mapToInt(List::size).sum();
    List<Begun> begun =
        members.get(0).stream()
            .map(first -> new Begun(List.of(Optional.of(first.sample())), first.key()))
            .toList();
    for (int place = 1; place < columns.size() && begun.size() <= most; place++) {
      begun = join(begun, members.get(place), hasAbsent || columns.get(place).isEmpty(), most);
    }
    this.hasTooManyRows = begun.size() > most;
    this.rows = hasTooManyRows ? List.of() : begun.stream().map(Begun::samples).toList();
  }

  /** Samples of a later query count once if they have the same key and number. */
  private List<Member> members(List<Sample> samples, boolean isFirst) {
    List<String> ofTotals =
        compared.stream()
            .filter(label -> isMixed(samples, label))
            .filter(label -> columns.stream().filter(one -> isMixed(one, label)).count() > 1)
            .toList();
    Map<Object, Member> distinct = new LinkedHashMap<>();
    for (Sample sample : samples) {
      Labels key = sample.labels().only(compared);
      for (String label : ofTotals) {
        key = key.value(label).isEmpty() ? key.with(label, TOTAL) : key;
      }
      distinct.putIfAbsent(
          isFirst ? sample : List.of(key, sample.value()), new Member(sample, key));
    }
    return List.copyOf(distinct.values());
  }

  private static boolean isMixed(List<Sample> samples, String label) {
    return anyDiffers(samples, label, "")
        && samples.stream().anyMatch(sample -> sample.labels().value(label).isEmpty());
  }

  /** Continues each row with each member that agrees with it. Stops after too many rows. */
  private static List<Begun> join(
      List<Begun> begun, List<Member> column, boolean mayBeAbsent, int most) {
    List<Set<String>> shapes = column.stream().map(one -> names(one.key())).distinct().toList();
    Map<Set<String>, Map<Labels, List<Member>>> indexes = new HashMap<>();
    List<Begun> longer = new ArrayList<>();
    for (int i = 0; i < begun.size() && longer.size() <= most; i++) {
      Begun row = begun.get(i);
      Map<Labels, List<Member>> index =
          indexes.computeIfAbsent(
              names(row.key()),
              names ->
                  column.stream().collect(Collectors.groupingBy(one -> one.key().only(names))));
      List<Member> partners =
          shapes.stream()
              .map(row.key()::only)
              .distinct()
              .flatMap(key -> index.getOrDefault(key, List.of()).stream())
              .toList();
      partners.forEach(partner -> longer.add(row.with(Optional.of(partner))));
      if (partners.isEmpty() && mayBeAbsent) {
        longer.add(row.with(Optional.empty()));
      }
    }
    return longer;
  }

  private static Set<String> names(Labels labels) {
    return labels.asMap().keySet();
  }

  /** Returns the rows: the sample of each query, or nothing where it is absent. */
  public List<List<Optional<Sample>>> rows() {
    return rows;
  }

  /** Returns whether there are too many rows to list them. */
  public boolean hasTooManyRows() {
    return hasTooManyRows;
  }

  /**
   * Returns what the first sample that is in no row lacks: {@code no total for mountpoint="/data"}.
   *
   * @param names the names of the queries
   */
  public Optional<String> unpaired(List<String> names) {
    for (int place = 0; place < columns.size(); place++) {
      Set<Sample> paired = new HashSet<>();
      for (List<Optional<Sample>> row : rows) {
        row.get(place).ifPresent(paired::add);
      }
      for (Member member : members.get(place)) {
        if (!paired.contains(member.sample())) {
          return Optional.of("no %s for %s".formatted(lacking(member, place, names), text(member)));
        }
      }
    }
    return Optional.empty();
  }

  /** Returns the first query that has no partner for a sample, or else all other queries. */
  private String lacking(Member lone, int own, List<String> names) {
    List<Begun> alone = List.of(new Begun(List.of(), lone.key()));
    List<String> others = new ArrayList<>();
    for (int place = 0; place < columns.size(); place++) {
      if (place != own && !columns.get(place).isEmpty()) {
        if (join(alone, members.get(place), /* mayBeAbsent= */ false, 0).isEmpty()) {
          return names.get(place);
        }
        others.add(names.get(place));
      }
    }
    return String.join(" and ", others);
  }

  private String text(Member member) {
    Set<String> own = names(member.key());
    return (own.isEmpty() ? compared : own)
        .stream()
            .map(label -> label + "=" + Names.quoted(member.sample().labels().value(label)))
            .collect(Collectors.joining(", "));
  }
}
