package dev.panopticon.prometheus.internal.exchange;

import dev.panopticon.core.internal.text.OneLine;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.prometheus.access.Access;
import dev.panopticon.prometheus.access.AccessException;
import java.math.BigDecimal;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;

/** The messages for failed requests: one line each, with host and port, without secrets. */
public final class FailureMessages {
  private static final int MAX_LENGTH = 500;
  private static final int MAX_QUOTED = 200;

  private final URI base;
  private final String name;
  private final Access access;

  public FailureMessages(Server server, Access access) {
    this.base = URI.create(server.base());
    this.name = server.name();
    this.access = access;
  }

  /** The request cannot be sent, because a certificate or a secret is unusable. */
  public String cannotAsk(AccessException unusable) {
    return cannotAsk(String.valueOf(unusable.getMessage()));
  }

  /** The request cannot be sent, because the JVM is out of memory or threads. */
  public String cannotAsk(Error machine) {
    return cannotAsk(machine.toString());
  }

  /** The request cannot be sent, because the source is closed. */
  public String closed() {
    return cannotAsk("the source is closed");
  }

  private String cannotAsk(String why) {
    return line("cannot send a request to %s: %s".formatted(name, why));
  }

  /** No answer came before the deadline of the fetch. */
  public String deadline(Duration deadline) {
    return line(name + " gave no answer within the deadline of " + seconds(deadline) + " s");
  }

  /** Returns the cause for a query about the past that goes on in the background. */
  public String stillReading() {
    return line(name + " is still reading older samples");
  }

  /** Returns a number of seconds with no more digits than it has. */
  public static String seconds(Duration duration) {
    return BigDecimal.valueOf(duration.toMillis(), 3).stripTrailingZeros().toPlainString();
  }

  /** Returns where a clock is that differs by so much from this machine's. */
  public static String direction(Duration ahead) {
    return ahead.isNegative() ? "behind" : "ahead of";
  }

  /** No answer came before the deadline of the request. */
  public String requestDeadline(Duration limit) {
    return line(name + " gave no answer to this query within " + seconds(limit) + " s");
  }

  /** The thread was interrupted, or the fetch ended. */
  public String interrupted() {
    return line("interrupted before " + name + " answered");
  }

  /** No response came. */
  public String network(Throwable failure) {
    return line(access.failure(failure, base, " to " + name));
  }

  /** The connection broke while the response was being read. */
  public String brokenOff(Throwable failure) {
    return line(Access.broke(failure, " to " + name));
  }

  /** The response cannot be read. */
  public String broken(String reason) {
    return line(name + " sends a broken answer: " + reason);
  }

  /** The samples are for another time than the requested one, probably because of a cache. */
  public String wrongTime(Instant answered, String asked) {
    return line(
        "%s answers for %s, but was asked for %s: a cache or proxy in between must not return old answers"
            .formatted(name, answered, asked));
  }

  /** A cache says itself how old its reply is. */
  public String cached(long ageSeconds) {
    return line(
        "%s sends an answer that a cache in between has kept for %d s: configure it to pass queries on"
            .formatted(name, ageSeconds));
  }

  /**
   * The clocks differ too much. The offset is in minutes, so that the message is the same in every
   * round.
   */
  public String otherClock(Duration ahead) {
    return line(
        "%s dates its answer about %d min %s this machine's clock: synchronize the clocks, also that of a proxy in between"
            .formatted(name, ahead.abs().plusSeconds(30).toMinutes(), direction(ahead)));
  }

  /** The body has an encoding that was not asked for. */
  public String encoded(String encoding) {
    return line(name + " sends its answer as " + encoding + ", which was not requested");
  }

  /** The server wants to be asked at another address. */
  public String redirected(int status, String location) {
    String target = shown(location).replaceFirst("[?#].*", "").replaceFirst("//[^/]*@", "//");
    return line(
        "%s answers HTTP %d and redirects to %s: use that address instead"
            .formatted(name, status, OneLine.of(target, MAX_QUOTED)));
  }

  /** A refusal in the words of the server. VictoriaMetrics repeats the status as error type. */
  public String refused(int status, String errorType, String error) {
    String type = errorType.isEmpty() || errorType.equals("" + status) ? "" : " " + errorType;
    return line("%s answers HTTP %d%s: %s".formatted(name, status, type, shown(error)));
  }

  /** An error that is not in the words of the API. */
  public String notPrometheus(int status, String text) {
    boolean wantsTls = status == 400 && base.getScheme().equals("http") && text.contains("HTTPS");
    String meaning = wantsTls ? " (the port seems to speak TLS: use https)" : meaning(status);
    return notPrometheus(status + meaning, text);
  }

  /** A success that is not the API's, for example a login page. */
  public String foreign(int status, String contentType, String text) {
    String type = contentType.isEmpty() ? " without a content type" : " with " + contentType;
    return notPrometheus(status + type, text);
  }

  private String notPrometheus(String status, String text) {
    String start = OneLine.of(shown(text), MAX_QUOTED);
    return line(
        "%s answers HTTP %s, not Prometheus's JSON%s"
            .formatted(name, status, start.isEmpty() ? "" : ": " + start));
  }

  /** An Alertmanager has rejected a request. */
  public String rejects(String what, int status, String text) {
    String start = OneLine.of(shown(text), MAX_QUOTED);
    return line(
        "%s rejects %s, HTTP %d%s%s"
            .formatted(name, what, status, meaning(status), start.isEmpty() ? "" : ": " + start));
  }

  /** A success that is not an Alertmanager's, for example a login page. */
  public String noAlertmanager(int status, String text) {
    return line(
        "%s answers HTTP %d, but not like an Alertmanager: %s"
            .formatted(name, status, OneLine.of(shown(text), MAX_QUOTED)));
  }

  /** The query gives a range. */
  public String range() {
    return "the query returns a range, not an instant vector: wrap it in a function such as"
        + " last_over_time(...)";
  }

  /** Why samples are unusable that came as native histograms. */
  public String histograms(int count) {
    return Text.count(count, "series is a native histogram", "series are native histograms")
        + ", not a number: wrap the query in histogram_quantile(...) or histogram_count(...)";
  }

  /** The query gives a string. */
  public String string() {
    return "the query returns a string, not an instant vector: query a number";
  }

  private String meaning(int status) {
    return switch (status) {
      case 401 ->
          access.hasCredentials() ? " (it rejects the credentials)" : " (it requires credentials)";
      case 403 -> " (access denied)";
      case 404 -> " (no API at this path)";
      case 407 -> " (a proxy requires credentials)";
      case 429 -> " (too many requests)";
      case 502, 504 -> " (a proxy gets no answer)";
      case 503 -> " (not ready)";
      default -> "";
    };
  }

  private String line(String text) {
    return OneLine.of(shown(text), MAX_LENGTH);
  }

  /** Returns whether a label repeats what a server was sent. */
  public boolean isSecret(String label) {
    return access.isRepeatedIn(label);
  }

  /** A server, or a proxy before it, may repeat what it was sent. */
  public String shown(String text) {
    return access.withoutSecrets(text);
  }
}
