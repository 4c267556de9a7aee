package dev.panopticon.samples.statuspage;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The start of the comments by which a page recognises its silences after a restart. It has an id,
 * so that a page with other data leaves them alone. The id has a file of its own, which outlives a
 * damaged database.
 */
final class SilenceMarker {
  /** The marker of earlier releases. No marker with an id starts with it. */
  static final String WITHOUT_ID = "Acknowledged on the status page";

  private static final Logger LOG = LoggerFactory.getLogger(SilenceMarker.class);

  private SilenceMarker() {}

  /**
   * Returns the marker of a cluster, and stores a new id if it has none.
   *
   * @param hasAcknowledgements whether there may be silences already. They keep their marker, or
   *     the page could not end them
   */
  static String of(Path data, String cluster, boolean hasAcknowledgements) {
    Path file = data.resolve(cluster + ".id");
    try {
      String id = Files.exists(file) ? Files.readString(file).strip() : "";
      if (id.isEmpty() && !hasAcknowledgements) {
        id = UUID.randomUUID().toString().substring(0, 8);
        Files.writeString(file, id + "\n");
      }
      return id.isEmpty() ? WITHOUT_ID : "Acknowledged on status page " + id;
    } catch (IOException unusable) {
      LOG.warn("{} cannot be used, so another page may end the silences of this one", file);
      return WITHOUT_ID;
    }
  }
}
