package dev.panopticon.samples.statuspage.web;

import dev.panopticon.core.internal.text.Instants;
import dev.panopticon.rules.problem.Suggestion;
import io.javalin.http.Context;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Collection;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.Optional;

/** The validated query parameters of a request. */
final class QueryParameters {
  private static final int MAX_REPEATS = 100;

  private final Context ctx;

  QueryParameters(Context ctx) {
    this.ctx = ctx;
  }

  /** Returns a whole number, or a default value. */
  int number(String name, int least, int most, int otherwise) {
    String text = ctx.queryParam(name);
    if (text == null) {
      return otherwise;
    }
    if (text.matches("[0-9]{1,6}")) {
      int number = Integer.parseInt(text);
      if (number >= least && number <= most) {
        return number;
      }
    }
    throw new RequestException(
        400, "%s must be a number from %d to %d, was '%s'".formatted(name, least, most, text));
  }

  /** Returns a parameter's value, or an empty string if it is missing. */
  String text(String name) {
    String text = ctx.queryParam(name);
    return text == null ? "" : text;
  }

  /** Returns a time zone, or UTC if none is given. */
  ZoneId zone(String name) {
    try {
      return ZoneId.of(text(name).isEmpty() ? "UTC" : text(name));
    } catch (DateTimeException unknown) {
      throw new RequestException(
          400,
          "%s must be a time zone such as Europe/Berlin, was '%s'".formatted(name, text(name)));
    }
  }

  /** Returns an instant, if it is given. */
  Optional<Instant> instant(String name) {
    try {
      return Optional.ofNullable(ctx.queryParam(name)).map(text -> instant(name, text));
    } catch (IllegalArgumentException wrong) {
      throw new RequestException(400, String.valueOf(wrong.getMessage()));
    }
  }

  /**
   * Parses a time with an offset.
   *
   * @throws IllegalArgumentException if it is none
   */
  static Instant instant(String name, String text) {
    try {
      return Instant.ofEpochMilli(Instants.parse(text).orElseThrow().toEpochMilli());
    } catch (NoSuchElementException | ArithmeticException noInstant) {
      throw new IllegalArgumentException(
          "%s must be a time such as 2026-11-24T07:00:00Z, was '%s'".formatted(name, text),
          noInstant);
    }
  }

  /** Returns all values of a parameter that may be repeated. */
  List<String> texts(String name) {
    List<String> texts = ctx.queryParams(name).stream().filter(t -> !t.isEmpty()).toList();
    if (texts.size() > MAX_REPEATS) {
      throw new RequestException(
          400, "%s can be given at most %d times".formatted(name, MAX_REPEATS));
    }
    return texts;
  }

  /** Rejects unknown names. */
  static String known(int code, String what, String name, Collection<String> names) {
    if (!names.contains(name)) {
      throw new RequestException(
          code, "there is no %s '%s'%s".formatted(what, name, Suggestion.of(name, names)));
    }
    return name;
  }
}
