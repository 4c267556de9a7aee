package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.problem.Code;
import java.util.List;
import java.util.regex.Pattern;

/** The namespaces in which nothing is worse than a warning. */
public record TestNamespaces(List<String> patterns) {

  static final String KEY = "test-namespaces";

  private static final Pattern VALID = Pattern.compile("\\*?[a-z0-9-]+(\\*[a-z0-9-]*)?");

  static TestNamespaces read(MappingReader cluster, boolean hasWorkloads) {
    List<String> names = cluster.scalars(KEY).stream().map(one -> one.text().strip()).toList();
    if (!names.stream().allMatch(VALID.asMatchPredicate())) {
      cluster.report(
          Code.VALUE,
          KEY,
          "list the names of namespaces, in which * stands for any characters, like `test-namespaces: [staging, pr-*]`");
    } else if (!names.isEmpty() && !hasWorkloads) {
      cluster.report(
          Code.CONFLICT,
          KEY,
          "'test-namespaces' needs a component that extends classpath:workload.yaml; `panopticon init --dry-run` shows such a file");
    }
    return new TestNamespaces(names.stream().map(name -> name.replace("*", ".*")).toList());
  }

  /** Returns whether a namespace is one of these. */
  public boolean contain(String namespace) {
    return patterns.stream().anyMatch(namespace::matches);
  }

  /** Returns a check of a workload in such a namespace. */
  public static Check limited(Check check) {
    return check.toBuilder().atMost(Rating.WARNING).build();
  }
}
