package dev.panopticon.prometheus.access;

import dev.panopticon.prometheus.access.ConfigSection.Text;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.yaml.snakeyaml.error.Mark;

/** Reads the keys of Prometheus's http_config into an {@link Access}, as far as they apply here. */
final class HttpConfigReader {
  /** The keys that change how servers are reached. The callers read {@code params}. */
  static final List<String> KEYS =
      List.of(
          "basic_auth",
          "authorization",
          "oauth2",
          "sigv4",
          "tls_config",
          "http_headers",
          "proxy_url",
          "params");

  /** The ways to authenticate, of which a section may have one. */
  private static final List<String> CREDENTIALS =
      List.of("basic_auth", "authorization", "oauth2", "sigv4");

  private final Path folder;
  private final Access.Builder access = Access.builder();

  private HttpConfigReader(Path folder) {
    this.folder = folder;
  }

  /**
   * Reads these keys of a map; other keys of it are the caller's.
   *
   * @param folder what paths are relative to
   * @param environment the variables in which {@code sigv4} looks for keys
   */
  static Access.Builder read(ConfigSection map, Path folder, Map<String, String> environment) {
    HttpConfigReader reader = new HttpConfigReader(folder);
    map.section("basic_auth").ifPresent(reader::basicAuth);
    map.section("authorization").ifPresent(auth -> reader.authorization(auth, isAlone(map, auth)));
    map.section("oauth2").ifPresent(auth -> reader.oauth2(auth, isAlone(map, auth)));
    map.section(
            "sigv4", "sigv4 must be a map: write sigv4: {} to use the AWS settings of this machine")
        .filter(auth -> isAlone(map, auth))
        .flatMap(auth -> SigV4Reader.read(auth, environment))
        .ifPresent(reader.access::signing);
    map.section("http_headers").ifPresent(reader::headers);
    reader.connection(map);
    map.refuse("bearer_token", "", "write authorization: { credentials: ... } instead");
    map.refuse("bearer_token_file", "", "write authorization: { credentials_file: ... } instead");
    map.refuse(
        "azuread",
        "",
        "write oauth2 with client_id, client_secret_file, token_url and scopes instead");
    map.refuse("google_iam", "", "query Google's frontend proxy, which holds the credentials");
    return reader.access;
  }

  /** Reports credentials that follow others, and returns whether there are no such others. */
  private static boolean isAlone(ConfigSection outer, ConfigSection map) {
    Optional<String> other =
        CREDENTIALS.stream()
            .takeWhile(key -> !key.equals(map.name()))
            .filter(outer::has)
            .findFirst();
    other.ifPresent(key ->
        map.add(map.place(), "%s and %s cannot be combined: keep one".formatted(map.name(), key)));
    return other.isEmpty();
  }

  private void connection(ConfigSection map) {
    map.section("tls_config").ifPresent(this::tls);
    map.text("proxy_url").ifPresent(url -> proxy(map, url));
    map.refuse("follow_redirects", "false", "redirects are not followed: name the server itself");
    map.refuse("enable_http2", "false", "HTTP/1.1 is used: remove it");
    map.refuse(
        "proxy_from_environment", "false", "environment variables are not read: set proxy_url");
    map.refuse(
        "no_proxy",
        "",
        "proxy_url applies to every server or target in the same section: move those without a proxy to a"
            + " file or a scrape config of their own");
    map.refuse("proxy_connect_header", "", "it is not supported: remove it");
  }

  private void basicAuth(ConfigSection map) {
    Optional<Text> user = map.text("username").or(() -> userInFile(map));
    Optional<Secret> given = secret(map, "password", "the password");
    boolean hasNone = !map.has("password") && !map.has("password_file");
    Optional<Secret> password = hasNone ? Optional.of(Secret.empty()) : given;
    if (!map.has("username") && !map.has("username_file")) {
      map.add(map.place(), "basic_auth has no username: add it");
    }
    if (user.isPresent() && password.isPresent()) {
      map.attempt(user.get().place(), () -> access.basicAuth(user.get().text(), password.get()));
    }
    map.end();
  }

