package dev.panopticon.rules.internal.inventory;

import dev.panopticon.core.internal.plan.PlannedQueries;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.purpose.Age;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.SampleSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Finds outages among the pods whose controller no template knows, such as an operator. Its size is
 * not known, and its pods may be meant to end. So an outage is when some have run for five minutes,
 * and none is ready.
 */
public final class OtherControllers {
  /** The pods of Kubernetes jobs, Argo Workflows and Tekton are meant to end. */
  public static final String BATCH_KINDS = "Job|Workflow|TaskRun";

  private static final String OTHER_KINDS =
      "owner_kind!~\"|<none>|Node|ReplicaSet|StatefulSet|%s|%s\""
          .formatted(Controllers.KINDS, BATCH_KINDS);

  private static final String ANY_READY =
      "max by (job, namespace, owner_name) (kube_pod_owner{%s} * on (namespace, pod) group_left ()"
          + " max by (namespace, pod) (kube_pod_status_ready{condition=\"true\"} == 1"
          + " or 0 * (kube_pod_status_phase{phase=\"Running\"} == 1)"
          + " unless on (namespace, pod) time() - kube_pod_created < 300"
          + " and on (namespace, pod) kube_pod_status_ready{condition=\"true\"}))";

  private OtherControllers() {}

  /**
   * Returns the controllers that have an outage, each with a query that is 0 while it lasts. The
   * result is empty if there is no complete answer.
   */
  public static Optional<Map<WorkloadName, Query>> failing(
      Questions questions, SampleSource source) {
    Query search = questions.query(ANY_READY.formatted(OTHER_KINDS) + " == 0");
    if (!(source.fetch(PlannedQueries.of(List.of(search), any -> Age.LATEST)).answer(search)
            instanceof Answer.Samples all)
        || all.isPartial()) {
      return Optional.empty();
    }
    Map<WorkloadName, Query> found = new TreeMap<>();
    for (Sample sample : all.samples()) {
      WorkloadName name =
          new WorkloadName(
              sample.labels().value(Conventions.NAMESPACE_LABEL),
              sample.labels().value("owner_name"));
      String own =
          "%s,namespace=%s,owner_name=%s"
              .formatted(OTHER_KINDS, Names.quoted(name.namespace()), Names.quoted(name.name()));
      found.put(name, questions.query(ANY_READY.formatted(own)));
    }
    return Optional.of(found);
  }
}
