package dev.panopticon.prometheus.access;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The TLS settings, credentials, headers and proxy to use for HTTP requests.
 *
 * <pre>{@code
 * Access access =
 *     Access.builder()
 *         .trust(Path.of("/etc/panopticon/ca.pem"))
 *         .clientCertificate(Path.of("/etc/panopticon/cert.pem"), Path.of("/etc/panopticon/key.pem"))
 *         .basicAuth("panopticon", Secret.in(Path.of("/etc/panopticon/password")))
 *         .build();
 * PrometheusSource source =
 *     PrometheusSource.at(URI.create("https://mon.example.org/prometheus/")).withAccess(access);
 * }</pre>
 *
 * <p>The files are read again on every fetch, so renewed certificates and changed passwords take
 * effect immediately. While a file is missing or invalid, no request is sent, and every query fails
 * with a message that names the file. Its previous content is not used as a fallback. Replace a
 * certificate and its key atomically, for example by switching a symbolic link to their directory.
 *
 * <p>Host names are always checked against the server's certificate. Redirects are not followed, so
 * credentials are never forwarded to another server. A proxy is only used if you set one here;
 * system properties and environment variables are ignored. Immutable and thread-safe.
 */
public final class Access {
  private final Connections connections;
  private final Optional<Credentials> credentials;
  private final List<HeaderLine> headers;
  private final String parameters;
  private final Optional<Signing> signing;
  private final SecretRedactor secrets;

  /** These are only guessed to be secret, so a label may repeat them. */
  private final SecretRedactor secretParameters;

  private Access(Builder builder) {
    TlsFiles files = new TlsFiles(List.copyOf(builder.authorities), builder.client);
    connections =
        new Connections(new Connections.Settings(files, builder.isTls13Only, builder.proxy));
    credentials = builder.credentials;
    headers = List.copyOf(builder.headers);
    parameters = String.join("&", builder.parameters);
    signing = builder.signing;
    secrets = new SecretRedactor();
    secretParameters = new SecretRedactor();
    secretParameters.add(List.copyOf(builder.secretParameters));
  }

  private Access(Access original, Connections connections, List<HeaderLine> headers) {
    this.connections = connections;
    this.headers = headers;
    credentials = original.credentials;
    parameters = original.parameters;
    signing = original.signing;
    secrets = new SecretRedactor();
    secretParameters = original.secretParameters;
  }

  /**
   * Computes the headers that authenticate a request, for example with a cloud vendor's SDK. It is
   * called for every request, from several threads.
   */
  @FunctionalInterface
  public interface Signer {
    /**
     * Returns the headers to set. They replace headers of the same name, except for {@code Host}
     * and {@code Content-Length}, which are ignored. The values of headers such as {@code
     * Authorization} are redacted from all messages.
     *
     * @param request the request, with its final URL and all other headers
     * @param body the body of the request, which is empty for GET
     * @throws IOException if the request cannot be signed, and so must not be sent. The failure
     *     names only the exception's class, because its message may contain a secret
     */
    Map<String, List<String>> sign(HttpRequest request, byte[] body) throws IOException;
  }

  /** Returns the default settings: no credentials, no proxy, and the CAs that the JVM trusts. */
  public static Access open() {
    return builder().build();
  }

  /** Returns a builder. */
  public static Builder builder() {
    return new Builder();
  }

  /**
   * Returns a copy that sends this header instead of any header of the same name. The copy shares
   * the connections of this object.
   *
   * @throws IllegalArgumentException if the name is invalid or reserved, such as {@code Host} or
   *     {@code Authorization}, or the value is empty
   */
  public Access withHeader(String name, String value) {
    List<HeaderLine> changed = new ArrayList<>(headers);
    changed.removeIf(header -> header.name().equalsIgnoreCase(name));
    changed.add(new HeaderLine(name, Secret.of(value), false));
    return new Access(this, connections, List.copyOf(changed));
  }

  /**
   * Returns a copy that uses the HTTP client of another object, or empty if their TLS settings or
   * proxies differ.
   *
   * @hidden
   */
  public Optional<Access> withClientOf(Access other) {
    return connections.settings().equals(other.connections.settings())
        ? Optional.of(new Access(this, other.connections, headers))
        : Optional.empty();
  }

  /**
   * Returns the HTTP client to use. Call it at the start of each fetch, because it reads the
   * certificate files.
   *
   * <p>The same client is returned as long as the files are unchanged. A new client has no
   * connections. The JDK closes the previous one when it is garbage collected.
   *
   * @throws AccessException if a file is missing or invalid
   * @hidden
   */
  public HttpClient client() throws AccessException {
    return connections.client(this);
  }

  /**
   * Returns the client as {@link #client()} does, for an owner that will {@link #release} it.
   *
   * @throws AccessException if a file is missing or invalid
   * @hidden
   */
  public HttpClient client(Object owner) throws AccessException {
    return connections.client(owner);
  }

