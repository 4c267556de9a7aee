package dev.panopticon.prometheus.scrape;

import dev.panopticon.core.internal.text.ExpositionException;
import dev.panopticon.core.internal.text.ExpositionReader;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Sample;
import dev.panopticon.core.sample.VisibleText;
import dev.panopticon.prometheus.access.Access;
import dev.panopticon.prometheus.access.AccessException;
import dev.panopticon.prometheus.internal.exchange.CancellableRequest;
import dev.panopticon.prometheus.internal.exchange.FailureMessages;
import dev.panopticon.prometheus.internal.exchange.GzipBody;
import dev.panopticon.prometheus.internal.exchange.MemoryBudget;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.zip.ZipException;

/** Scrapes the targets of one job in one fetch. */
final class Scraper {
  private static final int MAX_CAUSE_LENGTH = 500;
  private static final int MAX_MEBIBYTES = 64;
  private static final String GZIP = "gzip";

  /** The Accept header of Prometheus 2.42. */
  private static final String ACCEPT =
      "application/openmetrics-text;version=1.0.0,application/openmetrics-text;version=0.0.1;q=0.75,"
          + "text/plain;version=0.0.4;q=0.5,*/*;q=0.1";

  private final ScrapeJob job;
  private final Instant at;
  private final Predicate<Labels> wanted;

  /**
   * The result of scraping one target.
   *
   * @param isWhole whether it gave all its samples
   * @param samples those of the exporter, and those about the scrape
   * @param remarks why it failed, or what was left out; few
   */
  record Result(ScrapeTarget target, boolean isWhole, List<Sample> samples, List<String> remarks) {}

  Scraper(ScrapeJob job, Instant at, Predicate<Labels> wanted) {
    this.job = job;
    this.at = at;
    this.wanted = wanted;
  }

  /** Scrapes one target. What goes wrong is in the result. */
  Result scrape(ScrapeTarget target, ScrapeBatch batch) {
    long begin = System.nanoTime();
    ScrapedSeries series = series(target);
    try {
      read(target, batch, series, /* mayRepeat= */ true);
      return finished(series, begin);
    } catch (AccessException unusable) {
      // No request was sent, so the state of the target is unknown.
      String cause = notScraped(target, "cannot send the request: " + unusable.getMessage());
      return new Result(target, false, List.of(), List.of(cause));
    } catch (BadScrapeException.TooLargeException refused) {
      return new Result(target, false, List.of(), List.of(notScraped(target, refused.problem())));
    } catch (BadScrapeException bad) {
      return failed(target, series, begin, bad.problem());
    }
  }

  private static String notScraped(ScrapeTarget target, String cause) {
    return target.name() + " is not scraped: " + cause;
  }

  /** Turns even a JVM error, such as running out of memory, into a failed scrape. */
  Result broken(ScrapeTarget target, Throwable error) {
    Throwable cause = error.getCause() == null ? error : error.getCause();
    ScrapedSeries series = series(target);
    return failed(target, series, System.nanoTime(), "its answer could not be read: " + cause);
  }

  /** Returns the result for a target that did not respond in time. */
  Result late(ScrapeTarget target, Duration deadline) {
    long begin = System.nanoTime() - deadline.toNanos();
    ScrapedSeries series = series(target);
    return failed(target, series, begin, late("deadline", deadline));
  }

  /** Returns the result for a target whose scrape never started. It has no {@code up} sample. */
  Result unasked(ScrapeTarget target, Duration deadline) {
    String remark =
        "%s was not scraped: others took the whole deadline of %s s"
            .formatted(target.name(), FailureMessages.seconds(deadline));
    return new Result(target, false, List.of(), List.of(remark));
  }

  private void read(ScrapeTarget target, ScrapeBatch batch, ScrapedSeries series, boolean mayRepeat)
      throws AccessException {
    Access access = job.access();
    HttpClient client = access.client(batch.owner());
    ScrapeBatch.Limit limit = batch.limit(job.timeout());
    HttpRequest request = request(target, limit.time());
    try (CancellableRequest sent = batch.cancellable(client, request, limit.time())) {
      try {
        HttpResponse<InputStream> response = sent.reply();
        if (!access.shouldRepeat(response) || !mayRepeat) {
          read(response, series, batch.memory());
          return;
        }
      } catch (MemoryBudget.SpentException spent) {
        throw new BadScrapeException.TooLargeException(String.valueOf(spent.getMessage()));
      } catch (CompletionException | CancellationException | IOException failure) {
        if (sent.isGivenUp()) {
          throw new BadScrapeException(limit.late());
        }
        Throwable cause = failure.getCause() == null ? failure : failure.getCause();
        throw new BadScrapeException(broken(cause, target.address()));
      }
    }
    read(target, batch, series, /* mayRepeat= */ false);
  }

