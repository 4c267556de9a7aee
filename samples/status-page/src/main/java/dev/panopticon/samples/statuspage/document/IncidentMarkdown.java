package dev.panopticon.samples.statuspage.document;

import dev.panopticon.core.sample.VisibleText;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** The report of an incident in Markdown, line by line. Times are in UTC. */
final class IncidentMarkdown {

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss 'UTC'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  /** Matches what starts formatting, HTML or a link within a line. */
  private static final Pattern MARKUP =
      Pattern.compile("[\\\\`*_\\[\\]<>&|~#$@]|:(?=\\S)(?!\\d)|(?<=(?i:www))\\.");

  private final List<String> lines = new ArrayList<>();

  IncidentMarkdown(String title) {
    lines.add("## " + escape(title));
    lines.add("");
  }

  /** Adds an item to the current list, unless its text is empty. */
  IncidentMarkdown item(String label, String text) {
    if (!text.isEmpty()) {
      lines.add("- **%s:** %s".formatted(label, escape(text)));
    }
    return this;
  }

  IncidentMarkdown section(String title) {
    lines.addAll(List.of("", "### " + title, ""));
    return this;
  }

  List<String> lines() {
    return List.copyOf(lines);
  }

  static String time(Instant at) {
    return TIME.format(at);
  }

  /** Names and comments come from samples and from people, and must stay text on one line. */
  private static String escape(String text) {
    return MARKUP.matcher(VisibleText.of(text)).replaceAll("\\\\$0");
  }
}
