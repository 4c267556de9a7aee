package dev.panopticon.rules.internal.schema;

import dev.panopticon.rules.internal.schema.Value.Changes;
import dev.panopticon.rules.internal.schema.Value.Either;
import dev.panopticon.rules.internal.schema.Value.Keys;
import dev.panopticon.rules.internal.schema.Value.Many;
import dev.panopticon.rules.internal.schema.Value.NameKind;
import dev.panopticon.rules.internal.schema.Value.Named;
import dev.panopticon.rules.internal.schema.Value.OneOf;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The keys of a cluster file, of its includes, and of parameters. */
final class ClusterKeys {
  private ClusterKeys() {}

  static List<Key> all() {
    List<Key> keys = new ArrayList<>(ofAnyCluster());
    keys.add(
        Key.optional(
            "fleet",
            Notation.LABEL,
            "The label that tells the clusters of a metrics store apart. Each of its values becomes a cluster "
                + "with the rules of this file."));
    keys.add(
        Key.optional(
            "clusters",
            Named.of(Notation.ANY_NAME, new Changes(Level.MEMBER)),
            "The clusters that the `fleet` must have, by the value of its label, each with the keys in "
                + "which it differs. These are merged as for `extends`, but a component with `extends` "
                + "or `jobs` replaces the shared one."));
    return List.copyOf(keys);
  }

  static List<Key> ofMember() {
    Set<String> shared =
        Set.of(
            "title",
            "labels",
            "parameters",
            "components",
            "override",
            "host-label",
            "may-be-down",
            "downgrade-unneeded",
            "ignored-jobs");
    List<Key> keys = new ArrayList<>();
    keys.add(Key.optional("enabled", Notation.BOOLEAN, "`true`", "Whether this cluster is rated."));
    keys.add(
        Key.optional(
            "pages",
            Notation.BOOLEAN,
            "`true`",
            "With `false`, its alerts are at most warnings. Its ratings stay as they are."));
    ofAnyCluster().stream().filter(key -> shared.contains(key.name())).forEach(keys::add);
    return List.copyOf(keys);
  }

  private static List<Key> ofAnyCluster() {
    List<Key> keys = new ArrayList<>();
    keys.add(Key.required("panopticon", Notation.VERSION, "The version of the file format."));
    keys.add(Key.required("cluster", Notation.ID, "The cluster's id."));
    keys.add(
        Key.optional(
            "extends",
            Notation.FILE,
            "Another cluster file, whose keys this one has unless it sets them. Maps are merged key "
                + "by key, `~` removes a key, includes add up, and any other value replaces the old "
                + "one. Paths are relative to the file that contains them."));
    keys.addAll(SharedKeys.about());
    keys.add(SharedKeys.labels());
    keys.add(
        Key.optional(
            "parameters",
            parameters(),
            "Values for the parameters of included files, and declarations of the cluster's "
                + "own parameters. Values from `--set` or from the application take precedence."));
    keys.add(
        Key.optional(
            "include",
            new Many(Either.of(Notation.FILE, new Keys(Level.INCLUDE)), 0, true),
            "The component files to include, by name or by a pattern such as `services/*.yaml`. "
                + "Each must be on the class path, or in or below the folder of the cluster file "
                + "unless the caller names a wider root."));
    keys.add(
        Key.optional(
            "components",
            Named.of(Notation.COMPONENT_NAME, new Keys(Level.COMPONENT)),
            "Components that are defined directly in the cluster file, by id."));
    keys.add(
        Key.optional(
            "override",
            overrides(),
            "Changes to included components and checks, by `COMPONENT` or `COMPONENT/CHECK`. "
                + "Maps are merged key by key, `~` removes a key, and any other value replaces the "
                + "old one. If a check already has `else: critical`, repeating it here removes the "
                + "check's `warning` condition. If a check has `queries`, `query` replaces the "
                + "query that its `value` names. `panopticon`, `component`, `extends`, `with` and `bind` cannot be changed."));
    keys.add(
        Key.optional(
            "host-label",
            Notation.LABEL,
            "`instance`",
            "The label that identifies the host of a sample. A port at the end of its value "
                + "is ignored, unless the value is a URL."));
    keys.add(
        Key.optional(
            "may-be-down",
            new Value.Either(List.of(Notation.PROMQL, new Value.Many(Notation.FILE, 1, false))),
            "A query for the series of `up` whose targets are down on purpose, such as pods that "
                + "start. Checks whose `voters` is a minimum take them for removed, in each query "
                + "that is a plain selector of `up`. In its place, name packs that have such a query, "
                + "such as `classpath:service.yaml`."));
    keys.addAll(causes());
    keys.addAll(SharedKeys.voting());
    keys.addAll(SharedKeys.times());
    return List.copyOf(keys);
  }

