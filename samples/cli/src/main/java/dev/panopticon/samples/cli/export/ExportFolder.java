package dev.panopticon.samples.cli.export;

import dev.panopticon.samples.options.CommandException;
import dev.panopticon.samples.options.ExitCode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The folder of an export. A server that reloads its rules never sees half a file in it. */
record ExportFolder(Path path) {
  /** Every exported file says this, which tells it from the user's own {@code alertmanager.yml}. */
  private static final String ORIGIN = "'panopticon export'";

  private static final Pattern PART = Pattern.compile("(.+)\\.part\\d+(\\.(?:rules|alerts)\\.yml)");

  /** Writes all files under other names, and then renames them. */
  void write(Map<String, String> files) {
    try {
      for (String name : files.keySet()) {
        requireReplaceable(path.resolve(name));
      }
      Path staging = Files.createTempDirectory(Files.createDirectories(path), ".export");
      try {
        for (Map.Entry<String, String> file : files.entrySet()) {
          Files.writeString(staging.resolve(file.getKey()), file.getValue());
        }
        for (String name : files.keySet()) {
          Files.move(staging.resolve(name), path.resolve(name), StandardCopyOption.ATOMIC_MOVE);
        }
        removeOldParts(files.keySet());
      } finally {
        for (String name : files.keySet()) {
          Files.deleteIfExists(staging.resolve(name));
        }
        Files.delete(staging);
      }
    } catch (IOException unwritable) {
      throw new CommandException(
          ExitCode.LOST_RESULTS,
          "--out: cannot write to %s: %s".formatted(path, reason(unwritable)),
          List.of());
    }
  }

  /** Removes the extra files of an earlier, larger export, which would record the same series. */
  private void removeOldParts(Set<String> written) throws IOException {
    try (Stream<Path> files = Files.list(path)) {
      for (Path file : files.toList()) {
        String name = file.getFileName().toString();
        Matcher part = PART.matcher(name);
        if (part.matches()
            && written.contains(part.group(1) + part.group(2))
            && !written.contains(name)
            && isExported(file)) {
          Files.delete(file);
        }
      }
    }
  }

  /** Returns the files with exported rules that are not among these, sorted. */
  List<String> otherRules(Set<String> written) {
    try (Stream<Path> files = Files.list(path)) {
      List<String> others = new ArrayList<>();
      for (String name : files.map(file -> file.getFileName().toString()).sorted().toList()) {
        if (name.endsWith(".rules.yml")
            && !written.contains(name)
            && isExported(path.resolve(name))) {
          others.add(name);
        }
      }
      return others;
    } catch (IOException unreadable) {
      return List.of(); // the export is written, and this serves a warning only
    }
  }

  private static void requireReplaceable(Path file) throws IOException {
    if (Files.exists(file) && !isExported(file)) {
      throw CommandException.usage(
          "--out: %s is not from an export, and nothing was written".formatted(file),
          "Name another folder, or remove the file.");
    }
  }

  /** A configuration into which an export was merged may have the words too, but has receivers. */
  private static boolean isExported(Path file) throws IOException {
    String text =
        Files.isRegularFile(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
    return text.contains(ORIGIN) && text.lines().noneMatch(line -> line.startsWith("receivers:"));
  }

  private static String reason(IOException failure) {
    if (failure instanceof FileAlreadyExistsException) {
      return "not a folder";
    }
    return failure instanceof AccessDeniedException
        ? "permission denied"
        : String.valueOf(failure.getMessage());
  }
}
