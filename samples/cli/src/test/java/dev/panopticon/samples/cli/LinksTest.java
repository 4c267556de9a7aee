package dev.panopticon.samples.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Follows every relative link of the repository's pages, as a code host would. */
class LinksTest {
  private static final Path ROOT = Path.of("../..").toAbsolutePath().normalize();
  private static final Pattern CODE = Pattern.compile("(?ms)^```.*?^```$|`[^`\n]*`");
  private static final Pattern LINK = Pattern.compile("\\]\\(([^)\\s]+)\\)");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ +(.*)$");

  private static final Map<Path, Set<String>> ANCHORS = new HashMap<>();

  static List<Path> pages() throws IOException {
    List<Path> pages = new ArrayList<>();
    Files.walkFileTree(
        ROOT,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
            String name = folder.getFileName().toString();
            boolean isOurs = !name.startsWith(".") && !Set.of("target", "src").contains(name);
            return isOurs || folder.equals(ROOT)
                ? FileVisitResult.CONTINUE
                : FileVisitResult.SKIP_SUBTREE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
            if (file.toString().endsWith(".md")) {
              pages.add(ROOT.relativize(file));
            }
            return FileVisitResult.CONTINUE;
          }
        });
    return pages;
  }

  @ParameterizedTest
  @MethodSource("pages")
  void links_ofAPage_leadSomewhere(Path page) throws IOException {
    String text = CODE.matcher(Files.readString(ROOT.resolve(page))).replaceAll("");
    assertThat(
            LINK.matcher(text)
                .results()
                .map(link -> link.group(1))
                .filter(link -> !link.contains("://"))
                .filter(link -> !leadsSomewhere(ROOT.resolve(page), link)))
        .isEmpty();
  }

  private static boolean leadsSomewhere(Path page, String link) {
    String[] fileAndAnchor = link.split("#", 2);
    Path target = page.resolveSibling(fileAndAnchor[0]).normalize();
    Path file = fileAndAnchor[0].isEmpty() ? page : target;
    return Files.exists(file) && (fileAndAnchor.length == 1 || has(file, fileAndAnchor[1]));
  }

  private static boolean has(Path page, String anchor) {
    return ANCHORS.computeIfAbsent(page, LinksTest::anchorsOf).contains(anchor);
  }

  private static Set<String> anchorsOf(Path page) {
    try {
      String text =
          Pattern.compile("(?ms)^```.*?^```$").matcher(Files.readString(page)).replaceAll("");
      return anchors(text);
    } catch (IOException unreadable) {
      return Set.of();
    }
  }

  /** Returns the anchors of headings: in lower case, without punctuation, with '-' for spaces. */
  private static Set<String> anchors(String text) {
    Set<String> anchors = new HashSet<>();
    for (MatchResult heading : HEADING.matcher(text).results().toList()) {
      String words = heading.group(1).strip().toLowerCase(Locale.ROOT);
      String anchor = words.replaceAll("[^\\p{L}\\p{N}_ -]", "").replace(' ', '-');
      for (int same = 0; !anchors.add(same == 0 ? anchor : anchor + "-" + same); same++) {
        continue; // as on GitHub, a repeated heading gets a number
      }
    }
    return anchors;
  }
}
