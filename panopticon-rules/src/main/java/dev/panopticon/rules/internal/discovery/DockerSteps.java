package dev.panopticon.rules.internal.discovery;

import dev.panopticon.core.check.About;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.cluster.Component;
import dev.panopticon.core.evidence.Signs;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.loader.source.PackHeader;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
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
    Mapping keys =
        written.checks().stream()
            .filter(one -> one.check().id().equals(check.id()))
            .map(LoadedCheck::map)
            .findFirst()
            .orElse(written.source().map());
    boolean isGeneral = check.about().runbook().equals(written.component().about().runbook());
    boolean isOfLoss = Signs.isLiveness(check) && !Signs.isScrape(check);
    boolean startsWithLog =
        isGeneral ? isOfPack(written.source().map()) : isOfLoss && isOfPack(keys);
    return check.toBuilder().about(changed(check.about(), startsWithLog)).build();
  }

  /** Returns the description of the component, with the runbook for its containers. */
  About about() {
    return changed(written.component().about(), isOfPack(written.source().map()));
  }

  private static boolean isOfPack(Mapping keys) {
    return keys.get("runbook").filter(one -> PackHeader.isDefault(one.place())).isPresent();
  }

  private About changed(About about, boolean startsWithLog) {
    return new About(
        about.title(), about.description(), runbook(about.runbook(), startsWithLog), about.links());
  }

  private String runbook(String own, boolean startsWithLog) {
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
    return startsWithLog ? command.group() + ". " + own.replaceFirst("^First:", "Then:") : own;
  }
}
