package dev.panopticon.rules.explain;

import dev.panopticon.core.check.About;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.check.Question.Input;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Combination.Exactly;
import dev.panopticon.core.rating.Combination.Ladder;
import dev.panopticon.core.rating.Combination.Worst;
import dev.panopticon.core.rating.Rung;
import dev.panopticon.core.sample.Query;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedComponent;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Sequence;
import dev.panopticon.rules.lint.ExactBands;
import dev.panopticon.rules.problem.Place;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The effective settings of a check. */
final class CheckSettings {
  private static final List<String> TIMES =
      List.of("for", "recover-for", "unknown-grace", "flapping");

  private final Check check;
  private final LoadedCheck loaded;
  private final LoadedComponent owner;
  private final Mapping map;
  private final Mapping written;
  private final Origins origins;
  private final KeySettings keys;

  /**
   * Creates the settings of a check.
   *
   * @param written its own keys before overrides
   */
  CheckSettings(LoadedCheck loaded, LoadedComponent owner, Mapping written, Origins origins) {
    this.check = loaded.check();
    this.loaded = loaded;
    this.owner = owner;
    this.map = loaded.map();
    this.written = written;
    this.origins = origins;
    this.keys = new KeySettings(map, written, origins);
  }

  Setting all(String hostLabel, Optional<ExactBands> bands) {
    keys.add(check.about());
    keys.addText("fault", check.fault());
    keys.add("unit", "needs");
    query();
    if (loaded.isRequestCheck()) {
      counters();
    }
    keys.add("where", "except", "split-by", "join-on", "fold", "counts-nodes", "listed-by");
    time("max-age");
    List.of("absent", "value", "valid", "idle", "healthy", "warning").forEach(this::expression);
    orBuiltIn("else", check.bands().otherwise().word());
    expression("expect");
    expression("undercount");
    keys.add("symptom", "means", "exporter", "witness", "hover");
    bands.ifPresent(this::bands);
    voters();
    by(hostLabel);
    orBuiltIn("silent", check.silence().word());
    keys.add(
        new CombinationSettings(map, written, origins)
            .of(check.combination(), check.voters().expected()));
    keys.add("at-most", "enabled");
    TIMES.forEach(this::time);
    keys.add("suppress");
    origins.override(owner.component().id(), check.id()).ifPresent(keys::addRemoved);
    return new Setting(check.id(), "", origin(), withReleased(keys.settings()));
  }

  /** The parts of a released form have a place in today's pack, where they are not written. */
  private List<Setting> withReleased(List<Setting> settings) {
    return map.keys().stream()
        .filter(key -> loaded.restoredFor(key).isPresent())
        .findFirst()
        .map(key -> withReleased(settings, map.keyPlace(key)))
        .orElse(settings);
  }

  private static List<Setting> withReleased(List<Setting> settings, Place borrowed) {
    String released =
        "an earlier release of %s, because of an override".formatted(borrowed.source().name());
    return settings.stream()
        .map(one ->
            new Setting(
                one.key(),
                one.value(),
                one.origin().equals(Origins.line(borrowed)) ? released : one.origin(),
                withReleased(one.parts(), borrowed)))
        .toList();
  }

  private String origin() {
    boolean isExtended =
        owner.source().bases().stream().anyMatch(base -> base.checks().contains(check.id()));
    return origins.ofCheck(id(), Optional.empty()) + (isExtended ? ", extends" : "");
  }

  private Place id() {
    return loaded.id().place();
  }

  private Map<String, Object> parameters() {
    return owner.parameters().valuesOf(loaded.check().id(), loaded.map());
  }

  private void query() {
    List<Input> inputs = check.question().inputs();
    map.get("query").ifPresent(node -> keys.add(query("query", node, inputs.get(0), written)));
    if (map.has("queries")) {
      List<Setting> queries = new ArrayList<>();
      for (Input input : inputs) {
        Node node = map.section("queries").get(input.name()).orElseThrow();
        queries.add(query(input.name(), node, input, written.section("queries")));
      }
      keys.add(Setting.group("queries", queries));
    }
  }

