package dev.panopticon.rules.internal.draft.part;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The value of a parameter or key. The printer decides how each type is written. */
public sealed interface Value {

  /** A name from the server, such as that of a job. */
  record Name(String text) implements Value {}

  /** A list of such names. */
  record NameList(List<String> names) implements Value {}

  /** A keyword, a title, a selector or a query. */
  record Phrase(String text) implements Value {}

  /** Advice for a person. */
  record Sentence(String text) implements Value {}

  /** A number. */
  record Amount(BigDecimal number) implements Value {}

  /** A duration. */
  record Time(Duration duration) implements Value {}

  /** A switch. */
  record Flag(boolean isSet) implements Value {}

  /** Several values under their keys. */
  record Fields(Map<String, Value> values) implements Value {}

  /** A value with what a reader should know about it. */
  record Remarked(Value value, String remark) implements Value {}

  /** Returns a name. */
  static Value name(String text) {
    return new Name(text);
  }

  /** Returns a single name as such, and several as a list. */
  static Value names(Collection<String> names) {
    return names.size() == 1 ? name(names.iterator().next()) : list(names);
  }

  /** Returns a list, even of a single name. */
  static Value list(Collection<String> names) {
    return new NameList(List.copyOf(names));
  }

  /** Returns a keyword, a title, a selector or a query. */
  static Value text(String text) {
    return new Phrase(text);
  }

  /** Returns advice for a person. */
  static Value sentence(String text) {
    return new Sentence(text);
  }

  /** Returns a number. */
  static Value of(int number) {
    return new Amount(BigDecimal.valueOf(number));
  }

  /** Returns a duration. */
  static Value of(Duration duration) {
    return new Time(duration);
  }

  /** Returns a switch. */
  static Value of(boolean isSet) {
    return new Flag(isSet);
  }

  /** Returns one value under a key. */
  static Value field(String key, Value value) {
    return new Fields(Map.of(key, value));
  }

  /** Returns labels, each with the values that it may have. */
  static Value labels(Map<String, List<String>> labels) {
    Map<String, Value> values = new LinkedHashMap<>();
    labels.forEach((label, allowed) -> values.put(label, names(allowed)));
    return new Fields(values);
  }

  /** Returns this value with a remark, unless that is empty. */
  default Value because(String why) {
    return why.isEmpty() ? this : new Remarked(this, why);
  }

  /** Returns what a reader should know about this value; empty if nothing. */
  default String remark() {
    return "";
  }
}
