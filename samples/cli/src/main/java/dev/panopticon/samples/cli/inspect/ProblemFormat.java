package dev.panopticon.samples.cli.inspect;

import dev.panopticon.core.sample.VisibleText;
import dev.panopticon.rules.json.ProblemJson;
import dev.panopticon.rules.json.ProblemSarif;
import dev.panopticon.rules.problem.Problem;
import dev.panopticon.rules.problem.ProblemText;
import dev.panopticon.samples.cli.input.EnumConverter;
import java.util.List;
import java.util.Locale;

/** The output format of problems in rule files. */
enum ProblemFormat {
  TEXT {
    @Override
    String print(List<Problem> problems) {
      return problems.isEmpty() ? "" : ProblemText.print(problems) + "\n";
    }
  },
  JSON {
    @Override
    String print(List<Problem> problems) {
      return VisibleText.ofLines(ProblemJson.print(problems));
    }
  },
  SARIF {
    @Override
    String print(List<Problem> problems) {
      return VisibleText.ofLines(ProblemSarif.print(problems));
    }
  };

  /** Returns problems as text that is empty or ends with a newline. */
  abstract String print(List<Problem> problems);

  /** Returns the name that the command line uses. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Parses the value of {@code --format}. */
  static final class Converter extends EnumConverter<ProblemFormat> {
    Converter() {
      super(List.of(values()));
    }
  }
}
