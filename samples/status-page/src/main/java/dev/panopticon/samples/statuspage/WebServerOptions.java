package dev.panopticon.samples.statuspage;

import dev.panopticon.samples.options.CommandException;
import dev.panopticon.samples.statuspage.summary.Titles;
import dev.panopticon.samples.statuspage.web.PasswordFile;
import dev.panopticon.samples.statuspage.web.Passwords;
import dev.panopticon.samples.statuspage.web.TlsIdentity;
import dev.panopticon.samples.statuspage.web.Users;
import dev.panopticon.samples.statuspage.web.WebServerConfig;
import java.io.IOException;
import java.net.URI;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options for the address of the page, TLS and access control. */
final class WebServerOptions {
  @Option(
      names = "--port",
      paramLabel = "PORT",
      description = "The port of the page. Default: 8080; 0 chooses a free one.")
  private int port = 8080;

  @Option(
      names = "--host",
      paramLabel = "ADDRESS",
      description =
          "The address to listen on. Default: 127.0.0.1. A non-loopback address requires --proxy,"
              + " --password-file, or TLS with --users or --client-ca.")
  private String host = "127.0.0.1";

  @Option(
      names = "--name",
      paramLabel = "NAME",
      description =
          "Another host name of the page, such as that of a proxy; repeatable. The names in the"
              + " certificate are accepted automatically.")
  private List<String> names = new ArrayList<>();

  @Option(
      names = "--tls-certificate",
      paramLabel = "FILE",
      description = "The certificate chain of the server, in PEM.")
  private @Nullable Path certificate;

  @Option(
      names = "--tls-key",
      paramLabel = "FILE",
      description = "The private key of the certificate, in PEM (PKCS#8).")
  private @Nullable Path key;

  @Option(
      names = "--client-ca",
      paramLabel = "FILE",
      description = "Requires client certificates signed by the CA in this PEM file.")
  private @Nullable Path clientAuthority;

  @Option(
      names = "--users",
      paramLabel = "FILE",
      description =
          "Requires a password. The file has NAME:HASH lines with bcrypt hashes, as printed by"
              + " `htpasswd -nB NAME`.")
  private @Nullable Path users;

  @Option(
      names = "--password-file",
      paramLabel = "FILE",
      description =
          "Requires the user admin, with the password in this file, which is generated if it is"
              + " missing. Any --host may then use plain HTTP, as for a port forward.")
  private @Nullable Path passwordFile;

  @Option(
      names = "--external-url",
      paramLabel = "URL",
      description =
          "The URL at which users reach the page. Alerts link to it, and its host counts as"
              + " a --name.")
  private @Nullable String externalUrl;

  @Option(
      names = "--frame-ancestor",
      paramLabel = "ORIGIN",
      description =
          "A site that may show the page in a frame, such as https://wiki.example.org; repeatable.")
  private List<String> frameAncestors = new ArrayList<>();

  @Mixin private ProxyOptions proxy = new ProxyOptions();

  /** Returns the address under which people reach the page, without a final slash. */
  Optional<URI> externalUrl() {
    return Optional.ofNullable(externalUrl).map(this::externalUrl);
  }

  private URI externalUrl(String text) {
    String url = Titles.link(text).replaceFirst("/$", "");
    if (!url.matches("\\w+://[^/?#@]+(/[\\w~-][\\w.~-]*)*")) {
      throw CommandException.usage(
          "--external-url must be an http or https address with at most a plain path",
          "For example: --external-url https://www.example.org");
    }
    if (!proxy.isGiven() && !URI.create(url).getPath().isEmpty()) {
      throw CommandException.usage(
          "--external-url can only have a path with --proxy",
          "Add the address from which the proxy connects, for example: --proxy 127.0.0.1");
    }
    return URI.create(url);
  }

  private static URI origin(String option, String text) {
    String origin = Titles.link(text).replaceFirst("/$", "");
    if (!origin.matches("\\w+://[^/?#@]+")) {
      throw CommandException.usage(
          option + " must be an http or https address without a path or a user",
          "For example: " + option + " https://www.example.org");
    }
    return URI.create(origin);
  }

  /** Returns the configuration, and rejects insecure ones. */
  WebServerConfig door() {
    if (port < 0 || port > 65535) {
      throw CommandException.usage(
          "--port must be from 0 to 65535, was " + port, "For example: --port 8080");
    }
    WebServerConfig direct =
        new WebServerConfig(
            host,
            port,
            Stream.concat(names.stream(), externalUrl().map(URI::getHost).stream())
                .map(name -> name.toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet()),
            identity(),
            users(),
            frameAncestors.stream().map(text -> origin("--frame-ancestor", text)).toList());
    WebServerConfig door = proxy.apply(direct, externalUrl().map(URI::getPath).orElse(""));
    door.danger()
        .filter(why -> passwordFile == null)
        .ifPresent(why -> {
          throw CommandException.usage(
              "--host %s: %s".formatted(host, why),
              "Add --tls-certificate and --tls-key, and --users FILE or --client-ca FILE;",
              "or let a proxy handle TLS and logins, and name its address with --proxy.");
        });
    return door;
  }

  private Optional<TlsIdentity> identity() {
    if (certificate == null && key == null && clientAuthority == null) {
      return Optional.empty();
    }
    if (certificate == null || key == null) {
      throw CommandException.usage(
          "--tls-certificate and --tls-key must be used together, and --client-ca requires both",
          "Add the missing option.");
    }
    try {
      return Optional.of(TlsIdentity.read(certificate, key, Optional.ofNullable(clientAuthority)));
    } catch (IOException bad) {
      throw refused("--tls-certificate, --tls-key, --client-ca", bad);
    }
  }

  private Optional<Passwords> users() {
    if (users != null && passwordFile != null) {
      throw CommandException.usage(
          "--users cannot be combined with --password-file", "Use only one of them.");
    }
    try {
      if (passwordFile != null) {
        return Optional.of(PasswordFile.open(passwordFile));
      }
      return users == null ? Optional.empty() : Optional.of(Users.read(users));
    } catch (IOException bad) {
      throw refused(users == null ? "--password-file" : "--users", bad);
    }
  }

  private static CommandException refused(String options, IOException bad) {
    String why =
        bad instanceof NoSuchFileException missing
            ? "file '%s' does not exist".formatted(missing.getFile())
            : String.valueOf(bad.getMessage());
    return CommandException.usage(options + ": " + why);
  }
}
