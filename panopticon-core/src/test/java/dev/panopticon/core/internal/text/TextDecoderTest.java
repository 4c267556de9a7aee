package dev.panopticon.core.internal.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TextDecoderTest {
  private static final String SHORT = "up{site=\"Zürich 🗻\"} 1\n";

  @ParameterizedTest(name = "{0}, mark: {1}")
  @CsvSource({
    "UTF-8, false",
    "UTF-8, true",
    "UTF-16LE, false",
    "UTF-16LE, true",
    "UTF-16BE, false",
    "UTF-16BE, true"
  })
  void decode_textAsEditorsSaveIt_isTheSameText(String charset, boolean isMarked)
      throws NotTextException {
    for (String text : Stream.of("", "a", SHORT, SHORT.repeat(5_000)).toList()) {
      if (charset.equals("UTF-8") || isMarked || !text.isEmpty()) {
        byte[] file = ((isMarked ? "\uFEFF" : "") + text).getBytes(Charset.forName(charset));

        assertThat(TextDecoder.decode(file)).isEqualTo(text);
      }
    }
  }

  @Test
  void decode_codePage_namesTheLine() {
    byte[] file = ("# \n".repeat(20_000) + SHORT).getBytes(Charset.forName("windows-1252"));

    assertThatThrownBy(() -> TextDecoder.decode(file))
        .isInstanceOf(NotTextException.class)
        .hasMessage("line 20001: not UTF-8 text");
  }

  @Test
  void decode_endsInACharacter_isRefused() {
    assertThatThrownBy(() -> TextDecoder.decode(new byte[] {'a', '\n', (byte) 0xC3}))
        .hasMessage("line 2: not UTF-8 text");
    assertThatThrownBy(() -> TextDecoder.decode(new byte[] {'a', 0, 'b'}))
        .hasMessage("line 1: not UTF-8 text");
  }
}
