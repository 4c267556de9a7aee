package dev.panopticon.rules.internal.schema;

import dev.panopticon.core.check.Check.ExporterSignal;
import dev.panopticon.core.check.Meaning;
import dev.panopticon.core.check.Question.Fold;
import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.rating.Rating;
import java.util.EnumSet;
import java.util.List;

/** The words that keys with a fixed set of values accept, in the order of messages and docs. */
public final class Choices {
  /** The ratings that {@code else} accepts. */
  public static final List<Rating> ELSE = List.of(Rating.CRITICAL, Rating.WARNING, Rating.UNKNOWN);

  /** The ratings that {@code silent} accepts. */
  public static final List<Rating> SILENT =
      List.of(Rating.WARNING, Rating.UNKNOWN, Rating.CRITICAL);

  /** The ratings that {@code at-most} accepts. */
  public static final List<Rating> AT_MOST = List.of(Rating.WARNING, Rating.UNKNOWN);

  /** The aggregations that {@code fold} accepts. */
  public static final List<Fold> FOLD = List.of(Fold.values());

  /** The signals that {@code exporter} accepts. */
  public static final List<ExporterSignal> EXPORTER = List.of(ExporterSignal.values());

  /** The meanings that {@code means} accepts. The check on discovery is not written in a file. */
  public static final List<Meaning> MEANS =
      List.copyOf(EnumSet.complementOf(EnumSet.of(Meaning.DISCOVERY)));

  /** The units whose numbers are converted for readers. */
  public static final List<String> UNIT = List.of("ratio", "bytes", "seconds");

  /** The keywords for a whole {@code combine}. */
  public static final List<String> COMBINATION = List.of("quorum", "worst", "best");

  /** The keywords for a required number of votes. */
  public static final List<String> RUNG = List.of("all", "majority", "any");

  /** The named impacts, from strongest to weakest. */
  public static final List<Impact> IMPACT =
      List.of(Impact.hard(), Impact.warn(), Impact.soft(), Impact.maybe(), Impact.none());

  private Choices() {}
}
