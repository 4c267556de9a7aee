package dev.panopticon.rules.property;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.internal.traffic.FailureRule;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.internal.promql.Answers;
import dev.panopticon.rules.property.IncidentGenerator.MovableNumber;
import dev.panopticon.rules.property.IncidentGenerator.Range;
import dev.panopticon.rules.property.IncidentGenerator.Steering;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;

/**
 * Generates random failure scenarios ({@link Incident}s) for a jqwik property test. You can choose
 * which check is affected, the range of its values, and how many hosts fail. Immutable. jqwik must
 * be on the class path.
 *
 * <pre>{@code
 * Incidents all = Incidents.near(cluster, healthy);
 * return all.inCheck("web/queue").between(500, 5000).losing(0, 1).arbitrary();
 * }</pre>
 */
public final class Incidents {
  private static final int TRIALS = 200;

  private final IncidentGenerator generator;
  private final Steering steering;

  private Incidents(IncidentGenerator generator, Steering steering) {
    this.generator = generator;
    this.steering = steering;
  }

  /**
   * Returns a generator of failure scenarios that are based on the query results of a healthy
   * cluster. It generates the same scenarios as {@link Snapshots#near} until you narrow them down
   * with the other methods.
   *
   * @param recording the query results of the healthy cluster
   * @throws IllegalArgumentException if a check is unknown or critical in the recording, or the
   *     members of a family are missing
   */
  public static Incidents near(Cluster cluster, Snapshot recording) {
    return new Incidents(
        new IncidentGenerator(Recording.of(cluster, recording)),
        new Steering(Optional.empty(), Optional.empty(), Optional.empty()));
  }

  /**
   * Returns a copy whose scenarios change only the sample values of the given check. Each scenario
   * changes one, many or all of the check's instances. Other checks that read the same series see
   * the change, too.
   *
   * @param check the path of the check, such as {@code web/queue}. With the id of a family, it is
   *     that check of any member
   * @throws IllegalArgumentException if there is no such check, or the recording has no samples for
   *     it
   */
  public Incidents inCheck(String check) {
    String component = check.split("/", 2)[0];
    List<String> paths =
        Stream.concat(
                Stream.of(component),
                Recording.members(generator.recording().cluster(), component).stream())
            .map(id -> id + check.substring(component.length()))
            .toList();
    if (paths.stream().noneMatch(generator.paths()::contains)) {
      throw Incident.noSuchCheck(check, generator.paths());
    }
    List<MovableNumber> numbers =
        generator.numbers().stream()
            .filter(one -> one.movesByDefault() && paths.contains(one.check().path()))
            .toList();
    if (numbers.isEmpty()) {
      throw new IllegalArgumentException(
          "the recording has no samples or requests for the check " + check);
    }
    return new Incidents(
        generator, new Steering(Optional.of(numbers), Optional.empty(), steering.lost()));
  }

  /**
   * Returns a copy whose scenarios set the changed samples to values from {@code min} to {@code
   * max}, inclusive. The other instances keep their recorded values. The value of a request check
   * is its share of failed requests from 0 to 1, its mean duration in seconds, or its requests a
   * second.
   *
   * @throws IllegalArgumentException if the range is empty or not finite
   * @throws IllegalStateException if {@link #inCheck} was not called, or if the check has several
   *     query results. In that case, use {@link #between(String, double, double)}
   */
  public Incidents between(double min, double max) {
    List<String> names = names();
    if (names.size() > 1) {
      throw new IllegalStateException(
          "the check reads the numbers %s: name one with between(name, min, max)".formatted(names));
    }
    return between(names.get(0), min, max);
  }

