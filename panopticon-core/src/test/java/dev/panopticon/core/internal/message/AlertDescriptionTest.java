package dev.panopticon.core.internal.message;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.incident.AlertMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AlertDescriptionTest {
  @Test
  void text_hasOneLineForEachPart() {
    assertThat(
            new AlertDescription("db\nis down.", "web fails.", "db was updated.", "First: `ls`.")
                .text())
        .isEqualTo("db is down.\nImpact: web fails.\nChanged: db was updated.\nFirst: `ls`.");
  }

  @ParameterizedTest
  @CsvSource({
    "https://wiki.test/db, '', https://wiki.test/db",
    "First: `curl http://db/`. See https://wiki.test/db., '', https://wiki.test/db",
    "First: `curl http://db/`., logs: https://logs.test, ''",
    "'', runbook: https://wiki.test/db, https://wiki.test/db"
  })
  void runbookUrl_isALinkOutsideOfCommands(String runbook, String links, String url) {
    assertThat(new AlertMessage("", "", runbook, links, "").runbookUrl()).isEqualTo(url);
  }
}
