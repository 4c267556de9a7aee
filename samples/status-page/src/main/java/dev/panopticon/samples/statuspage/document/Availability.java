package dev.panopticon.samples.statuspage.document;

import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.watch.Subject;
import dev.panopticon.samples.statuspage.archive.Archive;
import dev.panopticon.samples.statuspage.archive.RatingRepository;
import dev.panopticon.samples.statuspage.archive.RatingRepository.Span;
import dev.panopticon.samples.statuspage.archive.TroubleRepository;
import dev.panopticon.samples.statuspage.json.JsonObject;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The time in which users were served, for each calendar month, as JSON. A warning is served time.
 * Unknown time is observed but not served. Time without a record or without samples is neither.
 */
public final class Availability {

  /** The history is kept for about this many months. */
  private static final int MONTHS = 3;

  private final List<Span> ratings;
  private final List<Span> service;

  private Availability(List<Span> ratings, List<Span> service) {
    this.ratings = ratings;
    this.service = service;
  }

  /** Returns the current month so far, and the earlier ones that have a record. */
  public static JsonObject of(Archive archive, Subject subject, ZoneId zone, Instant now) {
    YearMonth current = YearMonth.from(now.atZone(zone));
    Instant end = archive.ratings().knownUntil(now);
    List<JsonObject> months = new ArrayList<>();
    for (int back = 0; back < MONTHS; back++) {
      YearMonth month = current.minusMonths(back);
      Instant from = start(month, zone);
      Instant to = min(start(month.plusMonths(1), zone), max(from, end));
      Availability times =
          new Availability(
              archive.ratings().spans(subject, from, to),
              archive.troubles().service(subject, from, to));
      if (back == 0
          || times.rated(RatingRepository.UNSEEN).compareTo(Duration.between(from, to)) < 0) {
        months.add(
            JsonObject.of("month", month).with("from", from).with("to", to).withAll(times.json()));
      }
    }
    return JsonObject.of("zone", zone.getId()).with("months", months);
  }

  private static Instant start(YearMonth month, ZoneId zone) {
    return month.atDay(1).atStartOfDay(zone).toInstant();
  }

  private JsonObject json() {
    String critical = Rating.CRITICAL.word();
    String unknown = Rating.UNKNOWN.word();
    Duration failing = observed(critical).minus(both(critical, TroubleRepository.SERVED));
    Duration doubtful = observed(unknown).minus(both(unknown, TroubleRepository.SERVED));
    Duration planned = both(critical, TroubleRepository.PLANNED);
    Duration observed = total(this::observed);
    Duration away = total(this::rated).minus(observed);
    Duration served = observed.minus(failing).minus(doubtful);
    return JsonObject.of("share", share(served, observed))
        .with("shareWithoutPlanned", share(served, observed.minus(planned)))
        .with("served", served)
        .with("failing", failing)
        .with("planned", planned)
        .with("unknown", doubtful.plus(away))
        .with("away", away)
        .with("unseen", rated(RatingRepository.UNSEEN));
  }

  private static Optional<Double> share(Duration part, Duration whole) {
    return whole.isZero()
        ? Optional.empty()
        : Optional.of((double) part.toNanos() / whole.toNanos());
  }

  private static Duration total(Function<String, Duration> byRating) {
    return Stream.of(Rating.values())
        .map(Rating::word)
        .map(byRating)
        .reduce(Duration.ZERO, Duration::plus);
  }

  private Duration observed(String rating) {
    return rated(rating).minus(both(rating, TroubleRepository.AWAY));
  }

  private Duration rated(String rating) {
    return only(ratings, rating).stream()
        .map(span -> Duration.between(span.from(), span.to()))
        .reduce(Duration.ZERO, Duration::plus);
  }

  /** Returns the time with a rating and a state of service. Both lists are sorted by time. */
  private Duration both(String rating, String state) {
    List<Span> left = only(ratings, rating);
    List<Span> right = only(service, state);
    Duration sum = Duration.ZERO;
    int one = 0;
    int other = 0;
    while (one < left.size() && other < right.size()) {
      Instant from = max(left.get(one).from(), right.get(other).from());
      Instant to = min(left.get(one).to(), right.get(other).to());
      sum = sum.plus(Duration.between(from, max(from, to)));
      if (left.get(one).to().equals(to)) {
        one++;
      } else {
        other++;
      }
    }
    return sum;
  }

  private static List<Span> only(List<Span> spans, String word) {
    return spans.stream().filter(span -> span.rating().equals(word)).toList();
  }

  private static Instant min(Instant one, Instant other) {
    return one.isBefore(other) ? one : other;
  }

  private static Instant max(Instant one, Instant other) {
    return one.isBefore(other) ? other : one;
  }
}
