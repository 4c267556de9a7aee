package dev.panopticon.prometheus.internal.exchange;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import org.junit.jupiter.api.Test;

class MemoryBudgetTest {
  private static final byte[] SIX = new byte[6];

  @Test
  void limit_severalBodies_countTogether() throws IOException {
    MemoryBudget ten = new MemoryBudget(10);
    try (InputStream first = ten.limit(new ByteArrayInputStream(SIX))) {
      assertThat(first.readAllBytes()).hasSize(6);
    }

    InputStream second = ten.limit(new ByteArrayInputStream(SIX));
    assertThat(second.readNBytes(4)).hasSize(4);
    assertThatThrownBy(second::read).isInstanceOf(MemoryBudget.SpentException.class);
  }

  @Test
  void part_thatIsGivenBack_countsNoLonger() throws IOException {
    MemoryBudget ten = new MemoryBudget(10);
    for (int i = 0; i < 5; i++) {
      MemoryBudget part = ten.part();
      assertThat(part.limit(new ByteArrayInputStream(SIX)).readAllBytes()).hasSize(6);
      part.giveAllBack();
    }

    MemoryBudget first = ten.part();
    MemoryBudget second = ten.part();
    InputStream open = first.limit(new ByteArrayInputStream(SIX));
    assertThat(open.readAllBytes()).hasSize(6);
    InputStream beside = second.limit(new ByteArrayInputStream(SIX));
    assertThatThrownBy(beside::readAllBytes).isInstanceOf(MemoryBudget.SpentException.class);
    second.giveAllBack();
    first.giveAllBack();
    assertThat(ten.limit(new ByteArrayInputStream(new byte[10])).readAllBytes()).hasSize(10);
  }
}
