package dev.panopticon.rules.live;

import dev.panopticon.rules.internal.suppress.Findings;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Notes;
import dev.panopticon.rules.problem.Place;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reports the checks that have too few or too many voters. Those that agree on another value for
 * one parameter get a single warning, where that parameter is set.
 */
final class WrongSizes {
  private final Map<Size, List<Finding>> bySize = new LinkedHashMap<>();

  /**
   * A number of voters that does not fit.
   *
   * @param origin where it is set
   * @param heard the number of voters that have samples
   */
  record Size(Place origin, Code code, int heard) {}

  /** The warning for one check. */
  record Finding(Findings findings, Place query, String message, Notes notes) {}

  void add(Size size, Finding finding) {
    if (!finding.findings().suppress(size.code())) {
      bySize.computeIfAbsent(size, first -> new ArrayList<>()).add(finding);
    }
  }

  void report() {
    bySize.forEach((size, all) -> {
      Finding first = all.get(0);
      if (all.size() == 1) {
        first.findings().add(size.code(), first.query(), first.message(), first.notes());
      } else {
        String message = "in %d checks, %s".formatted(all.size(), first.message());
        first.findings().add(size.code(), size.origin(), message);
      }
    });
  }
}