  /** Shows the queries that the counters of a request check stand for. */
  private void counters() {
    List<Setting> queries = new ArrayList<>();
    for (Input input : check.question().inputs()) {
      for (Query query : input.alternatives()) {
        queries.add(Setting.of(input.name(), SettingText.line(query.text()), Origins.COMPUTED));
      }
    }
    keys.add(Setting.group("queries", queries));
    time("window");
    keys.add("proves-health", "critical-from", "outliers");
  }

  /** Parameters are in their places; of several the first that has a sample counts. */
  private Setting query(String key, Node node, Input input, Mapping before) {
    List<Query> queries = input.alternatives();
    if (!(node instanceof Sequence list)) {
      return Setting.of(
          key,
          SettingText.line(queries.get(0).text()),
          origins.ofCheck(node.place(), before.get(key)));
    }
    List<Setting> items = new ArrayList<>();
    for (int i = 0; i < queries.size(); i++) {
      String origin = origins.ofCheck(list.items().get(i).place(), before.get(key));
      items.add(Setting.of("-", SettingText.line(queries.get(i).text()), origin));
    }
    return Setting.group(key, items);
  }

  private void expression(String key) {
    map.scalar(key)
        .ifPresent(node -> keys.add(key, SettingText.expression(node, parameters()), node));
  }

  private void orBuiltIn(String key, String word) {
    map.get(key)
        .ifPresentOrElse(
            node -> keys.add(key, word, node),
            () -> keys.add(Setting.of(key, word, Origins.BUILT_IN)));
  }

  private void bands(ExactBands exact) {
    String number = exact.number().equals(Question.VALUE) ? "" : exact.number() + " is ";
    keys.add(Setting.of("bands", number + exact, Origins.COMPUTED));
  }

  private void voters() {
    int expected = check.voters().expected();
    if (check.voters().by().isEmpty()) {
      keys.add(Setting.of("voters", "1 (the whole cluster)", Origins.COMPUTED));
      return;
    }
    List<String> names = check.voters().names();
    map.get("voters")
        .ifPresent(node ->
            keys.add(
                "voters",
                node instanceof Mapping
                    ? "at least " + expected
                    : names.isEmpty()
                        ? SettingText.computed(SettingText.of((double) expected), node)
                        : "%d: %s".formatted(expected, String.join(", ", names)),
                node));
  }

  private void by(String hostLabel) {
    List<String> labels = new ArrayList<>();
    for (String label : check.voters().by()) {
      labels.add(label.equals("host") ? "host (%s without port)".formatted(hostLabel) : label);
    }
    orBuiltIn("by", labels.size() == 1 ? labels.get(0) : SettingText.list(labels));
  }

  /** A parameter may stand for a duration. */
  private void time(String key) {
    map.get(key)
        .ifPresent(node -> {
          Object parameter = parameters().get(SettingText.of(node));
          String value = parameter == null ? SettingText.of(node) : SettingText.of(parameter);
          keys.add(key, SettingText.computed(value, node), node);
        });
    Duration builtIn =
        switch (key) {
          case "for" -> check.holdTimes().worse();
          case "recover-for" -> check.holdTimes().better();
          default -> Duration.ZERO;
        };
    if (map.get(key).isEmpty() && !builtIn.isZero()) {
      keys.add(Setting.of(key, SettingText.of(builtIn), Origins.BUILT_IN));
    }
  }

  /**
   * The effective {@code combine} of a check or group, with the number of votes that each rating
   * needs.
   */
  static final class CombinationSettings {
    private static final String COMBINE = "combine";

    private final Optional<Node> node;
    private final Optional<Node> before;
    private final Origins origins;

    CombinationSettings(Mapping map, Mapping written, Origins origins) {
      this.node = map.get(COMBINE);
      this.before = written.get(COMBINE);
      this.origins = origins;
    }

