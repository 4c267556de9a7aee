package dev.panopticon.rules.internal.loader.parameter;

import dev.panopticon.rules.internal.loader.source.ExtendedFile;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Source;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * The parameters that the texts of a component may name, or those of the cluster file.
 *
 * @param values the values for texts in the cluster file, by name: a Double, a String, a List of
 *     String, a Duration
 * @param declared of these, the ones for texts in the component's own file
 * @param places the position of each value in the files
 * @param clusterFiles the cluster file, and those that it extends
 * @param ofExtended the values in each file that the component extends; empty if they are the
 *     declared ones in all
 * @param ofChecks the checks that have other values altogether, by their ids
 */
public record ParameterScope(
    Map<String, Object> values,
    Map<String, Object> declared,
    Map<String, Place> places,
    Set<Source> clusterFiles,
    List<Extended> ofExtended,
    Map<String, ParameterScope> ofChecks) {
  /** The parameter that holds the name of a member of a family. */
  public static final String NAME = "name";

  /** How a string refers to the name of a member. In a template, this is also its value. */
  public static final String NAME_REFERENCE = "${name}";

  /** The values for the texts of an extended file and its checks. */
  public record Extended(ExtendedFile file, Map<String, Object> values) {}

  ParameterScope(
      Map<String, Object> values,
      Map<String, Object> declared,
      Map<String, Place> places,
      Set<Source> clusterFiles) {
    this(values, declared, places, clusterFiles, List.of());
  }

  ParameterScope(
      Map<String, Object> values,
      Map<String, Object> declared,
      Map<String, Place> places,
      Set<Source> clusterFiles,
      List<Extended> ofExtended) {
    this(values, declared, places, clusterFiles, ofExtended, Map.of());
  }

  /** Copies the maps. */
  public ParameterScope {
    values = Map.copyOf(values);
    declared = Map.copyOf(declared);
    places = Map.copyOf(places);
  }

  ParameterScope with(String name, Object value) {
    return map(old -> {
      Map<String, Object> changed = new HashMap<>(old);
      changed.replace(name, value);
      return changed;
    });
  }

  private ParameterScope map(UnaryOperator<Map<String, Object>> change) {
    return new ParameterScope(
        change.apply(values),
        change.apply(declared),
        places,
        clusterFiles,
        ofExtended.stream()
            .map(one -> new Extended(one.file(), change.apply(one.values())))
            .toList());
  }

  /**
   * Returns the parameters of one check. A file that is extended twice can have different values
   * each time.
   */
  public ParameterScope ofCheck(String id) {
    ParameterScope other = ofChecks.get(id);
    if (other != null) {
      return other.ofCheck(id);
    }
    List<Extended> own =
        ofExtended.stream().filter(one -> one.file().checks().contains(id)).toList();
    return own.isEmpty() ? this : new ParameterScope(values, declared, places, clusterFiles, own);
  }

  /**
   * Returns these parameters with values in place of their stand-ins. The values stay text,
   * whatever they contain.
   */
  public ParameterScope replacing(Map<Object, Object> byStandIn) {
    return map(old -> {
      Map<String, Object> changed = new HashMap<>(old);
      changed.replaceAll((name, value) -> byStandIn.getOrDefault(value, value));
      return changed;
    });
  }

  /** Returns these parameters with a change to each string, also within lists. */
  public ParameterScope mapTexts(UnaryOperator<String> change) {
    Map<Map<String, Object>, Map<String, Object>> changed = new HashMap<>();
    return mapTexts(old -> changed.computeIfAbsent(old, key -> mapTexts(key, change)), this);
  }

  private static ParameterScope mapTexts(
      UnaryOperator<Map<String, Object>> change, ParameterScope scope) {
    ParameterScope own = scope.map(change);
    Map<String, ParameterScope> ofChecks = new HashMap<>(scope.ofChecks);
    ofChecks.replaceAll((id, one) -> mapTexts(change, one));
    return new ParameterScope(
        own.values, own.declared, own.places, own.clusterFiles, own.ofExtended, ofChecks);
  }

  private static Map<String, Object> mapTexts(
      Map<String, Object> values, UnaryOperator<String> change) {
    Map<String, Object> all = new HashMap<>(values);
    all.replaceAll((name, value) -> mapText(value, change));
    return Map.copyOf(all);
  }

  /** Returns these parameters with others for some checks. */
  public ParameterScope withOwnScope(List<String> checks, ParameterScope own) {
    return new ParameterScope(
        values,
        declared,
        places,
        clusterFiles,
        ofExtended,
        checks.stream().collect(Collectors.toMap(id -> id, id -> own)));
  }

  /** Returns the parameters of a member: its name is one, and is inserted into the others. */
  public ParameterScope withName(String name) {
    return map(old -> withName(name, old));
  }

  private static Map<String, Object> withName(String name, Map<String, Object> parameters) {
    Map<String, Object> named = new HashMap<>(parameters);
    named.replaceAll(
        (parameter, value) -> mapText(value, text -> text.replace(NAME_REFERENCE, name)));
    named.put(NAME, name);
    return named;
  }

  private static Object mapText(Object value, UnaryOperator<String> change) {
    if (value instanceof List<?> list && !ParameterValues.isStandIn(list)) {
      return list.stream().map(item -> mapText(item, change)).toList();
    }
    return value instanceof String text ? change.apply(text) : value;
  }

  /** Returns the values that the keys of a check name, in whichever file each key is written. */
  public Map<String, Object> valuesOf(String id, Mapping check) {
    if (ofExtended.isEmpty()) {
      return values;
    }
    ParameterScope scope = ofCheck(id);
    Map<String, Object> all = new HashMap<>(values);
    check
        .scalars()
        .forEach(text ->
            scope
                .at(text.place())
                .forEach((name, value) -> {
                  if (text.text().contains(name)) {
                    all.put(name, value);
                  }
                }));
    return all;
  }

  /** Returns the values of the parameters that are in scope at a place. */
  public Map<String, Object> at(Place place) {
    for (Extended one : ofExtended) {
      if (one.file().passed().readers().contains(place.source())) {
        return one.values();
      }
    }
    return clusterFiles.contains(place.source()) ? values : declared;
  }
}
