package dev.panopticon.prometheus.internal.query;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.prometheus.internal.exchange.FailureMessages;
import dev.panopticon.prometheus.internal.exchange.MemoryBudget;
import dev.panopticon.prometheus.internal.query.ResultParser.Result;
import dev.panopticon.prometheus.internal.query.RetryPolicy.Outcome;
import dev.panopticon.prometheus.internal.query.RetryPolicy.Retry;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.exc.UnexpectedEndOfInputException;

/**
 * Turns the HTTP responses of one fetch into answers: by status first, then by the JSON document.
 */
final class ResponseReader {
  /** More than any error of a server takes. */
  private static final int MAX_ERROR_BYTES = 64 * 1024;

  /** The query cannot be parsed. */
  private static final int BAD_DATA = 400;

  /**
   * The query cannot be computed. Thanos says so of a dead store, too, and VictoriaMetrics of its
   * own time-outs. The next server is always asked; the error message only decides whether the
   * query may be to blame.
   */
  private static final int UNPROCESSABLE = 422;

  private static final Pattern ABOUT_STORE =
      Pattern.compile(
          "(?i)rpc error|no store|store ?(?:API|gateway)|vmstorage|storage node|connection|time-?out"
              + "|deadline exceeded|context canceled|Prometheus Agent|corrupt|checksum");

  /** What Thanos says if a store fails and it may not answer in part. */
  private static final Pattern FAILED_STORE =
      Pattern.compile("proxy Series\\(\\): .{0,2000}rpc error");

  /** The message of a VictoriaMetrics cluster in that case. */
  private static final Pattern FAILED_SHARD = Pattern.compile("(?i) vmstorage[ :]|storage ?node");

  private static final Pattern QUOTED = Pattern.compile("\"(?:[^\"\\\\]|\\\\.)*+\"");

  /** The content type of VictoriaMetrics's response to a range selector. */
  private static final String RANGE_OF_VM = "application/stream+json";

  private final FailureMessages messages;
  private final QueryRequests requests;
  private final ResponseDocument.Reader documents;

  /** Reads the responses to these requests. */
  ResponseReader(FailureMessages messages, QueryRequests requests) {
    this.messages = messages;
    this.requests = requests;
    this.documents =
        new ResponseDocument.Reader(requests.type(), messages::shown, messages::isSecret);
  }

  Outcome read(HttpResponse<InputStream> response, MemoryBudget memory) {
    int status = response.statusCode();
    String location = header(response, "Location");
    if (status / 100 == 3 && !location.isEmpty()) {
      return Outcome.of(Answer.failed(messages.redirected(status, location)));
    }
    if (status / 100 != 2) {
      Retry retry = Retry.afterStatus(status, response.headers());
      byte[] body = start(response);
      String badRequest = status == BAD_DATA ? text(body) : "";
      Answer refusal = refusal(response, body);
      Answer.Gap gap = FailoverFetch.isMissing(refusal) ? gap(text(body)) : Answer.Gap.NONE;
      return new Outcome(refusal, retry, status, badRequest, gap);
    }
    ContentEncoding encoding = ContentEncoding.of(response.headers());
    if (encoding == ContentEncoding.UNKNOWN) {
      return Outcome.of(Answer.failed(messages.encoded(header(response, "Content-Encoding"))));
    }
    return isJson(response)
        ? success(response, encoding, memory)
        : Outcome.of(Answer.failed(foreign(response)));
  }

  private static Answer.Gap gap(String error) {
    if (FAILED_STORE.matcher(error).find()) {
      return Answer.Gap.FAILED_STORE;
    }
    return FAILED_SHARD.matcher(error).find() ? Answer.Gap.FAILED_SHARD : Answer.Gap.NONE;
  }

  private static String header(HttpResponse<InputStream> response, String name) {
    return response.headers().firstValue(name).orElse("");
  }

  private static boolean isJson(HttpResponse<InputStream> response) {
    String type = header(response, "Content-Type").split(";", 2)[0].strip();
    return type.equalsIgnoreCase("application/json") || type.equalsIgnoreCase(RANGE_OF_VM);
  }

  private String foreign(HttpResponse<InputStream> response) {
    String type = header(response, "Content-Type");
    return messages.foreign(response.statusCode(), type, text(start(response)));
  }

  private Outcome success(
      HttpResponse<InputStream> response, ContentEncoding encoding, MemoryBudget memory) {
    try {
      InputStream body = memory.limit(encoding.unpack(response.body()));
      return Outcome.of(answer(response.statusCode(), documents.read(body)));
    } catch (IOException e) {
      return cut(e, encoding);
    } catch (JacksonIOException e) {
      return cut(Objects.requireNonNullElse(e.getCause(), e), encoding);
    } catch (JacksonException e) {
      boolean isCut = e instanceof UnexpectedEndOfInputException;
      String cause = messages.broken(ResponseDocument.problem(e));
      return Outcome.failed(cause, isCut ? Retry.ONCE : Retry.NEVER);
    }
  }

