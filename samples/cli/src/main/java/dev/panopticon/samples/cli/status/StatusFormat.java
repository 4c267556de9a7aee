package dev.panopticon.samples.cli.status;

import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.sample.VisibleText;
import dev.panopticon.rules.json.StatusJson;
import dev.panopticon.samples.cli.input.EnumConverter;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The output format of statuses. */
enum StatusFormat {
  TEXT,
  JSON,
  /** The output of monitoring plugins: https://www.monitoring-plugins.org/doc/guidelines.html. */
  NAGIOS;

  /**
   * Returns the statuses as text that ends with a newline.
   *
   * @param text prints them for people
   */
  String print(StatusOptions.Evaluation now, Function<List<ClusterStatus>, String> text) {
    return switch (this) {
      case TEXT -> text.apply(now.statuses());
      case JSON ->
          now.statuses().stream()
              .map(StatusJson::print)
              .map(VisibleText::ofLines)
              .collect(Collectors.joining());
      case NAGIOS -> PluginText.print(now);
    };
  }

  /** Returns the name that the command line uses. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Parses the value of {@code --format}. */
  static final class Converter extends EnumConverter<StatusFormat> {
    Converter() {
      super(List.of(values()));
    }
  }
}
