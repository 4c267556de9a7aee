package dev.panopticon.rules.problem;

import dev.panopticon.core.internal.text.Text;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Suggests the known name that is most similar to a misspelled one. */
public final class Suggestion {
  private static final int MAX_LISTED = 12;

  /** Longer strings are unlikely to be mistyped names. */
  private static final int MAX_LENGTH = 100;

  /** With more candidates, the comparison is slow and its result unreliable. */
  private static final int MAX_CANDIDATES = 1_000;

  private Suggestion() {}

  /**
   * Returns a hint to append to an error message about an unknown name.
   *
   * <ul>
   *   <li>If a known name is similar to {@code wrong}, the hint is {@code ; did you mean 'x'?}.
   *   <li>Otherwise, if there are 1 to 12 known names, it lists them: {@code ; known names: a, b}.
   *   <li>Otherwise, it is empty.
   * </ul>
   */
  public static String of(String wrong, Collection<String> known) {
    return nearest(wrong, known)
        .map(name -> "; did you mean '" + name + "'?")
        .orElseGet(() -> listed(known));
  }

  /**
   * Returns a suggested fix for a misspelled name, as details to attach to a {@link Problem}. The
   * fix replaces the name with the most similar known name. There is no fix if no known name is
   * similar enough. There is also none unless the file contains exactly the characters of {@code
   * wrong} at {@code begin}.
   *
   * @param begin the position at which the misspelled name starts
   * @param wrong the misspelled name
   * @param known the valid names
   */
  public static Notes notes(Place begin, String wrong, Collection<String> known) {
    return Notes.suggesting(
        nearest(wrong, known).flatMap(name -> Replacement.of(begin, wrong, name)));
  }

  private static String listed(Collection<String> known) {
    return known.isEmpty() || known.size() > MAX_LISTED
        ? ""
        : "; known names: " + String.join(", ", known);
  }

  /**
   * Returns the message suffix {@code ; did you mean 'x'?}, or an empty string if no known name is
   * similar enough. Unlike {@link #of}, this method never lists the known names.
   */
  public static String nearestOf(String wrong, Collection<String> known) {
    return nearest(wrong, known).map(name -> "; did you mean '" + name + "'?").orElse("");
  }

  /**
   * Returns the known name that is most similar to {@code wrong}. A name that differs only in case
   * is preferred. The result is empty in each of these cases:
   *
   * <ul>
   *   <li>Every known name differs from {@code wrong} in more than about a third of the characters.
   *   <li>{@code wrong} is longer than 100 characters.
   *   <li>There are more than 1,000 known names.
   * </ul>
   */
  public static Optional<String> nearest(String wrong, Collection<String> known) {
    if (wrong.length() > MAX_LENGTH || known.size() > MAX_CANDIDATES) {
      return Optional.empty();
    }
    Optional<String> sameLetters = known.stream().filter(wrong::equalsIgnoreCase).findFirst();
    if (sameLetters.isPresent()) {
      return sameLetters;
    }
    Optional<String> nearest = Optional.empty();
    int maxDistance = Math.min(Math.max(1, wrong.length() / 3), wrong.length() - 1);
    for (String name : known) {
      int distance = Text.editDistance(wrong, name, maxDistance);
      if (distance <= maxDistance) {
        nearest = Optional.of(name);
        maxDistance = distance - 1;
      }
    }
    return nearest;
  }

  /**
   * Sorts valid names before they are searched for a suggestion, as by {@link #nearest}. The first
   * of several equally similar names is suggested, so sorting makes the result predictable. Returns
   * an empty list if there are more than 1,000 names, which is too many to compare.
   */
  public static List<String> sorted(Collection<String> names) {
    return names.size() > MAX_CANDIDATES ? List.of() : names.stream().sorted().toList();
  }
}
