package dev.panopticon.samples.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.testing.Programs;
import dev.panopticon.testing.TestSize;
import java.util.List;
import org.junit.jupiter.api.Test;

class ExportCostIT {
  /** The benchmark throws where the library, the rules or the reader get another verdict. */
  @Test
  void measure_smallSizes_hasEveryRow() throws Exception {
    TestSize.skipUnlessFull();
    Programs.require("prometheus");

    assertThat(ExportCost.measure(1, List.of(10), List.of(50), 21))
        .contains("| 50 nodes in the library | ", "; 1300 series asked", "| 50 nodes exported | ")
        .contains("| 50 nodes, exported rules to each query | ")
        .contains("| ten packs, exported rules to plain alerts | ")
        .contains("The verdicts of 21 clusters", "| the median of 3 reads | ");
  }
}
