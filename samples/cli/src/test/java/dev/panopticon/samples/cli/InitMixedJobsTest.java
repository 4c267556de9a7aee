package dev.panopticon.samples.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.Labels;
import dev.panopticon.rules.internal.draft.pack.Catalogue;
import dev.panopticon.rules.internal.draft.site.Scrapes;
import dev.panopticon.rules.internal.draft.split.Split;
import dev.panopticon.rules.internal.inventory.Job;
import dev.panopticon.rules.internal.inventory.Target;
import dev.panopticon.rules.internal.inventory.Target.State;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A job is split by program, but a failing instance stays with its system. */
class InitMixedJobsTest {
  private static final Catalogue PACKS = Catalogue.read();

  /** Each target has the pack that knows it, or is only {@code up} or {@code down}. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a:9090=prometheus b:9100=linux-host c:9100=down | prometheus linux-host linux-host
          a:9090=prometheus b:9100=linux-host c:80=down   | prometheus linux-host c-80
          a:9100=linux-host a:8080=up b:8080=up           | linux-host all-8080 all-8080
          a:9100=linux-host cart:8080=up web:8080=up      | linux-host cart-8080 web-8080
          a:9100=linux-host b:9100=up c:9101=down         | all all all
          a:9121=redis a:9122=up                          | all all
          a:2379=etcd a:2479=etcd a:2579=up               | all all all
          a:80=up b:81=up                                 | all all
          """)
  void byLabels_givesEachProgramItsOwnPart(String written, String expected) {
    List<Target> targets = new ArrayList<>();
    Map<List<String>, Set<String>> systems = new HashMap<>();
    for (String target : written.split(" ", -1)) {
      String[] words = target.split("=", -1);
      Labels labels = Labels.of(Map.of("job", "all", "instance", words[0]));
      targets.add(
          new Target(
              Job.whole("all", Job.UP),
              labels,
              "",
              words[1].equals("down") ? State.DOWN : State.UP));
      PACKS
          .named(words[1])
          .ifPresent(pack -> systems.put(Target.key(labels), Set.copyOf(pack.selectors())));
    }

    List<Target> split =
        Split.byLabels(
            new Scrapes(
                PACKS, targets, systems, Set.of(), Map.of(), Set.of(), Set.of(), List.of()));

    assertThat(
            split.stream()
                .sorted(Comparator.comparing(one -> written.indexOf(one.instance())))
                .map(one -> one.job().name()))
        .containsExactly(expected.split(" ", -1));
  }
}
