package dev.panopticon.samples.statuspage.web;

import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The configuration of the web server: address, TLS, users and proxies.
 *
 * @param host the address to listen on
 * @param port the port; 0 for a free one
 * @param names further host names of the page, such as that of a proxy, in lower case
 * @param tls the certificate and key; empty for plain HTTP
 * @param users the allowed users; empty if no password is required
 * @param frameAncestors the origins of the sites that may show the page in a frame
 * @param proxies the address ranges of reverse proxies; if there are any, only they are served
 * @param userHeader the header in which a proxy names the user
 * @param scrapers the address ranges that may read the metrics without passing a proxy
 * @param prefix the path under which a proxy serves the page, such as {@code /status}; or empty
 */
public record WebServerConfig(
    String host,
    int port,
    Set<String> names,
    Optional<TlsIdentity> tls,
    Optional<Passwords> users,
    List<URI> frameAncestors,
    List<String> proxies,
    Optional<String> userHeader,
    List<String> scrapers,
    String prefix) {
  private static final Set<String> OF_THIS_MACHINE = Set.of("127.0.0.1", "localhost", "[::1]");

  /** Copies the names. */
  public WebServerConfig {
    names = Set.copyOf(names);
    frameAncestors = List.copyOf(frameAncestors);
    proxies = List.copyOf(proxies);
    scrapers = List.copyOf(scrapers);
  }

  /** Creates a configuration without a proxy. */
  public WebServerConfig(
      String host,
      int port,
      Set<String> names,
      Optional<TlsIdentity> tls,
      Optional<Passwords> users,
      List<URI> frameAncestors) {
    this(host, port, names, tls, users, frameAncestors, List.of(), Optional.empty(), List.of(), "");
  }

  /** Creates a configuration that allows no frames. */
  public WebServerConfig(
      String host,
      int port,
      Set<String> names,
      Optional<TlsIdentity> tls,
      Optional<Passwords> users) {
    this(host, port, names, tls, users, List.of());
  }

  /** Returns a configuration that only this machine can reach. */
  public static WebServerConfig ofThisMachine(int port) {
    return new WebServerConfig("127.0.0.1", port, Set.of(), Optional.empty(), Optional.empty());
  }

  /** Returns a copy for running behind proxies. */
  public WebServerConfig behind(
      List<String> proxies, Optional<String> userHeader, List<String> scrapers, String prefix) {
    return new WebServerConfig(
        host, port, names, tls, users, frameAncestors, proxies, userHeader, scrapers, prefix);
  }

  /** Returns whether a text can name proxies or scrapers. */
  public static boolean isAddressRange(String text) {
    return AddressRange.parse(text).isPresent();
  }

  /** Returns why this configuration is insecure; empty if it is secure. */
  public Optional<String> danger() {
    if (!proxies.isEmpty() || isOfThisMachine()) {
      return Optional.empty();
    }
    if (tls.isEmpty()) {
      return Optional.of("TLS is required, as other machines can reach this address");
    }
    return tls.get().wantsClientCertificate() || users.isPresent()
        ? Optional.empty()
        : Optional.of(
            "users or client certificates are required, as other machines can reach this address");
  }

  private boolean isOfThisMachine() {
    try {
      return !host.isBlank() && InetAddress.getByName(host).isLoopbackAddress();
    } catch (UnknownHostException unknown) {
      return false;
    }
  }

  /** Returns all host names of the page. */
  Set<String> allNames() {
    Set<String> all = new TreeSet<>(OF_THIS_MACHINE);
    all.addAll(names);
    tls.ifPresent(identity -> all.addAll(identity.names()));
    all.add(bracketed());
    return all;
  }

  /** Returns the host as it appears in a URL. */
  String bracketed() {
    return host.contains(":") ? "[" + host + "]" : host.toLowerCase(Locale.ROOT);
  }
}
