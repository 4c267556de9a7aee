package dev.panopticon.samples.benchmarks;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.RuleFiles;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Clusters in one store, with services of two instances and three queries each. One service of the
 * last cluster fails half of its requests.
 */
record ManyServices(int clusters, int services) {
  private static final String SERVICE =
      """
        %1$s:
          jobs: %1$s
          checks:
            errors:
              queries:
                all: sum by (instance) (rate(http_requests_total{job="%1$s"}[5m]))
                failed: sum by (instance) (rate(http_requests_total{job="%1$s",code=~"5.."}[5m]))
              healthy: failed / all < 0.01
      """;

  int size() {
    return clusters * services;
  }

  /** Returns what someone would write by hand to get the same series. */
  List<String> groupedQueries() {
    String labels = clusters > 1 ? "cluster, instance" : "job, instance";
    return List.of(
        "up",
        "sum by (%s) (rate(http_requests_total[5m]))".formatted(labels),
        "sum by (%s) (rate(http_requests_total{code=~\"5..\"}[5m]))".formatted(labels));
  }

  List<Cluster> load(Path folder) throws IOException {
    List<Cluster> loaded = new ArrayList<>();
    for (int cluster = 0; cluster < clusters; cluster++) {
      StringBuilder rules = new StringBuilder("panopticon: 1\ncluster: shop\nvoters: 2\n");
      rules.append(clusters > 1 ? "where: { cluster: site-%d }\n".formatted(cluster) : "");
      rules.append("components:\n");
      for (int service = 0; service < services; service++) {
        rules.append(SERVICE.formatted("service-" + service));
      }
      loaded.add(RuleFiles.load(Files.writeString(folder.resolve("shop.yaml"), rules)));
    }
    return loaded;
  }

  /** Writes a sample for every 15 seconds, from 5 minutes ago until 20 minutes from now. */
  Path writeSamples(Path folder) throws IOException {
    Path file = folder.resolve("samples");
    long first = Instant.now().getEpochSecond() - 300;
    try (Writer out = Files.newBufferedWriter(file)) {
      for (int i = 0; i < 2 * size(); i++) {
        String labels =
            "cluster=\"site-%d\",job=\"service-%d\",instance=\"node-%d:80\""
                .formatted(i / 2 / services, i / 2 % services, i);
        int failures = i / 2 == size() - 1 ? 10 : 0;
        for (int second = 0; second <= 1_500; second += 15) {
          String time = " " + (first + second) + "\n";
          out.write("up{" + labels + "} 1" + time);
          out.write("http_requests_total{" + labels + ",code=\"200\"} " + 10 * second + time);
          out.write("http_requests_total{" + labels + ",code=\"500\"} " + failures * second + time);
        }
      }
      out.write("# EOF\n");
    }
    return file;
  }

  /** Fetches and rates all clusters, and throws unless exactly the failing service is critical. */
  List<ClusterStatus> rate(SampleSource source, List<Cluster> all) {
    return rate(source, all, all.size());
  }

  /** Does the same, with a separate fetch for each batch of clusters. */
  List<ClusterStatus> rate(SampleSource source, List<Cluster> all, int batchSize) {
    List<ClusterStatus> statuses = new ArrayList<>();
    for (int from = 0; from < all.size(); from += batchSize) {
      List<Cluster> batch = all.subList(from, Math.min(all.size(), from + batchSize));
      List<Snapshot> snapshots = source.fetchEach(batch.stream().map(Cluster::plan).toList());
      for (int i = 0; i < batch.size(); i++) {
        statuses.add(batch.get(i).evaluate(snapshots.get(i)));
      }
    }
    List<Rating> unhealthy =
        statuses.stream()
            .flatMap(status -> status.components().stream())
            .map(component -> component.rating())
            .filter(rating -> rating != Rating.HEALTHY)
            .toList();
    if (!unhealthy.equals(List.of(Rating.CRITICAL))) {
      throw new IllegalStateException("expected one critical service, found " + unhealthy);
    }
    return statuses;
  }

  @Override
  public String toString() {
    return clusters > 1 ? clusters + " clusters" : services + " services";
  }
}
