package dev.panopticon.rules.internal.yaml;

import dev.panopticon.rules.problem.Place;
import dev.panopticon.rules.problem.Replacement;
import dev.panopticon.rules.problem.Source;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.parser.ParserImpl;
import org.yaml.snakeyaml.reader.StreamReader;

/** Finds lines whose indentation makes YAML read them as part of something else. */
final class IndentationHint {
  private IndentationHint() {}

  /**
   * A space other than U+0020 at the start of a line, such as U+00A0, which YAML reads as a letter.
   * Text copied from a browser or a chat has them.
   */
  static final class UnusualSpace {
    private static final Pattern BEGIN = Pattern.compile("([\\p{Zs}]+)([^\\s:]+)");

    private static final int WIDE = 0x3000;

    private UnusualSpace() {}

    /** Returns the mistake of each such line, but of those within quoted texts and blocks. */
    static List<YamlHint> find(Source source, LineIndex lines, String text) {
      if (!isIn(text)) {
        return List.of();
      }
      NavigableMap<Integer, YamlHint> found = new TreeMap<>();
      for (int line = 1; line <= source.lineCount(); line++) {
        int number = line;
        at(source, line).ifPresent(mistake -> found.put(number, mistake));
      }
      if (!found.isEmpty()) {
        removeThoseInTexts(found, lines, text);
      }
      return new ArrayList<>(found.values());
    }

    private static boolean isIn(String text) {
      for (int i = 0; i < text.length(); i++) {
        if (text.charAt(i) > '~'
            && Character.getType(text.charAt(i)) == Character.SPACE_SEPARATOR) {
          return true;
        }
      }
      return false;
    }

    private static Optional<YamlHint> at(Source source, int number) {
      Matcher begin = BEGIN.matcher(source.line(number));
      if (!begin.lookingAt() || isPlain(begin.group(1))) {
        return Optional.empty();
      }
      String spaces = begin.group(1);
      int odd = 0;
      while (spaces.charAt(odd) == ' ') {
        odd++;
      }
      int width = spaces.chars().map(c -> c == WIDE ? 2 : 1).sum();
      Place whole = new Place(source, number, 1, begin.group().codePointCount(0, begin.end()));
      return Optional.of(
          new YamlHint(
              new Place(source, number, odd + 1, spaces.length() - odd),
              "U+%04X looks like a space but is another character; indent with spaces"
                  .formatted((int) spaces.charAt(odd)),
              Optional.of(new Replacement(whole, " ".repeat(width) + begin.group(2)))));
    }

    private static boolean isPlain(String spaces) {
      return spaces.chars().allMatch(c -> c == ' ');
    }

    private static void removeThoseInTexts(
        NavigableMap<Integer, YamlHint> found, LineIndex lines, String text) {
      try {
        ParserImpl events = new ParserImpl(new StreamReader(text), new LoaderOptions());
        while (!events.checkEvent(Event.ID.StreamEnd)) {
          if (events.getEvent() instanceof ScalarEvent scalar
              && scalar.getScalarStyle() != ScalarStyle.PLAIN) {
            int first = lines.at(scalar.getStartMark().getIndex()).line();
            int end = scalar.getEndMark().getIndex();
            boolean isQuoted =
                scalar.getScalarStyle() != ScalarStyle.LITERAL
                    && scalar.getScalarStyle() != ScalarStyle.FOLDED;
            boolean endsHere = isQuoted || end == text.codePointCount(0, text.length());
            found.subMap(first, false, lines.at(end).line(), endsHere).clear();
          }
        }
      } catch (YAMLException | IllegalArgumentException broken) {
        return; // by such a line, most likely
      }
    }
  }

  /**
   * The name of a map that is indented like the keys of the map before it. YAML then reads it as an
   * empty key of that map, and its own keys as duplicates.
   */
  static final class MisplacedMapName {
    private MisplacedMapName() {}

    /**
     * Returns the entries of a map, those that fell into the one before put back.
     *
     * @param found takes each such name, and the one above that is indented as it should be
     */
    static List<NodeTuple> putBack(MappingNode map, BiConsumer<ScalarNode, ScalarNode> found) {
      List<NodeTuple> entries = new ArrayList<>();
      for (NodeTuple entry : map.getValue()) {
        NodeTuple rest = entry;
        int name = deepName(rest);
        while (name > 0) {
          MappingNode whole = (MappingNode) rest.getValueNode();
          List<NodeTuple> keys = whole.getValue();
          ScalarNode deep = (ScalarNode) keys.get(name).getKeyNode();
          found.accept(deep, (ScalarNode) entry.getKeyNode());
          entries.add(new NodeTuple(rest.getKeyNode(), of(whole, keys.subList(0, name))));
          rest = new NodeTuple(deep, of(whole, keys.subList(name + 1, keys.size())));
          name = deepName(rest);
        }
        entries.add(rest);
      }
      return entries;
    }

    /** The keys begin where the first of them does. */
    private static MappingNode of(MappingNode whole, List<NodeTuple> keys) {
      return new MappingNode(
          whole.getTag(),
          /* resolved= */ true,
          new ArrayList<>(keys),
          keys.get(0).getKeyNode().getStartMark(),
          whole.getEndMark(),
          FlowStyle.BLOCK);
    }

