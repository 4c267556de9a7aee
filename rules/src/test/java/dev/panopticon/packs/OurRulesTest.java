package dev.panopticon.packs;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.property.Incident;
import dev.panopticon.rules.property.Incidents;
import dev.panopticon.rules.trial.RuleTests;
import java.nio.file.Path;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** The property that the manual shows. */
// tag::readme
class OurRulesTest {
  static final Path RULES = Path.of("src/test/shop/shop.yaml");
  static final Cluster SHOP = RuleFiles.load(RULES);
  static final Snapshot HEALTHY = RuleTests.load(RULES).tests().get(0).snapshot(SHOP);

  @Property
  boolean shop_withAnyFullQueue_isCritical(@ForAll("fullQueues") Incident incident) {
    return incident.status().rating() == Rating.CRITICAL;
  }

  @Provide
  Arbitrary<Incident> fullQueues() {
    return Incidents.near(SHOP, HEALTHY)
        .inCheck("web/queue")
        .between(1000, 50_000)
        .losing(0, 0)
        .arbitrary();
  }
}
// end::readme
