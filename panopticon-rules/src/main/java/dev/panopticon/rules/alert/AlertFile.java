package dev.panopticon.rules.alert;

import dev.panopticon.core.internal.text.NotTextException;
import dev.panopticon.core.internal.text.TextDecoder;
import dev.panopticon.rules.alert.AlertRule.Group;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Problems;
import dev.panopticon.rules.problem.Source;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The alerts in one file.
 *
 * @param groups the groups that contain alerts
 * @param unusable the alerts that were found, but cannot be translated
 * @param isUnrelated whether the file is neither empty nor has any Prometheus rules
 */
record AlertFile(Path path, List<Group> groups, List<Unusable> unusable, boolean isUnrelated) {
  private static final int MAX_BYTES = 8 << 20;

  /** An alert that is left out, and the reason. */
  record Unusable(String name, String reason) {}

  /** Reads a file, and reports any problems. */
  static AlertFile read(Path file, Problems problems) {
    AlertFinder finder = new AlertFinder(file, problems);
    String text = text(file, problems).orElse("");
    int errors = problems.errorCount();
    finder.searchFile(text);
    boolean isUnrelated =
        !finder.hasRules() && !YamlDocument.isEmpty(text) && errors == problems.errorCount();
    return new AlertFile(file, finder.groups(), finder.unusable(), isUnrelated);
  }

  private static Optional<String> text(Path file, Problems problems) {
    Place place = Place.whole(Source.of(file.toString(), ""));
    try (InputStream stream = Files.newInputStream(file)) {
      byte[] bytes = stream.readNBytes(MAX_BYTES + 1);
      if (bytes.length > MAX_BYTES) {
        problems.add(Code.LIMIT, place, "the file is larger than %d bytes".formatted(MAX_BYTES));
        return Optional.empty();
      }
      String text = TextDecoder.decode(bytes);
      if (text.indexOf(0) < 0) {
        return Optional.of(text);
      }
      problems.add(Code.FILE, place, "the file is binary or UTF-32: save it as UTF-8");
    } catch (NoSuchFileException missing) {
      problems.add(Code.FILE, place, "there is no such file");
    } catch (NotTextException binary) {
      problems.add(
          Code.FILE,
          place,
          "line %d is not UTF-8 text: save the file as UTF-8".formatted(binary.line()));
    } catch (IOException unreadable) {
      problems.add(
          Code.FILE,
          place,
          Files.isDirectory(file)
              ? "this is a folder: name the files in it"
              : "the file cannot be read: " + unreadable.getMessage());
    }
    return Optional.empty();
  }
}
