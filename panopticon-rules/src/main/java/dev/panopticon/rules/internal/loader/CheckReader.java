package dev.panopticon.rules.internal.loader;

import dev.panopticon.core.check.About;
import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.HoldTimes;
import dev.panopticon.core.check.Meaning;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.check.Unit;
import dev.panopticon.core.check.Voters;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.traffic.SteadyRule;
import dev.panopticon.core.rating.Combination;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Query;
import dev.panopticon.rules.internal.expression.Scope;
import dev.panopticon.rules.internal.loader.source.PackHeader;
import dev.panopticon.rules.internal.mapping.MappingReader;
import dev.panopticon.rules.internal.schema.Choices;
import dev.panopticon.rules.internal.schema.Level;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.internal.yaml.Node.Mapping;
import dev.panopticon.rules.internal.yaml.Node.Scalar;
import dev.panopticon.rules.problem.Code;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Reads one check. */
final class CheckReader {
  private static final List<String> CONDITIONS =
      List.of("valid", "healthy", "warning", "expect", "idle", "undercount");

  private static final Set<Meaning> SYMPTOMS =
      Set.of(Meaning.REQUESTS, Meaning.PROBE, Meaning.TRAFFIC, Meaning.THROUGHPUT);

  private final String id;
  private final MappingReader fields;
  private final Context context;
  private final CommonKeysReader about;
  private final VotersReader.Size size;

  /**
   * Reads a check; missing keys are reported at its id.
   *
   * @param size whether more voters than expected are usual, or none
   */
  CheckReader(Scalar id, Mapping map, Context context, VotersReader.Size size) {
    this.size = size;
    this.id = id.text();
    this.fields = new MappingReader(map.at(id.place()), context.problems()).allowing(Level.CHECK);
    this.context = context;
    this.about = new CommonKeysReader(fields, context);
  }

  /** Returns the check, or nothing where it is disabled or wrong. */
  Optional<Check> read() {
    List<String> by = new VotersReader(fields, context).by();
    Optional<Voters> voters = new VotersReader(fields, context).read(by, size);
    Optional<Check.Builder> check =
        RequestReader.COUNTERS.stream().anyMatch(fields::has)
            ? new RequestReader(fields, context).read(id, voters.orElseGet(Voters::wholeCluster))
            : withConditions(by, voters.orElseGet(Voters::wholeCluster));
    Optional<Combination> combination =
        new CombinationReader(
                context,
                voters.map(some -> Math.max(1, some.expected())).orElse(VotersReader.MAX_VOTERS),
                voters.filter(some -> some.mayBeMore() && !some.by().isEmpty()).isPresent())
            .read(fields);
    if (combination.orElse(null) instanceof Combination.Exactly) {
      voters.ifPresent(this::refuseExactly);
    }
    About documentation = about.about();
    String fault = about.fault();
    Optional<Unit> unit = about.unit().map(Unit::new);
    HoldTimes holdTimes = about.holdTimes();
    Optional<Rating> atMost = about.atMost();
    Optional<Check.ExporterSignal> exporter = fields.oneOf("exporter", Choices.EXPORTER);
    boolean isEnabled = about.isEnabled();
    if (voters.isEmpty() || check.isEmpty() || combination.isEmpty() || !isEnabled) {
      return Optional.empty();
    }
    // A request check has defaults of its own.
    Check.Builder builder = check.get();
    Check defaults = builder.build();
    builder
        .about(withTitle(documentation, defaults.about().title()))
        .fault(fields.has("fault") ? fault : defaults.fault())
        .combine(fields.has("combine") ? combination.get() : defaults.combination())
        .holdTimes(
            new HoldTimes(
                (fields.has("for") ? holdTimes : defaults.holdTimes()).worse(),
                (fields.has("recover-for") ? holdTimes : defaults.holdTimes()).better(),
                holdTimes.unknownGrace(),
                holdTimes.flapping()));
    unit.ifPresent(builder::unit);
    atMost.ifPresent(builder::atMost);
    exporter.ifPresent(builder::exporter);
    return Optional.of(builder.trends(trends(defaults)).build());
  }

  /** Each query is judged by the file in which it is written. */
  private LastingSeries lasting(Question question, QuestionReader reader) {
    LastingSeries lasting = new LastingSeries(question, reader.whereLabels());
    for (Question.Input input : question.inputs()) {
      written(input).ifPresent(text -> lasting.add(input, PackHeader.at(text.place())));
    }
    return lasting;
  }

  /**
   * A query of an adaptable pack that reads hours is known to show a trend. Any other query may
   * also show a sudden fault, so its answer must never be late.
   */
  private List<Query> trends(Check check) {
    return check.question().inputs().stream()
        .filter(
            input -> written(input).filter(text -> PackHeader.isDefault(text.place())).isPresent())
        .flatMap(input -> input.alternatives().stream())
        .filter(query -> QueryFacts.of(query.text()).hasLongRange())
        .toList();
  }

  private Optional<Node> written(Question.Input input) {
    if (fields.node("queries").orElse(null) instanceof Mapping named) {
      return named.get(input.name());
    }
    return fields.node(input.name().equals(SteadyRule.UNLESS) ? "unless" : "query");
  }

  private static About withTitle(About own, String otherwise) {
    return own.title().isEmpty()
        ? new About(otherwise, own.description(), own.runbook(), own.links())
        : own;
  }

