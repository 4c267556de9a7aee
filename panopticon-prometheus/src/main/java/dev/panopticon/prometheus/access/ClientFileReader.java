package dev.panopticon.prometheus.access;

import dev.panopticon.core.internal.text.Durations;
import dev.panopticon.core.sample.ReplicaLabels;
import dev.panopticon.prometheus.access.ConfigSection.Mistakes;
import dev.panopticon.prometheus.access.ConfigSection.Text;
import dev.panopticon.prometheus.internal.syntax.StrayText;
import java.io.StringReader;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.Mark;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;

/** Reads a client file, and reports all its problems at once. */
final class ClientFileReader {
  private static final String REPLICA_LABELS = "replica_labels";
  private static final Duration DEFAULT_DEADLINE = Duration.ofSeconds(10);
  private static final Duration MAX_DURATION = Duration.ofDays(1);

  private final Path file;
  private final Map<String, String> environment;
  private final Mistakes mistakes;

  private ClientFileReader(Path file, Map<String, String> environment) {
    this.environment = environment;
    this.file = file;
    this.mistakes = new Mistakes(file);
  }

  static ClientFile read(Path file, Map<String, String> environment) {
    ClientFileReader reader = new ClientFileReader(file, environment);
    String text = reader.text();
    ClientFile read =
        reader.read(new ConfigSection("a client file", reader.compose(text), reader.mistakes));
    if (!reader.mistakes.isEmpty()) {
      StrayText.suspectedIn(text)
          .ifPresent(stray -> reader.mistakes.add(stray.place(), stray.problem()));
      throw new ClientFileException(reader.mistakes.lines());
    }
    return read;
  }

  private ClientFile read(ConfigSection root) {
    List<URI> servers = servers(root);
    Duration deadline = time(root, "deadline").orElse(DEFAULT_DEADLINE);
    Path parent = file.toAbsolutePath().getParent();
    Path folder = parent == null ? file : parent;
    Access.Builder access = HttpConfigReader.read(root, folder, environment);
    root.section("params").ifPresent(params -> parameters(params, access));
    List<ScrapeConfig> scrapes = new ScrapeConfigReader(file, folder, environment).read(root);
    List<String> replicaLabels = replicaLabels(root);
    if (root.has("scrape_configs")) {
      refuseBesideScrapes(root);
    }
    root.end();
    return new ClientFile(file, servers, deadline, access.build(), scrapes, replicaLabels);
  }

  private static void parameters(ConfigSection params, Access.Builder access) {
    for (String name : params.names()) {
      for (Text value : params.oneOrMoreTexts(name)) {
        params.attempt(params.place(name), () -> access.parameter(name, value.text()));
      }
    }
  }

  /** Rejects settings that would have no effect together with {@code scrape_configs}. */
  private void refuseBesideScrapes(ConfigSection root) {
    if (root.has("servers")) {
      mistakes.add(
          root.place("servers"), "servers and scrape_configs cannot be combined: keep one");
    }
    if (root.has(REPLICA_LABELS)) {
      mistakes.add(
          root.place(REPLICA_LABELS), REPLICA_LABELS + " is only for servers, not for exporters");
    }
    for (String key : HttpConfigReader.KEYS) {
      if (root.has(key) && !root.has("servers")) {
        mistakes.add(root.place(key), key + ": move it into each scrape config that needs it");
      }
    }
  }

  private List<URI> servers(ConfigSection root) {
    List<URI> servers = new ArrayList<>();
    if (!root.has("servers") && !root.has("scrape_configs")) {
      mistakes.add(root.place(), "no servers: add servers, a list of URLs, or scrape_configs");
    }
    Set<String> seen = new HashSet<>();
    for (Text text : root.texts("servers")) {
      server(text)
          .ifPresent(server -> {
            servers.add(server);
            if (!seen.add(ServerAddress.base(server))) {
              mistakes.add(text.place(), "duplicate server: remove one");
            }
          });
    }
    return servers;
  }

  private List<String> replicaLabels(ConfigSection root) {
    List<String> labels = new ArrayList<>();
    for (Text text : root.texts(REPLICA_LABELS)) {
      try {
        var _ = ReplicaLabels.known().with(List.of(text.text()));
        labels.add(text.text());
      } catch (IllegalArgumentException bad) {
        mistakes.add(text.place(), REPLICA_LABELS + ": " + bad.getMessage());
      }
    }
    return labels;
  }

  private Optional<URI> server(Text text) {
    try {
      URI server = ServerAddress.parse(text.text());
      ServerAddress.check(server);
      return Optional.of(server);
    } catch (URISyntaxException bad) {
      // Its message would repeat the address, and with it a password.
      mistakes.add(text.place(), "not a URL: write https://HOST:PORT/PREFIX");
    } catch (IllegalArgumentException bad) {
      mistakes.add(text.place(), "servers: " + bad.getMessage());
    }
    return Optional.empty();
  }

  /** Returns the duration that a key is set to, if it is set and valid. */
  static Optional<Duration> time(ConfigSection map, String key) {
    return map.text(key).flatMap(text -> time(map, key, text));
  }

  private static Optional<Duration> time(ConfigSection map, String key, Text text) {
    Optional<Duration> duration =
        Durations.parse(text.text())
            .filter(parsed -> !parsed.isZero() && parsed.compareTo(MAX_DURATION) <= 0);
    if (duration.isEmpty()) {
      // The value is not shown, because it may be a misplaced secret.
      map.add(text.place(), key + " must be a time from 1ms to 24h, like 500ms, 10s or 1m30s");
    }
    return duration;
  }

  private MappingNode compose(String text) {
    Optional<StrayText> pasted = StrayText.in(text);
    if (pasted.isPresent()) {
      throw refused(pasted.get().place(), pasted.get().problem());
    }
    try {
      Iterator<Node> documents =
          new Yaml(new SafeConstructor(new LoaderOptions()))
              .composeAll(new StringReader(text))
              .iterator();
      Node root = documents.hasNext() ? documents.next() : null;
      if (!(root instanceof MappingNode map)) {
        throw refused("a client file must be a map that begins with 'servers:'");
      }
      if (documents.hasNext()) {
        throw refused(
            documents.next().getStartMark(),
            "a second document begins here: use one document, and remove the '---' line above");
      }
      return map;
    } catch (MarkedYAMLException bad) {
      // The parser's message may quote the file, which may contain a secret.
      Mark place = bad.getProblemMark() == null ? bad.getContextMark() : bad.getProblemMark();
      if (place == null) {
        throw refused(YamlMistake.NO_YAML);
      }
      Optional<StrayText> stray = StrayText.explaining(text, place);
      throw stray.isPresent()
          ? refused(stray.get().place(), stray.get().problem())
          : refused(place, YamlMistake.at(text, place));
    } catch (YAMLException | IllegalArgumentException bad) {
      // SnakeYAML throws IllegalArgumentException for an escape that is not a valid character.
      throw refused("not valid YAML: it has characters that are not text, or is too large");
    }
  }

  private String text() {
    try {
      return SmallFile.text("client file", file);
    } catch (AccessException unusable) {
      throw new ClientFileException(List.of(String.valueOf(unusable.getMessage())));
    }
  }

  private ClientFileException refused(Mark place, String message) {
    mistakes.add(place, message);
    return new ClientFileException(mistakes.lines());
  }

  private ClientFileException refused(String message) {
    return new ClientFileException(List.of(file + ": " + message));
  }
}
