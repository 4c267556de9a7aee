package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.check.Ids;
import dev.panopticon.rules.internal.loader.source.ClusterSource;
import dev.panopticon.rules.internal.loader.source.ClusterSource.ComponentSource;
import dev.panopticon.rules.internal.loader.source.SourceFiles;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.internal.schema.Level;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Entry;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.internal.yaml.Node.Sequence;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Notes;
import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Problems;
import dev.panopticon.rules.problem.Replacement;
import dev.panopticon.rules.problem.Source;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Collects the components of a cluster: included files first, then those in the cluster file. */
public final class Includes {
  static final String COMPONENT_ID = "missing id of the component: add 'component: ID'";

  static final int MAX_INCLUDES = 10_000;
  private static final Set<String> RESERVED = Set.of("cluster", "source");

  private final ClusterFiles clusterFiles;
  private final Mapping root;
  private final SourceFiles files;
  private final Extensions extensions;
  private final Problems problems;
  private final Map<String, ComponentSource> components = new LinkedHashMap<>();

  Includes(ClusterFiles clusterFiles, SourceFiles files, Problems problems) {
    this.clusterFiles = clusterFiles;
    this.root = clusterFiles.keys();
    this.extensions = new Extensions(files, root.get("by"), problems);
    this.files = files;
    this.problems = problems;
  }

  /** Returns a cluster with its components, as the files have them. */
  ClusterSource read() {
    MappingReader cluster = new MappingReader(root, problems);
    int before = problems.errorCount();
    readComponents(cluster);
    boolean isComplete =
        problems.errorCount() == before
            && !cluster.isMistyped("include")
            && !cluster.isMistyped("components");
    // A component file that is loaded by itself means what it would mean in a cluster.
    Set<Source> ofCluster = new HashSet<>(clusterFiles.names().keySet());
    components.values().stream()
        .filter(
            one -> one.map().get("component").equals(root.get("cluster")) && root.has("cluster"))
        .forEach(one -> ofCluster.remove(one.map().place().source()));
    return new ClusterSource(root, components, isComplete, ofCluster);
  }

  private void readComponents(MappingReader cluster) {
    Node include = cluster.node("include").orElse(null);
    if (include instanceof Sequence list) {
      if (list.items().size() > MAX_INCLUDES) {
        problems.end(
            list.items().get(MAX_INCLUDES).place(),
            "a cluster has at most %d includes, this one has %d"
                .formatted(MAX_INCLUDES, list.items().size()));
      }
      list.items().forEach(this::include);
    } else if (include != null) {
      include(include);
    }
    cluster.map("components").ifPresent(this::held);
  }

  private void held(Mapping map) {
    for (Entry entry : map) {
      if (entry.value() instanceof Mapping component) {
        Place place = entry.key().place();
        String file = clusterFiles.nameOf(component.keyPlace(Extensions.KEY));
        extensions
            .resolve(ComponentSource.of(entry.name(), component, place, Map.of(), Map.of()), file)
            .ifPresent(whole -> add(whole, place));
      } else {
        problems.add(
            Code.SHAPE,
            entry.value().place(),
            "the component '%s' must be a map, found %s"
                .formatted(entry.name(), entry.value().shape()));
      }
    }
  }

  private void include(Node node) {
    if (node.shape().equals("nothing")) {
      problems.add(
          Code.SHAPE, node.place(), "this include is empty; add a file name, or remove it");
    } else if (node instanceof Scalar name) {
      open(name, new Options(Optional.empty(), Optional.empty(), Map.of(), Map.of()));
    } else if (node instanceof Mapping map) {
      MappingReader fields = new MappingReader(map, problems).allowing(Level.INCLUDE);
      Map<String, Entry> with = fields.section("with").entries();
      Map<String, Entry> bind = bind(fields, problems);
      if (fields.isMissing("file", Level.INCLUDE)) {
        problems.add(Code.MISSING_KEY, map.place(), "an include needs the key 'file'");
      }
      Optional<Entry> where =
          fields.map(WhereReader.KEY).map(labels -> map.entries().get(WhereReader.KEY));
      fields
          .scalar("file")
          .ifPresent(name -> open(name, new Options(fields.scalar("as"), where, with, bind)));
    } else {
      problems.add(
          Code.SHAPE,
          node.place(),
          "an include must be a file name or { file: NAME, as: ID }, found " + node.shape());
    }
  }

  /** Reads the components that an include or a component binds to roles. */
  static Map<String, Entry> bind(MappingReader fields, Problems problems) {
    Map<String, Entry> bind = new LinkedHashMap<>();
    Mapping roles = fields.section("bind");
    MappingReader ids = new MappingReader(roles, problems);
    for (Entry role : roles) {
      ids.scalar(role.name()).ifPresent(id -> bind.put(role.name(), new Entry(role.key(), id)));
    }
    return bind;
  }

  private void open(Scalar name, Options options) {
    if (options.as().isPresent() && SourceFiles.isPattern(name.text())) {
      problems.add(
          Code.CONFLICT,
          options.as().get().place(),
          "'as' gives one id, so 'file' must name one file, not a pattern");
      return;
    }
    componentFiles(name).forEach((file, keys) -> include(file, keys, name.place(), options));
  }

