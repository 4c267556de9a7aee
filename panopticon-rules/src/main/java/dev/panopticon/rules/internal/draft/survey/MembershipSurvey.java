package dev.panopticon.rules.internal.draft.survey;

import dev.panopticon.core.sample.Sample;
import dev.panopticon.rules.internal.draft.pack.Pack;
import dev.panopticon.rules.internal.draft.site.Membership;
import dev.panopticon.rules.internal.draft.site.RefusalException;
import dev.panopticon.rules.internal.draft.site.Scrapes;
import dev.panopticon.rules.internal.inventory.Target;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Asks what the instances of systems say about their clusters. */
public final class MembershipSurvey {
  private static final String NAME = "member_of";
  private static final String PEER = "peer_at";

  private MembershipSurvey() {}

  /** Returns the statements of each instance, by its job and instance. */
  public static Map<List<String>, List<Membership>> run(ServerQueries server, Scrapes scrapes)
      throws RefusalException {
    List<String> queries =
        scrapes.catalogue().packs().stream()
            .filter(pack -> !pack.hints().membership().isEmpty() && isFound(pack, scrapes))
            .map(pack -> pack.hints().membership())
            .map(query -> "max by (job, instance, %s, %s) (%s)".formatted(NAME, PEER, query))
            .toList();
    Map<List<String>, List<Membership>> all = new HashMap<>();
    for (Sample sample : server.askAll(queries).values().stream().flatMap(List::stream).toList()) {
      String name = sample.labels().value(NAME);
      String peer = sample.labels().value(PEER);
      all.computeIfAbsent(Target.key(sample.labels()), key -> new ArrayList<>())
          .add(new Membership(name, peer, (name + peer).isEmpty() ? (int) sample.value() : 0));
    }
    return all;
  }

  private static boolean isFound(Pack pack, Scrapes scrapes) {
    return scrapes.targets().stream()
        .anyMatch(
            one -> scrapes.isOf(pack, one) || scrapes.systems(one).contains(pack.hints().single()));
  }
}
