package dev.panopticon.prometheus.internal.query;

import dev.panopticon.core.internal.lazy.RecentCache;
import dev.panopticon.core.sample.Query;
import dev.panopticon.prometheus.internal.exchange.Server;
import dev.panopticon.prometheus.internal.query.OptionalParameters.Parameter;
import java.math.BigDecimal;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;

/**
 * Builds the requests of one fetch: all for the same instant, or for the same range.
 *
 * <p>None has a {@code limit}: a truncated result must not be rated. A result that is too large
 * fails on the size limit instead.
 */
public final class QueryRequests {
  /** Proxies cut the address from about 4 kB on. */
  private static final int MAX_ENCODED_IN_ADDRESS = 2_000;

  /** Some servers keep whole seconds only; Prometheus and VictoriaMetrics keep milliseconds. */
  private static final long TOLERATED_MILLIS = 999;

  /** A watch sends the same queries in each poll, and the encoder is slow. */
  private static final RecentCache<String> ENCODED = new RecentCache<>(500_000);

  private final QueryType type;
  private final URI address;
  private final Steps steps;
  private final String options;

  /** Instant query or range query, and with it the type of each answer. */
  enum QueryType {
    /** One instant: a vector or a scalar. */
    INSTANT,
    /** Instants in a row: a matrix. */
    RANGE
  }

  /** Builds the requests to one server, once its time is known. */
  public interface Factory {
    /** Returns requests for an instant of the server's clock. */
    QueryRequests of(Server server, Instant at, Duration deadline);
  }

  private QueryRequests(QueryType type, URI address, Steps steps, String times, Duration deadline) {
    this.type = type;
    this.address = address;
    this.steps = steps;
    this.options = times + "&timeout=" + belowDeadline(deadline);
  }

  /** Returns requests for one instant. */
  public static QueryRequests at(Server server, Instant at, Duration deadline) {
    URI address = URI.create(server.base() + "/api/v1/query");
    String time = "&time=" + seconds(at.toEpochMilli());
    return new QueryRequests(QueryType.INSTANT, address, Steps.only(at), time, deadline);
  }

  /** Returns requests for a range. */
  public static QueryRequests range(Server server, Steps steps, Duration deadline) {
    URI address = URI.create(server.base() + "/api/v1/query_range");
    String times =
        "&start=%s&end=%s&step=%s"
            .formatted(
                seconds(steps.first().toEpochMilli()),
                seconds(steps.last().toEpochMilli()),
                steps.step().toMillis() + "ms"); // seconds with a fraction are cut
    return new QueryRequests(QueryType.RANGE, address, steps, times, deadline);
  }

  QueryType type() {
    return type;
  }

  /**
   * Returns whether a sample of this time can belong to an answer.
   *
   * @param firstMillis the time of any other sample of the answer
   */
  boolean covers(long epochMillis, long firstMillis) {
    return switch (type) {
      case INSTANT -> Math.abs(epochMillis - steps.first().toEpochMilli()) <= TOLERATED_MILLIS;
      case RANGE ->
          steps.meet(epochMillis) && (epochMillis - firstMillis) % steps.step().toMillis() == 0;
    };
  }

  /** Returns the instants that are asked for. */
  Steps steps() {
    return steps;
  }

  /** Returns a request without credentials: a long query is posted. */
  HttpRequest.Builder of(Query query, List<Parameter> optional) {
    String encoded = encoded(query);
    return encoded.length() > MAX_ENCODED_IN_ADDRESS
        ? common(
            HttpRequest.newBuilder(address)
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(BodyPublishers.ofString(form(encoded, optional))))
        : inAddress(encoded, optional);
  }

  /** Returns a request that is not posted, for servers that do not take that. */
  HttpRequest.Builder inAddress(Query query, List<Parameter> optional) {
    return inAddress(encoded(query), optional);
  }

  private HttpRequest.Builder inAddress(String encoded, List<Parameter> optional) {
    return common(HttpRequest.newBuilder(URI.create(address + "?" + form(encoded, optional))));
  }

  boolean isLong(Query query) {
    return query.text().length() > MAX_ENCODED_IN_ADDRESS
        || encoded(query).length() > MAX_ENCODED_IN_ADDRESS;
  }

  private String form(String encoded, List<Parameter> optional) {
    StringBuilder form = new StringBuilder("query=").append(encoded).append(options);
    optional.forEach(one -> form.append('&').append(one.name()).append('=').append(one.value()));
    return form.toString();
  }

  private static String encoded(Query query) {
    return ENCODED.get(query.text(), text -> URLEncoder.encode(text, StandardCharsets.UTF_8));
  }

  private static HttpRequest.Builder common(HttpRequest.Builder request) {
    return request
        .header("Accept", "application/json")
        .header("Accept-Encoding", "gzip")
        .header("User-Agent", "panopticon");
  }

  private static String seconds(long millis) {
    return BigDecimal.valueOf(millis, 3).toPlainString();
  }

  /** So that the server gives up, and says so, before this side does. */
  private static String belowDeadline(Duration deadline) {
    return Math.max(1, deadline.toMillis() * 9 / 10) + "ms";
  }
}
