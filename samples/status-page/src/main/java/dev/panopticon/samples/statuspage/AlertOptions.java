package dev.panopticon.samples.statuspage;

import dev.panopticon.core.sample.VisibleText;
import dev.panopticon.prometheus.Alertmanager;
import dev.panopticon.prometheus.access.ClientFile;
import dev.panopticon.prometheus.access.ClientFileException;
import dev.panopticon.prometheus.access.ServerAddress;
import dev.panopticon.samples.options.CommandException;
import dev.panopticon.samples.options.ExitCode;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Option;

/** The options that select the Alertmanagers. */
final class AlertOptions {

  /** Makes the overview go on to the incident of an alert. */
  private static final String ALERT = "&alert=%7Bcomponent%7D&start=%7Bstart%7D";

  @Option(
      names = "--alertmanager",
      paramLabel = "URL|FILE",
      description =
          "An Alertmanager that receives the alerts, and a silence for each acknowledgement. Repeat"
              + " it for each member of an Alertmanager cluster, or give one client file (*.yaml, *.yml) with their addresses and credentials.")
  private List<String> addresses = new ArrayList<>();

  @Option(
      names = "--heartbeat",
      description =
          "Also sends the alert ClusterHeartbeat for as long as the page polls, for a dead man's switch.")
  private boolean hasHeartbeat;

  /**
   * Returns the Alertmanager for the id of a cluster, if one is given.
   *
   * @param page the address that alerts link to, without a final slash
   * @param hasVerdicts whether exported rules send the alerts instead of the page
   */
  Optional<Function<String, Alertmanager>> open(Optional<URI> page, boolean hasVerdicts) {
    if (hasHeartbeat && addresses.isEmpty()) {
      throw CommandException.usage(
          "--heartbeat needs an Alertmanager", "Add --alertmanager URL, or remove --heartbeat.");
    }
    if (hasHeartbeat && hasVerdicts) {
      throw CommandException.usage(
          "--heartbeat cannot be combined with --verdicts, because the page then sends no alerts",
          "Send the heartbeat from the Prometheus that runs the exported rules.");
    }
    if (addresses.isEmpty()) {
      return Optional.empty();
    }
    Alertmanager all = hasHeartbeat ? connect().withHeartbeat() : connect();
    return Optional.of(id ->
        page.map(root -> all.withGeneratorUrl(URI.create(root + "/?cluster=" + id + ALERT)))
            .orElse(all));
  }

  private Alertmanager connect() {
    try {
      if (addresses.stream().anyMatch(SourceOptions::isClientFile)) {
        return fromClientFile();
      }
      List<URI> servers = new ArrayList<>();
      for (String address : addresses) {
        servers.add(ServerAddress.parse(address));
      }
      return Alertmanager.at(servers);
    } catch (ClientFileException bad) {
      throw new CommandException(
          ExitCode.USAGE,
          "--alertmanager: the client file cannot be used",
          bad.problems().stream().map(VisibleText::of).toList());
    } catch (URISyntaxException bad) {
      // Its message would repeat the address, and with it a password.
      throw wrong("not a URL: " + bad.getReason());
    } catch (IllegalArgumentException bad) {
      throw wrong(String.valueOf(bad.getMessage()));
    }
  }

  private Alertmanager fromClientFile() {
    if (addresses.size() > 1) {
      throw CommandException.usage(
          "--alertmanager: a client file cannot be combined with other Alertmanagers",
          "List all of them under 'servers' in one client file.");
    }
    ClientFile file = ClientFile.read(Path.of(addresses.get(0)));
    if (file.servers().isEmpty()) {
      throw CommandException.usage(
          "--alertmanager: the client file has no servers",
          "List the Alertmanagers under 'servers', instead of 'scrape_configs'.");
    }
    return Alertmanager.at(file.servers()).withAccess(file.access());
  }

  private static CommandException wrong(String cause) {
    return CommandException.usage(
        "--alertmanager: " + cause, "For example: --alertmanager http://localhost:9093");
  }
}
