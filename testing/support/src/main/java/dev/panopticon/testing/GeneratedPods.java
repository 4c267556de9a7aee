package dev.panopticon.testing;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/** A slow and obvious model of how Kubernetes names pods. */
public final class GeneratedPods {
  private static final String WORDS =
      "payments-reconciliation-and-settlement-worker-europe-west-archive-uploader";

  private GeneratedPods() {}

  /** Returns names of workloads of every length up to 70, with hyphens at different places. */
  public static List<String> workloads() {
    return IntStream.range(0, 5)
        .boxed()
        .flatMap(
            from -> IntStream.rangeClosed(1, 70).mapToObj(n -> WORDS.substring(from, from + n)))
        .filter(name -> !name.endsWith("-"))
        .toList();
  }

  /** Returns pods of a deployment, with hashes of the usual lengths. */
  public static List<String> ofDeployment(String name) {
    List<String> pods = new ArrayList<>();
    for (String hash : List.of("7d9f8b6c54", "bcdffdcb5", "56788765", "fd9c7b")) {
      pods.addAll(generate(name + "-" + hash + "-"));
    }
    return pods;
  }

  /** Returns pods of a daemon set. */
  public static List<String> ofDaemonSet(String name) {
    return generate(name + "-");
  }

  private static List<String> generate(String prefix) {
    String kept = prefix.length() > 58 ? prefix.substring(0, 58) : prefix;
    return List.of(kept + "x2x4b", kept + "qzwrt", kept + "24567");
  }
}
