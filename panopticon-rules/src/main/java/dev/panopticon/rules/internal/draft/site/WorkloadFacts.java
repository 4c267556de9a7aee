package dev.panopticon.rules.internal.draft.site;

import dev.panopticon.core.evidence.Workload;
import java.util.List;
import java.util.Map;

/**
 * What helps to rate a system together with its workload.
 *
 * @param hasNodes whether kube-state-metrics lists any node
 * @param images the names of the images of each stateful set, joined by hyphens
 * @param servers the address of the server that an exporter names, by its job and instance
 */
public record WorkloadFacts(
    boolean hasNodes, Map<Workload, String> images, Map<List<String>, String> servers) {}
