package dev.panopticon.prometheus.internal.alerting;

import java.io.IOException;

/** Version 2 of the API of one Alertmanager. */
public interface AlertmanagerApi {
  /** The HTTP status of a reply, and its body. A long body is cut off. */
  record Reply(int status, String text) {
    /** Returns whether the request was accepted. */
    public boolean isSuccess() {
      return status / 100 == 2;
    }
  }

  /**
   * Sends a request.
   *
   * @param path the part of the URL after {@code /api/v2/}
   * @param body JSON, or empty
   * @throws IOException if no Alertmanager replies; the message is one line for operators
   */
  Reply send(String method, String path, byte[] body) throws IOException, InterruptedException;

  /** Returns one line for operators about a request that was not accepted. */
  default String rejects(String what, Reply reply) {
    return "Alertmanager rejects %s, HTTP %d".formatted(what, reply.status());
  }

  /** Returns the name of the server in messages. */
  default String name() {
    return "Alertmanager";
  }
}
