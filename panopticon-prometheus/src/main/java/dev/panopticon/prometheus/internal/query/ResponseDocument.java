package dev.panopticon.prometheus.internal.query;

import dev.panopticon.core.internal.text.OneLine;
import dev.panopticon.prometheus.internal.query.QueryRequests.QueryType;
import dev.panopticon.prometheus.internal.query.ResultParser.NamesOnce;
import dev.panopticon.prometheus.internal.query.ResultParser.Result;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.exc.StreamConstraintsException;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.core.exc.UnexpectedEndOfInputException;
import tools.jackson.core.json.JsonFactory;

/**
 * A JSON document of the API; texts that it does not have are empty.
 *
 * @param result the data, or null if there is none
 * @param warnings warnings and infos of the server, except for hints
 * @param hints advice on how the query is written
 * @param isPartial whether samples may be missing
 */
record ResponseDocument(
    String status,
    String errorType,
    String error,
    @Nullable Result result,
    List<String> warnings,
    List<String> hints,
    boolean isPartial) {
  boolean isError() {
    return status.equals("error") && !(errorType.isBlank() && error.isBlank());
  }

  /** Returns the problem and its offset, without Jackson's advice for programmers. */
  static String problem(JacksonException problem) {
    long at = problem.getLocation() == null ? -1 : problem.getLocation().getByteOffset();
    return what(problem) + (at < 0 ? "" : " (byte " + at + ")");
  }

  private static String what(JacksonException problem) {
    if (problem instanceof UnexpectedDocument) {
      return problem.getOriginalMessage();
    }
    if (problem instanceof UnexpectedEndOfInputException) {
      return "it ends too early";
    }
    return problem instanceof StreamConstraintsException
        ? "it is too large or too deeply nested"
        : "it is not valid JSON";
  }

  /** Thrown for JSON that is not a response of the API. */
  static final class UnexpectedDocument extends StreamReadException {
    private static final long serialVersionUID = 1;

    UnexpectedDocument(JsonParser parser, String what) {
      super(parser, what);
    }
  }

  /**
   * Reads the JSON documents of one fetch while they arrive. Thread-safe.
   *
   * <p>Equal label texts become one instance: the same hosts occur in every answer.
   */
  static final class Reader {
    private static final long MAX_BYTES = 256L * 1024 * 1024;

    /** No label and no warning is that long. */
    private static final int MAX_TEXT_LENGTH = 1024 * 1024;

    /** A histogram is 8 deep. */
    private static final int MAX_DEPTH = 64;

    private static final JsonFactory JSON =
        JsonFactory.builder()
            .streamReadConstraints(
                StreamReadConstraints.builder()
                    .maxDocumentLength(MAX_BYTES)
                    .maxNestingDepth(MAX_DEPTH)
                    .maxStringLength(MAX_TEXT_LENGTH)
                    .build())
            .build();

    private final QueryType type;
    private final UnaryOperator<String> shown;
    private final Predicate<String> isSecret;
    private final ConcurrentMap<String, String> texts = new ConcurrentHashMap<>();

    /**
     * Reads documents whose samples are at one time or at several.
     *
     * @param shown takes secrets out of a warning that repeats them
     * @param isSecret detects label names and values that contain a secret, which fails the
     *     document
     */
    Reader(QueryType type, UnaryOperator<String> shown, Predicate<String> isSecret) {
      this.type = type;
      this.shown = shown;
      this.isSecret = isSecret;
    }

    /**
     * Reads one document to its end.
     *
     * @throws JacksonException if it is broken, cut off, repeats a name that is read, is too large
     *     or followed by anything
     */
    ResponseDocument read(InputStream body) {
      try (JsonParser parser = JSON.createParser(ObjectReadContext.empty(), body)) {
        ResponseDocument document = new Envelope(parser, type, shown, this::shared).read();
        if (parser.nextToken() != null) {
          throw new UnexpectedDocument(parser, "something follows the document");
        }
        return document;
      }
    }

    private String shared(String text) {
      String known = texts.get(text); // without a lock, for most are known
      return known == null ? texts.computeIfAbsent(text, this::checked) : known;
    }

    private String checked(String text) {
      if (isSecret.test(text)) {
        throw new IllegalArgumentException("a label repeats the credentials of the request");
      }
      return text;
    }
  }

  /** Reads the outer object of a document, whose fields come in any order. */
  private static final class Envelope {
    private static final int MAX_WARNING_LENGTH = 500;

    private final JsonParser parser;
    private final QueryType type;
    private final UnaryOperator<String> shown;
    private final UnaryOperator<String> shared;
    private final List<String> warnings = new ArrayList<>();
    private final List<String> hints = new ArrayList<>();
    private String status = "";
    private String errorType = "";
    private String error = "";
    private boolean isPartial;
    private @Nullable Result result;

    Envelope(
        JsonParser parser,
        QueryType type,
        UnaryOperator<String> shown,
        UnaryOperator<String> shared) {
      this.parser = parser;
      this.type = type;
      this.shown = shown;
      this.shared = shared;
    }

    ResponseDocument read() {
      JsonToken first = parser.nextToken();
      if (first != JsonToken.START_OBJECT) {
        throw new UnexpectedDocument(
            parser, first == null ? "the document is empty" : "the document is not an object");
      }
      NamesOnce names =
          new NamesOnce(
              parser, "status", "errorType", "error", "data", "warnings", "infos", "isPartial");
      for (String name = parser.nextName(); name != null; name = parser.nextName()) {
        names.meet(name);
        parser.nextToken();
        field(name);
      }
      return new ResponseDocument(status, errorType, error, result, warnings, hints, isPartial);
    }

    private void field(String name) {
      switch (name) {
        case "status" -> status = text(name);
        case "errorType" -> errorType = text(name);
        case "error" -> error = text(name);
        case "data" -> result = data();
        case "warnings", "infos" -> warnings(name);
        case "isPartial" -> {
          if (parser.currentToken() != JsonToken.VALUE_FALSE
              && parser.currentToken() != JsonToken.VALUE_NULL) {
            isPartial = true;
            warnings.add("the result is partial: not every storage node answered");
          }
          parser.skipChildren();
        }
        default -> parser.skipChildren();
      }
    }

    private @Nullable Result data() {
      if (parser.currentToken() != JsonToken.START_OBJECT) {
        parser.skipChildren();
        return null;
      }
      String resultType = "";
      ResultParser reader = null;
      NamesOnce names = new NamesOnce(parser, "resultType", "result", "warnings");
      for (String name = parser.nextName(); name != null; name = parser.nextName()) {
        names.meet(name);
        parser.nextToken();
        switch (name) {
          case "resultType" -> resultType = text(name);
          case "result" -> {
            reader = new ResultParser(parser, type, shared);
            reader.read();
          }
          case "warnings" -> warnings(name); // here in Thanos before 0.12
          default -> parser.skipChildren();
        }
      }
      return reader == null ? null : reader.result(resultType);
    }

    private void warnings(String name) {
      if (parser.currentToken() == JsonToken.VALUE_NULL) {
        return;
      }
      if (parser.currentToken() != JsonToken.START_ARRAY) {
        throw new UnexpectedDocument(parser, name + " must be a list of strings");
      }
      while (parser.nextToken() != JsonToken.END_ARRAY) {
        String warning = text(name);
        List<String> annotations = Annotations.in(warning);
        if (annotations.isEmpty()) {
          isPartial |= name.equals("warnings");
          warnings.add(line(warning));
        }
        for (String annotation : annotations) {
          (Annotations.isHint(annotation) ? hints : warnings).add(line(annotation));
        }
      }
    }

    private String line(String warning) {
      return OneLine.of(shown.apply(warning), MAX_WARNING_LENGTH);
    }

    private String text(String name) {
      if (parser.currentToken() != JsonToken.VALUE_STRING) {
        throw new UnexpectedDocument(parser, name + " must be a string");
      }
      return parser.getString();
    }
  }
}
