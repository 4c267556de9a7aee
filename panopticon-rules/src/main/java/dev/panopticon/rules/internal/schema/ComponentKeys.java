package dev.panopticon.rules.internal.schema;

import dev.panopticon.rules.internal.schema.Value.Changes;
import dev.panopticon.rules.internal.schema.Value.Either;
import dev.panopticon.rules.internal.schema.Value.Keys;
import dev.panopticon.rules.internal.schema.Value.Many;
import dev.panopticon.rules.internal.schema.Value.NameKind;
import dev.panopticon.rules.internal.schema.Value.Named;
import java.util.ArrayList;
import java.util.List;

/** The keys of a component and its roles. */
final class ComponentKeys {
  private ComponentKeys() {}

  static List<Key> all() {
    List<Key> keys = new ArrayList<>();
    keys.add(
        Key.optional(
            "panopticon",
            Notation.VERSION,
            "The version of the file format. Required in a component file."));
    keys.add(
        Key.optional(
            "component", Notation.COMPONENT, "The component's id. Required in a component file."));
    keys.add(adaptable());
    keys.addAll(extension());
    keys.addAll(FamilyKeys.ofComponent());
    keys.addAll(SharedKeys.about());
    keys.add(SharedKeys.labels());
    keys.add(
        Key.optional(
            "group",
            Notation.TEXT,
            "The heading under which the status page lists the component, such as `Stores`. "
                + "It does not affect ratings."));
    keys.add(
        Key.optional(
            "machines",
            Notation.BOOLEAN,
            "`false`",
            "Whether the instances of this component are the machines that others run on. A "
                + "fault on one machine then explains only the faults of instances on that machine."));
    keys.addAll(requirements());
    keys.addAll(position());
    keys.addAll(ownRating());
    keys.addAll(
        SharedKeys.part(
            "The worst rating that this component can give the cluster. Components that "
                + "depend on it still receive its full rating."));
    keys.add(pages());
    keys.addAll(SharedKeys.voting());
    keys.addAll(SharedKeys.times());
    keys.add(
        Key.optional(
            "changes",
            new Keys(Level.CHANGES),
            "The queries that show what changed before a fault. They are only sent when a root "
                + "cause begins, and do not affect ratings."));
    keys.add(
        Key.optional(
            "reasons",
            Named.of(Notation.CHECK_NAME, new Keys(Level.REASON)),
            "The possible reasons for its faults, by id. The first whose query has a sample is added to the description of "
                + "the cause. The queries are only sent while the component is a root cause, and do not affect ratings."));
    keys.add(
        Key.optional(
            "init",
            new Keys(Level.INIT),
            "How `panopticon init` uses this file as a pack. The guesses within a `stack` go by "
                + "`kind` and `used-by-pods`."));
    return List.copyOf(keys);
  }

  private static Key pages() {
    return Key.optional(
        "pages",
        Notation.BOOLEAN,
        "`true`",
        "With `false`, its alerts are at most warnings, and so are those of its backends at the proxies and probes "
            + "that it is `behind`. No rating changes, and a component that fails because of it still pages. "
            + "Exported rules ignore this key.");
  }

  private static Key adaptable() {
    return Key.optional(
        "adaptable",
        Notation.BOOLEAN,
        "`false`",
        "Whether the runbooks, hold times and limits in this component file are defaults, which are "
            + "adapted to the site, such as by adding the namespace to a command. All shipped packs set it.");
  }

  /** The keys that build a component from other files. */
  private static List<Key> extension() {
    return List.of(
        Key.optional(
            "extends",
            new Many(Notation.FILE, 1, true),
            "The component files whose checks, parameters and dependencies this component has. "
                + "Paths are relative to the file that lists them. The component's other keys act "
                + "as an override. Keys such as `voters` and `for` at the top of a listed file "
                + "apply to its own checks. Of two checks named `up`, the first is used. Of two "
                + "others with one id, the later is named `FILE-ID`, where `FILE` is the "
                + "`component` of its file."),
        Key.optional(
            "with",
            Named.of(Notation.PARAMETER_NAME, ClusterKeys.given()),
            "Values for the parameters of the extended files, which apply only to this component. "
                + "`${other}` passes on the value of another string, list or duration."),
        Key.optional(
            "bind",
            Named.of(Notation.ANY_NAME, Notation.ID),
            "The component that fills each role of the extended files: `{ ROLE: ID }`."));
  }

