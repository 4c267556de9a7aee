package dev.panopticon.rules.draft;

import dev.panopticon.core.promql.LabelMatcher;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.rules.draft.RulePack.Parameter;
import dev.panopticon.rules.internal.loader.Kind;
import dev.panopticon.rules.internal.yaml.YamlValues;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Lets Kubernetes say how many instances there should be, if the server has kube-state-metrics.
 * What runs on each node expects no number of nodes. What runs as a deployment gets the checks of
 * that deployment, so that both are one cause.
 */
final class Workloads {
  private static final String NODES = "count by (node) (kube_node_info)";
  private static final String DEPLOYMENTS =
      "count by (namespace, deployment) (kube_deployment_spec_replicas)";
  private static final String UNSCRAPED =
      "sum(min_over_time(kube_daemonset_status_number_ready{%s}[5m]))"
          + " - on () group_right () count by (job) (up{%s})";
  private static final Pattern POD = Pattern.compile("(.+)-[a-z0-9]+-[a-z0-9]{5}");

  /** The value of {@code adds-to} in the pack that rates the deployment of a component. */
  private static final String ADDS_TO = "deployments";

  private static final String DEPLOYMENT = "deployment";
  private static final Line ONE = new Line("1", "a minimum; Kubernetes lists them");
  private static final String SCRAPED = "scraped";
  private static final String VOTERS = "voters";

  /** The names are part of queries, and VictoriaMetrics takes 16,384 bytes. */
  private static final int MAX_LIST_LENGTH = 8000;

  private final Inventory inventory;
  private final Optional<Pack> pack;
  private final boolean hasNodes;

  /** The namespaces of the deployments with each name. */
  private final Map<String, List<String>> namespaces = new HashMap<>();

  Workloads(Inventory inventory, ServerQueries server, Collection<Pack> packs)
      throws DraftException {
    this.inventory = inventory;
    this.pack = packs.stream().filter(one -> one.hints().addsTo().equals(ADDS_TO)).findFirst();
    Map<String, List<Sample>> answers = server.askAll(List.of(NODES, DEPLOYMENTS));
    this.hasNodes = !answers.getOrDefault(NODES, List.of()).isEmpty();
    for (Sample one : answers.getOrDefault(DEPLOYMENTS, List.of())) {
      namespaces
          .computeIfAbsent(one.labels().value(DEPLOYMENT), name -> new ArrayList<>())
          .add(one.labels().value("namespace"));
    }
  }

  /**
   * Returns the components with the sizes that Kubernetes leaves them.
   *
   * @param families the families of the draft
   */
  List<DraftComponent> apply(List<DraftComponent> components, List<DraftComponent> families) {
    boolean areMembers =
        families.stream().anyMatch(one -> one.packs().get(0).memberLabel().equals(DEPLOYMENT));
    // The component that rates all deployments also reports it if kube-state-metrics is down.
    if (!hasNodes || components.stream().allMatch(one -> ratedApart(one).isEmpty())) {
      return new ArrayList<>(components);
    }
    Set<String> ids = components.stream().map(DraftComponent::id).collect(Collectors.toSet());
    Set<String> rated = new TreeSet<>();
    int length = 0;
    List<DraftComponent> changed = new ArrayList<>();
    for (DraftComponent component : components) {
      Optional<String> name = deployment(component);
      if (name.isPresent() && length < MAX_LIST_LENGTH && rated.add(name.get())) {
        length += name.get().length() + 1;
        DraftComponent joined = withDeployment(component, name.get());
        String member = Ids.of(name.get()); // a component with the id of a member adds to it
        changed.add(areMembers && ids.add(member) ? joined.withId(member) : joined);
      } else {
        changed.add(withoutNodeCount(withoutReplacedChecks(component)));
      }
    }
    Line names = Line.list(rated, "their own components rate these deployments");
    changed.replaceAll(
        one ->
            ratedApart(one)
                .filter(name -> !rated.isEmpty())
                .map(name -> one.withParameter(name, names))
                .orElse(one));
    return changed;
  }

  /** Returns the first parameter of this kind that a pack of the component declares. */
  private static Optional<String> parameter(DraftComponent component, Predicate<Parameter> kind) {
    return component.packs().stream()
        .flatMap(one -> one.parameters().stream())
        .filter(kind)
        .map(Parameter::name)
        .findFirst();
  }

  /** Returns the parameter for the deployments that a component leaves to others. */
  private static Optional<String> ratedApart(DraftComponent component) {
    return parameter(component, one -> one.name().endsWith("_rated_apart"));
  }

