package dev.panopticon.prometheus.internal.adapt;

import dev.panopticon.core.internal.plan.QueryAges;
import dev.panopticon.core.internal.promql.QueryFacts;
import dev.panopticon.core.internal.promql.StoreLimits;
import dev.panopticon.core.internal.promql.StoredForms;
import dev.panopticon.core.internal.promql.StoredForms.Form;
import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.prometheus.internal.query.AnswerMaps;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Answers queries of classic histograms from the {@linkplain StoredForms other forms} that a server
 * has. No single query would work on all engines, so a probe finds out which forms exist. Use one
 * instance for one fetch.
 */
public final class HistogramQueries implements Function<Set<Query>, Map<Query, Answer>> {

  /** The label by which a sample of a probe gives the index of its form. */
  private static final String FORM = "stored_form";

  /** Kept with the facts of each query, and shared by the queries that read the same histograms. */
  private record Forms(List<Form> all) {}

  private final Function<Set<Query>, Map<Query, Answer>> send;
  private final QueryAges ages;

  private final Set<Form> probed = new HashSet<>();
  private final Set<Form> stored = new HashSet<>();

  /** Wraps a function that sends queries to one server, all for the same time. */
  public HistogramQueries(Function<Set<Query>, Map<Query, Answer>> send, QueryAges ages) {
    this.send = send;
    this.ages = ages;
  }

  @Override
  public Map<Query, Answer> apply(Set<Query> queries) {
    Map<Query, List<Form>> forms = new LinkedHashMap<>();
    Map<List<Object>, Forms> shared = new HashMap<>();
    for (Query query : queries) {
      String text = query.text();
      List<Form> own =
          QueryFacts.of(text)
              .derived(
                  Forms.class,
                  () ->
                      shared.computeIfAbsent(
                          StoredForms.key(text), key -> new Forms(StoredForms.of(text))))
              .all();
      if (!own.isEmpty()) {
        forms.put(query, own);
      }
    }
    if (forms.isEmpty()) {
      return send.apply(queries);
    }
    Map<Query, List<Form>> probes =
        probes(
            forms.values().stream()
                .distinct()
                .flatMap(List::stream)
                .distinct()
                .filter(form -> !probed.contains(form))
                .toList());
    Set<Query> first = new LinkedHashSet<>(probes.keySet());
    first.addAll(queries);
    Map<Query, Answer> answers = new LinkedHashMap<>(send.apply(first));
    for (Map.Entry<Query, List<Form>> probe : probes.entrySet()) {
      Answer found = answers.remove(probe.getKey());
      if (found instanceof Answer.Samples samples) {
        probed.addAll(probe.getValue());
        stored.addAll(stored(probe.getValue(), samples));
      } else if (found instanceof Answer.Failed failed && !failed.isWrongQuery()) {
        // An empty answer could now mean either no requests or a form that was not read.
        forms
            .keySet()
            .forEach(query -> answers.computeIfPresent(query, (q, own) -> or(own, failed)));
        return answers;
      }
    }
    if (stored.isEmpty()) {
      return answers;
    }
    Map<Query, Query> extended = new HashMap<>();
    for (Query query : forms.keySet()) {
      List<Form> readable = readable(forms.getOrDefault(query, List.of()), stored);
      if (!readable.isEmpty()) {
        extended.put(
            query, ages.rewrite(query, StoredForms.extend(query.text(), readable::contains)));
      }
    }
    AnswerMaps.ask(send, extended)
        .forEach((query, answer) -> {
          if (!lacksNativeHistograms(answer)) {
            answers.put(query, answer);
          }
        });
    return answers;
  }

  /** No engine evaluates both native histograms and ranges, though Prometheus can store both. */
  private static List<Form> readable(List<Form> forms, Set<Form> stored) {
    List<Form> found = forms.stream().filter(stored::contains).toList();
    List<Form> others =
        found.stream().filter(form -> form.kind() != StoredForms.Kind.RANGES).toList();
    return others.isEmpty() ? found : others;
  }

  private static Answer or(Answer own, Answer failure) {
    return own instanceof Answer.Failed ? own : failure;
  }

  /** On an engine without these functions, the probe has found an ordinary metric of that name. */
  private static boolean lacksNativeHistograms(Answer answer) {
    return answer instanceof Answer.Failed failed
        && failed.trouble() == Answer.Trouble.REJECTED
        && failed.cause().matches("(?s).*(unknown|unsupported) func.{0,20}histogram_.*");
  }

  private static Map<Query, List<Form>> probes(List<Form> forms) {
    Map<Query, List<Form>> probes = new LinkedHashMap<>();
    for (int from = 0; from < forms.size(); from += StoreLimits.MAX_LISTED) {
      List<Form> some = forms.subList(from, Math.min(forms.size(), from + StoreLimits.MAX_LISTED));
      List<String> parts = new ArrayList<>();
      for (Form form : some) {
        parts.add(
            "label_replace(count(%s), \"%s\", \"%d\", \"\", \"\")"
                .formatted(form.selector(), FORM, parts.size()));
      }
      probes.put(Query.of(String.join(" or ", parts)), some);
    }
    return probes;
  }

  private static List<Form> stored(List<Form> probed, Answer.Samples answer) {
    Set<String> indexes =
        answer.samples().stream()
            .map(sample -> sample.labels().value(FORM))
            .collect(Collectors.toSet());
    return probed.stream()
        .filter(form -> indexes.contains(String.valueOf(probed.indexOf(form))))
        .toList();
  }
}
