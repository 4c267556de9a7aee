package dev.panopticon.samples.statuspage.document;

import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.VisibleText;

/** A title and a rating as a small picture in SVG. */
public final class Badge {
  private static final int MAX_TITLE_LENGTH = 40;
  private static final int PIXELS_A_LETTER = 7;
  private static final int PADDING = 12;

  private Badge() {}

  /** Returns the picture. */
  public static String of(String title, Rating rating) {
    int[] letters = VisibleText.of(title).codePoints().filter(Character::isDefined).toArray();
    int shown = Math.min(letters.length, MAX_TITLE_LENGTH);
    String name = new String(letters, 0, shown) + (shown < letters.length ? "…" : "");
    int left = shown * PIXELS_A_LETTER + PADDING;
    int right = rating.word().length() * PIXELS_A_LETTER + PADDING;
    return """
    <svg xmlns="http://www.w3.org/2000/svg" width="%3$s" height="20" role="img">
    <title>%1$s: %2$s</title>
    <rect width="%3$s" height="20" fill="%5$s"/>
    <rect width="%4$s" height="20" fill="#595e69"/>
    <g fill="#fff" font-family="sans-serif" font-size="11" text-anchor="middle">
    <text x="%6$s" y="14">%1$s</text>
    <text x="%7$s" y="14">%2$s</text>
    </g>
    </svg>
    """
        .formatted(
            name.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;"),
            rating.word(),
            left + right,
            left,
            colour(rating),
            left / 2,
            left + right / 2);
  }

  private static String colour(Rating rating) {
    return switch (rating) {
      case HEALTHY -> "#00695f";
      case WARNING -> "#805300";
      case UNKNOWN -> "#4d5494";
      case CRITICAL -> "#b0062c";
    };
  }
}