  /** The keys for the parameters, jobs and dependencies of a component. */
  private static List<Key> requirements() {
    return List.of(
        Key.optional(
            "parameters",
            ClusterKeys.parameters(),
            "The parameters that this component uses. Components that declare a parameter of "
                + "the same name share its value."),
        Key.optional(
            "roles",
            Named.of(Notation.ANY_NAME, new Keys(Level.ROLE)),
            "Placeholders for components that this one depends on. The cluster file chooses "
                + "the actual components with `bind`."),
        Key.optional(
            "jobs",
            new Many(Notation.TEXT, 0, true),
            "The Prometheus jobs that scrape this component. Each job adds a check that its "
                + "targets are up. The id of that check is `up`, or `up-JOB` if there are several "
                + "jobs."),
        Key.optional(
            "depends-on",
            Either.of(
                Named.of(Notation.ANY_NAME, Either.of(Notation.impacts(), map())),
                new Many(Notation.ID, 1, true)),
            "The components or roles that this component depends on, each with its impact. "
                + "`hard` passes the rating of the dependency on unchanged, `warning` (or `warn`) "
                + "passes on at most a warning, `soft` ignores a warning and turns anything worse "
                + "into a warning, and `none` passes nothing on. `maybe` passes nothing on either, "
                + "but lets the dependency explain a failing `symptom` check. Every cycle must "
                + "contain a `maybe` or `none`. A map like `{ critical: warning }` "
                + "sets the effect of each rating. Names without an impact are `hard`: `[etcd, "
                + "redis]`."));
  }

  /** The keys from which dependencies follow. */
  private static List<Key> position() {
    return List.of(
        Key.optional(
            "stack",
            new Many(Notation.TEXT, 1, true),
            "The stack that the component belongs to, several if they share it, or `all`. "
                + "Dependencies within a stack are guessed, unless `depends-on` has an entry for "
                + "them. A member of a family is only in those that are values of its `labels`, if any is."),
        Key.optional(
            "behind",
            Named.of(
                Notation.ANY_NAME, Named.of(Notation.ANY_NAME, new Many(Notation.TEXT, 1, true))),
            "The proxies in front of this service, each with the labels of the service in its "
                + "metrics: `{ traefik: { service: wiki@file } }`. The service gets the proxy's "
                + "checks by backend as `PROXY-CHECK`, and the proxy depends on it with `soft`."),
        Key.optional(
            "backends",
            new Keys(Level.BACKENDS),
            "What this proxy measures of the services that are `behind` it."));
  }

  static List<Key> ofBackends() {
    return List.of(
        Key.optional(
            "checks",
            Named.of(Notation.CHECK_NAME, new Changes(Level.CHECK)),
            "The checks that a service gets a copy of, each with the keys that differ. Those on "
                + "errors and latency take the limits of the service. One with a `query` need not be "
                + "a check of the proxy."),
        Key.optional(
            "unless",
            new Many(Notation.PROMQL, 1, true),
            "Queries that have a sample for each backend that the proxy cannot connect to. The "
                + "proxy is then the cause, provided that the service has answered its recent scrapes, or is not scraped and the proxy has just been reloaded. "
                + "On Kubernetes, its other backends must fail too."),
        Key.optional(
            "reasons",
            Named.of(Notation.CHECK_NAME, new Keys(Level.REASON)),
            "The reasons that a Kubernetes workload gets for these checks, after its own. They are limited to its backends."),
        Key.optional(
            "by",
            new Many(Notation.LABEL, 1, true),
            "The labels that `panopticon init` writes under `behind`."),
        Key.optional(
            "found-by",
            Notation.PROMQL,
            "A query with a series for each backend, in whose labels `panopticon init` looks for "
                + "the names and addresses of services."));
  }

  /** The keys that determine the component's own rating. */
  private static List<Key> ownRating() {
    return List.of(
        Key.optional(
            "checks",
            Named.of(
                new NameKind(Notation.CHECK_NAME, new Keys(Level.CHECK)),
                new NameKind(Notation.UP_CHECK_NAME, new Changes(Level.CHECK))),
            "The checks of the component, by id. The worst of their ratings is the "
                + "component's own rating. An entry `up` without a query modifies the check that "
                + "`jobs` adds: `up: { combine: any }`."),
        Key.optional(
            "members",
            new Many(Notation.ID, 1, true),
            "Makes this component a group of redundant components, whose ratings are combined "
                + "by `combine`. A group has no checks of its own."),
        SharedKeys.combineMembers());
  }

  private static Named map() {
    return Named.of(Notation.RATING_NAME, Notation.ratings());
  }

  static List<Key> ofReason() {
    return List.of(
        Key.required(
            "query", Notation.PROMQL, "The query that has a sample while the reason applies."),
        Key.required(
            "fault",
            Notation.TEXT,
            "A clause that says what is wrong, such as `its disk is full`. `{{ $labels.NAME }}` inserts a label of the sample, and `{{ $value }}` its value."),
        Key.optional(
            "runbook",
            Notation.TEXT,
            "that of the failing check",
            "What to do about it, with the same placeholders."),
        Key.optional(
            "checks",
            new Many(Notation.TEXT, 1, true),
            "any check",
            "The ids of the checks of which one must fail."),
        SharedKeys.where());
  }

