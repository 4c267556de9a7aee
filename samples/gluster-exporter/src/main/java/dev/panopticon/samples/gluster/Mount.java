package dev.panopticon.samples.gluster;

import dev.panopticon.samples.gluster.Metric.Reading;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.TypeConversionException;

/** A place where a volume must be mounted and writable. */
record Mount(String volume, Path path) {
  private static final Pattern SYNTAX = Pattern.compile("([\\w-]+):(/.*)");
  private static final Pattern OCTAL_ESCAPE = Pattern.compile("\\\\([0-7]{3})");

  /** Parses {@code VOLUME:PATH}. */
  static Mount parse(String text) {
    Matcher parts = SYNTAX.matcher(text);
    if (!parts.matches()) {
      throw new TypeConversionException(
          "'%s' is not a volume and an absolute path, such as data:/mnt/data".formatted(text));
    }
    return new Mount(parts.group(1), Path.of(parts.group(2)).normalize());
  }

  /** Returns the probe of this mount, with a table in the format of {@code /proc/mounts}. */
  Probe probe(Path table) {
    // Other peers, and other mounts of the volume, write to the same directory.
    Path file = path.resolve(".gluster-exporter-" + UUID.randomUUID());
    return new Probe(
        "mount " + volume + ":" + path,
        errors -> test(table, file, errors),
        readings(false, false));
  }

  private List<Reading> test(Path table, Path file, Consumer<IOException> errors)
      throws IOException {
    List<String> options = options(table);
    if (!Files.isDirectory(path)) { // a dead client stays in the table
      throw new IOException("mounted, but not accessible");
    }
    try {
      if (options.contains("ro")) {
        throw new IOException("mounted read-only");
      }
      write(file);
      return readings(true, true);
    } catch (IOException refused) {
      errors.accept(refused);
      return readings(true, false);
    }
  }

  /** Returns the mount options. Without the mount, a write would succeed on the local disk. */
  private List<String> options(Path table) throws IOException {
    String source = ".*:/?" + volume + "([./].*)?"; // a transport or a directory may follow
    return new String(Files.readAllBytes(table), StandardCharsets.UTF_8)
        .lines()
        .map(line -> line.split(" "))
        .filter(fields -> fields.length > 3 && unescape(fields[1]).equals(path.toString()))
        .reduce((hidden, onTop) -> onTop)
        .filter(fields -> fields[2].equals("fuse.glusterfs") && fields[0].matches(source))
        .map(fields -> List.of(fields[3].split(",")))
        .orElseThrow(() -> new IOException("not mounted"));
  }

  private static String unescape(String field) {
    return OCTAL_ESCAPE
        .matcher(field)
        .replaceAll(escape ->
            Matcher.quoteReplacement(Character.toString(Integer.parseInt(escape.group(1), 8))));
  }

  private static void write(Path file) throws IOException {
    try {
      Files.deleteIfExists(file); // after a test that failed halfway
      Files.writeString(
          file, "write test\n", StandardOpenOption.CREATE_NEW, StandardOpenOption.SYNC);
      Files.delete(file);
    } catch (IOException failed) {
      throw new IOException("cannot write: " + failed, failed);
    }
  }

  private List<Reading> readings(boolean isMounted, boolean isWritable) {
    String[] labels = {"volume", volume, "mountpoint", path.toString()};
    return List.of(
        Metric.MOUNT_SUCCESSFUL.of(isMounted, labels),
        Metric.VOLUME_WRITEABLE.of(isWritable, labels));
  }
}
