package dev.panopticon.prometheus.scrape;

import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.sample.Labels;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One exporter, and the labels that its samples get.
 *
 * @param address the URL to scrape
 * @param labels job, instance and others; none is empty
 */
record ScrapeTarget(URI address, Map<String, String> labels) {
  static final String JOB = "job";
  static final String INSTANCE = "instance";
  private static final String SCHEME = "__scheme__";
  private static final Set<String> SCHEMES = Set.of("http", "https");
  private static final String PATH = "__metrics_path__";
  private static final String PARAMETER = "__param_";
  private static final String ASIDE = "exported_";

  /**
   * Returns the target at an address.
   *
   * @param query the parameters of the job, encoded; may be empty
   * @param own the labels that its group gives, without problems; {@code __param_NAME} sets a
   *     parameter
   * @throws IllegalArgumentException if the address, the scheme or the path is invalid
   */
  static ScrapeTarget of(
      String job,
      String scheme,
      String path,
      String query,
      String target,
      Map<String, String> own) {
    String usedScheme = lower(own.getOrDefault(SCHEME, scheme));
    String authority = withPort(target, usedScheme);
    Map<String, String> labels = new TreeMap<>(Map.of(JOB, job, INSTANCE, authority));
    own.forEach((name, value) -> {
      if (!name.startsWith("__") && !value.isEmpty()) {
        labels.put(name, value);
      }
    });
    URI address = address(usedScheme, authority, own.getOrDefault(PATH, path));
    String all = query(query, own);
    return new ScrapeTarget(
        all.isEmpty() ? address : URI.create(address + "?" + all), Map.copyOf(labels));
  }

  private static String query(String ofJob, Map<String, String> own) {
    Map<String, String> set = new TreeMap<>();
    own.forEach((name, value) -> {
      if (name.startsWith(PARAMETER)) {
        set.put(
            name.substring(PARAMETER.length()) + "=",
            URLEncoder.encode(value, StandardCharsets.UTF_8));
      }
    });
    Stream<String> kept =
        Stream.of(ofJob.split("&"))
            .filter(pair -> !pair.isEmpty() && set.keySet().stream().noneMatch(pair::startsWith));
    return Stream.concat(
            kept, set.entrySet().stream().map(entry -> entry.getKey() + entry.getValue()))
        .collect(Collectors.joining("&"));
  }

  /** Returns the problems with the labels of a group. */
  static List<String> problems(Map<String, String> labels) {
    return new TreeMap<>(labels)
        .entrySet().stream()
            .flatMap(label -> problem(label.getKey(), label.getValue()).stream())
            .toList();
  }

  private static Optional<String> problem(String label, String value) {
    if (!Names.isPlausibleLabel(label) || label.contains(" ")) {
      return Optional.of("'" + label + "' is not a label name");
    }
    boolean isBadScheme = label.equals(SCHEME) && !SCHEMES.contains(lower(value));
    return isBadScheme
        ? Optional.of("the scheme must be http or https, was '" + value + "'")
        : Optional.empty();
  }

  static String checkedScheme(String scheme) {
    check(Map.of(SCHEME, scheme));
    return lower(scheme);
  }

  /** Refuses labels that have problems. */
  static void check(Map<String, String> labels) {
    List<String> problems = problems(labels);
    if (!problems.isEmpty()) {
      throw new IllegalArgumentException(String.join("; ", problems));
    }
  }

  private static String lower(String scheme) {
    return scheme.toLowerCase(Locale.ROOT);
  }

  private static String withPort(String target, String scheme) {
    if (target.contains("/") || target.contains("@") || target.isEmpty()) {
      throw new IllegalArgumentException(
          target.contains("@")
              ? "a target is HOST:PORT without user and password (the address is not shown)"
              : "a target is HOST:PORT without scheme and path, was '" + target + "'");
    }
    boolean hasPort = target.matches("(\\[.*]|[^:]*):[0-9]+");
    return hasPort ? target : target + (scheme.equals("https") ? ":443" : ":80");
  }

  private static URI address(String scheme, String authority, String path) {
    try {
      String rooted = path.startsWith("/") ? path : "/" + path;
      URI address = new URI(scheme, authority, rooted, null, null).parseServerAuthority();
      if (address.getPort() < 1 || address.getPort() > 65_535) {
        throw new IllegalArgumentException(
            "a target's port is 1 to 65535, was '" + authority + "'");
      }
      return address;
    } catch (URISyntaxException bad) {
      String hint = authority.contains("_") ? ": Java allows no underscore in host names" : "";
      throw new IllegalArgumentException(
          "a target is HOST:PORT, was '" + authority + "'" + hint, bad);
    }
  }

  /** Returns the target's name for messages. It omits the parameters, which may contain a token. */
  String name() {
    String query = address.getRawQuery();
    String place =
        query == null
            ? address.toString()
            : "%s of %s"
                .formatted(labels.get(INSTANCE), address.toString().replace("?" + query, ""));
    return place + " (job " + labels.get(JOB) + ")";
  }

  /** Returns a series about the target itself. */
  Labels series(String metric) {
    return Labels.of(labels).with(Labels.NAME, metric);
  }

  /**
   * Adds the target's labels to those of a sample. If a name is in both, the target's label wins,
   * and the exporter's is renamed to {@code exported_NAME}.
   */
  Labels merged(Map<String, String> exposed) {
    Map<String, String> merged = new HashMap<>(exposed);
    List<String> hidden = new ArrayList<>();
    labels.forEach((name, value) -> {
      merged.put(name, value);
      if (!exposed.getOrDefault(name, "").isEmpty()) {
        hidden.add(name);
      }
    });
    hidden.sort(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()));
    for (String name : hidden) {
      String aside = ASIDE + name;
      while (merged.containsKey(aside)) {
        aside = ASIDE + aside;
      }
      merged.put(aside, exposed.getOrDefault(name, ""));
    }
    return Labels.of(merged);
  }
}
