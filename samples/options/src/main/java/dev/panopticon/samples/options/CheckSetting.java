package dev.panopticon.samples.options;

import dev.panopticon.rules.explain.EffectiveRules;
import dev.panopticon.rules.explain.Setting;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A setting that decides when a check fires.
 *
 * @param key the key of the check, such as {@code healthy}
 * @param parameter the parameter that sets it; empty if none does
 * @param origin the file and line of the value
 * @param include the file and line in which to set the parameter of a pack; otherwise empty
 */
public record CheckSetting(
    String key, String parameter, String value, String origin, String include) {

  /** The keys that decide when a check fires. */
  private static final Set<String> KEYS =
      Set.of("healthy", "warning", "for", "recover-for", "window", "voters", "combine");

  /** These are listed even if no parameter sets them. */
  private static final Set<String> LIMITS = Set.of("healthy", "warning");

  private static final Pattern NAME = Pattern.compile("[A-Za-z_]\\w*");
  private static final String INCLUDED = ", included at ";

  /** Returns the settings of all checks, by {@code component/check}. */
  public static Map<String, List<CheckSetting>> of(EffectiveRules rules) {
    Map<String, List<CheckSetting>> checks = new HashMap<>();
    for (Setting component : parts(rules.settings(), "components")) {
      Map<String, Setting> parameters = new HashMap<>();
      Stream.of(rules.settings(), component.parts())
          .flatMap(owner -> parts(owner, "parameters").stream())
          .forEach(parameter -> parameters.put(parameter.key(), parameter));
      for (Setting check : parts(component.parts(), "checks")) {
        checks.put(
            component.key() + "/" + check.key(),
            check.parts().stream()
                .filter(key -> KEYS.contains(key.key()))
                .flatMap(key -> settings(key, parameters, component))
                .toList());
      }
    }
    return checks;
  }

  private static Stream<CheckSetting> settings(
      Setting key, Map<String, Setting> parameters, Setting component) {
    List<Setting> used =
        Stream.concat(Stream.of(key), key.parts().stream())
            .flatMap(part -> NAME.matcher(part.value()).results())
            .map(MatchResult::group)
            .distinct()
            .flatMap(name -> Stream.ofNullable(parameters.get(name)))
            .map(parameter -> passedOn(parameter, parameters))
            .toList();
    if (used.isEmpty() && LIMITS.contains(key.key())) {
      return Stream.of(setting(key, "", key, component));
    }
    return used.stream().map(parameter -> setting(key, parameter.key(), parameter, component));
  }

  /** If a pack gives a parameter the value of another, users must set that other one. */
  private static Setting passedOn(Setting parameter, Map<String, Setting> all) {
    boolean isSetByPack =
        parameter.origin().startsWith("classpath:") && !parameter.origin().contains(", default");
    return isSetByPack
        ? all.getOrDefault(parameter.value().replaceFirst(".* \\((\\w+)\\)$", "$1"), parameter)
        : parameter;
  }

  private static CheckSetting setting(
      Setting key, String parameter, Setting value, Setting component) {
    int included = component.origin().indexOf(INCLUDED);
    // The files of the class path cannot be edited, so the include is the place for a change.
    boolean isShipped = included >= 0 && value.origin().startsWith("classpath:");
    return new CheckSetting(
        key.key(),
        parameter,
        value.value(),
        value.origin().replaceFirst("(, [a-z ]+| overrides .*)+$", ""),
        isShipped ? component.origin().substring(included + INCLUDED.length()) : "");
  }

  private static List<Setting> parts(List<Setting> settings, String key) {
    return settings.stream()
        .filter(setting -> setting.key().equals(key))
        .flatMap(setting -> setting.parts().stream())
        .toList();
  }
}
