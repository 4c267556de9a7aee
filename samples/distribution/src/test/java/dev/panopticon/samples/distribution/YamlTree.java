package dev.panopticon.samples.distribution;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.Yaml;

/** A parsed YAML value. */
record YamlTree(Object root) {
  static YamlTree read(Path file) throws IOException {
    return new YamlTree(new Yaml().load(Files.readString(file)));
  }

  /** Returns a map of Kubernetes objects by their kind. */
  static YamlTree byKind(String documents) {
    Map<Object, Object> objects = new HashMap<>();
    new Yaml().loadAll(documents).forEach(one -> objects.put(new YamlTree(one).at("kind"), one));
    return new YamlTree(objects);
  }

  /** Returns the value at a path of keys and indexes; null if the last key is missing. */
  Object at(Object... path) {
    Object value = root;
    for (Object step : path) {
      value =
          step instanceof Integer index
              ? ((List<?>) value).get(index)
              : ((Map<?, ?>) value).get(step);
    }
    return value;
  }

  YamlTree below(Object... path) {
    return new YamlTree(at(path));
  }
}
