package dev.panopticon.samples.statuspage.web;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds the files of the front end on the class path. */
final class StaticFiles {
  private static final String FOLDER = "/web/";
  private static final String INDEX = "index.html";

  /** Allows no name that starts with a dot, so that no path leaves the folder. */
  private static final Pattern NAME =
      Pattern.compile("(?:[A-Za-z0-9_-]+/){0,5}[A-Za-z0-9_-][A-Za-z0-9_.-]{0,80}");

  /** The first parts of paths that are not views of the page. */
  private static final Set<String> NO_VIEWS = Set.of("api", "css", "js");

  private static final Map<String, String> TYPES =
      Map.ofEntries(
          Map.entry("html", "text/html; charset=utf-8"),
          Map.entry("css", "text/css; charset=utf-8"),
          Map.entry("js", "text/javascript; charset=utf-8"),
          Map.entry("mjs", "text/javascript; charset=utf-8"),
          Map.entry("json", "application/json; charset=utf-8"),
          Map.entry("webmanifest", "application/manifest+json; charset=utf-8"),
          Map.entry("txt", "text/plain; charset=utf-8"),
          Map.entry("svg", "image/svg+xml"),
          Map.entry("png", "image/png"),
          Map.entry("ico", "image/vnd.microsoft.icon"),
          Map.entry("woff2", "font/woff2"));

  /**
   * A file.
   *
   * @param type the content type
   * @param address its location
   */
  record File(String type, URL address) {
    /** Opens the file. The links of an HTML file get the path under which a proxy serves it. */
    InputStream open(String prefix) {
      try {
        if (!type.startsWith("text/html")) {
          return address.openStream();
        }
        try (InputStream in = address.openStream()) {
          String html = new String(in.readAllBytes(), UTF_8).replace("=\"/", "=\"" + prefix + "/");
          return new ByteArrayInputStream(html.getBytes(UTF_8));
        }
      } catch (IOException broken) {
        throw new UncheckedIOException(broken);
      }
    }
  }

  private StaticFiles() {}

  /**
   * Returns the file of a path. Paths without a file extension are views, which all share one page.
   */
  static Optional<File> find(String path) {
    String name = path.startsWith("/") ? path.substring(1) : path;
    int dot = name.indexOf('.', name.lastIndexOf('/') + 1);
    if (dot < 0) {
      return NO_VIEWS.contains(name.split("/", 2)[0]) ? Optional.empty() : read(INDEX);
    }
    return NAME.matcher(name).matches() ? read(name) : Optional.empty();
  }

  private static Optional<File> read(String name) {
    String type = TYPES.get(name.substring(name.lastIndexOf('.') + 1));
    if (type == null) {
      return Optional.empty();
    }
    return Optional.ofNullable(StaticFiles.class.getResource(FOLDER + name))
        .map(address -> new File(type, address));
  }
}
