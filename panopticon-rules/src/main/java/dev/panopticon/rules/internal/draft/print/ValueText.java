package dev.panopticon.rules.internal.draft.print;

import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.core.sample.VisibleText;
import dev.panopticon.rules.internal.draft.part.Value;
import dev.panopticon.rules.internal.yaml.YamlValues;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/** Writes values as YAML. */
public final class ValueText {

  private ValueText() {}

  /** Returns a value that ends its line, with its remark as a comment. */
  public static String line(Value value) {
    return value.remark().isEmpty()
        ? of(value)
        : of(value) + "   # " + VisibleText.of(value.remark());
  }

  /** Returns a value without its remark. */
  public static String of(Value value) {
    return of(value, false);
  }

  private static String of(Value value, boolean isInBraces) {
    if (value instanceof Value.Remarked remarked) {
      return of(remarked.value(), isInBraces);
    }
    if (value instanceof Value.Name name) {
      return YamlValues.name(name.text());
    }
    if (value instanceof Value.NameList list) {
      return list.names().stream()
          .map(YamlValues::name)
          .collect(Collectors.joining(", ", "[", "]"));
    }
    if (value instanceof Value.Phrase phrase) {
      return phrase(phrase.text(), isInBraces);
    }
    if (value instanceof Value.Sentence sentence) {
      return YamlValues.doubleQuoted(sentence.text());
    }
    if (value instanceof Value.Amount amount) {
      return amount.number().toPlainString();
    }
    if (value instanceof Value.Time time) {
      return Durations.printSetting(time.duration());
    }
    if (value instanceof Value.Flag flag) {
      return Boolean.toString(flag.isSet());
    }
    Map<String, String> fields = new LinkedHashMap<>();
    ((Value.Fields) value).values().forEach((key, one) -> fields.put(key, of(one, true)));
    return YamlValues.map(fields);
  }

  private static String phrase(String text, boolean isInBraces) {
    if (YamlValues.restOfLine(text).equals(text)
        && !(isInBraces && text.matches(".*[\\[\\]{},?].*"))) {
      return text;
    }
    return text.contains("\"") ? YamlValues.quoted(text) : YamlValues.doubleQuoted(text);
  }
}
