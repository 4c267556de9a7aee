package dev.panopticon.core.evidence;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.sample.Query;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Where a component stands on the way from users to stores, as far as dependencies do not say so.
 *
 * @param stacks the stacks that it belongs to
 * @param kind the part that it plays in them
 * @param distance orders the services of a stack: it is higher for those further from users
 * @param guessesCalls whether it may call services that it does not list
 * @param takesCalls false for a worker that nothing can call
 * @param doubtful the dependencies that are guessed from a kind which is itself in doubt. That the
 *     component works shows nothing about them
 * @param proxies what proxies measure of it
 */
public record Position(
    List<String> stacks,
    Kind kind,
    int distance,
    boolean guessesCalls,
    boolean takesCalls,
    Set<String> doubtful,
    List<Proxy> proxies) {
  /** The stack of what all stacks share. */
  public static final String ALL = "all";

  /** The position of a component that has no stack and no proxy. */
  public static final Position NONE = new Position(List.of(), List.of());

  /** Creates the position of a component whose kind has not been derived yet. */
  public Position(List<String> stacks, List<Proxy> proxies) {
    this(stacks, Kind.PLATFORM, 0, false, true, Set.of(), proxies);
  }

  /**
   * A proxy in front of a service, or a probe of its address.
   *
   * @param checks the ids of the service's checks that read the metrics of the proxy
   * @param unreached queries that have a sample while the proxy cannot connect to the service
   * @param interrupted queries that have a sample if the service was just down or restarted
   */
  public record Proxy(
      String id, Set<String> checks, List<Query> unreached, List<Query> interrupted) {
    /** Returns the id of the copy that a service gets of one of its proxy's checks. */
    public static String copyId(String proxy, String check) {
      return proxy + "-" + check;
    }
  }

  /** Returns whether two lists of stacks have one in common. */
  public static boolean overlap(List<String> one, List<String> other) {
    return !one.isEmpty()
        && !other.isEmpty()
        && (one.contains(ALL) || other.contains(ALL) || !Collections.disjoint(one, other));
  }

  /** Returns whether the other is a service of the same stack that is no closer to users. */
  public boolean mayCall(Position other) {
    return guessesCalls
        && other.kind == Kind.SERVICE
        && other.takesCalls
        && other.distance >= distance
        && overlap(stacks, other.stacks);
  }

  /** Returns whether the component has checks of the proxy or probe with this id. */
  public boolean isBehind(String proxy) {
    return !proxies.isEmpty() && proxies.stream().anyMatch(one -> one.id().equals(proxy));
  }

  /** Returns whether it is a probe or a proxy, except a web server that is itself behind one. */
  public boolean isEntrance() {
    return (kind == Kind.PROXY || kind == Kind.PROBE) && proxies.isEmpty();
  }

  /** Returns whether a check of the component reads the metrics of a proxy. */
  public boolean isOfProxy(Check check) {
    return proxies.stream().anyMatch(proxy -> proxy.checks().contains(check.id()));
  }

  /** Returns the queries that show whether a proxy or the service is to blame. */
  public Stream<Query> queries() {
    return proxies.stream()
        .flatMap(proxy -> Stream.concat(proxy.unreached().stream(), proxy.interrupted().stream()));
  }
}