  /**
   * Closes the HTTP client unless others have asked for it and not released it. The next call of
   * {@link #client()} opens a new one.
   *
   * @hidden
   */
  public void release(Object owner) {
    connections.release(owner);
  }

  /**
   * Adds the parameters, credentials and headers to a request, and signs it. Call it last, and only
   * once for each request.
   *
   * @throws AccessException if a file is missing or empty, a value is not valid in a header, or no
   *     token or signature can be obtained
   * @hidden
   */
  public void authorize(HttpRequest.Builder request) throws AccessException {
    List<String> read = new ArrayList<>();
    if (credentials.isPresent()) {
      Credentials.Sent sent = credentials.get().read();
      read.addAll(sent.secrets());
      request.setHeader("Authorization", sent.header());
    }
    for (HeaderLine header : headers) {
      header.addTo(request).ifPresent(read::add);
    }
    if (!parameters.isEmpty()) {
      request.uri(QueryString.appended(request.build().uri(), parameters));
    }
    if (signing.isPresent()) {
      read.addAll(signing.get().sign(request));
    }
    secrets.add(read);
  }

  /**
   * Returns whether a request should be authorized and sent once more, because the server rejected
   * a token that can be renewed. Call it for every response.
   *
   * @hidden
   */
  public boolean shouldRepeat(HttpResponse<?> response) {
    return credentials.orElse(null) instanceof OAuth2Tokens tokens && tokens.shouldRepeat(response);
  }

  /** Returns whether basic authentication, a token or a signature is configured. */
  public boolean hasCredentials() {
    return credentials.isPresent() || signing.isPresent();
  }

  /**
   * Returns the message for a request that got no response.
   *
   * @param server the URL of the server
   * @param to the server's name for the message, such as {@code " to mon.example.org:443"}; may be
   *     empty
   * @hidden
   */
  public String failure(Throwable failure, URI server, String to) {
    return connections.failure(failure, server, to);
  }

  /**
   * Returns the message for a connection that broke while the response was being read.
   *
   * @hidden
   */
  public static String broke(Throwable failure, String to) {
    return "the connection%s broke: %s".formatted(to, NetworkFailure.breaking(failure, ""));
  }

  /**
   * Returns the string with all secrets redacted. Use it for responses, which may echo the request.
   *
   * @hidden
   */
  public String withoutSecrets(String text) {
    return secretParameters.hiddenIn(secrets.hiddenIn(text));
  }

  /**
   * Returns whether a label name or value contains a secret that is too long to be there by chance.
   * A short password such as {@code consul} may also be the name of a service. Labels are never
   * redacted, because ratings depend on them; a response with a secret in a label is rejected
   * instead.
   *
   * @hidden
   */
  public boolean isRepeatedIn(String label) {
    return secrets.isRepeatedIn(label);
  }

  /** Returns a summary of the settings, without any secrets. */
  @Override
  public String toString() {
    TlsFiles files = connections.settings().files();
    return Stream.of(
            files.authorities().stream().map(file -> "trusts " + file),
            files.client().stream().map(client -> "client certificate " + client.certificate()),
            credentials.stream().map(Credentials::kind),
            signing.stream().map(Signing::kind),
            headers.stream().map(header -> "header " + header.name()),
            connections.settings().proxyName().stream().map(address -> "through " + address))
        .flatMap(part -> part)
        .collect(Collectors.joining(", ", "access: ", ""));
  }

  /** Builds an {@link Access}. Files are read when requests are sent, not before. */
  public static final class Builder {
    private static final Pattern SECRET_NAME =
        Pattern.compile("(?i)token|key|secret|passw|pwd|credential|auth|(?<![a-z])sig|signature");

    /** Parameters that queries set themselves, or that would truncate their results. */
    private static final Set<String> RESERVED_PARAMETERS =
        Set.of(
            "query",
            "time",
            "start",
            "end",
            "step",
            "timeout",
            "limit",
            "nocache",
            "partial_response",
            "deny_partial_response");

    private final List<Path> authorities = new ArrayList<>();
    private Optional<TlsFiles.Client> client = Optional.empty();
    private boolean isTls13Only;
    private Optional<Credentials> credentials = Optional.empty();
    private final List<HeaderLine> headers = new ArrayList<>();
    private final List<String> parameters = new ArrayList<>();
    private final List<String> secretParameters = new ArrayList<>();
    private Optional<Signing> signing = Optional.empty();
    private Optional<InetSocketAddress> proxy = Optional.empty();

    private Builder() {}

    /**
     * Trusts the CA certificates in a PEM file. Call it several times to trust several files. If it
     * is never called, the JVM's default CAs are trusted instead.
     */
    public Builder trust(Path authorities) {
      this.authorities.add(authorities);
      return this;
    }