  static List<Key> ofChanges() {
    return List.of(
        Key.optional(
            "version",
            Notation.PROMQL,
            "Series with the label `version`, `service_version` or `revision`."),
        Key.optional(
            "rollout",
            Notation.PROMQL,
            "A number that rises with each deployment, or the series of kube_replicaset_spec_replicas, where another replica set gets pods. A rise during a gap does not count."),
        Key.optional(
            "reload", Notation.PROMQL, "The Unix time at which the configuration was last loaded."),
        Key.optional("restart", Notation.PROMQL, "The Unix time at which each instance started."));
  }

  static List<Key> ofInit() {
    Many names = new Many(Notation.TEXT, 0, true);
    return List.of(
        Key.optional(
            "kind",
            new Value.OneOf(
                List.of("probe", "proxy", "service", "unknown", "store", "platform", "machines")),
            "`platform` for `init`",
            "The part that the system plays in serving requests. Dependencies are guessed from it. "
                + "In a stack, a component without this key is a service if it has a symptom, "
                + "and otherwise a store, or `unknown` if its pack has `found-by`. If it has `needs`, no guess lowers its rating."),
        Key.optional("id", Notation.TEXT, "the pack's `component`", "The id of the component."),
        Key.optional(
            "adds-to",
            Notation.TEXT,
            "The pack whose components get these checks as well. A file named `PACK-trends.yaml` "
                + "does not need this key. With `deployments`, it is added to each component whose "
                + "pods are one Kubernetes deployment. `jobs` marks the shipped packs that suit any job."),
        Key.optional(
            "joins",
            Notation.TEXT,
            "Another pack for the same system. If both are found on the same machines, they make "
                + "one component."),
        Key.optional(
            "scales",
            Notation.BOOLEAN,
            "`false`",
            "Whether any instance can replace any other, so that the number of pods may vary."),
        Key.optional(
            "used-by-pods",
            Notation.BOOLEAN,
            "`false`",
            "Whether every service and probe of its stack may depend on the system. For machines, "
                + "whether a component that lists no machines may run on them."),
        Key.optional(
            "requests",
            new Many(Notation.PROMQL, 1, true),
            "The series from which the pack rates the requests of a service. A service gets only "
                + "one such pack; one that adds to another comes first."),
        Key.optional(
            "members",
            Notation.PROMQL,
            "For a family, the series that show its members. The largest family with `calls` is "
                + "used. Others, and those whose members are jobs, need 20 members."),
        Key.optional(
            "replaces",
            names,
            "The checks that this pack rates instead, as `PACK/CHECK`. Unless it is a family, that "
                + "applies only to its own jobs. If the members of a family are jobs, a `PACK` "
                + "turns the services that have it into members."),
        Key.optional(
            "clients",
            Notation.PROMQL,
            "The series that show that a service uses such a store. A service without them gets "
                + "no dependency on it if another service with the same packs has them."),
        Key.optional(
            "single",
            Notation.PROMQL,
            "The series that find the system in a job with one target, if no `found-by` does."),
        Key.optional(
            "left-out",
            Notation.PROMQL,
            "A query for the jobs that cannot be scraped by design. They are named, but not rated."),
        Key.optional(
            "may-be-down",
            Notation.PROMQL,
            "The query that a cluster file gets if it names this pack under that key."),
        Key.optional(
            "clusters-by",
            names,
            "The labels that tell the clusters in one job apart. Each becomes a component."),
        Key.optional(
            "roles-by",
            names,
            "The labels that tell the roles in one cluster apart. A pack counts only the roles "
                + "that have its metrics."),
        Key.optional(
            "labels-of",
            Notation.PROMQL,
            "`up`",
            "The series that have the labels of `clusters-by` and `roles-by`."),
        Key.optional(
            "membership",
            Notation.PROMQL,
            "What each instance has said about its cluster within a day. Each cluster in a job "
                + "becomes a component. A sample has a name that its instances share in the label "
                + "`member_of`, or the address of another instance in `peer_at`. Any other sample is "
                + "the least number of members: 1 for a single server, and 0 if it is not known."),
        Key.optional("disable", names, "The checks to disable."),
        Key.optional("require-all", names, "The checks that every instance must pass."),
        Key.optional(
            "when",
            Notation.PROMQL,
            "Applies `disable` and `require-all` only if this query has a sample for the job."),
        Key.optional("reason", Notation.TEXT, "The comment on the checks that are changed."),
        Key.optional(
            "lists",
            Named.of(Notation.PARAMETER_NAME, Notation.PROMQL),
            "For a list parameter, a query for what is normal in the job. The label values of its "
                + "samples are added to the default."));
  }

  static List<Key> ofRole() {
    return List.of(
        Key.optional("description", Notation.TEXT, "A description of what the role is for."),
        Key.optional(
            "optional",
            Notation.BOOLEAN,
            "`false`",
            "Whether the role may be left unbound, in which case the dependency is omitted."),
        Key.optional(
            "default",
            Notation.COMPONENT,
            "The component that fills the role if `bind` names none, provided that the "
                + "cluster has this component."),
        Key.optional(
            "played-by",
            new Many(Notation.PACK, 1, true),
            "The rule packs that can fill the role, the most likely one first."));
  }
}
