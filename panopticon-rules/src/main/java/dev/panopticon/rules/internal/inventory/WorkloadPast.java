package dev.panopticon.rules.internal.inventory;

import dev.panopticon.core.evidence.Workload;
import dev.panopticon.core.internal.promql.LabelMatcher;
import dev.panopticon.core.internal.promql.ParsedQuery;
import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.internal.text.PodNames;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Sample;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Reads at the start what a census that had been running would remember: removed workloads, and the
 * targets and metrics of those that are down. A replay answers none of these queries, and learns as
 * it goes.
 */
record WorkloadPast(
    Questions questions, Replies replies, Map<WorkloadName, WorkloadMemory> known, Instant now) {

  private static final int NAMES_PER_QUERY = 40;

  /** Adds to the memory, and returns whether all was answered. */
  boolean read(Owners owners, List<Target> targets) {
    Query recent = wantedWithin(WorkloadMemory.REMOVAL);
    Query earlier = wantedWithin(WorkloadMemory.REMEMBERED);
    List<Query> ofTargets =
        selections(one -> one.scrapes().isEmpty(), targets).stream()
            .map(pods -> Query.of(lastDay(pods, questions.targets().text())))
            .toList();
    List<Query> asked = new ArrayList<>(ofTargets);
    Query atZero = ofWorkloads("min_over_time(%s[5m]) == 0"::formatted);
    asked.addAll(List.of(recent, earlier, atZero));
    replies.ask(asked);
    if (!replies.canCompute()) {
      return true; // The source has no such past, and asking again would not change that.
    }
    addWanted(earlier, now.minus(WorkloadMemory.REMOVAL));
    addWanted(recent, now);
    replies.samples(atZero).stream()
        .flatMap(sample -> WorkloadList.described(sample).stream())
        .forEach(one ->
            Optional.ofNullable(known.get(WorkloadName.of(one)))
                .filter(own -> own.wanted().size() == 1)
                .ifPresent(own -> own.wasUnwanted(now)));
    questions
        .scrapes(
            ofTargets.stream()
                .flatMap(query -> replies.samples(query).stream())
                .map(Target::of)
                .toList(),
            owners)
        .forEach((name, scrapes) ->
            Optional.ofNullable(known.get(name))
                .filter(one -> one.scrapes().isEmpty())
                .ifPresent(one -> one.isScrapedBy(scrapes, now)));
    asked.addAll(readSigns(owners, targets));
    return asked.stream().map(replies::failureOf).allMatch(String::isEmpty);
  }

  private Set<Query> readSigns(Owners owners, List<Target> targets) {
    Map<Query, Sign> queries = new LinkedHashMap<>();
    for (List<LabelMatcher> pods :
        selections(
            one ->
                !one.scrapes().stream().allMatch(Scrape::isTaken)
                    && !one.hasAny(questions.decisive()),
            targets)) {
      for (Sign sign : questions.signs()) {
        sign.selectors()
            .forEach(one ->
                queries.put(
                    new Sign(List.of(one)).grouped(Scrape.LABELS, series -> lastDay(pods, series)),
                    sign));
      }
    }
    replies.ask(queries.keySet());
    queries.forEach((query, sign) -> {
      for (Sample sample : replies.samples(query)) {
        owners
            .of(sample.labels())
            .map(WorkloadName::of)
            .map(known::get)
            .ifPresent(one -> one.addSign(sign, sample.labels(), now.minusSeconds(1)));
      }
    });
    return queries.keySet();
  }

  private static String lastDay(List<LabelMatcher> pods, String selector) {
    return "last_over_time(%s[1d])".formatted(ParsedQuery.addMatchers(pods, selector));
  }

  /**
   * Returns matchers that together select the pods of some workloads, so that only their series are
   * read.
   */
  private List<List<LabelMatcher>> selections(
      Predicate<WorkloadMemory> which, List<Target> targets) {
    List<String> names =
        known.entrySet().stream()
            .filter(one -> one.getValue().isWanted() && which.test(one.getValue()))
            .map(one -> one.getKey().name() + PodNames.WILDCARD)
            .distinct()
            .toList();
    List<List<LabelMatcher>> all = new ArrayList<>();
    for (String label : PodNames.LABELS) {
      boolean isUsed =
          label.equals(Conventions.POD_LABEL)
              || targets.stream().anyMatch(one -> !one.labels().value(label).isEmpty());
      for (int from = 0; isUsed && from < names.size(); from += NAMES_PER_QUERY) {
        all.add(
            List.of(
                new LabelMatcher(
                    label, names.subList(from, Math.min(names.size(), from + NAMES_PER_QUERY)))));
      }
    }
    return all;
  }

  private Query wantedWithin(Duration period) {
    return ofWorkloads(series -> "max_over_time(%s[%dh]) > 0".formatted(series, period.toHours()));
  }

  private Query ofWorkloads(UnaryOperator<String> test) {
    return new Sign(questions.wanted().stream().map(Query::text).toList())
        .grouped(
            List.of(Conventions.NAMESPACE_LABEL, Workload.DEPLOYMENT, Workload.STATEFUL_SET), test);
  }

  private void addWanted(Query query, Instant at) {
    replies.samples(query).stream()
        .flatMap(sample -> WorkloadList.described(sample).stream())
        .forEach(one ->
            known.computeIfAbsent(WorkloadName.of(one), WorkloadMemory::new).wasWanted(one, at));
  }
}
