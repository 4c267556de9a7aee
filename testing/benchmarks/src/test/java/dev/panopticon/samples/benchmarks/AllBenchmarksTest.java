package dev.panopticon.samples.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class AllBenchmarksTest {
  @Test
  void quick_everyPart_standsInTheTable() throws Exception {
    assertThat(AllBenchmarks.quick())
        .contains(
            "; Java ",
            "| two joined queries | ",
            "| compiled compared with Easy Rules | ",
            "| compiled compared with Drools | ")
        .contains(
            "| 10 nodes | ", "| adapter compared with databind | ", "| memory of the samples | ")
        .contains("| 10 components with 10 checks each | ", "| 50 ms each | ")
        .contains(" ms for fault tolerance | ", "| memory of a vote that was read | ");
  }

  @Test
  void mergedInto_page_replacesOnlyTheMeasuredSections() {
    Results results = new Results();
    results.section("B");
    results.atMost("time", 11, 10, " x");
    results.section("D");

    assertThat(results.mergedInto("# Title\n\n## A\n\nfirst\n\n## B\n\noutdated\n\n## C\n\nlast\n"))
        .startsWith("# Title\n\n## A\n\nfirst\n\n## B\n")
        .contains("| time | 11 x | at most 10 x | **missed** |\n\n## C\n\nlast\n\n## D\n")
        .doesNotContain("outdated");
  }

  @Test
  void numbers_anySize_areShort() {
    assertThat(Results.number(1234.5)).isEqualTo("1,235");
    assertThat(Results.number(12.345)).isEqualTo("12.3");
    assertThat(Results.number(1.2345)).isEqualTo("1.23");
    assertThat(Results.number(0)).isEqualTo("0");
  }
}
