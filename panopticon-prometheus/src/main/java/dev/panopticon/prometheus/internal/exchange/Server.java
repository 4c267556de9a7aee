package dev.panopticon.prometheus.internal.exchange;

import dev.panopticon.prometheus.access.ServerAddress;
import java.net.URI;

/**
 * The address of a server, and its name in messages.
 *
 * @param base where its API is, without a slash at the end
 * @param name how messages name it: host:port, and the path prefix it may have
 */
public record Server(String base, String name) {

  /** Returns the server at an address, which is checked. */
  public static Server at(URI base) {
    ServerAddress.check(base);
    String path = base.getRawPath();
    String prefix = path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
    return new Server(ServerAddress.base(base), ServerAddress.hostAndPort(base) + prefix);
  }
}
