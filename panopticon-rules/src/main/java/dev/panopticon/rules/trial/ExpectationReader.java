package dev.panopticon.rules.trial;

import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.cluster.RootCause;
import dev.panopticon.core.cluster.ServiceState;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Notes;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Problems;
import dev.panopticon.rules.problem.Replacement;
import dev.panopticon.rules.problem.Suggestion;
import dev.panopticon.rules.trial.Expectation.PathRating;
import dev.panopticon.rules.trial.Expectation.PathService;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reads the expectation of a test or step. A path that does not exist in the cluster is a problem.
 */
record ExpectationReader(Cluster cluster, Problems problems) {
  /** The keys that expect something. */
  static final List<String> KEYS =
      List.of("expect", "root-causes", "recovering", "service", "explains");

  /**
   * Matches separators that authors write instead of '/'. They can occur in voter names, but not in
   * ids.
   */
  private static final Pattern SEPARATOR = Pattern.compile("[./:\\\\]| *> *| +");

  Expectation read(MappingReader test) {
    List<PathRating> ratings = new ArrayList<>();
    test.map("expect").ifPresent(map -> ratings(map, ratings));
    List<PathService> services = test.map("service").map(this::services).orElse(List.of());
    Optional<List<String>> causes = causes(test, "root-causes");
    Optional<List<String>> recovering = causes(test, "recovering");
    List<String> fragments =
        test.scalars("explains").stream().map(text -> text.text().strip()).toList();
    return new Expectation(ratings, services, causes, recovering, fragments);
  }

  /** Reads the ratings that a test assumes, by component. */
  Map<String, Rating> assumptions(MappingReader test) {
    Map<String, Rating> assumed = new LinkedHashMap<>();
    test.map("rating").ifPresent(map -> assumptions(map, assumed));
    if (test.has("rating") && test.has("steps")) {
      problems.add(
          Code.CONFLICT,
          test.keyPlace("rating"),
          "an assumed rating has no hold times: use 'rating' in a test without 'steps', or change samples in the steps");
    }
    return assumed;
  }

  private void assumptions(Mapping map, Map<String, Rating> assumed) {
    MappingReader fields = new MappingReader(map, problems);
    List<String> known = cluster.components().stream().map(Component::id).toList();
    for (String id : map.keys()) {
      Optional<Scalar> word = fields.scalar(id);
      if ((known.contains(id) || unknown("component", id, "", known, fields.keyPlace(id)))
          && word.isPresent()
          && isRating(id, word.get())) {
        assumed.put(id, Rating.valueOf(word.get().text().strip().toUpperCase(Locale.ROOT)));
      }
    }
  }

  /** Reports expectations about checks that do not run, because a rating is assumed instead. */
  void requireRated(Expectation expected, Set<String> assumed) {
    for (PathRating rating : expected.ratings()) {
      String[] parts = rating.parts();
      if (parts.length > 1 && assumed.contains(parts[0])) {
        problems.add(
            Code.CONFLICT,
            rating.part(1),
            "the checks of '%s' do not run, because its rating is assumed: remove this expectation"
                .formatted(parts[0]));
      }
    }
  }

  /** Reads the components that a test rates. */
  TestedComponents testedComponents(MappingReader test) {
    List<String> known = cluster.components().stream().map(Component::id).toList();
    List<String> ids = new ArrayList<>();
    for (Scalar name : test.scalars(TestedComponents.KEY)) {
      String id = name.text().strip();
      if (known.contains(id) || unknown("component", id, "", known, name.place())) {
        ids.add(id);
      }
    }
    return new TestedComponents(ids);
  }

  /** Reports expectations about components that a test does not rate. */
  void requireTested(Expectation expected, TestedComponents only) {
    for (PathRating rating : expected.ratings()) {
      String id = rating.parts()[0];
      if (!id.equals(Expectation.CLUSTER) && !only.contains(id)) {
        problems.add(
            Code.CONFLICT,
            rating.part(0),
            "this test does not rate '%s': add it to 'only', or remove this expectation"
                .formatted(id));
      }
    }
  }

  private Optional<List<String>> causes(MappingReader test, String key) {
    return test.has(key)
        ? Optional.of(test.scalars(key).stream().map(this::cause).toList())
        : Optional.empty();
  }

