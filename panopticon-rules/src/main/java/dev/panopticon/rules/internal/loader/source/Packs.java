package dev.panopticon.rules.internal.loader.source;

import dev.panopticon.rules.problem.Suggestion;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds packs on the class path: {@code META-INF/panopticon/NAME.yaml} in any jar. On the module
 * path, only jars that some module requires are searched.
 */
public final class Packs {
  private static final String FOLDER = "META-INF/panopticon/";
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_-]+(/[A-Za-z0-9_-]+)*\\.yaml");
  private static final int ENDING = ".yaml".length();

  /** The names of the packs of its jar, a line each: a jar cannot be asked what it holds. */
  private static final String INDEX = FOLDER + "packs.txt";

  private static final int MAX_INDEX_BYTES = 1 << 16;

  private Packs() {}

  static boolean isName(String name) {
    return NAME.matcher(name).matches();
  }

  static boolean has(String name) {
    return isName(name) && ClassPath.has(resource(name));
  }

  /** Returns the location of the pack with the name of a missing include, which is in quotes. */
  static Optional<String> meantBy(String called) {
    return Optional.of(called)
        .filter(name -> name.startsWith("'"))
        .map(name -> name.replace("'", ""))
        .filter(Packs::has)
        .map(ClassPathFiles.CLASSPATH::concat);
  }

  static String resource(String name) {
    return FOLDER + name;
  }

  /** Opens a pack, or a file that is shipped with the packs. */
  public static Optional<InputStream> open(String name) {
    return ClassPath.open(resource(name));
  }

  /** Returns advice for the case that one of the shipped packs is not on the class path. */
  static String advice() {
    return ClassPath.isOfModules()
        ? "does your module-info.java have 'requires dev.panopticon.packs;'?"
        : "is panopticon-packs a dependency?";
  }

  /**
   * Returns the pack that was meant: one of an index, whose name before its ending is nearly so.
   */
  static Optional<String> near(String name) {
    List<String> known =
        names().stream()
            .filter(pack -> isName(pack) && !pack.equals(name))
            .map(pack -> pack.substring(0, pack.length() - ENDING))
            .toList();
    String wanted = name.substring(0, name.length() - ENDING);
    return Suggestion.nearest(wanted, known)
        .or(() -> known.stream().filter(pack -> sharesWord(wanted, pack)).sorted().findFirst())
        .map(near -> near + ".yaml");
  }

  /** Returns whether a name begins with the first word of a pack, as "postgresql" does. */
  private static boolean sharesWord(String wanted, String pack) {
    return wanted.startsWith(pack.split("-", 2)[0]);
  }

  /** Returns the entries of all indexes. An entry may be misspelled, or name a missing file. */
  public static List<String> names() {
    List<String> names = new ArrayList<>();
    try {
      for (URL index : ClassPath.all(INDEX)) {
        try (InputStream bytes = index.openStream()) {
          new String(bytes.readNBytes(MAX_INDEX_BYTES), StandardCharsets.UTF_8)
              .lines()
              .map(String::strip)
              .filter(line -> !line.isEmpty() && !line.startsWith("#"))
              .forEach(names::add);
        }
      }
    } catch (IOException unreadable) {
      return List.of(); // then none is suggested
    }
    return names;
  }

  /** Returns the text of each listed pack, which is empty if it cannot be read. */
  public static Map<String, String> texts() {
    Map<String, String> texts = new HashMap<>();
    names().forEach(name -> texts.computeIfAbsent(name, Packs::text));
    return texts;
  }

  private static String text(String name) {
    try (InputStream bytes = isName(name) ? open(name).orElse(null) : null) {
      return bytes == null
          ? ""
          : new String(bytes.readNBytes(FileParser.MAX_BYTES + 1), StandardCharsets.UTF_8);
    } catch (IOException unreadable) {
      return "";
    }
  }
}
