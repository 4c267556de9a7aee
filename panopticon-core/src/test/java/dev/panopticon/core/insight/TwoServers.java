package dev.panopticon.core.insight;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.Replicas;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.Snapshot;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;

/** Snapshots whose series two equal servers, a and b, stored. */
final class TwoServers {
  private static final List<Labels> SERVERS =
      List.of(Labels.none().with("replica", "a"), Labels.none().with("replica", "b"));

  private TwoServers() {}

  /** Returns a snapshot in which both servers have the same samples. */
  static Snapshot alike(Snapshot once) {
    return store(once, sample -> List.of(sample));
  }

  /** Returns a snapshot in which b lacks some samples, and has others with another value. */
  static Snapshot unlike(Snapshot once, Random random) {
    return store(
        once,
        sample ->
            switch (random.nextInt(12)) {
              case 0 -> List.of();
              case 1, 2 ->
                  List.of(new Sample(sample.labels(), random.nextInt(3), sample.epochMillis()));
              default -> List.of(sample);
            });
  }

  private static Snapshot store(Snapshot once, Function<Sample, List<Sample>> inOther) {
    Map<Query, Answer> answers = new LinkedHashMap<>();
    once.answers()
        .forEach((query, answer) ->
            answers.put(
                query,
                answer instanceof Answer.Samples samples
                    ? samples.with(store(samples.samples(), inOther))
                    : answer));
    return new Snapshot(once.at(), answers, once.remarks(), Replicas.of(SERVERS));
  }

  private static List<Sample> store(List<Sample> samples, Function<Sample, List<Sample>> inOther) {
    List<Sample> stored = new ArrayList<>();
    samples.forEach(sample -> stored.add(storedBy("a", sample)));
    samples.forEach(
        sample -> inOther.apply(sample).forEach(other -> stored.add(storedBy("b", other))));
    return stored;
  }

  private static Sample storedBy(String server, Sample sample) {
    return new Sample(
        sample.labels().with("replica", server), sample.value(), sample.epochMillis());
  }
}
