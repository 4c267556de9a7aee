package dev.panopticon.prometheus.access;

import dev.panopticon.prometheus.access.ConfigSection.Text;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the {@code oauth2} section of a client file, which has the keys of Prometheus. */
final class OAuth2Reader {
  private OAuth2Reader() {}

  /**
   * Returns the endpoint, unless the section has a mistake that prevents it.
   *
   * @param secret the client secret, if the section has a usable one
   * @param access how to connect to the endpoint
   */
  static Optional<TokenEndpoint> read(ConfigSection map, Optional<Secret> secret, Access access) {
    Optional<Text> clientId = map.text("client_id");
    Optional<URI> url = map.text("token_url").flatMap(text -> url(map, text));
    Map<String, String> parameters = parameters(map);
    for (String key : List.of("client_id", "token_url")) {
      if (!map.has(key)) {
        map.add(map.place(), "oauth2 has no %s: add it".formatted(key));
      }
    }
    if (!map.has("client_secret") && !map.has("client_secret_file")) {
      map.add(map.place(), "oauth2 has no client secret: add client_secret_file or client_secret");
    }
    map.refuse("grant_type", "client_credentials", "only client_credentials is supported");
    map.end();
    return clientId.isPresent() && url.isPresent() && secret.isPresent()
        ? Optional.of(
            new TokenEndpoint(url.get(), clientId.get().text(), secret.get(), parameters, access))
        : Optional.empty();
  }

  /** As in Prometheus, {@code endpoint_params} can replace the grant type. */
  private static Map<String, String> parameters(ConfigSection map) {
    Map<String, String> parameters = new LinkedHashMap<>();
    parameters.put("grant_type", "client_credentials");
    List<String> scopes = map.oneOrMoreTexts("scopes").stream().map(Text::text).toList();
    if (!scopes.isEmpty()) {
      parameters.put("scope", String.join(" ", scopes));
    }
    map.section("endpoint_params")
        .ifPresent(more -> {
          for (String name : more.names()) {
            more.text(name).ifPresent(value -> parameters.put(name, value.text()));
          }
        });
    return parameters;
  }

  private static Optional<URI> url(ConfigSection map, Text text) {
    try {
      URI url = new URI(text.text());
      ServerAddress.check(QueryString.replaced(url, ""));
      return Optional.of(url);
    } catch (URISyntaxException | IllegalArgumentException bad) {
      // The address is not shown, because it may contain a secret.
      map.add(
          text.place(), "token_url must be like https://HOST/PATH, without a user or a password");
      return Optional.empty();
    }
  }
}
