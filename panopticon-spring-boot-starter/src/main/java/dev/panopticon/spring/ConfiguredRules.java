package dev.panopticon.spring;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.RuleFilesException;
import dev.panopticon.rules.RuleWatch;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Loads the rules that the properties name. */
final class ConfiguredRules {
  private static final String PROPERTY = "panopticon.rules";

  private ConfiguredRules() {}

  /** Starts to watch the rule files; returns null if the rules are not in the file system. */
  static @Nullable RuleWatch watch(PanopticonProperties properties) {
    String rules = properties.rules();
    if (rules == null || rules.startsWith("classpath:")) {
      return null;
    }
    if (rules.isBlank()) {
      throw InvalidConfigurationException.property(
          PROPERTY,
          "it is empty",
          "Set it to a cluster file, for example to classpath:rules/cluster.yaml.");
    }
    Path file = within(properties.root(), Path.of(rules.replaceFirst("^file:", "")));
    return validated(
        RuleWatch.builder(file).parameters(properties.parameters()).onReload(WatchLog::reload)
            ::start);
  }

  private static Path within(@Nullable String root, Path file) {
    try {
      return root == null ? file : RuleFiles.within(Path.of(root), file);
    } catch (IllegalArgumentException bad) {
      throw InvalidConfigurationException.property(
          "panopticon.root",
          bad.getMessage(),
          "Set it to a folder that contains the cluster file.");
    }
  }

  /** Returns rules that never change: those on the class path, or else the application's bean. */
  static Cluster load(PanopticonProperties properties, List<Cluster> beans) {
    String rules = properties.rules();
    if (rules != null) {
      return validated(() -> RuleFiles.load(rules, properties.parameters()));
    }
    if (beans.size() != 1) {
      throw InvalidConfigurationException.property(
          PROPERTY,
          "not set, and there are %d beans of type Cluster".formatted(beans.size()),
          "Set it to a cluster file, or put all components into one Cluster.");
    }
    if (!properties.parameters().isEmpty()) {
      throw InvalidConfigurationException.property(
          "panopticon.parameters",
          "a bean of type Cluster has no parameters",
          "Remove them, or set panopticon.rules.");
    }
    return beans.get(0);
  }

  private static <T> T validated(Supplier<T> loader) {
    try {
      return loader.get();
    } catch (RuleFilesException bad) {
      throw InvalidConfigurationException.file(
          PROPERTY,
          String.valueOf(bad.getMessage()).lines().toList(),
          "Correct the rule files, or panopticon.parameters.");
    }
  }
}
