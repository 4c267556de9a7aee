package dev.panopticon.packs;

import dev.panopticon.core.cluster.Cluster;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.rules.property.Incident;
import dev.panopticon.rules.property.Incidents;
import dev.panopticon.rules.property.RuleProperties;
import dev.panopticon.rules.trial.RuleTests;
import java.nio.file.Path;
import java.util.Map;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;

/** The properties that the manual shows. */
// tag::readme
class OurRulesTest {
  static final Path RULES = Path.of("src/test/shop/shop.yaml");
  static final Cluster SHOP = RuleFiles.load(RULES);
  static final Snapshot HEALTHY = RuleTests.load(RULES).tests().get(0).snapshot(SHOP);

  @Example
  void shop_survivesOneNode_butNeedsAMajority() {
    RuleProperties.checkSurvivesAnyNodeLoss(SHOP, HEALTHY);
    RuleProperties.checkLostMajority("web", nodes -> RuleFiles.load(RULES, Map.of("nodes", nodes)));
  }

  @Property
  boolean shop_failingATenthOrMore_isCritical(@ForAll("failing") Incident incident) {
    return incident.status().rating() == Rating.CRITICAL;
  }

  @Provide
  Arbitrary<Incident> failing() {
    return Incidents.near(SHOP, HEALTHY)
        .inCheck("web/errors")
        .between(0.1, 1)
        .losing(0, 1)
        .arbitrary();
  }
}
// end::readme
