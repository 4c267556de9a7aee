package dev.panopticon.rules.internal.loader.source;

import dev.panopticon.rules.internal.resource.Resources;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.YamlReader;
import dev.panopticon.rules.problem.Problems;
import dev.panopticon.rules.problem.Source;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The checks of a shipped pack in each release and today, without their texts. The script {@code
 * config/record-released-packs.py} writes them to {@code pack-history.txt}, whose header explains
 * the format.
 *
 * @param id the pack's {@code component}
 * @param releases the numbers of the releases that have the pack, in ascending order
 * @param checksum that of its last released text without the key {@code adaptable}, or {@code -}
 * @param checks all checks that it has ever had, by id
 */
public record PackHistory(
    String id, List<Integer> releases, String checksum, Map<String, CheckHistory> checks) {

  /** The number that stands for today's packs, which come after all releases. */
  public static final int TODAY = Integer.MAX_VALUE;

  /** The key for the queries that follow from {@code jobs}, {@code each} or {@code calls}. */
  public static final String IMPLIED = "implied";

  private static final String FILE = "pack-history.txt";
  private static final Map<String, PackHistory> PACKS = read();

  /** Returns the history of a pack, if it has been released. */
  public static Optional<PackHistory> of(String id) {
    return Optional.ofNullable(PACKS.get(id));
  }

  /** Returns the histories of all released packs. */
  public static Collection<PackHistory> all() {
    return PACKS.values();
  }

  /** Finds a check by its id in a component. That is PACK-ID if another file has taken the id. */
  public Optional<CheckHistory> check(String name) {
    boolean isRenamed = !checks.containsKey(name) && name.startsWith(id + "-");
    return Optional.ofNullable(checks.get(isRenamed ? name.substring(id.length() + 1) : name));
  }

  /** The forms of one check. Each is parsed when it is first needed. */
  public static final class CheckHistory {
    private final Optional<Integer> formulaRelease;
    private final List<Line> lines = new ArrayList<>();
    private final Map<List<Line>, Mapping> parsed = new ConcurrentHashMap<>();

    private CheckHistory(Optional<Integer> formulaRelease) {
      this.formulaRelease = formulaRelease;
    }

    /** Returns its keys in a release, or none if that lacked the check. */
    public Mapping in(int release) {
      return parsed.computeIfAbsent(lines(release), CheckHistory::parse);
    }

    /** Returns whether it has changed since a release. */
    public boolean differsFrom(int release) {
      return !lines(release).equals(lines(TODAY));
    }

    /** Returns the form that every override of its queries or conditions gets, if there is one. */
    public Optional<Mapping> formula() {
      return formulaRelease.map(this::in);
    }

    private List<Line> lines(int release) {
      return lines.stream().filter(line -> line.span().contains(release)).toList();
    }

    private static Mapping parse(List<Line> lines) {
      String text = lines.stream().map(Line::entry).collect(Collectors.joining(",\n", "{", "}"));
      return ShortForms.writtenOut(
          YamlReader.read(Source.of(FILE, text), text, new Problems()).orElseThrow());
    }
  }

  private record Line(Span span, String entry) {}

  private record Span(int first, int last) {
    static Span parse(String text) {
      String[] ends = text.split("-", 2);
      return new Span(
          Integer.parseInt(ends[0]), ends[1].isEmpty() ? TODAY : Integer.parseInt(ends[1]));
    }

    boolean contains(int release) {
      return first <= release && release <= last;
    }
  }

  private static Map<String, PackHistory> read() {
    Map<String, PackHistory> packs = new LinkedHashMap<>();
    Map<String, CheckHistory> checks = new LinkedHashMap<>();
    List<Line> lines = new ArrayList<>();
    for (String line : Resources.text(PackHistory.class, FILE).lines().toList()) {
      if (line.startsWith("  ")) {
        String[] words = line.strip().split(" ", 2);
        lines.add(new Line(Span.parse(words[0]), words[1]));
      } else if (line.startsWith(" ")) {
        List<String> words = List.of(line.strip().split(" ", 2));
        CheckHistory check =
            new CheckHistory(words.stream().skip(1).findFirst().map(Integer::valueOf));
        checks.put(words.get(0), check);
        lines = check.lines;
      } else if (!line.startsWith("#")) {
        String[] words = line.split(" ", 3);
        Span span = Span.parse(words[1]);
        List<Integer> releases = IntStream.rangeClosed(span.first(), span.last()).boxed().toList();
        checks = new LinkedHashMap<>();
        packs.put(words[0], new PackHistory(words[0], releases, words[2], checks));
      }
    }
    return packs;
  }
}