  private Outcome cut(Exception problem, ContentEncoding encoding) {
    if (problem instanceof MemoryBudget.SpentException spent) {
      return Outcome.failed(messages.broken(String.valueOf(spent.getMessage())), Retry.NEVER);
    }
    return encoding == ContentEncoding.GZIP && ContentEncoding.isBroken(problem)
        ? Outcome.failed(
            messages.broken(ContentEncoding.problem(problem)), Retry.afterUnpacking(problem))
        : Outcome.failed(messages.brokenOff(problem), Retry.ONCE);
  }

  private Answer answer(int httpStatus, ResponseDocument document) {
    if (document.isError()) {
      return Answer.failed(messages.refused(httpStatus, document.errorType(), document.error()));
    }
    Result result = document.result();
    if (!document.status().equals("success") || result == null) {
      return Answer.failed(messages.broken("it has no status \"success\" with data"));
    }
    if (!document.error().isBlank()) {
      return Answer.failed(messages.broken("it has data, and an error: " + document.error()));
    }
    return switch (requests.type()) {
      case INSTANT -> instant(result, document);
      case RANGE ->
          result.type().equals("matrix") ? samples(result, document) : otherType(result.type());
    };
  }

  private Answer instant(Result result, ResponseDocument document) {
    return switch (result.type()) {
      case "matrix" -> Answer.noVector(messages.range());
      case "string" -> Answer.noVector(messages.string());
      case "vector", "scalar" -> samples(result, document);
      default -> otherType(result.type());
    };
  }

  private Answer samples(Result result, ResponseDocument document) {
    return result
        .problem()
        .map(messages::broken)
        .or(() -> wrongTime(result.samples()))
        .<Answer>map(Answer::failed)
        .orElseGet(() ->
            result.areHistograms()
                ? Answer.noVector(messages.histograms(result.histogramCount()))
                : new Answer.Samples(
                        result.samples(), warnings(result, document), document.isPartial())
                    .withHints(document.hints()));
  }

  /** Detects samples for another time than the requested one, which a cache may return. */
  private Optional<String> wrongTime(List<Sample> samples) {
    for (Sample sample : samples) {
      if (!requests.covers(sample.epochMillis(), samples.get(0).epochMillis())) {
        return Optional.of(
            messages.wrongTime(
                Instant.ofEpochMilli(sample.epochMillis()), requests.steps().toString()));
      }
    }
    return Optional.empty();
  }

  private List<String> warnings(Result result, ResponseDocument document) {
    if (result.histogramCount() == 0) {
      return document.warnings();
    }
    List<String> more = new ArrayList<>(document.warnings());
    more.add(messages.histograms(result.histogramCount()));
    return more;
  }

  private Answer otherType(String type) {
    return Answer.failed(messages.broken("its result type is \"" + type + "\""));
  }

  /** Uses the server's own error message, if the response has one. */
  private Answer refusal(HttpResponse<InputStream> response, byte[] body) {
    // Thanos Query Frontend passes on the error of a querier without its content type.
    if (isJson(response) || text(body).startsWith("{")) {
      try {
        ResponseDocument document = documents.read(new ByteArrayInputStream(body));
        if (document.isError()) {
          return refusal(response.statusCode(), document);
        }
      } catch (JacksonException notJson) {
        return Answer.failed(messages.notPrometheus(response.statusCode(), text(body)));
      }
    }
    return Answer.failed(messages.notPrometheus(response.statusCode(), text(body)));
  }

  /** Of the API's errors these two are about the query, all others about the server. */
  private Answer refusal(int status, ResponseDocument document) {
    String cause = messages.refused(status, document.errorType(), document.error());
    if (status == BAD_DATA && isWrongQuery(document)) {
      return Answer.wrongQuery(cause);
    }
    boolean isAboutQuery =
        status == BAD_DATA
            || (status == UNPROCESSABLE && !ABOUT_STORE.matcher(unquoted(document.error())).find());
    return isAboutQuery ? Answer.rejected(cause) : Answer.failed(cause);
  }

  /** Returns an error without the query that it quotes, whose metrics may have any name. */
  private static String unquoted(String error) {
    return QUOTED.matcher(error).replaceAll("");
  }

  private static boolean isWrongQuery(ResponseDocument document) {
    String error = document.error();
    return document.errorType().equals("bad_data")
        // The frontends of Mimir and Cortex report their limits with this type too.
        && !unquoted(error).contains("exceeds the limit")
        && (!error.startsWith("invalid parameter")
            || error.startsWith("invalid parameter \"query\""));
  }

  private static String text(byte[] body) {
    return new String(body, StandardCharsets.UTF_8);
  }

  /** Returns the start of the body, or nothing if it cannot be read: the status is enough then. */
  private static byte[] start(HttpResponse<InputStream> response) {
    ContentEncoding encoding = ContentEncoding.of(response.headers());
    try {
      return encoding == ContentEncoding.UNKNOWN
          ? new byte[0]
          : encoding.unpack(response.body()).readNBytes(MAX_ERROR_BYTES);
    } catch (IOException brokenOff) {
      return new byte[0];
    }
  }
}
