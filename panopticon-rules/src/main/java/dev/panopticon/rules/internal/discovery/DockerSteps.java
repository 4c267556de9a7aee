package dev.panopticon.rules.internal.discovery;

import dev.panopticon.core.check.About;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.source.PackHeader;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Starts the runbooks of a written component with a command of Docker, once it is known to run
 * there. The packs assume a systemd unit. What a team has written stays.
 *
 * @param service the component of its containers
 */
record DockerSteps(LoadedComponent written, Component service) {
  private static final Pattern FIRST_COMMAND = Pattern.compile("^First: `[^`]+`");
  private static final Pattern UNIT_LOG =
      Pattern.compile(
          "^First: `journalctl [^`]+` on a failing machine(, or the log of its container)?");
  private static final String TOP = "First: `top` on an instance";

  /** Returns a check with the runbook for its containers. */
  Check of(Check check) {
    return check.toBuilder().about(of(check.about())).build();
  }

  /** Returns a description with the runbook for its containers. */
  About of(About about) {
    return new About(about.title(), about.description(), runbook(about.runbook()), about.links());
  }

  private String runbook(String own) {
    Matcher command = FIRST_COMMAND.matcher(service.about().runbook());
    Matcher unit = UNIT_LOG.matcher(own);
    if (!command.find()) {
      return own;
    }
    if (unit.find()) {
      return command.group() + own.substring(unit.end());
    }
    if (own.startsWith(TOP)) {
      return "First: `docker stats --no-stream`" + own.substring(TOP.length());
    }
    return isGeneralOfPack(own)
        ? command.group() + ". " + own.replaceFirst("^First:", "Then:")
        : own;
  }

  private boolean isGeneralOfPack(String runbook) {
    return runbook.equals(written.component().about().runbook())
        && written
            .source()
            .map()
            .get("runbook")
            .filter(one -> PackHeader.isDefault(one.place()))
            .isPresent();
  }
}
