package dev.panopticon.samples.cli.release;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.samples.cli.month.EditedTemplates;
import dev.panopticon.testing.TestSize;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Gives the last release and the checkout the same files and samples. Their ratings, ids, alert
 * labels and exit codes must be equal, unless {@link Corrections#INTENDED} says why not. Different
 * root causes are only written to {@code target/last-release.txt}, because the recorded days judge
 * those.
 *
 * <p>{@code -Drelease=COMMIT -Dcandidate=COMMIT} compares any two commits, on the files that the
 * first can load, and allows no difference.
 */
class LastReleaseIT {
  private static final String LAST_RELEASE = "5b362167";

  @TempDir private Path folder;

  @Test
  void checkout_onFilesOfTeams_behavesLikeTheLastRelease() throws Exception {
    String commit = System.getProperty("candidate", "");
    Build release = Build.ofCommit(System.getProperty("release", LAST_RELEASE), folder);
    Build candidate = commit.isEmpty() ? Build.ofCheckout() : Build.ofCommit(commit, folder);
    Path inputs = folder.resolve("inputs");
    Map<String, Set<String>> traits = writeInputs(inputs);
    ChangedChecks.write(release, candidate, inputs);

    Map<String, String> released;
    List<Difference> differences;
    try (EditedTemplates site = new EditedTemplates(folder.resolve("server"))) {
      released = release.observe(inputs, site.history());
      assertThat(released.values())
          .as("the facts of the release")
          .anyMatch(fact -> fact.contains("severity=critical"));
      if (commit.isEmpty()) {
        assertThat(Difference.refusedInputs(released))
            .as("inputs that the release refuses")
            .allMatch(
                input -> input.startsWith("check-") && !input.endsWith("/" + ChangedChecks.PLAIN));
      }
      differences = Difference.between(released, candidate.observe(inputs, site.history()));
    }

    Corrections corrections =
        new Corrections(
            commit.isEmpty() ? Corrections.INTENDED : List.of(), inputs, traits, released);
    Files.write(
        Path.of("target", "last-release.txt"),
        differences.stream().map(corrections::describe).toList());
    assertThat(
            differences.stream()
                .filter(one -> !corrections.allows(one, differences))
                .map(corrections::describe))
        .as("differences from %s that correct no wrong result", release.name())
        .isEmpty();
    assertThat(corrections.missingFrom(differences))
        .as("intended differences that the inputs do not show")
        .isEmpty();
  }

  /** Returns the traits of each input, by its name. */
  private static Map<String, Set<String>> writeInputs(Path inputs) throws Exception {
    Map<String, Set<String>> traits = new HashMap<>();
    long seed = Long.getLong("seed", 1) << 32;
    for (int i = 0; i < (TestSize.isQuick() ? 40 : 300); i++) {
      traits.put("team-" + i, TeamFiles.write(seed + i, inputs.resolve("team-" + i)));
    }
    for (long rare : Corrections.RARE_SEEDS) {
      traits.put("team-" + rare, TeamFiles.write(rare, inputs.resolve("team-" + rare)));
    }
    for (int i = 0; i < (TestSize.isQuick() ? 4 : 30); i++) {
      EditedTemplates.write(seed + i, inputs.resolve("workloads-" + i));
      traits.put("workloads-" + i, Set.of("workloads"));
    }
    return traits;
  }
}