  private Optional<Text> userInFile(ConfigSection map) {
    Mark place = map.place("username_file");
    return file(map, "username_file")
        .flatMap(file -> readable(map, place, "username_file", Secret.in(file)))
        .map(name -> new Text(name, place));
  }

  private void authorization(ConfigSection map, boolean isAlone) {
    String type = map.text("type").map(Text::text).orElse("Bearer");
    Optional<Secret> token = secret(map, "credentials", "the token");
    if (!map.has("credentials") && !map.has("credentials_file")) {
      map.add(map.place(), "authorization has no credentials: add credentials_file or credentials");
    }
    if (isAlone && token.isPresent()) {
      Secret secret = token.get();
      if (map.attempt(map.place(), () -> new Credentials.Token(type, secret).read())) {
        access.authorization(type, secret);
      }
    }
    map.end();
  }

  /** As in Prometheus, the token endpoint has its own TLS settings and proxy. */
  private void oauth2(ConfigSection map, boolean isAlone) {
    Optional<Secret> secret = secret(map, "client_secret", "the client secret");
    HttpConfigReader endpoint = new HttpConfigReader(folder);
    endpoint.connection(map);
    OAuth2Reader.read(map, secret, endpoint.access.build())
        .filter(read -> isAlone)
        .ifPresent(read -> access.with(new OAuth2Tokens(read, System::nanoTime)));
  }

  private void tls(ConfigSection map) {
    file(map, "ca_file").ifPresent(file -> authority(map, file));
    Optional<Path> certificate = file(map, "cert_file");
    Optional<Path> key = file(map, "key_file");
    Optional<Secret> password = secret(map, "key_password", "the password of the key");
    if (map.has("cert_file") && !map.has("key_file")) {
      map.add(map.place("cert_file"), "a cert_file needs its key: add key_file");
    }
    if (map.has("key_file") && !map.has("cert_file")) {
      map.add(map.place("key_file"), "a key_file needs its certificate: add cert_file");
    }
    if (certificate.isPresent() && key.isPresent()) {
      client(map, new TlsFiles.Client(certificate.get(), key.get(), password));
    }
    map.text("min_version").ifPresent(version -> version(map, version));
    map.refuse(
        "insecure_skip_verify",
        "false",
        "certificates are always checked, so that an attacker cannot impersonate the server or read the"
            + " credentials: name the CA in ca_file, and use a server name from the certificate");
    map.refuse("server_name", "", "use a server name from the certificate instead");
    map.refuse("ca", "", "write the certificate into a file and name it in ca_file");
    map.refuse("cert", "", "write the certificate into a file and name it in cert_file");
    map.refuse("key", "", "write the key into a file and name it in key_file");
    map.refuse("max_version", "", "it is not supported: remove it");
    map.end();
  }

  private void authority(ConfigSection map, Path file) {
    access.trust(file);
    TlsFiles files = new TlsFiles(List.of(file), Optional.empty());
    map.attempt(map.place("ca_file"), () -> files.trust(files.read()));
  }

  private void client(ConfigSection map, TlsFiles.Client client) {
    client
        .password()
        .ifPresentOrElse(
            password -> access.clientCertificate(client.certificate(), client.key(), password),
            () -> access.clientCertificate(client.certificate(), client.key()));
    if (map.attempt(
        map.place("cert_file"), () -> SmallFile.read("client certificate", client.certificate()))) {
      TlsFiles files = new TlsFiles(List.of(), Optional.of(client));
      map.attempt(map.place("key_file"), () -> files.identity(files.read()));
    }
  }

  private void version(ConfigSection map, Text version) {
    switch (version.text()) {
      case "TLS12" -> {}
      case "TLS13" -> access.onlyTls13();
      case "TLS10", "TLS11" ->
          map.add(
              version.place(), "min_version must be TLS12 or TLS13: older versions are never used");
      default -> map.add(version.place(), "min_version must be TLS12 or TLS13");
    }
  }

