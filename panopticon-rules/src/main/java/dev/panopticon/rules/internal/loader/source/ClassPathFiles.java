package dev.panopticon.rules.internal.loader.source;

import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Notes;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Problems;
import dev.panopticon.rules.problem.Replacement;
import dev.panopticon.rules.problem.Source;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.StreamSupport;

/** Reads rule files from the class path: shipped packs, and files of the application. */
record ClassPathFiles(FileParser parser, Problems problems) {
  static final String CLASSPATH = "classpath:";

  /** The prefix of the names of the application's files. Those of packs have no slash. */
  static final String OWN = CLASSPATH + "/";

  Optional<Mapping> resource(Path file, Place place, String called) {
    return parser.once(OWN + name(file), () -> readResource(file, place, called));
  }

  /** Reads a file of the application itself, which may be packed in a jar. */
  private Optional<Mapping> readResource(Path file, Place place, String called) {
    String name = name(file);
    if (!name.matches("(?is).*\\.ya?ml")) {
      problems.add(
          Code.FILE, place, called + " is not a rule file: its name must end with .yaml or .yml");
      return Optional.empty();
    }
    try (InputStream bytes = ClassPath.open(name).orElse(null)) {
      if (bytes != null) {
        return parser.parse(bytes.readNBytes(FileParser.MAX_BYTES + 1), OWN + name, place);
      }
      String advice =
          Packs.meantBy(called)
              .map("; for the shipped pack, write '%s'"::formatted)
              .orElseGet(() -> advice(file));
      problems.add(Code.FILE, place, "there is no %s on the class path%s".formatted(name, advice));
    } catch (IOException bad) {
      problems.add(
          Code.FILE, place, "%s cannot be read: %s".formatted(called, FileParser.cause(bad)));
    }
    return Optional.empty();
  }

  /** Modules hide the resources in their packages, and each folder with a plain name is one. */
  private static String advice(Path file) {
    String parent = file.getParent() == null ? "" : name(file.getParent());
    return ClassPath.isOfModules() && parent.matches("[\\w/]+")
        ? "; does the module-info.java of its module have 'opens %s;'?"
            .formatted(parent.replace('/', '.'))
        : "";
  }

  static String name(Path resource) {
    return StreamSupport.stream(resource.spliterator(), false)
        .map(Path::toString)
        .collect(Collectors.joining("/"));
  }

  Optional<Mapping> pack(String name, Place place) {
    String pack = name.substring(CLASSPATH.length());
    if (!Packs.isName(pack)) {
      boolean isWithoutEnding = pack.matches("[A-Za-z0-9_-]+");
      problems.add(
          Code.FILE,
          place,
          "'%s' must be classpath:NAME.yaml".formatted(name),
          Notes.suggesting(
              isWithoutEnding ? Replacement.of(place, name, name + ".yaml") : Optional.empty()));
      return Optional.empty();
    }
    problems.included(name, place);
    return parser.once(name, () -> readPack(name, pack, place));
  }

  /** Opens a pack that no other file includes. */
  Optional<Mapping> rootPack(String name) {
    return parser.once(
        name,
        () -> readPack(name, name.substring(CLASSPATH.length()), Place.whole(Source.of(name, ""))));
  }

  private Optional<Mapping> readPack(String name, String pack, Place place) {
    try (InputStream bytes = Packs.open(pack).orElse(null)) {
      if (bytes == null) {
        refuseMissing(pack, place);
        return Optional.empty();
      }
      return parser.parse(bytes.readNBytes(FileParser.MAX_BYTES + 1), name, place);
    } catch (IOException bad) {
      problems.add(
          Code.FILE, place, "'%s' cannot be read: %s".formatted(name, FileParser.cause(bad)));
      return Optional.empty();
    }
  }

  private void refuseMissing(String pack, Place place) {
    Optional<String> near = Packs.near(pack).map(CLASSPATH::concat);
    problems.add(
        Code.FILE,
        place,
        "there is no %s on the class path; %s"
            .formatted(
                Packs.resource(pack),
                near.map("did you mean '%s'?"::formatted).orElseGet(Packs::advice)),
        Notes.suggesting(near.flatMap(name -> Replacement.of(place, CLASSPATH + pack, name))));
  }
}