  /** Reads a check that is written as queries and conditions. */
  private Optional<Check.Builder> withConditions(List<String> by, Voters voters) {
    for (String key : Level.OF_COUNTERS) {
      if (fields.has(key)) {
        fields.report(
            Code.CONFLICT,
            key,
            "'%s' is for a check with 'requests', 'durations' or 'steady'".formatted(key));
      }
    }
    QuestionReader questions = new QuestionReader(fields, context, by);
    Optional<Question> question = questions.read();
    Rating otherwise = otherwise();
    Optional<Meaning> meaning = fields.oneOf("means", Choices.MEANS);
    boolean hasLimits = fields.has("healthy") || !meaning.equals(Optional.of(Meaning.REMOVAL));
    if (hasLimits) {
      requireHealthy();
    }
    Optional<Bands> bands =
        question.flatMap(asked ->
            hasLimits
                ? bands(questions.scope(asked), otherwise)
                : anyAge(asked, questions.scope(asked)));
    if (question.isEmpty()) {
      CONDITIONS.forEach(key -> fields.scalar(key).ifPresent(context.compiler()::syntax));
    }
    Optional<String> counted = question.flatMap(this::countsNodes);
    Optional<Query> listedBy = questions.listedBy();
    Consumer<Check.Builder> evidence = evidence(question.map(questions::scope), meaning);
    if (bands.isEmpty()) {
      return Optional.empty();
    }
    Check.Builder check = Check.builder(id, question.get(), voters, bands.get());
    counted.ifPresent(check::countsNodes);
    listedBy.ifPresent(check::listedBy);
    LastingSeries lasting = lasting(question.get(), questions);
    check.lastingQueries(lasting.queries()).lastingMetrics(lasting.metrics());
    evidence.accept(check);
    return Optional.of(check);
  }

  /** Reads the keys that say what a result proves, and returns a function that sets them. */
  private Consumer<Check.Builder> evidence(Optional<Scope> scope, Optional<Meaning> meaning) {
    boolean isSymptom = fields.flag("symptom", meaning.filter(SYMPTOMS::contains).isPresent());
    boolean isWitness = fields.flag("witness", false);
    Optional<Condition> idle = scope.flatMap(names -> condition("idle", names));
    Optional<Condition> undercount = scope.flatMap(names -> condition("undercount", names));
    Optional<Duration> hover = new CommonKeysReader(fields, context).duration("hover");
    return check -> {
      meaning.ifPresent(check::means);
      hover.ifPresent(check::hover);
      if (isSymptom) {
        check.symptom();
      }
      if (isWitness) {
        check.witness();
      }
      idle.ifPresent(check::idle);
      undercount.ifPresent(check::undercount);
    };
  }

  /** An exact number of votes needs several voters that are expected. */
  private void refuseExactly(Voters voters) {
    if (voters.by().isEmpty() || voters.expected() == 0) {
      fields.report(
          Code.CONFLICT,
          "combine",
          voters.by().isEmpty()
              ? "'exactly' counts instances, and here the whole cluster has one vote: write `by: host`"
              : "'exactly' counts instances, and `voters: 0` expects none");
    }
  }

  private Optional<Bands> bands(Scope scope, Rating otherwise) {
    Optional<Condition> healthy = condition("healthy", scope);
    Optional<Condition> warning = condition("warning", scope);
    Optional<Condition> valid = condition("valid", scope);
    Optional<Condition> expect = condition("expect", scope);
    boolean isWhole =
        healthy.isPresent()
            && warning.isPresent() == fields.has("warning")
            && valid.isPresent() == fields.has("valid")
            && expect.isPresent() == fields.has("expect");
    return isWhole
        ? Optional.of(new Bands(valid, healthy.get(), warning, otherwise, expect))
        : Optional.empty();
  }

  /** A removal has no limit. Whether it is a fault depends on the symptoms that follow it. */
  private Optional<Bands> anyAge(Question question, Scope scope) {
    Scalar condition = Scalar.of(question.names().get(0) + " >= 0", fields.place());
    return context.compiler().condition(condition, scope).map(Bands::healthy);
  }

  private void requireHealthy() {
    boolean saysContrary = fields.has("critical"); // which is refused with the condition to write
    if (!saysContrary && fields.isMissing("healthy", Level.CHECK)) {
      context.report(
          Code.MISSING_KEY,
          fields.place(),
          "a check needs 'healthy': the condition for a healthy vote");
    }
  }

  private Rating otherwise() {
    if (fields.node("else").orElse(null) instanceof Scalar scalar
        && scalar.text().strip().equals("healthy")) {
      context.report(
          Code.CRITICAL_CONDITION,
          scalar.place(),
          "'else' cannot be healthy: write a condition for that, like `healthy: value >= 0.15`");
      return Rating.CRITICAL;
    }
    return fields.oneOf("else", Choices.ELSE).orElse(Rating.CRITICAL);
  }

  private Optional<Condition> condition(String key, Scope scope) {
    return fields
        .scalar(key)
        .flatMap(text ->
            context.compiler().condition(text, scope.withParameters(context.parameters(text))));
  }

  private Optional<String> countsNodes(Question question) {
    Optional<Scalar> name = fields.scalar("counts-nodes");
    Optional<String> counted = name.map(scalar -> scalar.text().strip());
    if (counted.isPresent() && !question.names().contains(counted.get())) {
      context.report(
          Code.UNKNOWN_NAME,
          name.get().place(),
          "'counts-nodes' must be one of %s, was '%s'"
              .formatted(String.join(", ", question.names()), counted.get()));
      return Optional.empty();
    }
    return counted;
  }
}