    Setting of(Combination combination, int expected) {
      if (combination instanceof Ladder ladder) {
        return new Setting(
            COMBINE,
            word("quorum"),
            origin(),
            List.of(
                rung("healthy", ladder.healthy(), expected),
                rung("warning", ladder.warning(), expected)));
      }
      if (combination instanceof Exactly exactly) {
        return new Setting(
            COMBINE, "", origin(), List.of(rung("exactly", Rung.count(exactly.count()), expected)));
      }
      String heard = needed("majority", Rung.majority(), expected);
      return new Setting(
          COMBINE,
          word("worst"),
          origin(),
          combination instanceof Worst
              ? List.of(Setting.of("usable", heard + ", else at least unknown", ""))
              : List.of());
    }

    private String word(String otherwise) {
      return node.map(said -> said instanceof Mapping ? "" : SettingText.of(said))
          .orElse(otherwise);
    }

    private String origin() {
      return node.map(said -> said instanceof Mapping ? "" : origins.ofCheck(said.place(), before))
          .orElse(Origins.BUILT_IN);
    }

    private Setting rung(String key, Rung rung, int expected) {
      Optional<Node> written = part(node, key);
      String words = written.map(SettingText::of).orElseGet(() -> words(rung));
      boolean isOfMap = node.filter(Mapping.class::isInstance).isPresent();
      String origin =
          written
              .map(said -> origins.ofCheck(said.place(), part(before, key)))
              .orElse(isOfMap ? Origins.BUILT_IN : "");
      return Setting.of(key, needed(words, rung, expected), origin);
    }

    private static Optional<Node> part(Optional<Node> combine, String key) {
      return combine.filter(Mapping.class::isInstance).flatMap(map -> ((Mapping) map).get(key));
    }

    private static String words(Rung rung) {
      if (rung.equals(Rung.all())) {
        return "all";
      }
      return rung.equals(Rung.any()) ? "any" : "majority";
    }

    private static String needed(String words, Rung rung, int expected) {
      return expected == 0 || rung.votesOf(expected) > expected
          ? words
          : "%s of %d = %d".formatted(words, expected, rung.votesOf(expected));
    }
  }

  /** Settings that are shown as they are written in the files. */
  static final class KeySettings {
    private final Mapping map;
    private final Mapping written;
    private final Origins origins;
    private final List<Setting> settings = new ArrayList<>();

    /**
     * Begins without any.
     *
     * @param written the same map before overrides
     */
    KeySettings(Mapping map, Mapping written, Origins origins) {
      this.map = map;
      this.written = written;
      this.origins = origins;
    }

    List<Setting> settings() {
      return settings;
    }

    void add(Setting setting) {
      settings.add(setting);
    }

    /** Adds a key with its effective value, if the key is written. */
    void addText(String key, String text) {
      map.get(key).ifPresent(node -> add(key, SettingText.line(text), node));
    }

    /** Adds these keys, if they are present. */
    void add(String... keys) {
      for (String key : keys) {
        map.get(key).ifPresent(node -> add(key, SettingText.of(node), node));
      }
    }

    /** Adds the texts for readers, with the values of their parameters. */
    void add(About about) {
      addText("title", about.title());
      addText("description", about.description());
      addText("runbook", about.runbook());
      map.get("links").ifPresent(node -> add("links", SettingText.map(about.links()), node));
    }

    /** Adds a key with another text than in the file. */
    void add(String key, String value, Node node) {
      boolean addsChecks = key.equals("jobs");
      settings.add(
          Setting.of(
              key,
              value,
              addsChecks
                  ? origins.of(node.place(), written.get(key))
                  : origins.ofCheck(node.place(), written.get(key))));
    }

    /** Adds the keys that an override removes. */
    void addRemoved(Mapping override) {
      for (String key : written.keys()) {
        Origins.removed(override, key)
            .ifPresent(place -> settings.add(Setting.of(key, "removed", Origins.line(place))));
      }
    }
  }
}
