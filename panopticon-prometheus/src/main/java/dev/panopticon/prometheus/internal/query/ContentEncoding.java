package dev.panopticon.prometheus.internal.query;

import dev.panopticon.prometheus.internal.exchange.GzipBody;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpHeaders;
import java.util.Locale;
import java.util.zip.ZipException;

/**
 * The encoding of a response body. Its readers limit the decompressed size, never the compressed
 * one.
 */
enum ContentEncoding {
  PLAIN,
  GZIP,
  /** One that was not asked for. */
  UNKNOWN;

  static ContentEncoding of(HttpHeaders headers) {
    String encoding = headers.firstValue("Content-Encoding").orElse("").strip();
    return switch (encoding.toLowerCase(Locale.ROOT)) {
      case "", "identity" -> PLAIN;
      case "gzip", "x-gzip" -> GZIP;
      default -> UNKNOWN;
    };
  }

  InputStream unpack(InputStream body) throws IOException {
    return this == GZIP ? new GzipBody(body) : body;
  }

  /** Returns the message for a decompression failure. */
  static String problem(Throwable problem) {
    return problem instanceof EOFException
        ? "its gzip ends too early"
        : "its gzip is damaged, or not gzip";
  }

  /** Returns whether the compression is at fault, not the connection. */
  static boolean isBroken(Throwable problem) {
    return problem instanceof ZipException || problem instanceof EOFException;
  }
}