  /** Returns the component files that an include names, by their names. */
  private Map<String, Mapping> componentFiles(Scalar written) {
    Place place = written.place();
    String name = SourceFiles.beside(clusterFiles.nameOf(place), written.text().strip());
    if (!SourceFiles.isPattern(name)) {
      return componentFile(files, name, place, problems)
          .map(keys -> Map.of(name, keys))
          .orElse(Map.of());
    }
    int before = problems.errorCount();
    Map<String, Mapping> matched = new LinkedHashMap<>();
    for (String file : files.match(name, place).orElse(List.of())) {
      if (components.size() + matched.size() == MAX_INCLUDES) {
        problems.end(place, "a cluster has at most %d includes".formatted(MAX_INCLUDES));
      }
      files
          .include(file, place)
          .filter(keys -> isMatch(keys, place))
          .ifPresent(keys -> matched.put(file, keys));
    }
    if (matched.isEmpty() && problems.errorCount() == before) {
      problems.add(Code.FILE, place, "no component file matches '%s'".formatted(name));
    }
    return matched;
  }

  /** A pattern skips cluster files and test files. Its component files need no format version. */
  private boolean isMatch(Mapping keys, Place pattern) {
    MappingReader fields = new MappingReader(keys, problems);
    if (fields.has("component")) {
      return !fields.has("panopticon") || isComponentFile(fields, pattern, problems);
    }
    boolean isOther =
        fields.has("cluster")
            || fields.has("panopticon-tests")
            || clusterFiles.names().containsKey(keys.place().source());
    return !isOther && isComponentFile(fields, pattern, problems);
  }

  private void include(String file, Mapping keys, Place place, Options options) {
    MappingReader fields = new MappingReader(keys, problems);
    Optional<Node> named = fields.meant("component", Level.COMPONENT);
    Optional<Scalar> id =
        options
            .as()
            .or(() -> named.filter(Scalar.class::isInstance).map(Scalar.class::cast))
            .filter(text -> !text.text().isBlank())
            .or(() -> fields.scalar("component"));
    if (id.isPresent()) {
      ComponentSource component =
          ComponentSource.of(id.get().text().strip(), keys, place, options.with(), options.bind())
              .withMap(WhereReader.inherit(keys, options.where()));
      extensions.resolve(component, file).ifPresent(whole -> add(whole, id.get().place()));
    }
  }

  /** Opens a file, and reports it if it is not a component file. */
  static Optional<Mapping> componentFile(
      SourceFiles files, String name, Place place, Problems problems) {
    return files
        .include(name, place)
        .filter(keys -> isComponentFile(new MappingReader(keys, problems), place, problems));
  }

  private static boolean isComponentFile(MappingReader fields, Place named, Problems problems) {
    if (fields.has("cluster") && !fields.has("component")) {
      problems.add(
          Code.MISSING_KEY,
          named,
          "a cluster file cannot be included; include the component files it names",
          Notes.related(fields.keyPlace("cluster"), "it is a cluster file"));
      return false;
    }
    if (!fields.has("component") && !fields.has("panopticon")) {
      problems.add(
          Code.MISSING_KEY,
          fields.place(),
          "not a component file: add 'panopticon: 1' and 'component: ID'");
      return false;
    }
    fields.requireFormat();
    if (fields.isMissing("component", Level.COMPONENT)) {
      problems.add(Code.MISSING_KEY, fields.place(), COMPONENT_ID);
      return false;
    }
    return true;
  }

  private void add(ComponentSource component, Place idPlace) {
    if (!isComponentId(component.id(), idPlace, problems)) {
      return;
    }
    ComponentSource first = components.putIfAbsent(component.id(), component);
    if (first != null && replaces(component, first)) {
      components.put(component.id(), component);
    } else if (first != null && first.place().equals(component.place())) { // of one pattern
      problems.add(
          Code.DUPLICATE_ID,
          idPlace,
          "duplicate component '%s'; give each file its own id".formatted(component.id()),
          Notes.related(first.written().keyPlace("component"), "first defined here"));
    } else if (first != null) {
      problems.add(
          Code.DUPLICATE_ID,
          component.place(),
          "duplicate component '%s'; include it with another id: 'as'".formatted(component.id()),
          Notes.related(first.place(), "first defined here"));
    }
  }

  /** Returns whether a cluster file includes a component that a file it extends includes too. */
  private static boolean replaces(ComponentSource later, ComponentSource first) {
    boolean isIncluded = !later.written().place().source().equals(later.place().source());
    return isIncluded && !later.place().source().equals(first.place().source());
  }

  /** Returns the note of an id that is written as one must be. */
  static Notes idNotes(String id, Place place) {
    String meant = id.toLowerCase(Locale.ROOT).replaceAll("[ _.]+", "-");
    return Ids.isId(meant) && !RESERVED.contains(meant)
        ? Notes.suggesting(Replacement.of(place, id, meant))
        : Notes.none();
  }

  /** Returns whether a component may have this id. */
  public static boolean isComponentId(String id) {
    return Ids.isId(id) && !RESERVED.contains(id);
  }

  /** Returns whether a component may be called so; if not, that is reported. */
  static boolean isComponentId(String id, Place place, Problems problems) {
    boolean isOne = isComponentId(id);
    if (!isOne) {
      problems.add(
          Code.NAME,
          place,
          "the id of a component must consist of lower-case letters, digits and hyphens, and not be 'cluster' or 'source'; was '%s'"
              .formatted(id),
          idNotes(id, place));
    }
    return isOne;
  }

  /** The keys of an include besides its file. */
  private record Options(
      Optional<Scalar> as,
      Optional<Entry> where,
      Map<String, Entry> with,
      Map<String, Entry> bind) {}
}
