package dev.panopticon.core.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.Cause;
import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.cluster.ComponentStatus;
import dev.panopticon.core.cluster.LinkKind;
import dev.panopticon.core.cluster.StatusSummary;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A guess groups faults, but is never told as a cause. {@link BlameScene} has the notation. */
class PageClaimsTest {
  private static final Pattern CAUSAL =
      Pattern.compile("(?i)because|explain|affect|probabl|suspect");
  private static final List<String> PARTS = List.of("web", "api", "queue", "db");
  private static final List<String> FAULTS = List.of("errors", "disk", "up");

  private static ClusterStatus play(String components, String steps) {
    BlameScene scene = new BlameScene(BlameScene.cluster(components));
    scene.play(steps);
    return scene.step(BlameScene.INTERVAL);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          hard  | WRITTEN | This explains the faults of app. | Because of db.
          soft  | WRITTEN | This explains the faults of app. | Because of db.
          maybe | GUESSED | Also failing: app.               | Failing at the same time:
          """)
  void sentences_followTheKindOfLink(String impact, LinkKind kind, String effects, String causes) {
    ClusterStatus status =
        play("app: db " + impact + "; db", "15 > 30 db/disk critical, app/errors critical");
    ComponentStatus app = status.component("app").orElseThrow();

    assertThat(app.link()).contains(kind);
    assertThat(status.component("db").orElseThrow().link()).isEmpty();
    assertThat(status.causes().get(0).effects()).isEqualTo(effects);
    assertThat(StatusSummary.of(status).causes(app)).startsWith(causes);
  }

  @Test
  void causes_olderGuess_saysSinceWhen() {
    ClusterStatus status =
        play("app: db maybe; db", "15 > 180 db/disk critical > 15 app/errors critical");

    assertThat(StatusSummary.of(status).causes(status.component("app").orElseThrow()))
        .startsWith("Failing since 3 min earlier: ");
  }

  @Test
  void causes_fourGuesses_namesThree() {
    ClusterStatus status =
        play(
            "app: db1 maybe, db2 maybe, db3 maybe, db4 maybe; db1; db2; db3; db4",
            "15 > 30 db1/disk critical, db2/disk critical, db3/disk critical, db4/disk critical,"
                + " app/errors critical");
    String text = StatusSummary.of(status).causes(status.component("app").orElseThrow());

    assertThat(Stream.of("db1", "db2", "db3", "db4").filter(text::contains)).hasSize(3);
  }

  /** Every part may need the bystander, but none does. */
  @Property(tries = 300)
  void sentences_unrelatedFaultBesideAnOutage_claimNothingOfIt(@ForAll long seed) {
    Random random = new Random(seed);
    List<String> components = new ArrayList<>(List.of("bystander"));
    List<String> outage = new ArrayList<>();
    for (int i = 0; i < PARTS.size(); i++) {
      String edges =
          PARTS.stream()
              .skip(i + 1)
              .filter(any -> random.nextBoolean())
              .map(on -> ", " + on + " " + pick(List.of("hard", "soft", "maybe"), random))
              .collect(Collectors.joining());
      components.add(PARTS.get(i) + ": bystander maybe" + edges);
      if (i == 0 || random.nextBoolean()) {
        outage.add(PARTS.get(i) + "/" + (i == 0 ? "errors" : pick(FAULTS, random)) + " critical");
      }
    }
    String steps =
        "15 > %d bystander/%s critical > 30 %s%s"
            .formatted(
                15 * (1 + random.nextInt(8)),
                pick(FAULTS, random),
                String.join(", ", outage),
                random.nextBoolean() ? "" : " > 15 bystander/disk healthy");
    ClusterStatus status = play(String.join("; ", components), steps);

    for (Cause cause : status.causes()) {
      boolean isBystander = cause.id().equals("bystander");
      assertThat(claims(cause.title() + " " + cause.effects()))
          .as("%s with %s", components, steps)
          .noneMatch(claim -> isBystander || claim.contains("bystander"));
    }
    for (ComponentStatus component : status.components()) {
      assertThat(claims(StatusSummary.of(status).causes(component)))
          .as("%s with %s", components, steps)
          .noneMatch(claim -> claim.contains("bystander"));
    }
  }

  /** Returns the clauses with a causal word, except the one that says what is no explanation. */
  private static List<String> claims(String text) {
    return Stream.of(text.split("[.;] ", -1))
        .filter(clause -> !clause.contains("do not explain this"))
        .filter(clause -> CAUSAL.matcher(clause).find())
        .toList();
  }

  private static String pick(List<String> choices, Random random) {
    return choices.get(random.nextInt(choices.size()));
  }
}