    /**
     * Sets the client certificate for mutual TLS.
     *
     * @param certificate a PEM file with the certificate, followed by any intermediate certificates
     * @param key a PEM file with the unencrypted private key, in PKCS#8 or in the traditional RSA
     *     or EC format
     */
    public Builder clientCertificate(Path certificate, Path key) {
      client = Optional.of(new TlsFiles.Client(certificate, key, Optional.empty()));
      return this;
    }

    /**
     * Sets the client certificate for mutual TLS, with a PKCS#8 private key that is encrypted with
     * the given password.
     */
    public Builder clientCertificate(Path certificate, Path key, Secret keyPassword) {
      client = Optional.of(new TlsFiles.Client(certificate, key, Optional.of(keyPassword)));
      return this;
    }

    /** Allows only TLS 1.3. By default, TLS 1.2 is allowed too, but never an older version. */
    public Builder onlyTls13() {
      isTls13Only = true;
      return this;
    }

    /**
     * Uses HTTP basic authentication with the given user name and password.
     *
     * @throws IllegalArgumentException if the user name is empty or contains a colon, or
     *     credentials are already set
     */
    public Builder basicAuth(String user, Secret password) {
      return with(new Credentials.Basic(user, password));
    }

    /**
     * Sends a bearer token in the {@code Authorization} header.
     *
     * @throws IllegalArgumentException if credentials are already set
     */
    public Builder bearer(Secret token) {
      return authorization("Bearer", token);
    }

    /**
     * Sends a token in the {@code Authorization} header, with the given type in place of {@code
     * Bearer}.
     *
     * @throws IllegalArgumentException if the type is not a single word or is {@code Basic}, or
     *     credentials are already set
     */
    public Builder authorization(String type, Secret token) {
      return with(new Credentials.Token(type, token));
    }

    Builder with(Credentials added) {
      if (credentials.isPresent()) {
        throw new IllegalArgumentException(
            "there must be only one kind of credentials, were %s and %s"
                .formatted(credentials.get().kind(), added.kind()));
      }
      credentials = Optional.of(added);
      return this;
    }

    /**
     * Adds a header to every request, for example {@code X-Scope-OrgID}.
     *
     * @throws IllegalArgumentException if the name is invalid or reserved, such as {@code Host} or
     *     {@code Authorization}, or the value is empty
     */
    public Builder header(String name, String value) {
      headers.add(new HeaderLine(name, Secret.of(value), false));
      return this;
    }

    /**
     * Adds a header with a secret value to every request. The value is redacted from all messages.
     */
    public Builder header(String name, Secret value) {
      headers.add(new HeaderLine(name, value, true));
      return this;
    }

    /**
     * Adds a parameter to the URL of every request, for example OpenShift's {@code namespace}. A
     * name can be added several times. If it suggests a secret, as {@code api_key} does, the value
     * is redacted from all messages.
     *
     * @throws IllegalArgumentException if the name is empty or reserved, such as {@code query},
     *     {@code time} or {@code limit}
     */
    public Builder parameter(String name, String value) {
      if (name.isEmpty() || RESERVED_PARAMETERS.contains(name)) {
        throw new IllegalArgumentException("the parameter '%s' cannot be set".formatted(name));
      }
      parameters.add(QueryString.pair(name, value));
      redactIfSecret(name, value);
      return this;
    }

    /** Redacts the value of a parameter from all messages if its name suggests a secret. */
    void redactIfSecret(String name, String value) {
      if (SECRET_NAME.matcher(name).find()) {
        secretParameters.add(value);
      }
    }

    /**
     * Sets a function that computes authentication headers for each request. It is called after all
     * other settings have been applied to the request.
     */
    public Builder signer(Signer signer) {
      return signing(new Signing.Hook(Objects.requireNonNull(signer, "signer")));
    }

    Builder signing(Signing chosen) {
      signing = Optional.of(chosen);
      return this;
    }

    /**
     * Sends all requests through the given HTTP proxy.
     *
     * @param proxy a URL with a host and a port, such as {@code http://proxy.example.org:3128}
     * @throws IllegalArgumentException if the URL is not http, has no port, or contains user info
     *     or a path
     */
    public Builder proxy(URI proxy) {
      if (proxy.toString().contains("@")) {
        throw new IllegalArgumentException(
            "a proxy must have no user info, was an address with '@' (not shown)");
      }
      boolean isPlain =
          "http".equals(("" + proxy.getScheme()).toLowerCase(Locale.ROOT))
              && proxy.getHost() != null
              && proxy.getPort() > 0
              && proxy.getPort() <= 65_535
              && (proxy.getRawPath() + "/").matches("/+")
              && proxy.getRawQuery() == null
              && proxy.getRawFragment() == null;
      if (!isPlain) {
        throw new IllegalArgumentException("a proxy must be like http://HOST:PORT");
      }
      this.proxy =
          Optional.of(InetSocketAddress.createUnresolved(proxy.getHost(), proxy.getPort()));
      return this;
    }

    /** Returns an {@link Access} with these settings. */
    public Access build() {
      return new Access(this);
    }
  }
}
