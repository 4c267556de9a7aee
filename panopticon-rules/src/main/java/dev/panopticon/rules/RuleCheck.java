package dev.panopticon.rules;

import dev.panopticon.rules.internal.discovery.Discoveries;
import dev.panopticon.rules.internal.loader.source.RuleFileKind;
import dev.panopticon.rules.internal.loader.source.SourceFiles;
import dev.panopticon.rules.lint.IncludeLint;
import dev.panopticon.rules.lint.Lint;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Problem;
import dev.panopticon.rules.problem.Problems;
import dev.panopticon.rules.problem.Source;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Checks rule files of every kind: a single file, or all files of a folder. */
final class RuleCheck {
  private final boolean isFolder;
  private final Map<String, ?> parameters;
  private final Optional<LocalDate> lintedOn;
  private final Problems found = new Problems();

  /** The number of clusters and components that were checked with the parameters. */
  private int checkedFiles;

  private final List<Problem> unknownParameters = new ArrayList<>();

  private RuleCheck(boolean isFolder, Map<String, ?> parameters, Optional<LocalDate> lintedOn) {
    this.isFolder = isFolder;
    this.parameters = parameters;
    this.lintedOn = lintedOn;
  }

  /**
   * Returns the problems in a file or folder.
   *
   * @param lintedOn the date against which suppressions expire, or empty to find only errors
   */
  static List<Problem> of(Path path, Map<String, ?> parameters, Optional<LocalDate> lintedOn) {
    RuleCheck check = new RuleCheck(Files.isDirectory(path), parameters, lintedOn);
    try {
      if (check.isFolder) {
        check.folder(path);
      } else {
        check.file(path);
      }
    } catch (Problems.Ended limitExceeded) {
      return check.found.sorted(); // includes the exceeded limit
    }
    return check.problems();
  }

  private List<Problem> problems() {
    for (String name : parameters.keySet()) {
      List<Problem> unknown =
          unknownParameters.stream().filter(problem -> isOf(name, problem)).toList();
      if (!unknown.isEmpty() && unknown.size() == checkedFiles) {
        found.add(unknown.get(0));
      }
    }
    return found.sorted();
  }

  private void file(Path file) {
    switch (RuleFileKind.of(file)) {
      case CLUSTER, UNREADABLE -> cluster(file);
      case COMPONENT -> component(file);
      case OTHER -> other(file);
      case TESTS -> {} // RuleTests checks them
    }
  }

  private void folder(Path folder) {
    List<Path> files = SourceFiles.filesBelow(folder, found);
    if (files.isEmpty() && !found.hasErrors()) {
      found.add(
          Code.FILE,
          Place.whole(Source.of(folder.toString(), "")),
          "no rule files found: their names end in .yaml or .yml");
    }
    Map<RuleFileKind, List<Path>> byKind =
        files.stream().collect(Collectors.groupingBy(RuleFileKind::of));
    List<Path> clusters =
        byKind.getOrDefault(RuleFileKind.CLUSTER, List.of()).stream()
            .filter(file -> !RuleFileKind.isOnlyBase(file))
            .toList();
    Set<Path> included = new HashSet<>();
    for (Path file : clusters) {
      cluster(file).stream()
          .filter(name -> !name.startsWith("classpath:"))
          .forEach(name -> included.add(absolute(Path.of(name))));
    }
    included.addAll(clusters.stream().map(RuleCheck::absolute).toList());
    files.stream().filter(file -> !included.contains(absolute(file))).forEach(this::file);
    List<Path> components =
        byKind.getOrDefault(RuleFileKind.COMPONENT, List.of()).stream()
            .filter(file -> !included.contains(absolute(file)))
            .toList();
    if (lintedOn.isPresent() && !found.hasErrors()) {
      IncludeLint.look(folder, clusters, components, lintedOn.get(), found);
    }
  }

  private static Path absolute(Path file) {
    return file.toAbsolutePath().normalize();
  }

  /** Checks a cluster file and returns the names of the files it includes. */
  private Set<String> cluster(Path file) {
    return collect(given -> clusterProblems(file, given)).includedFiles();
  }

  private Problems clusterProblems(Path file, Map<String, ?> given) {
    Problems problems = new Problems();
    if (lintedOn.isPresent()) {
      Lint.look(file, given, lintedOn.get(), problems);
    } else {
      Discoveries.loader(problems).check(file, given);
    }
    return problems;
  }

  private void component(Path file) {
    collect(given -> {
      Problems problems = new Problems();
      Discoveries.loader(problems).checkComponent(file, given);
      return lintedOn.isPresent() || problems.hasErrors() ? problems : new Problems();
    });
  }

  /**
   * Collects the problems of one file. A file in a folder need not declare every parameter, so it
   * is checked again without those that it does not know.
   */
  private Problems collect(Function<Map<String, ?>, Problems> files) {
    checkedFiles++;
    Problems problems = files.apply(parameters);
    List<Problem> unknown =
        isFolder ? problems.sorted().stream().filter(RuleCheck::isUnknown).toList() : List.of();
    if (!unknown.isEmpty()) {
      unknownParameters.addAll(unknown);
      Map<String, Object> known = new LinkedHashMap<>(parameters);
      known.keySet().removeIf(name -> unknown.stream().anyMatch(one -> isOf(name, one)));
      problems = files.apply(known);
    }
    found.addAll(problems);
    return problems;
  }

  private static boolean isOf(String parameter, Problem problem) {
    return problem.place().source().name().equals(Source.ofParameter(parameter).name());
  }

  private static boolean isUnknown(Problem problem) {
    return problem.code() == Code.UNKNOWN_PARAMETER && !problem.place().source().isFile();
  }

  /** Reports a file that is not a rule file, unless it is the client configuration of a folder. */
  private void other(Path file) {
    if (isFolder && file.endsWith("client.yaml")) {
      return;
    }
    found.add(
        Code.MISSING_KEY,
        Place.whole(Source.of(file.toString(), "")),
        "not a rule file: a rule file begins with 'panopticon: 1' and 'cluster: ID' or 'component: ID', a test file with 'panopticon-tests: 1'");
  }
}
