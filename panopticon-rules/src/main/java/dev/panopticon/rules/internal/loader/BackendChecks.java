package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Meaning;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.Impact;
import dev.panopticon.core.cluster.Reason;
import dev.panopticon.core.evidence.Position;
import dev.panopticon.core.evidence.RecentChange;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.sample.Query;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.internal.promql.Queries;
import dev.panopticon.rules.internal.schema.Level;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Suggestion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Reads the key {@code behind}: a service gets a copy of each check that its proxy makes by
 * backend, or a probe by address, limited to its own backends.
 *
 * @param components the enabled components by id, which are replaced by the changed ones
 * @param cluster the keys that components inherit
 */
public record BackendChecks(
    Map<String, LoadedComponent> components,
    Mapping cluster,
    Dependencies dependencies,
    Context context) {
  public static final String BEHIND = "behind";
  public static final String BACKENDS = "backends";

  /** A proxy may still show failed connections this long after a restart of the service. */
  private static final int RESTART_SECONDS = 180;

  /** Reports the keys with a wrong shape, even if no service is behind the component. */
  static void checkShapes(MappingReader component, Context context) {
    MappingReader backends = context.reader(component.section(BACKENDS)).allowing(Level.BACKENDS);
    backends.someScalars("unless");
    backends.scalar("found-by");
    var _ =
        new ReasonReader(Mapping.empty(component.place()), context)
            .read(backends.section(ReasonReader.KEY));
    if (!backends.someScalars("by").isEmpty()) {
      new VotersReader(backends, context).labels("by");
    }
    Mapping checks = backends.section("checks");
    for (String id : checks.keys()) {
      context.reader(context.reader(checks).section(id)).allowing(Level.CHECK);
    }
  }

  void addAll(Set<String> disabled) {
    List.copyOf(components.keySet()).forEach(id -> addTo(id, disabled));
  }

  /** Adds the checks of its proxies to one service. */
  public void addTo(String id, Set<String> disabled) {
    for (Entry behind : context.reader(get(id).source().map()).section(BEHIND)) {
      if (!disabled.contains(behind.name()) && isValid(get(id), behind)) {
        components.put(id, get(id).with(withChecks(get(id), get(behind.name()), behind)));
        addDependency(get(behind.name()), id, behind.key().place());
      }
    }
  }

  /** Returns the labels that name a backend of a proxy. */
  static List<String> labels(LoadedComponent proxy) {
    return proxy.source().map().section(BACKENDS).get("by").stream()
        .flatMap(Node::scalars)
        .map(one -> one.text().strip())
        .toList();
  }

  private LoadedComponent get(String id) {
    return Objects.requireNonNull(components.get(id));
  }

  private boolean isValid(LoadedComponent service, Entry behind) {
    Place place = behind.key().place();
    String id = behind.name();
    int errors = context.problems().errorCount();
    if (!components.containsKey(id)) {
      context.report(
          Code.UNKNOWN_NAME,
          place,
          "there is no component '%s'%s".formatted(id, Suggestion.of(id, components.keySet())));
    } else if (!get(id).source().map().has(BACKENDS)) {
      context.report(
          Code.CONFLICT,
          place,
          "'%s' has no checks by backend; extend the pack of a proxy there, or list them under 'backends'"
              .formatted(id));
    } else if (service.source().map().has(Family.EACH) || service.component().group().isPresent()) {
      context.report(
          Code.CONFLICT, place, "write 'behind' in a single service, not in a family or group");
    } else if (!(behind.value() instanceof Mapping labels) || labels.entries().isEmpty()) {
      context.report(
          Code.SHAPE,
          place,
          "write the labels of the backend in the metrics of the proxy, like `%s: { service: shop }`"
              .formatted(id));
    }
    return errors == context.problems().errorCount();
  }

  /** Returns a service with the checks and reasons of one proxy or probe. */
  public Component withChecks(LoadedComponent service, LoadedComponent proxy, Entry behind) {
    Context ofProxy = context.of(proxy.parameters());
    MappingReader backends = context.reader(proxy.source().map().section(BACKENDS));
    MappingReader changes = context.reader(backends.section("checks"));
    Place place = behind.key().place();
    Mapping limited = Mapping.empty(place).with(Scalar.of(WhereReader.KEY, place), behind.value());
    Mapping around =
        WhereReader.inherit(
            proxy.source().map().overriddenBy(limited),
            Optional.ofNullable(cluster.entries().get(WhereReader.KEY)));
    Mapping inherited =
        WhereReader.inherit(
            Mapping.empty(place), Optional.ofNullable(around.entries().get(WhereReader.KEY)));
    Component own = service.component();
    List<Check> checks = new ArrayList<>(own.checks());
    Set<String> added = new HashSet<>();
    Map<String, Mapping> originals = new HashMap<>();
    proxy.checks().forEach(one -> originals.put(one.check().id(), one.map().without("runbook")));
    for (String name : backends.section("checks").keys()) {
      String id = Position.Proxy.copyId(behind.name(), name);
      if ((originals.containsKey(name)
              || changes.section(name).has("query")
              || changes.section(name).has("queries"))
          && checks.stream().noneMatch(one -> one.id().equals(id))) {
        Mapping keys =
            originals
                .getOrDefault(name, inherited)
                .overriddenBy(changes.section(name))
                .overriddenBy(limited);
        new CheckReader(
                Scalar.of(id, place),
                ServiceLimits.set(
                    new ServiceLimits(ofProxy).forService(keys, service), "voters", "0"),
                ofProxy,
                VotersReader.Size.NOBODY)
            .read()
            .ifPresent(checks::add);
        added.add(id);
      }
    }

    WhereReader where = new WhereReader(context.reader(around), ofProxy);
    where.read(); // reports wrong labels even if no query gets them
    List<Query> unreached =
        backends.scalars("unless").stream().flatMap(query -> where.query(query).stream()).toList();
    // The only scrapes in the template for Docker are those of cAdvisor, and it has no pods.
    boolean isOnDocker = WorkloadStandIns.isForDocker(service.source());
    List<Query> interrupted = isOnDocker || unreached.isEmpty() ? List.of() : interruptions(own);
    List<Position.Proxy> proxies = new ArrayList<>(own.position().proxies());
    proxies.add(
        new Position.Proxy(
            behind.name(),
            added,
            interrupted.isEmpty() ? afterReload(unreached, proxy.component()) : unreached,
            interrupted));
    Position position = new Position(List.of(), proxies);
    List<Reason> reasons =
        added.isEmpty()
                || isOnDocker
                || own.checks().stream().noneMatch(one -> one.meaning() == Meaning.PODS)
            ? List.of()
            : new ReasonReader(around, ofProxy)
                .read(backends.section(ReasonReader.KEY)).stream()
                    .map(one ->
                        new Reason(
                            Position.Proxy.copyId(behind.name(), one.id()),
                            one.query(),
                            added,
                            one.fault(),
                            PodRunbooks.of(service.source().map(), context.of(service.parameters()))
                                .inNamespace(one.runbook())))
                    .toList();
    return own.toBuilder().checks(checks).reasons(reasons).position(position).build();
  }

  /**
   * Nothing shows that a service is sound if it is not scraped. So a proxy that cannot connect to
   * it is only at fault if it has just been reloaded.
   */
  private static List<Query> afterReload(List<Query> unreached, Component proxy) {
    Query reload = proxy.changes().get(RecentChange.Kind.RELOAD);
    return reload == null
        ? List.of()
        : unreached.stream()
            .map(one ->
                Query.of(
                    "(%s) and on () (%s) > time() - %d"
                        .formatted(one.text(), reload.text(), RESTART_SECONDS)))
            .toList();
  }

  /**
   * Returns the queries for a recent failed scrape or restart; none if the service is not scraped.
   */
  private static List<Query> interruptions(Component service) {
    List<Query> queries = new ArrayList<>();
    service.checks().stream()
        .filter(Check::isUp)
        .flatMap(check -> check.queries().stream())
        .filter(up -> Queries.plain(up).isPresent())
        .map(up -> QueryFacts.of(up.text()).withoutExcuseOfDown().text())
        .forEach(up ->
            queries.add(Query.of("min_over_time(%s[%ds]) == 0".formatted(up, RESTART_SECONDS))));
    Query start = service.changes().get(RecentChange.Kind.RESTART);
    if (start != null && !queries.isEmpty()) {
      queries.add(Query.of("(%s) > time() - %d".formatted(start.text(), RESTART_SECONDS)));
    }
    return queries;
  }

  private void addDependency(LoadedComponent loaded, String service, Place place) {
    Component proxy = loaded.component();
    if (!Components.needs(proxy).contains(service)) {
      dependencies.add(proxy.id(), service, place);
      components.put(
          proxy.id(), loaded.with(proxy.toBuilder().dependsOn(service, Impact.soft()).build()));
    }
  }
}
