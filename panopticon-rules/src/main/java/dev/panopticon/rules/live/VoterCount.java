package dev.panopticon.rules.live;

import dev.panopticon.core.check.Voters;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.rules.internal.loader.LoadedCluster.LoadedCheck;
import dev.panopticon.rules.internal.loader.QueryLocation;
import dev.panopticon.rules.internal.yaml.Node;
import dev.panopticon.rules.problem.Code;
import dev.panopticon.rules.problem.Notes;
import dev.panopticon.rules.problem.Place;
import java.util.Collection;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/** Compares the voters that have samples with the expected ones. */
final class VoterCount {
  private static final int MAX_NAMED = 10;

  private final Voters expected;
  private final LoadedCheck loaded;
  private final SortedSet<String> heard;
  private final InspectedCheck inspected;
  private final WrongSizes sizes;

  VoterCount(InspectedCheck inspected, SortedSet<String> heard, WrongSizes sizes) {
    this.inspected = inspected;
    this.loaded = inspected.loaded();
    this.expected = loaded.check().voters();
    this.heard = heard;
    this.sizes = sizes;
  }

  /** Reports missing and unexpected voters at the query that identifies them. */
  void inspect(QueryLocation first) {
    if (heard.isEmpty()) {
      return; // the missing label has already been reported
    }
    SortedSet<String> silent = new TreeSet<>(expected.names());
    silent.removeAll(heard);
    SortedSet<String> strange = new TreeSet<>(heard);
    strange.removeAll(expected.names());
    if (!silent.isEmpty()) {
      report(Code.TOO_FEW_VOTERS, first, "; no sample of " + shown(silent) + port(silent, strange));
    } else if (heard.size() < expected.expected() && !asksTheLeader()) {
      report(Code.TOO_FEW_VOTERS, first, ": " + shown(heard));
    }
    if (expected.mayBeMore()
        && loaded.map().get("voters").filter(VoterCount::isLeast).isPresent()) {
      return; // any number above the minimum is expected
    }
    if (!expected.names().isEmpty() && !strange.isEmpty()) {
      report(Code.TOO_MANY_VOTERS, first, "; not expected: " + shown(strange));
    } else if (heard.size() > expected.expected()) {
      report(Code.TOO_MANY_VOTERS, first, ": " + shown(heard));
    }
  }

  /** A pack lets the best voter decide if only the leader has the metric. */
  private boolean asksTheLeader() {
    return loaded.isShipped() && loaded.map().text("combine").equals("best");
  }

  private static boolean isLeast(Node voters) {
    return voters instanceof Node.Mapping
        || (voters instanceof Node.Scalar text && text.text().strip().matches("any|0"));
  }

  /** Returns a hint if a missing voter and an unexpected voter differ only in their port. */
  private static String port(Collection<String> silent, Collection<String> strange) {
    return strange.stream()
        .filter(
            heard -> silent.stream().map(VoterCount::host).anyMatch(VoterCount.host(heard)::equals))
        .findFirst()
        .map(heard -> "; the samples name it '%s': only the port differs".formatted(heard))
        .orElse("");
  }

  /** Returns a name without its port, even if it is a URL. */
  private static String host(String name) {
    int host = name.indexOf("://") + 1;
    return name.substring(0, host) + Voters.host(name.substring(host));
  }

  private void report(Code code, QueryLocation first, String who) {
    String have = Text.count(heard.size(), "voter has samples", "voters have samples");
    Optional<Node> voters = loaded.map().get("voters");
    Optional<Place> origin =
        voters.flatMap(one ->
            one instanceof Node.Scalar name ? inspected.owner().origin(name) : Optional.empty());
    String message =
        "%s, %d %s expected%s"
            .formatted(
                have, expected.expected(), Text.plural(expected.expected(), "is", "are"), who);
    Notes notes =
        voters.map(one -> Notes.related(one.place(), "expected here")).orElse(Notes.none());
    if (origin.isPresent()) {
      sizes.add(
          new WrongSizes.Size(origin.get(), code, heard.size()),
          new WrongSizes.Finding(inspected.findings(), first.place(), message, notes));
    } else {
      inspected.findings().add(code, first.place(), message, notes);
    }
  }

  private static String shown(Collection<String> names) {
    return Text.list(names, MAX_NAMED);
  }
}
