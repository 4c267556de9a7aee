package dev.panopticon.samples.statuspage;

import dev.panopticon.samples.options.CommandException;
import dev.panopticon.samples.statuspage.web.WebServerConfig;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for running behind a reverse proxy. */
final class ProxyOptions {
  @Option(
      names = "--proxy",
      paramLabel = "ADDRESS",
      description =
          "The IP address or CIDR range of a reverse proxy; repeatable. Only proxies are then"
              + " served. Any --host may use plain HTTP, and --external-url may have a path.")
  private List<String> proxies = new ArrayList<>();

  @Option(
      names = "--user-header",
      paramLabel = "NAME",
      description = "The header in which the proxy names the user, such as X-Forwarded-User.")
  private @Nullable String userHeader;

  @Option(
      names = "--metrics-from",
      paramLabel = "ADDRESS",
      description =
          "An IP address or CIDR range that may read /metrics without passing the proxy;"
              + " repeatable.")
  private List<String> scrapers = new ArrayList<>();

  boolean isGiven() {
    return !proxies.isEmpty();
  }

  /**
   * Applies the options to a configuration.
   *
   * @param prefix the path under which the proxy serves the page
   */
  WebServerConfig apply(WebServerConfig door, String prefix) {
    if (!isGiven() && (userHeader != null || !scrapers.isEmpty())) {
      throw CommandException.usage(
          "--user-header and --metrics-from need --proxy",
          "Add the address from which the proxy connects, for example: --proxy 127.0.0.1");
    }
    if (userHeader != null && door.users().isPresent()) {
      throw CommandException.usage(
          "--user-header cannot be combined with --users",
          "Let either the proxy or the page check logins.");
    }
    if (userHeader != null && !userHeader.matches("[A-Za-z0-9_-]+")) {
      throw CommandException.usage(
          "--user-header must be the name of a header, was '%s'".formatted(userHeader),
          "For example: --user-header X-Forwarded-User");
    }
    requireRanges("--proxy", proxies);
    requireRanges("--metrics-from", scrapers);
    return door.behind(proxies, Optional.ofNullable(userHeader), scrapers, prefix);
  }

  private static void requireRanges(String option, List<String> ranges) {
    for (String range : ranges) {
      if (!WebServerConfig.isAddressRange(range)) {
        throw CommandException.usage(
            "%s must be an IP address or a range smaller than /0, was '%s'"
                .formatted(option, range),
            "For example: " + option + " 10.42.0.0/16");
      }
    }
  }
}
