package dev.panopticon.samples.statuspage.document;

import dev.panopticon.core.check.About;
import dev.panopticon.core.check.Bands;
import dev.panopticon.core.check.Check;
import dev.panopticon.core.check.CheckStatus;
import dev.panopticon.core.check.Condition;
import dev.panopticon.core.check.Question;
import dev.panopticon.core.check.Unit;
import dev.panopticon.core.check.VoterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.rating.Votes;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.core.watch.Round;
import dev.panopticon.core.watch.Subject;
import dev.panopticon.samples.statuspage.json.JsonObject;
import dev.panopticon.samples.statuspage.summary.Advice;
import dev.panopticon.samples.statuspage.summary.CheckText;
import dev.panopticon.samples.statuspage.summary.ComponentText;
import dev.panopticon.samples.statuspage.summary.Symptom;
import dev.panopticon.samples.statuspage.summary.Titles;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A check as JSON, from its rating down to the values of voters. */
final class CheckDocument {
  private CheckDocument() {}

  static JsonObject of(
      Round round, ComponentStatus component, CheckStatus status, Optional<URI> graphs) {
    Check check = status.check();
    About about = check.about();
    Duration hold = check.holdTimes().worse();
    Optional<Instant> fault =
        round
            .since(Subject.check(component.component().id(), check.id()))
            .filter(any -> !status.rating().isHealthy())
            .map(since -> since.at());
    Duration reach = Links.reach(fault, round.status().at());
    Snapshot samples = round.status().scenario().snapshot();
    return brief(round, component, status)
        .with("sentence", CheckText.sentence(status))
        .with("fault", component.fault(status).orElse(""))
        .with("step", Advice.of(status, component.component().about()).map(CauseDocument::step))
        .with("needed", CheckText.needed(status))
        .with("description", about.description())
        .with("runbook", Titles.link(about.runbook()))
        .with("advice", Titles.advice(about.runbook()))
        .with("links", Links.of(about, round.status().at()))
        .with("reason", status.reason())
        .with("remarks", status.remarks())
        .with("expected", status.votes().map(Votes::expected))
        .with("votes", status.votes().map(CheckDocument::votes))
        .with("queries", queries(check.question(), samples, graphs, reach, Optional.empty()))
        .with("bands", bands(check.bands()))
        .with("unit", check.unit().map(Unit::name))
        .with("numbers", check.unit().map(unit -> numbers(status, unit)).orElse(List.of()))
        .with("combine", CombinationText.of(check.combination()))
        .with("for", hold.isZero() ? null : hold)
        .with("better", DistanceText.better(status))
        .with("worse", DistanceText.worse(status))
        .with("voters", voters(check, status.voters()));
  }

  /**
   * Makes each object when it is written: together they take many times the memory of their text.
   */
  private static List<JsonObject> voters(Check check, List<VoterStatus> voters) {
    return new AbstractList<>() {
      @Override
      public JsonObject get(int index) {
        return voter(check, voters.get(index));
      }

      @Override
      public int size() {
        return voters.size();
      }
    };
  }

  /** Returns the properties of a check that all documents have. */
  static JsonObject brief(Round round, ComponentStatus component, CheckStatus status) {
    String id = status.check().id();
    return JsonObject.of("id", id)
        .with("title", CheckText.title(status))
        .with("rating", status.rating())
        .withAll(StatusDocument.since(round.since(Subject.check(component.component().id(), id))));
  }

  /** Returns the check that says most about a component, with its worst voters. */
  static Optional<JsonObject> worst(ComponentStatus component) {
    return ComponentText.leading(component)
        .map(status ->
            JsonObject.of("check", status.check().id())
                .with("title", CheckText.title(status))
                .with("rating", status.rating())
                .with("fault", component.fault(status).orElse(""))
                .with("sentence", CheckText.sentence(status))
                .with("votes", status.votes().map(CheckDocument::votes))
                .with(
                    "voters",
                    CheckText.worstVoters(status).stream()
                        .map(voter -> vote(status.check(), voter))
                        .toList()));
  }

  /** Returns what a chart of a symptom needs besides its history. */
  static JsonObject symptom(Symptom symptom) {
    Check check = symptom.check().check();
    return JsonObject.of("component", symptom.component().component().id())
        .with("check", check.id())
        .with("title", CheckText.title(symptom.check()))
        .with("bands", bands(check.bands()))
        .with("unit", check.unit().map(Unit::name));
  }

  private static JsonObject votes(Votes votes) {
    return JsonObject.of("healthy", votes.healthy())
        .with("warning", votes.warning())
        .with("unknown", votes.unknown())
        .with("critical", votes.critical())
        .with("silent", votes.silent())
        .with("expected", votes.expected());
  }

  /** Returns the queries, each with a link to its graph over a period. */
  static List<JsonObject> queries(
      Question question,
      Snapshot samples,
      Optional<URI> graphs,
      Duration length,
      Optional<Instant> end) {
    List<JsonObject> queries = new ArrayList<>();
    for (Question.Input input : question.inputs()) {
      for (Query query : input.alternatives()) {
        queries.add(
            JsonObject.of("name", input.name())
                .with("query", query.text())
                .with(
                    "answered",
                    samples.answer(query) instanceof Answer.Samples all && !all.samples().isEmpty())
                .with("link", graphs.map(server -> Links.graph(server, query, length, end))));
      }
    }
    return queries;
  }

  static JsonObject bands(Bands bands) {
    return JsonObject.of("valid", text(bands.valid()))
        .with("healthy", bands.healthy().toString())
        .with("warning", text(bands.warning()))
        .with("otherwise", bands.otherwise())
        .with("expect", text(bands.expect()));
  }

  /** Returns the numbers of the voters and the limits, each with its text. */
  private static List<List<Object>> numbers(CheckStatus status, Unit unit) {
    Set<Double> numbers = new LinkedHashSet<>();
    for (VoterStatus voter : status.voters()) {
      voter.value().ifPresentOrElse(numbers::add, () -> numbers.addAll(voter.values().values()));
    }
    Bands bands = status.check().bands();
    Stream.concat(Stream.of(bands.healthy()), bands.warning().stream())
        .flatMap(whole -> Stream.concat(Stream.of(whole), whole.parts().stream()))
        .forEach(condition -> condition.test().constant().ifPresent(numbers::add));
    return numbers.stream().map(number -> List.<Object>of(number, unit.text(number))).toList();
  }

  private static String text(Optional<Condition> condition) {
    return condition.map(Condition::toString).orElse("");
  }

  private static JsonObject vote(Check check, VoterStatus voter) {
    return JsonObject.of("voter", voter.voter())
        .with("name", voter.displayName())
        .with("rating", voter.rating())
        .with("vote", voter.vote().word())
        .with("text", CheckText.value(check, voter));
  }

  private static JsonObject voter(Check check, VoterStatus voter) {
    JsonObject values = JsonObject.empty();
    voter.values().forEach(values::with);
    JsonObject labels = JsonObject.empty();
    voter.labels().forEach(labels::with);
    return vote(check, voter)
        .with("value", voter.value().isPresent() ? voter.value().getAsDouble() : null)
        .with("values", values)
        .with("labels", labels)
        .with("reason", voter.reason());
  }
}
