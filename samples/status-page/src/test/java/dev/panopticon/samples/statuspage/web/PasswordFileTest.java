package dev.panopticon.samples.statuspage.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PasswordFileTest {
  @TempDir private Path folder;

  @Test
  void changedFile_replacesThePassword() throws IOException {
    Path file = Files.writeString(folder.resolve("password"), "first\n");
    Passwords passwords = PasswordFile.open(file);
    assertThat(passwords.accept("admin", "first")).isTrue();

    Files.writeString(file, "second");

    assertThat(passwords.accept("admin", "first")).isFalse();
    assertThat(passwords.accept("admin", "second")).isTrue();
  }

  @Test
  void emptyOrMissingFile_keepsTheLastPassword() throws IOException {
    Path file = Files.writeString(folder.resolve("password"), "first");
    Passwords passwords = PasswordFile.open(file);

    Files.writeString(file, "");
    assertThat(passwords.accept("admin", "")).isFalse();
    Files.delete(file);

    assertThat(passwords.accept("admin", "first")).isTrue();
  }
}
