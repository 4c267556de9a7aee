package dev.panopticon.prometheus.access;

import dev.panopticon.prometheus.access.ConfigSection.Text;
import dev.panopticon.prometheus.access.ScrapeConfig.Group;
import dev.panopticon.prometheus.access.ScrapeConfig.Request;
import dev.panopticon.prometheus.access.ScrapeConfig.Target;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import org.yaml.snakeyaml.error.Mark;

/** Reads the scrape_configs of a client file, which have the keys of Prometheus. */
final class ScrapeConfigReader {
  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(10);

  /** Keys of Prometheus, up to version 3, for storage limits and scrape protocols. */
  private static final Set<String> MEANINGLESS =
      Set.of(
          "always_scrape_classic_histograms",
          "body_size_limit",
          "convert_classic_histograms_to_nhcb",
          "enable_compression",
          "extra_scrape_metrics",
          "fallback_scrape_protocol",
          "keep_dropped_targets",
          "label_limit",
          "label_name_length_limit",
          "label_value_length_limit",
          "metric_name_escaping_scheme",
          "metric_name_validation_scheme",
          "native_histogram_bucket_limit",
          "native_histogram_min_bucket_factor",
          "sample_limit",
          "scrape_classic_histograms",
          "scrape_failure_log_file",
          "scrape_native_histograms",
          "scrape_protocols",
          "target_limit",
          "track_timestamps_staleness");

  private final Path file;
  private final Path folder;
  private final Map<String, String> environment;
  private final Set<String> names = new HashSet<>();

  ScrapeConfigReader(Path file, Path folder, Map<String, String> environment) {
    this.environment = environment;
    this.file = file;
    this.folder = folder;
  }

  List<ScrapeConfig> read(ConfigSection root) {
    List<ScrapeConfig> configs = new ArrayList<>();
    for (ConfigSection map : root.sections("scrape_configs")) {
      configs.add(config(map));
    }
    return configs;
  }

  private ScrapeConfig config(ConfigSection map) {
    String name = name(map);
    Duration timeout = ClientFileReader.time(map, "scrape_timeout").orElse(DEFAULT_TIMEOUT);
    Access.Builder access = HttpConfigReader.read(map, folder, environment);
    Request request = new Request(scheme(map), path(map), timeout, query(map, access));
    List<Group> groups = map.sections("static_configs").stream().map(this::group).toList();
    List<Path> files = files(map);
    if (!map.has("static_configs") && !map.has("file_sd_configs")) {
      map.add(map.place(), "this job has no targets: add static_configs or file_sd_configs");
    }
    refuseOthers(map);
    map.end();
    return new ScrapeConfig(name, request, access.build(), groups, files);
  }

  private String name(ConfigSection map) {
    Optional<Text> name = map.text("job_name");
    if (!map.has("job_name")) {
      map.add(map.place(), "a scrape config has no job_name: add it");
    }
    name.filter(text -> !names.add(text.text()))
        .ifPresent(
            text -> map.add(text.place(), "duplicate job_name '" + text.text() + "': rename one"));
    return name.map(Text::text).orElse("");
  }

  private static String scheme(ConfigSection map) {
    Optional<Text> scheme = map.text("scheme");
    scheme
        .filter(text -> !text.text().equals("http") && !text.text().equals("https"))
        .ifPresent(text -> map.add(text.place(), "scheme must be http or https"));
    return scheme.map(Text::text).orElse("http");
  }

  private static String path(ConfigSection map) {
    Optional<Text> path = map.text("metrics_path");
    path.filter(text -> !text.text().matches("/[^?#]*"))
        .ifPresent(text ->
            map.add(
                text.place(),
                "metrics_path must begin with /, and parameters belong in params: { NAME: [VALUE] }"));
    return path.map(Text::text).orElse("/metrics");
  }

  /** A map of lists, as in Prometheus: {@code params: { module: [http_2xx] }}. */
  private static String query(ConfigSection map, Access.Builder access) {
    StringJoiner query = new StringJoiner("&");
    map.section("params")
        .ifPresent(params -> {
          for (String name : params.names()) {
            for (Text value : params.texts(name)) {
              query.add(encoded(name) + "=" + encoded(value.text()));
              access.redactIfSecret(name, value.text());
            }
          }
        });
    return query.toString();
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  private Group group(ConfigSection map) {
    List<Target> targets =
        map.texts("targets").stream()
            .map(text -> new Target(place(text.place()), text.text()))
            .toList();
    if (!map.has("targets")) {
      map.add(map.place(), "no targets: add targets: [HOST:PORT, ...]");
    }
    Map<String, String> labels = new HashMap<>();
    map.section("labels")
        .ifPresent(section -> {
          for (String name : section.names()) {
            section.text(name).ifPresent(value -> labels.put(name, value.text()));
          }
        });
    map.end();
    return new Group(place(map.place()), targets, labels);
  }

  private String place(Mark mark) {
    return "%s:%d:%d".formatted(file, mark.getLine() + 1, mark.getColumn() + 1);
  }

  private List<Path> files(ConfigSection map) {
    List<Path> files = new ArrayList<>();
    for (ConfigSection each : map.sections("file_sd_configs")) {
      each.texts("files").forEach(text -> files.add(folder.resolve(text.text())));
      if (!each.has("files")) {
        each.add(each.place(), "no files: add files: [FILE, ...]");
      }
      each.forbid("refresh_interval", "the files are read on every fetch");
      each.end();
    }
    return files;
  }

  private static void refuseOthers(ConfigSection map) {
    map.forbid("scrape_interval", "targets are scraped on every fetch");
    map.refuse("honor_labels", "false", "the labels of the target always win: remove it");
    map.refuse("honor_timestamps", "true", "timestamps of exporters are always used: remove it");
    map.forbid("relabel_configs", "it is not supported: give the labels in static_configs");
    map.forbid("metric_relabel_configs", "it is not supported");
    for (String key : map.others()) {
      if (key.endsWith("_sd_configs")) {
        map.forbid(key, "targets come from static_configs and file_sd_configs only");
      } else if (MEANINGLESS.contains(key)) {
        map.forbid(key, "this Prometheus setting has no effect here");
      }
    }
  }
}
