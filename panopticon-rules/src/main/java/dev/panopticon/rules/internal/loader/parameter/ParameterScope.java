package dev.panopticon.rules.internal.loader.parameter;

import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Source;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The parameters that the texts of a component may name, or those of the cluster file.
 *
 * @param values the values for texts in the cluster file, by name: a Double, a String, a List of
 *     String, a Duration
 * @param declared of these, the ones for texts in the component's own file
 * @param places the position of each value in the files
 * @param clusterFiles the cluster file, and those that it extends
 */
public record ParameterScope(
    Map<String, Object> values,
    Map<String, Object> declared,
    Map<String, Place> places,
    Set<Source> clusterFiles) {
  /** The parameter that holds the name of a member of a family. */
  public static final String NAME = "name";

  /** How a string refers to the name of a member. In a template, this is also its value. */
  public static final String NAME_REFERENCE = "${name}";

  /** Copies the maps. */
  public ParameterScope {
    values = Map.copyOf(values);
    declared = Map.copyOf(declared);
    places = Map.copyOf(places);
  }

  ParameterScope with(String name, Object value) {
    Map<String, Object> otherValues = new HashMap<>(values);
    Map<String, Object> otherDeclared = new HashMap<>(declared);
    otherValues.replace(name, value);
    otherDeclared.replace(name, value);
    return new ParameterScope(otherValues, otherDeclared, places, clusterFiles);
  }

  /** Returns the parameters of a member: its name is one, and is inserted into the others. */
  public ParameterScope withName(String name) {
    return new ParameterScope(
        withName(name, values), withName(name, declared), places, clusterFiles);
  }

  private static Map<String, Object> withName(String name, Map<String, Object> parameters) {
    Map<String, Object> named = new HashMap<>(parameters);
    named.replaceAll((parameter, value) -> insert(name, value));
    named.put(NAME, name);
    return named;
  }

  private static Object insert(String name, Object value) {
    if (value instanceof List<?> list && !ParameterValues.isStandIn(list)) {
      return list.stream().map(item -> insert(name, item)).toList();
    }
    return value instanceof String text ? text.replace(NAME_REFERENCE, name) : value;
  }

  /** Returns the values of the parameters that are in scope at a place. */
  public Map<String, Object> at(Place place) {
    return clusterFiles.contains(place.source()) ? values : declared;
  }
}
