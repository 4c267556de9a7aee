package dev.panopticon.prometheus;

import dev.panopticon.core.check.Ids;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.prometheus.internal.alerting.AlertmanagerApi;
import dev.panopticon.prometheus.internal.alerting.SilenceContent;
import java.io.IOException;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Creates and expires Alertmanager silences for the alerts of components. Get one from {@link
 * Alertmanager#silences}. Immutable and thread-safe.
 *
 * <p>The members of an Alertmanager cluster share their silences, so they are tried in order until
 * one accepts the request. The timeout for each is 10 seconds.
 */
public final class Silences {
  private static final Pattern ID = Pattern.compile("[\\w-]{1,100}");
  private static final Pattern CREATED = Pattern.compile("\"silenceID\"\\s*:\\s*\"(" + ID + ")\"");
  private static final int NOT_FOUND = 404;

  private final List<AlertmanagerApi> clients;
  private final Clock clock;

  Silences(List<AlertmanagerApi> clients, Clock clock) {
    this.clock = clock;
    this.clients = clients;
  }

  /**
   * An Alertmanager silence for the alerts that Panopticon sends about some components. These
   * alerts have the name {@code ClusterTrouble}. Control characters in its author and comment are
   * sent as visible escapes.
   *
   * @param cluster the value of the alerts' {@code cluster} label
   * @param components at least one component id; use {@code source} for the alert about the source
   *     of the samples
   * @param from the start of the silence; Alertmanager replaces a time in the past with the current
   *     time
   * @param to the end of the silence
   * @param by the name of the author
   * @param comment the reason for the silence
   * @param severity the worst severity that is silenced; alerts that are worse still notify
   */
  public record Silence(
      String cluster,
      List<String> components,
      Instant from,
      Instant to,
      String by,
      String comment,
      Rating severity) {
    /**
     * Describes a silence, without sending it to an Alertmanager. It holds an immutable copy of the
     * component ids.
     *
     * @throws IllegalArgumentException if {@code components} is empty or contains an invalid id, or
     *     if {@code severity} is healthy
     */
    public Silence {
      components = List.copyOf(components);
      if (components.isEmpty() || !components.stream().allMatch(Ids::isId)) {
        throw new IllegalArgumentException("a silence needs ids of components, was " + components);
      }
      if (severity.isHealthy()) {
        throw new IllegalArgumentException(
            "the severity of a silence must be warning, unknown or critical, was healthy");
      }
    }

    /** Describes a silence for alerts of any severity. */
    public Silence(
        String cluster,
        List<String> components,
        Instant from,
        Instant to,
        String by,
        String comment) {
      this(cluster, components, from, to, by, comment, Rating.CRITICAL);
    }
  }

  /**
   * Returns a new reconciler for the silences of one cluster. Your application tells it which
   * silences should exist, and it creates and expires silences in Alertmanager to match.
   *
   * @param cluster the value of the alerts' {@code cluster} label
   * @param marker the text with which the comments of all your silences begin, such as {@code
   *     Acknowledged in the portal}. The reconciler uses it to recognize your silences after your
   *     application has restarted. Give each replica its own
   * @throws IllegalArgumentException if {@code marker} is blank
   */
  public SilenceReconciler reconciler(String cluster, String marker) {
    return new SilenceReconciler(clients, cluster, marker, clock);
  }

  static SilenceContent content(Silence silence) {
    return SilenceContent.of(
        SilenceContent.matchers(silence.cluster(), silence.components(), silence.severity()),
        silence.from(),
        silence.to(),
        silence.by(),
        silence.comment());
  }

  /**
   * Creates a silence, and returns its id.
   *
   * @throws IOException if no Alertmanager accepts it; the message gives the cause for each of them
   */
  public String create(Silence silence) throws IOException, InterruptedException {
    return post(content(silence), Optional.empty());
  }

  /** Creates or updates a silence. Returns its id, which an update may change. */
  String post(SilenceContent content, Optional<String> id)
      throws IOException, InterruptedException {
    List<String> failures = new ArrayList<>();
    for (AlertmanagerApi client : clients) {
      try {
        AlertmanagerApi.Reply reply = client.send("POST", "silences", content.json(id));
        Matcher created = CREATED.matcher(reply.text());
        if (reply.isSuccess() && created.find()) {
          return created.group(1);
        }
        failures.add(client.rejects("the silence", reply));
      } catch (IOException failed) {
        failures.add(String.valueOf(failed.getMessage()));
      }
    }
    throw new IOException(String.join("; ", failures));
  }

  /**
   * Expires a silence immediately. It is not an error if no Alertmanager knows the id.
   *
   * @param id the id that {@link #create} returned
   * @throws IOException if the silence may still be in effect; the message says why
   */
  public void expire(String id) throws IOException, InterruptedException {
    if (!ID.matcher(id).matches()) {
      throw new IllegalArgumentException("not the id of a silence: " + id);
    }
    List<String> failures = new ArrayList<>();
    for (AlertmanagerApi client : clients) {
      try {
        AlertmanagerApi.Reply reply = client.send("DELETE", "silence/" + id, new byte[0]);
        if (reply.isSuccess()) {
          return;
        }
        // Version 0.25 answers an unknown id with 500.
        if (reply.status() != NOT_FOUND && !reply.text().contains("silence not found")) {
          failures.add(client.rejects("the end of the silence", reply));
        }
      } catch (IOException failed) {
        failures.add(String.valueOf(failed.getMessage()));
      }
    }
    if (!failures.isEmpty()) {
      throw new IOException(String.join("; ", failures));
    }
  }
}
