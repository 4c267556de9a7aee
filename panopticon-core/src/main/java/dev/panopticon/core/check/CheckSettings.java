package dev.panopticon.core.check;

import dev.panopticon.core.check.Check.ExporterSignal;
import dev.panopticon.core.internal.promql.Exclusion;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Query;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * The optional settings of a check, with their defaults. A builder changes them, and a check has a
 * copy that never changes. All values are immutable, so a new setting is copied without more code.
 */
final class CheckSettings implements Cloneable {
  About about = About.nothing();
  Combination combination = Combination.quorum();
  Optional<Rating> atMost = Optional.empty();
  HoldTimes holdTimes = HoldTimes.none();
  Optional<String> countsNodes = Optional.empty();
  String fault = "";
  Optional<Unit> unit = Optional.empty();
  boolean isSymptom;
  boolean isWitness;
  Optional<Meaning> meaning = Optional.empty();
  Optional<Condition> idle = Optional.empty();
  Duration hover = Duration.ZERO;
  Optional<ExporterSignal> exporter = Optional.empty();
  Optional<Condition> undercount = Optional.empty();
  String unknownBecause = "";
  Set<Query> trends = Set.of();
  Set<String> lastingQueries = Set.of();
  Map<String, Query> lastingMetrics = Map.of();
  Optional<Query> listedBy = Optional.empty();
  Exclusion exclusion = Exclusion.NONE;
  Function<Row, Rating> worstVote = row -> Rating.CRITICAL;

  CheckSettings copy() {
    try {
      return (CheckSettings) clone();
    } catch (CloneNotSupportedException impossible) {
      throw new AssertionError(impossible);
    }
  }
}
