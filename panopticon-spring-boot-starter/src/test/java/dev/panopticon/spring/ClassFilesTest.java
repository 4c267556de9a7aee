package dev.panopticon.spring;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.DataInputStream;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Spring parses the class files of the starter, and rejects versions that it does not know. */
class ClassFilesTest {
  private static final int JAVA_17 = 61;

  @Test
  void autoConfiguration_hasAVersionThatEachSpringBoot3Reads() throws IOException {
    try (DataInputStream file =
        new DataInputStream(getClass().getResourceAsStream("PanopticonAutoConfiguration.class"))) {
      file.skipNBytes(6); // the magic number and the minor version

      assertThat(file.readUnsignedShort()).isEqualTo(JAVA_17);
    }
  }
}