  /** The keys that control how the faults of different components are related. */
  private static List<Key> causes() {
    return List.of(
        Key.optional(
            "together",
            Notation.DURATION,
            "`10m`",
            "How much earlier than a fault its cause may have started. An older problem is "
                + "reported as a separate root cause. Applies only if the start times are known."),
        Key.optional(
            "downgrade-unneeded",
            Notation.BOOLEAN,
            "`false`",
            "Whether a component that users do not seem to need, such as a cache, makes the "
                + "cluster a warning at most. This applies while all components that depend on it "
                + "do so with `soft` or `maybe`, and are seen serving their requests."),
        Key.optional(
            "ignored-jobs",
            new Many(Notation.TEXT, 0, true),
            "The jobs that need no rules. With this key, even if it is `[]`, each status lists any other "
                + "job within `where` that no check reads under \"Not measured\". To ignore a part of a "
                + "job, write it as the status names it."),
        Key.optional(
            "test-namespaces",
            new Many(Notation.TEXT, 0, true),
            "The Kubernetes namespaces whose faults are at most a warning, such as `[staging, pr-*]`. "
                + "It needs a component that extends `workload.yaml`."),
        Key.optional(
            "warn-unrated-jobs",
            Notation.UNRATED,
            "`false`",
            "Whether to add the component `unrated-jobs`, which is a warning while the server has a "
                + "job within `where` that no check selects and no member of a family is named after. "
                + "With `failing`, it only warns while such a job is down or fails over 80% of its requests. "
                + "The latter then also applies to a service whose counter has no series. "
                + "With `paging`, a job that has worked is rated like a service, and its alerts have the job's team."));
  }

  /** Values of parameters and declarations, by name. */
  static Named parameters() {
    return Named.of(Notation.PARAMETER_NAME, Either.of(given(), new Keys(Level.PARAMETER)));
  }

  /** The value of a parameter. */
  static Either given() {
    return Either.of(Notation.GIVEN, new Many(Notation.GIVEN, 0, false));
  }

  private static Named overrides() {
    return Named.of(
        new NameKind(Notation.COMPONENT_NAME, new Changes(Level.COMPONENT)),
        new NameKind(Notation.CHECK_PATH, new Changes(Level.CHECK)));
  }

  static List<Key> ofInclude() {
    return List.of(
        Key.required("file", Notation.FILE, "The component file to include, or a pattern."),
        Key.optional(
            "as",
            Notation.COMPONENT,
            "The id that the component has in this cluster, instead of the id in its file."),
        Key.optional(
            "with",
            Named.of(Notation.PARAMETER_NAME, given()),
            "Parameter values that apply only to this component."),
        SharedKeys.where(),
        Key.optional(
            "bind",
            Named.of(Notation.ANY_NAME, Notation.ID),
            "The component that fills each role of the included file: `{ ROLE: ID }`."));
  }

  static List<Key> ofParameter() {
    return List.of(
        Key.optional(
            "type",
            new OneOf(List.of("number", "text", "list", "duration")),
            "the type of `default`, otherwise `number`",
            "The type of the parameter. A default with the unit `w` or `y`, such as `1w`, is "
                + "a duration only with `type: duration`."),
        Key.optional(
            "default",
            given(),
            "The value to use if none is set. A parameter without a default must be given a "
                + "value. A number may be an expression that uses other parameters, a share "
                + "such as `20%`, or seconds such as `500ms`."),
        Key.optional("min", Notation.NUMBER, "The smallest value allowed."),
        Key.optional("max", Notation.NUMBER, "The largest value allowed."),
        Key.optional(
            "description", Notation.TEXT, "A description of the parameter, including its unit."),
        Key.optional(
            "found-by",
            Notation.PROMQL,
            "A selector or query with which the value can be discovered on a Prometheus "
                + "server. `${NAME}` inserts another parameter from the same `parameters` map."));
  }
}
