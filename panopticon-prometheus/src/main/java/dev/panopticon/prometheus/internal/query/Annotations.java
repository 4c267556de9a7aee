package dev.panopticon.prometheus.internal.query;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Recognizes what the PromQL engine says about a query among the warnings of a response. Any other
 * warning is about data that the server could not read, or cut off.
 */
final class Annotations {
  /** Thanos in distributed mode puts this before the joined warnings of another querier. */
  private static final Pattern REMOTE = Pattern.compile("remote query warning \\([^()]*+\\): ");

  private static final Pattern START =
      Pattern.compile(
          "PromQL (?:warning|info): |[0-9]+ more (?:warning|info) annotations omitted$");

  /** The clauses that follow a comma or a semicolon within one annotation. */
  private static final Pattern CONTINUATION =
      Pattern.compile(
          "name does not end in |__type__ label |got |capping to |result is (?:NaN|skewed)"
              + "|which are excluded |does not contain enough |from buckets |with a max diff "
              + "|over [0-9]+ samples ");

  /** The text up to the next comma, semicolon or line break outside of quotes. */
  private static final Pattern CLAUSE =
      Pattern.compile("(?:\"(?:[^\"\\\\\\n]|\\\\.)*+\"|[^,;\\n])++");

  private static final Pattern INFO = Pattern.compile("PromQL info: |[0-9]+ more info ");

  /** Infos which say that the engine left samples out of the result. */
  private static final Pattern SAMPLES_IGNORED =
      Pattern.compile("PromQL info: (?:ignored |incompatible sample types)");

  private Annotations() {}

  /** Returns the annotations that make up a warning, or none if it also says anything else. */
  static List<String> in(String warning) {
    List<String> annotations = new ArrayList<>();
    int start = -1;
    for (Matcher clause = CLAUSE.matcher(warning); clause.find(); ) {
      String text = withoutRemote(clause.group().stripLeading());
      if (START.matcher(text).lookingAt()) {
        start = clause.end() - text.length();
        annotations.add(text);
      } else if (start >= 0 && CONTINUATION.matcher(text).lookingAt()) {
        annotations.set(annotations.size() - 1, warning.substring(start, clause.end()));
      } else {
        return List.of();
      }
    }
    return annotations;
  }

  private static String withoutRemote(String clause) {
    Matcher remote = REMOTE.matcher(clause);
    while (remote.lookingAt()) {
      remote.region(remote.end(), clause.length());
    }
    return clause.substring(remote.regionStart());
  }

  /** Returns whether an annotation is only advice on how the query is written. */
  static boolean isHint(String annotation) {
    return INFO.matcher(annotation).lookingAt() && !SAMPLES_IGNORED.matcher(annotation).lookingAt();
  }
}
