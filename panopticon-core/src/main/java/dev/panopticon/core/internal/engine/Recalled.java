package dev.panopticon.core.internal.engine;

import java.util.List;

/**
 * The result of a query on remembered scrapes, and how much of its time they cover.
 *
 * @param warnings what was not observed and when that ends; none if everything was
 * @param missing the labels of the targets that it may read, but that could not be scraped now. If
 *     some time was not observed, it also has the empty set, which stands for any series
 */
public record Recalled(
    Result result, Coverage coverage, List<String> warnings, List<LabelSet> missing) {

  /** The observed part of the time that a query reads, from best to worst. */
  public enum Coverage {
    /** All of it. */
    WHOLE,
    /** A part of each range. What the result shows did happen, but there may have been more. */
    PART,
    /** So little that the result may be wrong in any direction. */
    WITHOUT_PAST
  }

  /** Copies the lists. */
  public Recalled {
    warnings = List.copyOf(warnings);
    missing = List.copyOf(missing);
  }

  static Recalled refused(Result.Kind kind, String reason) {
    return new Recalled(new Result.Refusal(kind, reason), Coverage.WHOLE, List.of(), List.of());
  }
}
