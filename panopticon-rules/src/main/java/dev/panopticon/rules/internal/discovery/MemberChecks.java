package dev.panopticon.rules.internal.discovery;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.HoldTimes;
import dev.panopticon.core.check.Meaning;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.evidence.Kind;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.rules.internal.inventory.Owners;
import dev.panopticon.rules.internal.inventory.Sign;
import dev.panopticon.rules.internal.loader.BackendChecks;
import dev.panopticon.rules.internal.loader.FamilyRules;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.RequestReader;
import dev.panopticon.rules.internal.loader.TestNamespaces;
import dev.panopticon.rules.internal.loader.UpChecks;
import dev.panopticon.rules.internal.loader.WorkloadStandIns;
import dev.panopticon.rules.internal.loader.WorkloadTemplate;
import dev.panopticon.rules.internal.loader.source.ClusterSource.ComponentSource;
import dev.panopticon.rules.internal.loader.source.PackHeader;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Decides which checks of a template a workload gets. */
record MemberChecks(WorkloadChoice choice, WorkloadPlaces.Placement placement) {

  /**
   * Leaves out the checks that have nothing to read. The limits of those on requests still apply to
   * the counts of a proxy.
   */
  ComponentSource withoutChecks(
      ComponentSource source, WorkloadTemplate template, String job, boolean isBasic) {
    Mapping checks = source.map().section("checks");
    for (String check : checks.keys()) {
      WorkloadTemplate.Subject subject = template.subject(check);
      boolean isOfOtherProgram =
          isBasic
              && !template.isPlain()
              && (subject == WorkloadTemplate.Subject.REQUESTS
                  || (subject == WorkloadTemplate.Subject.TARGETS && !UpChecks.isId(check)));
      if ((isOfOtherProgram || !applies(subject, source, template))
          && !(subject == WorkloadTemplate.Subject.REQUESTS
              && source.map().has(BackendChecks.BEHIND))) {
        checks = checks.without(check);
      } else if (subject == WorkloadTemplate.Subject.REQUESTS
          && job.equals(choice.job())
          && template.id().equals(choice.template())) {
        checks =
            checks.with(
                Objects.requireNonNull(checks.entries().get(check)).key(),
                withoutUnused(checks.section(check)));
      }
    }
    return source.withMap(source.map().with(Scalar.of("checks", checks.place()), checks));
  }

  private Mapping withoutUnused(Mapping check) {
    Mapping keys = check;
    for (Node.Entry entry : check) {
      List<Node> used = entry.value().items().stream().filter(one -> !isUnused(one)).toList();
      if (List.of(RequestReader.REQUESTS, RequestReader.STEADY).contains(entry.name())
          && !used.isEmpty()
          && used.size() < entry.value().items().size()) {
        keys = keys.with(entry.key(), new Node.Sequence(used, entry.value().place()));
      }
    }
    return keys;
  }

  private boolean isUnused(Node counter) {
    String text =
        counter instanceof Mapping keys
            ? keys.text("counter")
            : counter instanceof Scalar one ? one.text() : "";
    return choice.unused().contains(Sign.metric(text))
        && QueryFacts.of(text).selectors().size() == 1;
  }

  private boolean applies(
      WorkloadTemplate.Subject subject, ComponentSource source, WorkloadTemplate template) {
    Predicate<String> isTold =
        name ->
            !Objects.equals(source.with().get(name), template.loaded().source().with().get(name));
    return switch (subject) {
      case REMOVAL -> choice.wasRemoved();
      case DEPLOYMENT -> !choice.isRemoved() && choice.has(Workload.DEPLOYMENT);
      case STATEFUL_SET -> !choice.isRemoved() && choice.has(Workload.STATEFUL_SET);
      case CONTROLLER ->
          !choice.isRemoved() && !choice.workloads().stream().allMatch(Owners::isCounted);
      case SCRAPED_PODS ->
          !choice.job().isEmpty() && choice.workloads().stream().allMatch(Owners::isCounted);
      case CALLERS ->
          !placement.hosts().isEmpty() || Stream.of("service_names", "http_names").anyMatch(isTold);
      case REQUESTS ->
          !choice.job().isEmpty() && (!template.isPlain() || isTold.test("service_requests"));
      case TARGETS -> !choice.job().isEmpty();
      case OTHER -> !choice.isRemoved();
    };
  }

