package dev.panopticon.core.check;

import dev.panopticon.core.internal.machine.Addresses;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Labels;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The instances that are expected to report samples to a check, given by number or by name. Each is
 * called a <i>voter</i>, because it contributes one vote to the check's rating. An expected voter
 * without a usable sample is <i>silent</i>.
 *
 * @param by the labels that identify a voter; if empty, the whole cluster is a single voter
 * @param expected the number of expected voters, normally at least 1. It may be 0 if {@code
 *     mayBeMore} is true. The check is then healthy without any samples, so it cannot detect that
 *     the exporter is down
 * @param names the names of the expected voters, or an empty list if only their number is known
 * @param silence the rating that a silent voter counts as. If empty, the default of {@linkplain
 *     Check#combination() the rule that combines the votes} applies. For example, it is critical
 *     for a quorum, and warning if the worst vote decides
 * @param mayBeMore whether it is normal for more voters than expected to report. If false, extra
 *     voters cause a note in the status of the check
 */
public record Voters(
    List<String> by,
    int expected,
    List<String> names,
    Optional<Rating> silence,
    boolean mayBeMore) {
  private static final List<String> BY_HOST = List.of(HostLabel.HOST);

  /**
   * Defines which instances are expected to report samples to a check. The lists are copied, and
   * duplicate names are removed.
   *
   * <p>The arguments must follow these rules:
   *
   * <ul>
   *   <li>{@code expected} is at least 1. It may be 0 if extra instances are allowed ({@code
   *       mayBeMore}).
   *   <li>If names are given, {@code expected} equals the number of distinct names.
   *   <li>If no labels identify the instances ({@code by} is empty), the cluster is rated as a
   *       whole, and {@code expected} is 1.
   *   <li>{@code silence}, the rating of an instance without a usable sample, must not be {@code
   *       HEALTHY}.
   * </ul>
   *
   * @throws IllegalArgumentException if one of these rules is broken
   */
  public Voters {
    by = List.copyOf(by);
    names = List.copyOf(new LinkedHashSet<>(names));
    Objects.requireNonNull(silence, "silence");
    if (expected < (mayBeMore ? 0 : 1) || (by.isEmpty() && expected != 1)) {
      throw new IllegalArgumentException(
          by.isEmpty()
              ? "the whole cluster must be exactly 1 voter, was " + expected
              : "at least 1 voter must be expected, was " + expected);
    }
    if (!names.isEmpty() && names.size() != expected) {
      throw new IllegalArgumentException(
          "expected must be the number of names, %d, was %d".formatted(names.size(), expected));
    }
    if (silence.isPresent() && silence.get().isHealthy()) {
      throw new IllegalArgumentException("a silent voter must never count as healthy, was healthy");
    }
  }

  /**
   * Defines which instances are expected to report samples to a check. If more instances report,
   * the status of the check gets a note about them.
   *
   * @param by the labels that identify an instance; if empty, the cluster is rated as a whole
   * @param expected the number of expected instances, at least 1
   * @param names the names of the expected instances, or an empty list if only their number is
   *     known
   * @param silence the rating that an instance without a usable sample counts as, or empty for the
   *     check's default
   */
  public Voters(List<String> by, int expected, List<String> names, Optional<Rating> silence) {
    this(by, expected, names, silence, /* mayBeMore= */ false);
  }

  /** Defines that a check expects samples from this many hosts, whatever their names are. */
  public static Voters hosts(int expected) {
    return new Voters(BY_HOST, expected, List.of(), Optional.empty());
  }

  /** Defines that a check expects samples from the hosts with these names. */
  public static Voters hosts(List<String> names) {
    int expected = new LinkedHashSet<>(names).size();
    return new Voters(BY_HOST, expected, names, Optional.empty());
  }

  /**
   * Defines that a check rates the cluster as a whole. All samples together get one rating, instead
   * of one for each instance.
   */
  public static Voters wholeCluster() {
    return new Voters(List.of(), 1, List.of(), Optional.empty());
  }

  /**
   * Returns the host that a series belongs to, which is the value of its host label without the
   * port.
   *
   * @param hostLabel the label that identifies the host, usually {@code instance}
   */
  public static String host(Labels series, String hostLabel) {
    return host(series.value(hostLabel));
  }

  /**
   * Removes the port from an address. For example, {@code [::1]:9100} becomes {@code [::1]}. A URL
   * is returned unchanged.
   */
  public static String host(String address) {
    return Addresses.withoutPort(address);
  }

  /**
   * Returns the label values in the name of a voter that exists only as text, in a rule file or a
   * stored state.
   *
   * @hidden
   */
  public static List<String> identity(String name) {
    return List.of(name.split(", ", -1));
  }

  /**
   * Returns a copy that uses the given labels, such as {@code node}, to decide which instance a
   * sample belongs to.
   */
  public Voters withBy(String... labels) {
    return new Voters(List.of(labels), expected, names, silence, mayBeMore);
  }

  /**
   * Returns a copy with the rating for missing instances. An instance gets this rating if it is
   * expected to report but has no usable sample, for example because it is down.
   */
  public Voters withSilence(Rating rating) {
    return new Voters(by, expected, names, Optional.of(rating), mayBeMore);
  }

  /**
   * Returns a copy that treats the expected number as a minimum. If more instances report, they are
   * rated too, and the status of the check gets no note about them.
   */
  public Voters withMore() {
    return new Voters(by, expected, names, silence, /* mayBeMore= */ true);
  }
}
