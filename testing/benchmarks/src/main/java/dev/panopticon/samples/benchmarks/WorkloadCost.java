package dev.panopticon.samples.benchmarks;

import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ServiceState;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.samples.benchmarks.CostMeter.Cost;
import dev.panopticon.samples.lab.ServerProcess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Compares workloads that are found at run time with a written block for each, on the same
 * Prometheus. Then it rates a larger site with the same file. A wrong verdict ends the run.
 */
final class WorkloadCost {
  private static final int SERVICES = 200;
  private static final int MANY_SERVICES = 1_000;
  private static final int HEAP_MEGABYTES = 512;
  private static final int STATUS_RUNS = 2;
  private static final int FIRST_ROUNDS = 2;

  /** One in so many steady rounds is run. */
  private static final int STRIDE = 4;

  private static final String MEMBERS = "cluster.yaml";
  private static final String BLOCKS = "blocks.yaml";
  private static final String BLOCK =
      """
        %1$s:
          extends: [classpath:jvm-service.yaml, classpath:jvm-service-trends.yaml, classpath:kubernetes-pods.yaml]
          with: { service_job: %1$s, service_instances: 1, deployment: %1$s, deployment_job: %1$s }
          voters: { at-least: 0 }
          where: { namespace: shop }
          stack: shop
          depends-on: { %2$s }
      """;

  private WorkloadCost() {}

  /** Adds a section. It uses the {@code prometheus} on the path. */
  static void measure(Results results) throws IOException, InterruptedException {
    results.section("Spring services on Kubernetes, as members and as written blocks");
    String rules;
    try (TempFolder folder = TempFolder.create();
        ServerProcess server = serve(SERVICES, folder.path())) {
      CostMeter meter = new CostMeter(folder.path(), server, HEAP_MEGABYTES);
      results.row("`init` for 200 workloads", meter.patientCommand("init --cluster site").text());
      rules = Files.readString(folder.path().resolve(MEMBERS));
      results.row("the length of its file", rules.lines().count() + " lines");
      Files.writeString(folder.path().resolve(BLOCKS), blocks());
      compareStatus(results, meter);
      compareRounds(results, meter, folder.path(), server.uri());
    }
    try (TempFolder folder = TempFolder.create();
        ServerProcess server = serve(MANY_SERVICES, folder.path())) {
      Files.writeString(folder.path().resolve(MEMBERS), rules);
      CostMeter meter = new CostMeter(folder.path(), server, HEAP_MEGABYTES);
      Cost cost = meter.patientCommand("status -v " + MEMBERS);
      String output = meter.output();
      boolean isComplete =
          names(MANY_SERVICES).stream().allMatch(name -> output.contains(name + " "));
      results.judge("`status` of 1,000 members", cost.text(), "all rated in 512 MiB", isComplete);
    }
  }

  private static ServerProcess serve(int services, Path folder) throws IOException {
    return SiteHistory.onKubernetes(Instrumentation.SPRING, services).serve(folder, Instant.now());
  }

  private static List<String> names(int services) {
    return IntStream.range(0, services).mapToObj(SiteHistory::job).toList();
  }

  private static String blocks() throws IOException {
    List<String> names = names(SERVICES);
    StringBuilder text =
        new StringBuilder(
            Site.read(BLOCKS)
                .replace("NAMES", String.join(", ", names))
                .replace("PATTERN", String.join("|", names)));
    for (int service = 0; service < SERVICES; service++) {
      String calls =
          SiteHistory.callees(service, SERVICES).stream()
              .map(callee -> names.get(callee) + ": maybe")
              .collect(Collectors.joining(", "));
      text.append(BLOCK.formatted(names.get(service), calls));
    }
    return text.toString();
  }

  private static void compareStatus(Results results, CostMeter meter)
      throws IOException, InterruptedException {
    Cost members = new Cost(0, 0);
    Cost blocks = new Cost(0, 0);
    for (int i = 0; i < STATUS_RUNS; i++) {
      members = members.plus(meter.patientCommand("status " + MEMBERS));
      blocks = blocks.plus(meter.patientCommand("status " + BLOCKS));
    }
    compare(results, "`status`", members.times(1.0 / STATUS_RUNS), blocks.times(1.0 / STATUS_RUNS));
  }

  private static void compareRounds(Results results, CostMeter meter, Path folder, URI server)
      throws IOException {
    Instant start = Instant.now();
    try (SimulatedWatch members =
            new SimulatedWatch(RuleFiles.load(folder.resolve(MEMBERS)), server, start);
        SimulatedWatch blocks =
            new SimulatedWatch(RuleFiles.load(folder.resolve(BLOCKS)), server, start)) {
      for (int i = 0; i < FIRST_ROUNDS; i++) {
        requireRatedRequests(members.round(1));
        requireRatedRequests(blocks.round(1));
      }
      List<Cost> ofMembers = new ArrayList<>();
      List<Cost> ofBlocks = new ArrayList<>();
      // In turns, so that a change in the machine's load affects both.
      for (int i = 0; i < CostMeter.STEADY_ROUNDS; i += STRIDE) {
        ofMembers.add(meter.healthyRound(members, STRIDE));
        ofBlocks.add(meter.healthyRound(blocks, STRIDE));
      }
      compare(
          results,
          "a steady round with discovery",
          CostMeter.meanWithSkipped(ofMembers),
          CostMeter.meanWithSkipped(ofBlocks));
    }
  }

  /** Rules that overlook the requests would be healthy too, and much cheaper. */
  private static void requireRatedRequests(ClusterStatus status) {
    for (String name : names(SERVICES)) {
      if (status.component(name).filter(one -> one.service() == ServiceState.WORKING).isEmpty()) {
        throw new IllegalStateException(name + " must be seen working, but: " + status.summary());
      }
    }
  }

  private static void compare(Results results, String what, Cost members, Cost blocks) {
    results.row(what + ", 200 members", members.text());
    results.row(what + ", 200 blocks", blocks.text());
    results.atMost(
        what + ", members compared with blocks in Prometheus",
        members.serverMillis() / blocks.serverMillis(),
        1,
        " x");
  }
}
