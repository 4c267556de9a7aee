package dev.panopticon.samples.statuspage.days;

import dev.panopticon.core.rating.Rating;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.yaml.snakeyaml.Yaml;

/**
 * One recording of a game day, with the truth about its events. Times are in seconds since 1970.
 *
 * @param calm the moment at which the rules are drafted and the watch begins
 * @param gaps the periods in which Prometheus gave no answer
 */
record RecordedLane(
    String day, String name, Path file, long calm, long end, List<Gap> gaps, List<Event> events) {
  /**
   * A fault or an everyday change.
   *
   * @param until the start of the next event
   * @param accepted the accepted worst ratings
   * @param passing the ratings that are accepted for a short time
   * @param guilty a pattern for the name of each faulty part
   * @param broken the same, with the other parts that may be root causes
   * @param isLasting whether the change is never undone
   */
  record Event(
      String id,
      String name,
      boolean isOutage,
      long start,
      long repair,
      long until,
      List<Rating> accepted,
      List<Rating> passing,
      List<Pattern> guilty,
      List<Pattern> broken,
      boolean isLasting) {
    boolean isGuilty(String part) {
      return guilty.stream().anyMatch(one -> one.matcher(part).find());
    }
  }

  record Gap(Instant from, Instant to) {}

  boolean isAway(Instant at) {
    return gaps.stream().anyMatch(gap -> !at.isBefore(gap.from()) && at.isBefore(gap.to()));
  }

  /**
   * Reads the lanes of a day, by its name or its absolute path. Its events are listed in the order
   * of time.
   */
  static List<RecordedLane> of(String day) throws IOException {
    Path folder = Path.of("../../testing/recorded-days").resolve(day);
    Map<?, ?> truth = new Yaml().load(Files.readString(folder.resolve("truth.json")));
    List<RecordedLane> lanes = new ArrayList<>();
    for (Map.Entry<?, ?> entry : ((Map<?, ?>) truth.get("recordings")).entrySet()) {
      Map<?, ?> lane = (Map<?, ?>) entry.getValue();
      List<Map<?, ?>> own =
          list(truth, "events")
              .<Map<?, ?>>map(one -> (Map<?, ?>) one)
              .filter(one -> entry.getKey().equals(one.get("recording")))
              .toList();
      List<Event> events = new ArrayList<>();
      for (int i = 0; i < own.size(); i++) {
        events.add(
            event(
                own.get(i),
                i + 1 < own.size() ? time(own.get(i + 1), "from") : time(lane, "end") + 1));
      }
      lanes.add(
          new RecordedLane(
              folder.getFileName().toString(),
              (String) entry.getKey(),
              folder.resolve((String) lane.get("file")),
              time(lane, "calm"),
              time(lane, "end"),
              list(lane, "away").map(pair -> gap((List<?>) pair)).toList(),
              events));
    }
    return lanes;
  }

  private static Gap gap(List<?> pair) {
    return new Gap(Instant.parse((String) pair.get(0)), Instant.parse((String) pair.get(1)));
  }

  private static Event event(Map<?, ?> keys, long until) {
    return new Event(
        (String) keys.get("id"),
        (String) keys.get("name"),
        "outage".equals(keys.get("kind")),
        time(keys, "from"),
        time(keys, "to"),
        until,
        ratings(list(keys, "accept")),
        ratings(list(keys, "passing")),
        patterns(list(keys, "guilty")),
        patterns(Stream.concat(list(keys, "guilty"), list(keys, "also"))),
        Boolean.TRUE.equals(keys.get("lasting")));
  }

  private static Stream<?> list(Map<?, ?> keys, String key) {
    return keys.get(key) instanceof List<?> all ? all.stream() : Stream.ofNullable(keys.get(key));
  }

  private static long time(Map<?, ?> keys, String key) {
    return Instant.parse((String) keys.get(key)).getEpochSecond();
  }

  private static List<Rating> ratings(Stream<?> words) {
    return words.map(word -> Rating.valueOf(((String) word).toUpperCase(Locale.ROOT))).toList();
  }

  private static List<Pattern> patterns(Stream<?> texts) {
    return texts.map(text -> Pattern.compile((String) text, Pattern.CASE_INSENSITIVE)).toList();
  }

  @Override
  public String toString() {
    return day + "/" + name;
  }
}
