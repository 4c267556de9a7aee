package dev.panopticon.prometheus.access;

import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP client for one set of TLS settings and one proxy. It carries no credentials or headers,
 * so tenants can share it. Thread-safe.
 */
final class Connections {
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

  private final Settings settings;

  /** Weak, because an owner need not be closed. */
  private final Set<Object> owners = Collections.newSetFromMap(new WeakHashMap<>());

  private @Nullable ClosableClients clients;
  private volatile @Nullable Opened opened;

  /** Everything that decides whether a connection can be used for a request. */
  record Settings(TlsFiles files, boolean isTls13Only, Optional<InetSocketAddress> proxy) {
    Optional<String> proxyName() {
      return proxy.map(address -> address.getHostString() + ":" + address.getPort());
    }
  }

  private record Opened(TlsFiles.Content content, HttpClient client, ClientIdentity identity) {}

  Connections(Settings settings) {
    this.settings = settings;
  }

  Settings settings() {
    return settings;
  }

  /** Returns the client, which is replaced if the files have changed. */
  synchronized HttpClient client(Object owner) throws AccessException {
    TlsFiles.Content content = settings.files().read();
    owners.add(owner);
    Opened before = opened;
    if (before != null && before.content().equals(content)) {
      return before.client();
    }
    opened = null;
    Opened other = open(content);
    opened = other;
    return other.client();
  }

  /** Closes the client, and those that it has replaced, unless another owner still uses it. */
  synchronized void release(Object owner) {
    owners.remove(owner);
    if (owners.isEmpty() && clients != null) {
      clients.close();
      clients = null;
      opened = null;
    }
  }

  private Opened open(TlsFiles.Content content) throws AccessException {
    ClientIdentity identity = settings.files().identity(content);
    ServerTrust trust = settings.files().trust(content);
    HttpClient.Builder client =
        HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .followRedirects(HttpClient.Redirect.NEVER)
            .proxy(settings.proxy().map(ProxySelector::of).orElse(HttpClient.Builder.NO_PROXY))
            .connectTimeout(CONNECT_TIMEOUT)
            .sslContext(context(identity, trust))
            .sslParameters(parameters());
    if (clients == null) {
      clients = new ClosableClients();
    }
    try {
      return new Opened(content, clients.build(client), identity);
    } catch (UncheckedIOException without) {
      throw new AccessException("this JVM cannot open another HTTP client: " + without.getCause());
    }
  }

  private static SSLContext context(ClientIdentity identity, ServerTrust trust)
      throws AccessException {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(new KeyManager[] {identity}, new TrustManager[] {trust}, null);
      return context;
    } catch (GeneralSecurityException without) {
      throw new AccessException("this JVM has no TLS: " + without.getClass().getSimpleName());
    }
  }

  /** Enables host name verification explicitly, so that no system property can turn it off. */
  private SSLParameters parameters() {
    SSLParameters parameters = new SSLParameters();
    parameters.setEndpointIdentificationAlgorithm("HTTPS");
    parameters.setProtocols(
        settings.isTls13Only() ? new String[] {"TLSv1.3"} : new String[] {"TLSv1.3", "TLSv1.2"});
    return parameters;
  }

  /** Returns the message for a request that got no response. */
  String failure(Throwable failure, URI server, String to) {
    Optional<String> objection = objection(ServerAddress.hostAndPort(server));
    String also = objection.map(why -> "; " + why).orElse("");
    String by = settings.proxyName().map(name -> " through the proxy " + name).orElse("");
    return NetworkFailure.connecting(failure)
        .or(() -> NetworkFailure.tls(failure, objection.isEmpty() ? versions() : also))
        .map(why -> "cannot connect" + to + by + ": " + why)
        .orElseGet(() ->
            "the connection%s broke: %s%s"
                .formatted(to, NetworkFailure.breaking(failure, advice(server)), also));
  }

  private String versions() {
    return settings.isTls13Only()
        ? " (this client allows only TLS 1.3: see min_version)"
        : " (this client allows TLS 1.3 and 1.2)";
  }

  private static String advice(URI server) {
    return ServerAddress.isTls(server) ? "" : ": if the port speaks TLS, use https";
  }

  /**
   * Returns the likely problem with the client certificate, if the server has ever requested one.
   * Servers close the connection without giving a reason.
   */
  private Optional<String> objection(String address) {
    return Optional.ofNullable(opened).flatMap(now -> now.identity().objection(address));
  }
}