  private static boolean hasUsers(Collection<Check> checks) {
    return checks.stream().anyMatch(Signs::isOfUsers);
  }

  /**
   * Without a sign of users, failed scrapes and restarts say no more than missing pods do, so they
   * wait as long. A hold time that the team wrote stays.
   */
  private static Check withHoldTimeOfPods(Check check, LoadedComponent loaded) {
    Duration ofPods =
        loaded.component().checks().stream()
            .filter(Signs::isReadiness)
            .map(one -> one.holdTimes().worse())
            .min(Comparator.naturalOrder())
            .orElse(Duration.ZERO);
    HoldTimes own = check.holdTimes();
    boolean isDefault =
        loaded.checks().stream()
            .filter(one -> one.check().id().equals(check.id()))
            .allMatch(one ->
                one.map().get("for").stream().allMatch(time -> PackHeader.isDefault(time.place())));
    return isDefault
            && (check.isUp() || check.id().equals("restarts"))
            && own.worse().compareTo(ofPods) < 0
        ? check.toBuilder()
            .holdTimes(new HoldTimes(ofPods, own.better(), own.unknownGrace(), own.flapping()))
            .build()
        : check;
  }

  /** Adapts the checks that were read to the state of the workload, and adds its team. */
  LoadedComponent finished(LoadedComponent loaded, WorkloadTemplate template, FamilyRules rules) {
    TestNamespaces tests = rules.workloads().orElseThrow().tests();
    Component read = loaded.component();
    boolean countsRequests =
        (!choice.isBasic() || template.isPlain())
            && applies(WorkloadTemplate.Subject.REQUESTS, loaded.source(), template);
    Map<String, Check> checks = new LinkedHashMap<>();
    for (Check check : read.checks()) {
      boolean isUncounted =
          !countsRequests && template.subject(check.id()) == WorkloadTemplate.Subject.REQUESTS;
      boolean expectsLife =
          check.meaning() == Meaning.TRAFFIC
              || (read.position().isOfProxy(check) && check.meaning() != Meaning.REQUESTS);
      boolean isOfAgent = choice.docker().isPresent() && WorkloadStandIns.isOfAgent(check);
      if (!isUncounted && !isOfAgent && !(choice.wasRemoved() && expectsLife)) {
        Check own =
            choice.isRemoved() && check.isSymptom() ? SharedChecks.whileCalled(check) : check;
        if (template.subject(check.id()) == WorkloadTemplate.Subject.DEPLOYMENT
            && !choice.canaries().isEmpty()) {
          own = SharedChecks.sparing(choice.canaries(), own);
        }
        checks.put(
            check.id(),
            tests.contain(choice.name().namespace()) ? TestNamespaces.limited(own) : own);
      }
    }
    ExpectedSamples.of(loaded.checks(), template).forEach(one -> checks.putIfAbsent(one.id(), one));
    if (template.isPlain() && placement.kind() != Kind.STORE && !hasUsers(checks.values())) {
      checks.replaceAll((id, check) -> withHoldTimeOfPods(check, loaded));
    }
    // The name of a project is often just that of a folder, so the team of the cluster comes first.
    boolean hasTeam =
        choice.docker().isPresent() && rules.reader().defaults().section("labels").has("team");
    String team = read.labels().getOrDefault("team", hasTeam ? "" : choice.team());
    Component component =
        read.toBuilder()
            .checks(List.copyOf(checks.values()))
            .dependencies(choice.isRemoved() ? List.of() : read.dependencies())
            .labels(team.isEmpty() ? Map.of() : Map.of("team", team))
            .build();
    return new LoadedComponent(
        component,
        loaded.source(),
        loaded.parameters(),
        loaded.checks().stream()
            .flatMap(one ->
                Stream.ofNullable(checks.get(one.check().id()))
                    .map(check -> new LoadedCheck(check, one.id(), one.map())))
            .toList());
  }
}