    /**
     * Returns which entry of a map is a name: the last empty one before a key that is there twice.
     */
    private static int deepName(NodeTuple entry) {
      boolean mayHold =
          entry.getKeyNode() instanceof ScalarNode
              && entry.getValueNode() instanceof MappingNode map
              && map.getFlowStyle() == FlowStyle.BLOCK;
      return mayHold ? deepName(((MappingNode) entry.getValueNode()).getValue()) : 0;
    }

    private static int deepName(List<NodeTuple> entries) {
      Set<String> keys = new HashSet<>();
      int empty = 0;
      for (int i = 0; i < entries.size(); i++) {
        if (!(entries.get(i).getKeyNode() instanceof ScalarNode key)) {
          return 0;
        }
        if (!keys.add(key.getValue())) {
          return empty;
        }
        boolean isEmpty =
            entries.get(i).getValueNode() instanceof ScalarNode value && value.getValue().isEmpty();
        empty = isEmpty && i + 1 < entries.size() ? i : empty;
      }
      return 0;
    }

    /** Returns the mistake, with the line as it is meant. */
    static YamlHint of(Place deep, String text, Place above, String owner) {
      Place begin = deep.after(1 - deep.column());
      String indentation = " ".repeat(above.column() - 1);
      return new YamlHint(
          deep,
          "'%s' is indented like the keys of '%s', but has keys of its own; indent it like '%2$s'"
              .formatted(text, owner),
          Optional.of(" ".repeat(deep.column() - 1) + text)
              .flatMap(line -> Replacement.of(begin, line, indentation + text)));
    }
  }

  /** The first key of a map, indented deeper than the keys after it. */
  static final class DeepKey {
    private static final Pattern EMPTY = Pattern.compile("(\\s*)([A-Za-z][\\w-]*):\\s*(?:#.*)?");

    private DeepKey() {}

    /**
     * Returns the mistake of the key beneath a line, if that is the odd one.
     *
     * @param owner the line whose map it begins, or 0
     * @param place where YAML stumbles over a key that is less deep
     */
    static Optional<YamlHint> below(int owner, Place place) {
      Source source = place.source();
      Matcher first = EMPTY.matcher(owner > 0 ? source.line(owner + 1) : "");
      Matcher less = EMPTY.matcher(source.line(place.line()));
      boolean areAlike = first.matches() && less.matches() && owner + 1 < place.line();
      if (!areAlike
          || first.end(1) <= less.end(1)
          || !isNextLike(less.end(1), first.end(1), place)) {
        return Optional.empty();
      }
      Place name = new Place(source, owner + 1, first.end(1) + 1, first.group(2).length());
      boolean isAlone = Layout.indentation(source.line(owner + 2)) <= first.end(1);
      String meant = less.group(1) + first.group(2);
      return Optional.of(
          new YamlHint(
              name,
              "this key is indented deeper than the one on line %d; indent both the same"
                  .formatted(place.line()),
              isAlone
                  ? Replacement.of(
                      name.after(-first.end(1)), first.group(1) + first.group(2), meant)
                  : Optional.empty()));
    }

    /** Returns whether the key behind both is as deep as the second: then the first is odd. */
    private static boolean isNextLike(int second, int first, Place place) {
      Source source = place.source();
      for (int line = place.line() + 1; line <= source.lineCount(); line++) {
        Matcher next = EMPTY.matcher(source.line(line));
        if (next.matches() && next.end(1) <= first) {
          return next.end(1) == second;
        }
      }
      return false;
    }
  }

  /** A line of a block scalar that is indented less than the block and therefore ends it. */
  static final class OutdentedLine {
    private static final Pattern BLOCK =
        Pattern.compile("\\s*(?:- +)?[\\w./\"'-]+:\\s+[|>][+-]?[0-9]?\\s*(?:#.*)?");
    private static final Pattern KEY_OR_ITEM =
        Pattern.compile("\\s*(?:- .*|#.*|[\\w./\"'-]+:(?:\\s.*)?)");

    /** Limits the search for the start of the block. Conditions are never this long. */
    private static final int MAX_LINES = 50;

    private OutdentedLine() {}

    /** Returns a hint if the given line was meant to be part of the block scalar above it. */
    static Optional<YamlHint> at(Place anywhere) {
      Source source = anywhere.source();
      int number = anywhere.line();
      if (number < 3) {
        return Optional.empty();
      }
      String line = source.line(number);
      String above = source.line(number - 1);
      int depth = Layout.indentation(above);
      int own = Layout.indentation(line);
      boolean mayBe = own < depth && !line.isBlank() && !KEY_OR_ITEM.matcher(line).matches();
      if (!mayBe || !isInBlock(source, number - 1, depth)) {
        return Optional.empty();
      }
      String text = line.substring(own);
      Place place = new Place(source, number, own + 1, text.codePointCount(0, text.length()));
      Place begin = new Place(source, number, 1, 1);
      return Optional.of(
          new YamlHint(
              place,
              "this line is indented less than the text above it, which ends the text; indent both the same",
              Replacement.of(begin, line, " ".repeat(depth) + text)));
    }

    private static boolean isInBlock(Source source, int last, int depth) {
      int header = last;
      int first = Math.max(1, last - MAX_LINES);
      while (header > first && Layout.indentation(source.line(header)) >= depth) {
        header--;
      }
      return BLOCK.matcher(source.line(header)).matches();
    }
  }
}