  /**
   * Returns a copy whose scenarios change only one query result of the check, to values from {@code
   * min} to {@code max}, inclusive. Use it for a check with several queries.
   *
   * @param name the name by which the conditions of the check refer to the query result, such as
   *     {@code errors}
   * @throws IllegalArgumentException if the check has no samples under that name, if it only counts
   *     its samples and ignores their values, or if the range is empty or not finite
   * @throws IllegalStateException if no check is {@linkplain #inCheck chosen}
   */
  public Incidents between(String name, double min, double max) {
    List<SimulatedCheck> checks = chosen().stream().map(MovableNumber::check).toList();
    List<MovableNumber> named =
        generator.numbers().stream()
            .filter(one -> one.name().equals(name) && checks.contains(one.check()))
            .toList();
    if (named.isEmpty()) {
      throw new IllegalArgumentException(
          "the number must be one of %s, was '%s'".formatted(names(), name));
    }
    if (!Double.isFinite(min) || !Double.isFinite(max) || min > max) {
      throw new IllegalArgumentException(
          "a range needs a finite minimum and maximum, in this order; was %s to %s"
              .formatted(min, max));
    }
    if (named.get(0).traffic().filter(one -> one.rule() instanceof FailureRule).isPresent()
        && (min < 0 || max > 1)) {
      throw new IllegalArgumentException(
          "a share of failed requests goes from 0 to 1; was %s to %s".formatted(min, max));
    }
    if (named.get(0).check().samples().isCount()) {
      throw new IllegalArgumentException(
          "the check counts its samples, so their values do not matter: use losing(min, max)");
    }
    return new Incidents(
        generator,
        new Steering(Optional.of(named), Optional.of(new Range(min, max)), steering.lost()));
  }

  private List<MovableNumber> chosen() {
    return steering
        .numbers()
        .orElseThrow(() -> new IllegalStateException("choose a check with inCheck first"));
  }

  private List<String> names() {
    return chosen().stream().map(MovableNumber::name).distinct().toList();
  }

  /**
   * Returns a copy in whose scenarios at least {@code min} and at most {@code max} hosts fail.
   *
   * @throws IllegalArgumentException if the range is empty, or the recording has too few hosts
   */
  public Incidents losing(int min, int max) {
    if (min < 0 || min > max || max > generator.hostCount()) {
      throw new IllegalArgumentException(
          "the recording has %s, so %d to %d cannot be lost"
              .formatted(Text.count(generator.hostCount(), "host"), min, max));
    }
    return new Incidents(
        generator,
        new Steering(steering.numbers(), steering.values(), Optional.of(new Range(min, max))));
  }

  /**
   * Returns the jqwik generator, to be returned from a {@code @Provide} method. When jqwik shrinks
   * a failing scenario, it keeps to the check and the ranges that you have chosen.
   *
   * @throws IllegalStateException if the scenarios would never change the chosen check, or the
   *     recording has no requests for any request check
   */
  @SuppressWarnings("exports") // modules with jqwik properties require jqwik themselves
  public Arbitrary<Incident> arbitrary() {
    requireEffect();
    return Arbitraries.fromGenerator(
        random -> new Snapshots.ShrinkableIncident(generator.generate(random, steering)));
  }

  private void requireEffect() {
    if (steering.numbers().isEmpty()) {
      if (generator.lacksTraffic()) {
        throw new IllegalStateException(
            "the recording has no requests, so none can fail: take it from a rule test with 'traffic', or choose another check with inCheck");
      }
      return;
    }
    // A lost host changes any check, but is all that changes one that counts its samples.
    boolean isCount = chosen().get(0).check().samples().isCount();
    Steering tried =
        new Steering(
            steering.numbers(),
            steering.values(),
            isCount ? steering.lost() : Optional.of(new Range(0, 0)));
    List<Object> before = results(generator.recording().snapshot());
    Random random = new Random(1);
    if (Stream.generate(() -> generator.generate(random, tried).incident().snapshot())
        .limit(TRIALS)
        .allMatch(snapshot -> results(snapshot).equals(before))) {
      throw new IllegalStateException(
          "none of %d incidents changes %s of %s, so a property would test nothing: look at its limits, and at its values in the recording"
              .formatted(
                  TRIALS,
                  steering.values().isPresent() ? "a value" : "a vote",
                  chosen().get(0).check().path()));
    }
  }

  /** A range of values may be meant to stay healthy, so there it is enough that they change. */
  private List<Object> results(Snapshot snapshot) {
    Stream<Check> checks = chosen().stream().map(one -> one.check().check()).distinct();
    String hostLabel = generator.recording().cluster().hostLabel();
    return steering.values().isPresent()
        ? checks.<Object>flatMap(check -> Answers.samples(snapshot, check.queries())).toList()
        : checks.<Object>map(check -> check.rate(snapshot, hostLabel).votes()).toList();
  }
}
