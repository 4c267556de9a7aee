package dev.panopticon.rules.internal.loader.source;

import dev.panopticon.core.internal.text.NotTextException;
import dev.panopticon.core.internal.text.TextDecoder;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.YamlReader;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Problems;
import dev.panopticon.rules.problem.Source;
import java.nio.file.InvalidPathException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Parses the content of rule files, within the limits on their size. */
final class FileParser {
  static final int MAX_BYTES = 1 << 20;
  private static final int MAX_LINE_LENGTH = 10_000;

  private final Problems problems;

  /** The files that were read, so that one that is included twice is reported once. */
  private final Map<String, Optional<Mapping>> known = new HashMap<>();

  FileParser(Problems problems) {
    this.problems = problems;
  }

  /** Returns the earlier result for a file with this name, or else reads it. */
  Optional<Mapping> once(String name, Supplier<Optional<Mapping>> read) {
    Optional<Mapping> before = known.get(name);
    return before == null ? read.get() : before;
  }

  Optional<Mapping> parse(byte[] content, String name, Place place) {
    if (content.length > MAX_BYTES) {
      problems.add(Code.LIMIT, place, "%s is larger than %d bytes".formatted(name, MAX_BYTES));
      return Optional.empty();
    }
    try {
      Optional<Mapping> read = parse(TextDecoder.decode(content), name);
      known.put(name, read);
      return read;
    } catch (NotTextException bad) {
      problems.add(Code.FILE, place, name + " is not UTF-8 text");
      return Optional.empty();
    }
  }

  Optional<Mapping> parse(String text, String name) {
    if (ClientFiles.mayBeOne(name, text)) {
      problems.add(
          Code.FILE,
          Place.whole(Source.of(name, "")),
          "this looks like a client file, so its lines are not shown; a rule file begins with 'panopticon: 1', a test file with 'panopticon-tests: 1'");
      return Optional.empty();
    }
    Source source = Source.of(name, text);
    Optional<Mapping> keys =
        hasLongLine(source)
            ? Optional.empty()
            : YamlReader.read(source, text, problems).map(ShortForms::writtenOut);
    keys.ifPresent(PackHeader::remember);
    return keys;
  }

  /**
   * Limits the line length, because the position of each problem is computed from the start of its
   * line.
   */
  private boolean hasLongLine(Source source) {
    for (int line = 1; line <= source.lineCount(); line++) {
      if (source.line(line).length() > MAX_LINE_LENGTH) {
        problems.add(
            Code.LIMIT,
            new Place(source, line, 1, 1),
            "a line has at most %d characters, this one has %d"
                .formatted(MAX_LINE_LENGTH, source.line(line).length()));
        return true;
      }
    }
    return false;
  }

  static String cause(Exception bad) {
    if (bad instanceof InvalidPathException path
        && path.getInput().chars().anyMatch(character -> character > 127)) {
      return "the locale has no UTF-8; set LC_ALL=C.UTF-8 before the command";
    }
    String message = bad.getMessage();
    return bad.getClass().getSimpleName() + (message == null ? "" : ": " + message);
  }
}
