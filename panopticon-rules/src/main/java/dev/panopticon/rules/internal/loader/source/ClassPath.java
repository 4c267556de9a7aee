package dev.panopticon.rules.internal.loader.source;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds resources of the application and of its libraries.
 *
 * <p>The class loader of the thread comes first, as containers have one for each application. In
 * threads of a common pool it may know less than the one of this library.
 */
final class ClassPath {
  private ClassPath() {}

  static Optional<InputStream> open(String resource) {
    return loaders()
        .map(loader -> loader.getResourceAsStream(resource))
        .filter(Objects::nonNull)
        .findFirst();
  }

  static List<URL> all(String resource) throws IOException {
    List<URL> all = new ArrayList<>();
    for (ClassLoader loader : loaders().toList()) {
      all.addAll(Collections.list(loader.getResources(resource)));
    }
    return all;
  }

  /** Returns whether this library is a module, so that resources of others may be hidden. */
  static boolean isOfModules() {
    return ClassPath.class.getModule().isNamed();
  }

  private static Stream<ClassLoader> loaders() {
    return Stream.of(
            Optional.ofNullable(Thread.currentThread().getContextClassLoader()),
            Optional.ofNullable(ClassPath.class.getClassLoader()))
        .flatMap(Optional::stream)
        .distinct();
  }

  static boolean has(String name) {
    try (InputStream bytes = open(name).orElse(null)) {
      return bytes != null;
    } catch (IOException notClosed) {
      return true;
    }
  }
}