  private HttpRequest request(ScrapeTarget target, Duration timeout) throws AccessException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(target.address())
            .header("Accept", ACCEPT)
            .header("Accept-Encoding", "gzip")
            .header("User-Agent", "panopticon")
            .header("X-Prometheus-Scrape-Timeout-Seconds", "" + timeout.toMillis() / 1e3);
    job.access().authorize(request);
    return request.build();
  }

  private void read(HttpResponse<InputStream> response, ScrapedSeries series, MemoryBudget memory)
      throws IOException {
    if (response.statusCode() != 200) {
      String location = response.headers().firstValue("Location").orElse("");
      throw new BadScrapeException(refused(response.statusCode(), location));
    }
    String encoding = response.headers().firstValue("Content-Encoding").orElse("");
    String type = response.headers().firstValue("Content-Type").orElse("");
    MemoryBudget ofText = memory.part();
    try (InputStream body = ofText.limit(unpacked(response.body(), encoding))) {
      read(type, text(body), encoding, series, memory);
    } finally {
      ofText.giveAllBack();
    }
  }

  /**
   * Like Prometheus, decompresses only if the encoding is exactly "gzip", and reads all others as
   * plain text.
   */
  private static InputStream unpacked(InputStream body, String encoding) throws IOException {
    return encoding.equals(GZIP) ? new GzipBody(body) : body;
  }

  private static byte[] text(InputStream unpacked) throws IOException {
    byte[] text = unpacked.readNBytes((MAX_MEBIBYTES << 20) + 1);
    if (text.length > MAX_MEBIBYTES << 20) {
      throw new BadScrapeException.TooLargeException(
          "its text is larger than " + MAX_MEBIBYTES + " MiB");
    }
    return text;
  }

  /** Returns a hint for a response that cannot be parsed and may be compressed. */
  private static String hint(String encoding) {
    return encoding.isEmpty() || encoding.equals(GZIP)
        ? ""
        : " (it sends its text as " + encoding + ", which was not requested)";
  }

  /** Charges the kept series to the memory budget, and releases them if the scrape fails. */
  private void read(
      String type, byte[] text, String encoding, ScrapedSeries series, MemoryBudget memory) {
    MemoryBudget kept = memory.part();
    try {
      read(type, text, sample -> take(kept, series.add(sample)));
    } catch (BadScrapeException.TooLargeException refused) {
      kept.giveAllBack();
      throw refused;
    } catch (BadScrapeException bad) {
      kept.giveAllBack();
      throw new BadScrapeException(withoutSecrets(type, text, bad).problem() + hint(encoding));
    }
  }

  private static void take(MemoryBudget memory, int bytes) {
    try {
      memory.take(bytes);
    } catch (MemoryBudget.SpentException spent) {
      throw new BadScrapeException.TooLargeException(String.valueOf(spent.getMessage()));
    }
  }

  private static void read(String contentType, byte[] text, Consumer<ExpositionReader> samples) {
    try {
      ExpositionReader reader = ExpositionReader.ofScrape(text, isOpenMetrics(contentType));
      while (reader.next()) {
        samples.accept(reader);
      }
    } catch (ExpositionException bad) {
      throw new BadScrapeException(String.valueOf(bad.getMessage()));
    }
  }

  /**
   * Parses the redacted response again, because an error message may quote just a part of a secret.
   */
  private BadScrapeException withoutSecrets(String type, byte[] text, BadScrapeException bad) {
    String whole = new String(text, StandardCharsets.UTF_8);
    String shown = job.access().withoutSecrets(whole);
    if (shown.equals(whole)) {
      return bad;
    }
    try {
      read(type, shown.getBytes(StandardCharsets.UTF_8), ExpositionReader::labels);
      return new BadScrapeException(
          "it repeats the credentials of the request, in a label or in an invalid line");
    } catch (BadScrapeException other) {
      return other;
    }
  }

  /** Everything else is classic text, as Prometheus 2.42 has it. */
  private static boolean isOpenMetrics(String contentType) {
    String type = contentType.split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
    return type.equals("application/openmetrics-text");
  }

  private ScrapedSeries series(ScrapeTarget target) {
    return new ScrapedSeries(target, at, wanted, job.access()::isRepeatedIn);
  }

  private static Result finished(ScrapedSeries series, long begin) {
    series.addAbout(1, seconds(begin));
    return series.scrape();
  }

  private Result failed(ScrapeTarget target, ScrapedSeries series, long begin, String cause) {
    series.clear();
    series.addAbout(0, seconds(begin));
    String shown = VisibleText.of(job.access().withoutSecrets(cause));
    String cut = shown.length() <= MAX_CAUSE_LENGTH ? shown : shown.substring(0, MAX_CAUSE_LENGTH);
    Result empty = series.scrape();
    return new Result(target, false, empty.samples(), List.of(notScraped(target, cut)));
  }

  private static double seconds(long begin) {
    return (System.nanoTime() - begin) / 1e9;
  }

  static String late(String what, Duration limit) {
    return "no answer within the %s of %s s".formatted(what, FailureMessages.seconds(limit));
  }

  private String broken(Throwable failure, URI address) {
    if (failure instanceof EOFException) {
      return "its gzip is broken: it ends too early";
    }
    if (failure instanceof ZipException) {
      return "its gzip is broken: " + failure.getMessage();
    }
    return job.access().failure(failure, address, "");
  }

  private String refused(int status, String location) {
    if (status >= 300 && status < 400 && !location.isEmpty()) {
      return "it redirects to %s: use that address as the target"
          .formatted(location.replaceFirst("[?#].*", "").replaceFirst("//[^/]*@", "//"));
    }
    return "it answers HTTP " + status + meaning(status);
  }

  private String meaning(int status) {
    return switch (status) {
      case 401 ->
          job.access().hasCredentials()
              ? " (it rejects the credentials)"
              : " (it requires credentials)";
      case 403 -> " (access denied)";
      case 404 -> " (no metrics at this path)";
      case 503 -> " (not ready)";
      default -> "";
    };
  }
}
