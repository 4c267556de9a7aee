package dev.panopticon.rules.problem;

import dev.panopticon.core.internal.text.Text;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Collects problems while rule files are loaded and checked. Not thread-safe.
 *
 * <p><b>Internal:</b> public only for the other packages of Panopticon. Use the methods of {@code
 * RuleFiles}, which return lists of problems.
 *
 * @hidden
 */
public final class Problems {
  /** Warnings need no maximum, because the size of the rules limits their number. */
  private static final int MAX_ERRORS = 1_000;

  private static final int MAX_MESSAGE_LENGTH = 2_000;

  /** The problems, keyed by place, code and message so that each is reported only once. */
  private final Map<String, Problem> found = new LinkedHashMap<>();

  private final Map<String, List<Place>> includes = new HashMap<>();
  private int errors;

  /** Creates an empty collection. */
  public Problems() {}

  /**
   * Thrown to stop loading when a limit is exceeded. The limit has already been reported as a
   * problem.
   *
   * @hidden
   */
  public static final class Ended extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private Ended() {
      super("a limit is exceeded", null, false, false);
    }
  }

  /**
   * Adds a problem, unless the same problem has already been added.
   *
   * @throws Ended if the maximum number of errors is exceeded
   */
  public void add(Problem problem) {
    if (found.containsKey(key(problem))) {
      return;
    }
    if (errors > MAX_ERRORS) {
      throw new Ended();
    }
    if (errors == MAX_ERRORS) {
      end(
          problem.place(),
          "there are more than %d problems; the rest are not shown".formatted(MAX_ERRORS));
    }
    keep(problem);
  }

  private static String key(Problem problem) {
    return "%s %s %s".formatted(problem.place(), problem.code(), problem.message());
  }

  private void keep(Problem problem) {
    boolean isNew = found.putIfAbsent(key(problem), problem) == null;
    errors += isNew && problem.severity() == Severity.ERROR ? 1 : 0;
  }

  /**
   * Adds all problems of another collection, and its record of where files are included.
   *
   * @throws Ended if the maximum number of errors is exceeded
   */
  public void addAll(Problems others) {
    others.includes.forEach(
        (file, places) -> includes.computeIfAbsent(file, name -> new ArrayList<>()).addAll(places));
    others.found.values().forEach(this::add);
  }

  /**
   * Reports that a limit is exceeded, and stops loading.
   *
   * @throws Ended always
   */
  public void end(Place place, String message) {
    keep(new Problem(Code.LIMIT, place, message, Notes.none()));
    throw new Ended();
  }

  /** Adds a problem. */
  public void add(Code code, Place place, String message) {
    add(code, place, message, Notes.none());
  }

  /** Adds a problem with notes. Long messages are shortened. */
  public void add(Code code, Place place, String message, Notes notes) {
    add(new Problem(code, place, Text.abbreviate(message, MAX_MESSAGE_LENGTH), notes));
  }

  /** Records where a file is included, to show it with the problems of that file. */
  public void included(String sourceName, Place from) {
    boolean isItself = from.source().name().equals(sourceName);
    if (!isItself) {
      includes.computeIfAbsent(sourceName, name -> new ArrayList<>()).add(from);
    }
  }

  /** Returns the names of all files that are included by another file. */
  public Set<String> includedFiles() {
    return Collections.unmodifiableSet(includes.keySet());
  }

  /** Returns whether there is an error, so that the files cannot be used. */
  public boolean hasErrors() {
    return errors > 0;
  }

  /** Returns the number of errors. */
  public int errorCount() {
    return errors;
  }

  /** Returns all problems, sorted by file in the order of loading, then by position. */
  public List<Problem> sorted() {
    Map<String, Integer> order = new LinkedHashMap<>();
    found
        .values()
        .forEach(problem -> order.putIfAbsent(problem.place().source().name(), order.size()));
    return found.values().stream()
        .sorted(
            Comparator.comparingInt((Problem p) -> order.getOrDefault(p.place().source().name(), 0))
                .thenComparingInt(p -> p.place().line())
                .thenComparingInt(p -> p.place().column()))
        .map(this::withIncludes)
        .toList();
  }

  private Problem withIncludes(Problem problem) {
    List<Place> places = includes.getOrDefault(problem.place().source().name(), List.of());
    return places.isEmpty()
        ? problem
        : new Problem(
            problem.code(),
            problem.place(),
            problem.message(),
            problem.notes().withIncludedFrom(places.stream().distinct().toList()));
  }
}