  private List<PathService> services(Mapping expected) {
    MappingReader fields = new MappingReader(expected, problems);
    List<String> known = new ArrayList<>(cluster.components().stream().map(Component::id).toList());
    known.add(Expectation.CLUSTER);
    List<ServiceState> states = List.of(ServiceState.values());
    List<String> words = states.stream().map(ServiceState::word).toList();
    List<PathService> services = new ArrayList<>();
    for (String path : expected.keys()) {
      Optional<Scalar> word = fields.scalar(path);
      if ((known.contains(path) || unknown("component", path, "", known, fields.keyPlace(path)))
          && word.isPresent()
          && isOneOf("a service", words, word.get())) {
        ServiceState state = states.get(words.indexOf(word.get().text().strip()));
        services.add(new PathService(path, state));
      }
    }
    return services;
  }

  private void ratings(Mapping expected, List<PathRating> ratings) {
    MappingReader fields = new MappingReader(expected, problems);
    for (String path : expected.keys()) {
      Optional<Scalar> word = fields.scalar(path);
      if (exists(path, fields.keyPlace(path)) && word.isPresent() && isRating(path, word.get())) {
        ratings.add(new PathRating(path, word.get().text().strip(), fields.keyPlace(path)));
      }
    }
  }

  private boolean isRating(String path, Scalar word) {
    List<String> words = new ArrayList<>();
    Arrays.stream(Rating.values()).forEach(rating -> words.add(rating.word()));
    if (path.split("/", 3).length == 3) {
      words.add(Expectation.SILENT);
      words.add(Expectation.IDLE);
    }
    return isOneOf("a rating", words, word);
  }

  private boolean isOneOf(String what, List<String> words, Scalar word) {
    boolean isOne = words.contains(word.text().strip());
    if (!isOne) {
      problems.add(
          Code.VALUE,
          word.place(),
          "%s must be one of %s, was '%s'%s"
              .formatted(
                  what,
                  String.join(", ", words),
                  word.text(),
                  Suggestion.nearestOf(word.text().strip(), words)),
          Suggestion.notes(word.place(), word.text().strip(), words));
    }
    return isOne;
  }

  /** Voters are known only when samples are rated: {@link ExpectationChecker} looks for them. */
  private boolean exists(String path, Place place) {
    String[] parts = path.split("/", 3);
    List<String> components = cluster.components().stream().map(Component::id).toList();
    Optional<Component> component = cluster.component(parts[0]);
    if (parts.length == 1 && parts[0].equals(Expectation.CLUSTER)) {
      return true;
    }
    if (component.isEmpty()) {
      List<String> known = new ArrayList<>(components);
      known.add(Expectation.CLUSTER);
      String[] separated = SEPARATOR.split(path, 3);
      boolean isSeparated = separated.length > 1 && cluster.component(separated[0]).isPresent();
      return isSeparated
          ? refuseSeparator(path, String.join("/", separated), place)
          : unknown("component", parts[0], "", known, place);
    }
    List<String> checks = component.get().checks().stream().map(Check::id).toList();
    if (parts.length > 1
        && !checks.contains(parts[1])
        && cluster.isDisabled(parts[0] + "/" + parts[1])) {
      problems.add(
          Code.TEST_PATH,
          PathRating.part(1, path, place),
          "the check '%s' of %s is switched off: enable it, or remove this expectation"
              .formatted(parts[1], parts[0]));
      return false;
    }
    return parts.length == 1
        || checks.contains(parts[1])
        || unknown("check", parts[1], "in " + parts[0], checks, PathRating.part(1, path, place));
  }

  private boolean refuseSeparator(String path, String meant, Place place) {
    problems.add(
        Code.TEST_PATH,
        place,
        "write '%s', not '%s'".formatted(meant, path),
        Notes.suggesting(Replacement.of(place, path, meant)));
    return false;
  }

  private String cause(Scalar id) {
    List<String> known = new ArrayList<>(cluster.components().stream().map(Component::id).toList());
    known.add(RootCause.SOURCE);
    if (!known.contains(id.text().strip())) {
      unknown("component", id.text().strip(), "", known, id.place());
    }
    return id.text().strip();
  }

  private boolean unknown(
      String what, String name, String where, Collection<String> known, Place place) {
    String missing = "there is no %s '%s' %s".formatted(what, name, where).strip();
    problems.add(
        Code.TEST_PATH,
        place,
        missing + Suggestion.of(name, known),
        Suggestion.notes(place, name, known));
    return false;
  }
}
