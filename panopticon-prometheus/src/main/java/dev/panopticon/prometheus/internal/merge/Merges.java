package dev.panopticon.prometheus.internal.merge;

import dev.panopticon.core.sample.Query;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Merges queries, and keeps the last result of each template for the next poll. Thread-safe. */
public final class Merges {
  private static final int MAX_TEMPLATES = 5_000;

  private final Map<QueryTemplate, Merged> last = new ConcurrentHashMap<>();

  private record Merged(List<QueryTemplate.Member> members, List<MergedQuery> result) {}

  /** Starts without any result. */
  public Merges() {}

  /** Returns few queries whose members are the given queries, each exactly once. */
  public List<MergedQuery> of(Set<Query> queries) {
    if (last.size() > MAX_TEMPLATES) {
      last.clear();
    }
    List<MergedQuery> all = new ArrayList<>();
    QueryTemplate.group(queries)
        .forEach((template, members) -> {
          Merged known = last.get(template);
          if (known == null || !known.members().equals(members)) {
            known = new Merged(members, MergedQuery.of(template, members));
            last.put(template, known);
          }
          all.addAll(known.result());
        });
    return all;
  }
}
