package dev.panopticon.samples.statuspage.summary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.rules.RuleFiles;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The lines and the chart below the headline are about the cause that it names. */
class SeveralFaultsTest {
  private static final String RULES =
      """
      panopticon: 1
      cluster: site
      by: []
      components:
        db: { checks: { c: { query: db, healthy: value == 1 } } }
        backup: { checks: { c: { query: backup, healthy: value == 1 } } }
        shop: { depends-on: { db: hard }, checks: { c: { query: shop, ERRORS } } }
        blog: { checks: { c: { query: blog, ERRORS } } }
        proxy: { depends-on: { shop: hard, blog: hard }, checks: { c: { query: proxy, ERRORS } } }
      """
          .replace(
              "ERRORS", "title: Failed requests, unit: ratio, symptom: true, healthy: value < 0.1");

  @ParameterizedTest
  @CsvSource({
    "db, shop, 20 % of the requests to shop fail.",
    "blog, blog, 90 % of the requests to blog fail.",
    "backup, '', 'Some are affected, because of another fault.'"
  })
  void usersAndChart_belongToTheFirstCause(String first, String charted, String users) {
    ClusterStatus status =
        RuleFiles.parse("site", RULES, Map.of())
            .evaluate(
                RecordedSamples.of(
                    SampleText.parse("db 0\nbackup 0\nshop 0.2\nblog 0.9\nproxy 0.5\n"),
                    Instant.EPOCH));

    Summary summary =
        Summary.withoutHistory(status, "Prometheus").openFirst(cause -> cause.id().equals(first));

    assertThat(Fact.of(summary)).contains(new Fact("Users", users));
    assertThat(summary.symptom().map(one -> one.component().component().id()).orElse(""))
        .isEqualTo(charted);
  }
}