  private void headers(ConfigSection map) {
    for (String name : map.names()) {
      if (map.attempt(map.place(name), () -> HeaderLine.checkedName(name))) {
        map.section(name, "a header must be a map: write { values: [...] }")
            .ifPresent(this::header);
      }
    }
  }

  private void header(ConfigSection map) {
    map.texts("values").forEach(value -> header(map, value, false));
    for (Text value : map.texts("secrets")) {
      refuseVariable(map, value, "secrets", "files");
      header(map, value, true);
    }
    for (Text name : map.texts("files")) {
      file(map, name).ifPresent(file -> header(map, name.place(), Secret.in(file)));
    }
    map.end();
  }

  private void header(ConfigSection map, Text value, boolean isSecret) {
    if (fit(map, value.place(), map.name(), value.text())) {
      map.attempt(
          value.place(),
          () ->
              isSecret
                  ? access.header(map.name(), Secret.of(value.text()))
                  : access.header(map.name(), value.text()));
    }
  }

  private void header(ConfigSection map, Mark place, Secret secret) {
    readable(map, place, "header " + map.name(), secret)
        .filter(text -> fit(map, place, map.name(), text))
        .ifPresent(text -> map.attempt(map.place(), () -> access.header(map.name(), secret)));
  }

  private static boolean fit(ConfigSection map, Mark place, String role, String text) {
    return map.attempt(place, () -> HeaderLine.checked(role, text));
  }

  private void proxy(ConfigSection map, Text url) {
    try {
      URI proxy = ServerAddress.parse(url.text());
      map.attempt(url.place(), () -> access.proxy(proxy));
    } catch (URISyntaxException bad) {
      // Its message would repeat the address, and with it a password.
      map.add(url.place(), "proxy_url is not a URL: write http://HOST:PORT");
    }
  }

  /** Returns the secret of a key, or of the file that the key with _file names. */
  private Optional<Secret> secret(ConfigSection map, String key, String what) {
    String fileKey = key + "_file";
    Optional<Text> text = map.text(key);
    text.ifPresent(value -> refuseVariable(map, value, key, fileKey));
    Optional<Secret> given = text.map(value -> Secret.of(value.text()));
    Optional<Secret> inFile = file(map, fileKey).map(Secret::in);
    if (map.has(key) && map.has(fileKey)) {
      map.add(map.place(fileKey), "%s is given twice: keep %s or %s".formatted(what, key, fileKey));
      return Optional.empty();
    }
    boolean isUsable =
        inFile.isEmpty() || readable(map, map.place(fileKey), fileKey, inFile.get()).isPresent();
    return isUsable ? given.or(() -> inFile) : Optional.empty();
  }

  private static void refuseVariable(ConfigSection map, Text secret, String key, String fileKey) {
    if (YamlMistake.isVariable(secret.text())) {
      map.add(
          secret.place(),
          "%s looks like a variable, but environment variables are not read: name a file in %s"
              .formatted(key, fileKey));
    }
  }

  private static Optional<String> readable(
      ConfigSection map, Mark place, String role, Secret secret) {
    try {
      return Optional.of(secret.read(role));
    } catch (AccessException unusable) {
      map.add(place, String.valueOf(unusable.getMessage()));
      return Optional.empty();
    }
  }

  private Optional<Path> file(ConfigSection map, String key) {
    return map.text(key).flatMap(name -> file(map, name));
  }

  /**
   * Returns an existing file. The name of a missing file is not shown, because it may be the secret
   * itself.
   */
  private Optional<Path> file(ConfigSection map, Text name) {
    try {
      Path file = folder.resolve(name.text());
      if (Files.exists(file)) {
        return Optional.of(file);
      }
    } catch (InvalidPathException impossible) {
      // Its message would repeat the name.
    }
    map.add(name.place(), "there is no such file; paths are relative to " + folder);
    return Optional.empty();
  }
}