  /**
   * Returns the deployment that all targets of a component belong to. The labels that select a part
   * of a job would also be required of kube-state-metrics, so such a part has none.
   */
  private Optional<String> deployment(DraftComponent component) {
    if (pack.isEmpty()
        || !component.scales()
        || component.jobs().size() != 1
        || component.jobs().get(0).pushes()
        || component.keys().containsKey(TargetKeys.WHERE)) {
      return Optional.empty();
    }
    List<String> names =
        inventory.targets(component.jobs()).stream()
            .map(target -> deployment(target.labels()))
            .distinct()
            .toList();
    return names.stream().findFirst().filter(name -> names.size() == 1 && !name.isEmpty());
  }

  /** Returns the deployment of a pod; empty if it has none, or another has the same name. */
  private String deployment(Labels target) {
    Matcher pod = POD.matcher(target.value("pod"));
    return pod.matches() && List.of(target.value("namespace")).equals(namespaces.get(pod.group(1)))
        ? pod.group(1)
        : "";
  }

  private DraftComponent withDeployment(DraftComponent component, String name) {
    String job = component.jobs().get(0).label();
    DraftComponent joined =
        withMinimumOfOne(component)
            .withPack(pack.orElseThrow())
            .withParameter(DEPLOYMENT, Line.of(YamlValues.name(name)))
            .withParameter("deployment_job", Line.of(YamlValues.name(job)));
    if (component.kind() != Kind.SERVICE && component.kind() != Kind.UNKNOWN) {
      return joined; // others need a proxy or a name server, even if it was scaled to zero
    }
    if (component.kind() == Kind.UNKNOWN && !component.isApplication()) {
      joined = joined.withKey("title", Line.of(YamlValues.name(component.id())));
    }
    return joined.withKey(VOTERS, new Line("{ at-least: 0 }", "its deployment says how many"));
  }

  /** An added pack may rate something better than its base pack can with plain selectors. */
  private static DraftComponent withoutReplacedChecks(DraftComponent component) {
    DraftComponent changed = component;
    for (Pack added : component.packs().stream().filter(Pack::isAddition).toList()) {
      for (String check : added.hints().disable()) {
        changed = changed.withCheckKey(check, "enabled", new Line("false", added.hints().reason()));
      }
    }
    return changed;
  }

  /** A node that has died is still listed, and its targets are still scraped. */
  private DraftComponent withoutNodeCount(DraftComponent component) {
    Optional<String> nodes =
        parameter(component, one -> one.foundBy().startsWith("count(kube_node_info"));
    if (nodes.isPresent()) {
      DraftComponent changed = component.withParameter(nodes.get(), ONE);
      return counts(component).equals(List.of(nodes.get())) ? changed.withSize(1) : changed;
    }
    if (component.kind() != Kind.MACHINES
        || counts(component).size() != 1
        || !inventory.targets(component.jobs()).stream().allMatch(Target::isPod)) {
      return component;
    }
    List<String> names =
        inventory.targets(component.jobs()).stream()
            .map(target -> target.labels().value("pod").replaceFirst("-[a-z0-9]+$", ""))
            .distinct()
            .toList();
    String query =
        UNSCRAPED.formatted(
            new LabelMatcher("daemonset", names),
            new LabelMatcher("job", Job.labels(component.jobs())));
    return withMinimumOfOne(component)
        .withKey(VOTERS, Line.of("{ at-least: %s }".formatted(counts(component).get(0))))
        .withCheckKey(SCRAPED, "title", Line.of("Pods of the daemon set that are not scraped"))
        .withCheckKey(SCRAPED, "query", Line.of(YamlValues.restOfLine(query)))
        .withCheckKey(SCRAPED, TargetKeys.BY, Line.of("job"))
        .withCheckKey(SCRAPED, VOTERS, Line.of("0"))
        .withCheckKey(SCRAPED, "healthy", Line.of("value <= 0"))
        .withCheckKey(SCRAPED, "else", Line.of("warning"))
        .withCheckKey(SCRAPED, "for", Line.of("5m"));
  }

  private static DraftComponent withMinimumOfOne(DraftComponent component) {
    DraftComponent changed = component.withSize(1);
    for (String count : counts(component)) {
      changed = changed.withParameter(count, ONE);
    }
    return changed;
  }

  /** Returns the parameters that say how many instances a component has. */
  private static List<String> counts(DraftComponent component) {
    return component.packs().stream()
        .map(one -> one.about().voters())
        .filter(component.parameters()::containsKey)
        .distinct()
        .toList();
  }
}
