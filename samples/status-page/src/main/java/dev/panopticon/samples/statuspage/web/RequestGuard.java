package dev.panopticon.samples.statuspage.web;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.panopticon.core.sample.VisibleText;
import io.javalin.http.Context;
import io.javalin.http.HandlerType;
import java.net.URI;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.naming.InvalidNameException;
import javax.naming.ldap.LdapName;

/**
 * Checks each request before it is handled: proxy, host name, user, and the origin of changes.
 * Thread-safe.
 */
final class RequestGuard {
  static final String TOKEN = "X-Panopticon-Token";
  private static final Set<HandlerType> READING = Set.of(HandlerType.GET, HandlerType.HEAD);
  private static final Set<String> OWN_SITE = Set.of("same-origin", "none");
  private static final Pattern LOOPBACK = Pattern.compile("127\\..*|[0:]+:1");
  private static final Pattern IP_ADDRESS =
      Pattern.compile("\\d{1,3}(\\.\\d{1,3}){3}|[0-9a-fA-F]{0,4}:[0-9a-fA-F:.]{1,40}");

  private final Set<String> names;
  private final Optional<Logins> logins;
  private final List<AddressRange> proxies;
  private final List<AddressRange> scrapers;
  private final Optional<String> userHeader;
  private final String frameAncestors;
  private final String token = newToken();

  /**
   * Creates a guard for a configuration.
   *
   * @param loginFailed runs for each wrong name or password
   */
  RequestGuard(WebServerConfig door, Runnable loginFailed) {
    names = door.allNames();
    logins = door.users().map(users -> new Logins(users, loginFailed, Logins::pause));
    proxies = ranges(door.proxies());
    scrapers = ranges(door.scrapers());
    userHeader = door.userHeader();
    frameAncestors =
        door.frameAncestors().stream().map(URI::toString).collect(Collectors.joining(" "));
  }

  private static List<AddressRange> ranges(List<String> texts) {
    return texts.stream().map(text -> AddressRange.parse(text).orElseThrow()).toList();
  }

  private static String newToken() {
    byte[] random = new byte[32];
    new SecureRandom().nextBytes(random);
    return Base64.getUrlEncoder().withoutPadding().encodeToString(random);
  }

  /** Adds security headers, which limit pages to resources of this server. */
  void harden(Context ctx) {
    ctx.header(
        "Content-Security-Policy",
        "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'; img-src"
            + " 'self'; base-uri 'none'; form-action 'none'; frame-ancestors "
            + (frameAncestors.isEmpty() ? "'none'" : frameAncestors));
    ctx.header("X-Content-Type-Options", "nosniff");
    if (frameAncestors.isEmpty()) {
      ctx.header("X-Frame-Options", "DENY");
    }
    ctx.header("Referrer-Policy", "no-referrer");
    ctx.header("Cross-Origin-Opener-Policy", "same-origin");
    ctx.header("Cross-Origin-Resource-Policy", "same-origin");
    ctx.header("Cache-Control", "no-store");
  }

  /** Rejects requests that are not allowed. */
  void check(Context ctx) {
    String host = text(ctx, "Host");
    if (isProbe(ctx) || isScrape(ctx, name(host))) {
      return;
    }
    if (!proxies.isEmpty() && !isFrom(proxies, ctx)) {
      throw new RequestException(
          403, "use the proxy: %s is not a --proxy address".formatted(ctx.req().getRemoteAddr()));
    }
    if (!isOurs(name(host))) {
      // Protects against DNS rebinding: a foreign page whose name resolves to this server.
      throw new RequestException(421, "unknown host name: use one of " + names);
    }
    if (logins.isPresent() && !logins.get().accept(client(ctx), text(ctx, "Authorization"))) {
      ctx.header("WWW-Authenticate", "Basic realm=\"Panopticon\", charset=\"UTF-8\"");
      throw new RequestException(401, "user name or password is missing or wrong");
    }
    if (userHeader.isPresent() && user(ctx).isEmpty()) {
      throw new RequestException(
          403, "the proxy must name the user in one header %s".formatted(userHeader.get()));
    }
    if (!READING.contains(ctx.method())) {
      checkChange(ctx, host);
    }
  }

  private static boolean isProbe(Context ctx) {
    return READING.contains(ctx.method())
        && (ctx.path().equals(ApiRoutes.LIVENESS) || ctx.path().equals(ApiRoutes.READINESS));
  }

  /** Prometheus addresses a pod by its IP address, which DNS rebinding cannot do. */
  private boolean isScrape(Context ctx, String name) {
    return READING.contains(ctx.method())
        && ctx.path().equals(WebServer.METRICS)
        && isFrom(scrapers, ctx)
        && (isOurs(name) || AddressRange.address(name).isPresent());
  }

  private static boolean isFrom(List<AddressRange> ranges, Context ctx) {
    return ranges.stream().anyMatch(range -> range.contains(ctx.req().getRemoteAddr()));
  }

  private String client(Context ctx) {
    List<String> forwarded = Collections.list(ctx.req().getHeaders("X-Forwarded-For"));
    return client(ctx.req().getRemoteAddr(), isFrom(proxies, ctx), String.join(",", forwarded));
  }

  /**
   * Returns the IP address of a client. Only a known proxy or one on this machine is trusted to
   * name it, and only in the last entry of {@code X-Forwarded-For}, which that proxy wrote itself.
   */
  static String client(String peer, boolean isProxy, String forwardedFor) {
    String address = peer.replaceAll("[\\[\\]]", "");
    String last = forwardedFor.substring(forwardedFor.lastIndexOf(',') + 1).strip();
    return (isProxy || LOOPBACK.matcher(address).matches()) && IP_ADDRESS.matcher(last).matches()
        ? last
        : address;
  }

  /** Supports wildcard certificates such as {@code *.example.org}, for one label. */
  private boolean isOurs(String name) {
    int dot = name.indexOf('.');
    return names.contains(name) || (dot > 0 && names.contains("*" + name.substring(dot)));
  }

  private void checkChange(Context ctx, String host) {
    String origin = text(ctx, "Origin");
    if (!origin.equals("http://" + host) && !origin.equals("https://" + host)) {
      throw new RequestException(
          403, "only pages of this server may make changes: send their Origin");
    }
    String site = text(ctx, "Sec-Fetch-Site");
    if (!site.isEmpty() && !site.equals("same-origin")) {
      throw new RequestException(403, "only pages of this server may make changes");
    }
    byte[] given = text(ctx, TOKEN).getBytes(UTF_8);
    if (!MessageDigest.isEqual(given, token.getBytes(UTF_8))) {
      throw new RequestException(
          403,
          "the header %s is missing or wrong: get its value from /api/v1/session".formatted(TOKEN));
    }
  }

  /** Returns the token to pages of this server only. */
  String token(Context ctx) {
    String site = text(ctx, "Sec-Fetch-Site");
    if (!site.isEmpty() && !OWN_SITE.contains(site)) {
      throw new RequestException(403, "only pages of this server get a token");
    }
    return token;
  }

  /**
   * Returns the user of a checked request, from the proxy, the login or the client certificate;
   * else an empty text.
   */
  String user(Context ctx) {
    if (userHeader.isPresent()) {
      // If there are two, the proxy has added its header to one that the client sent.
      List<String> users = Collections.list(ctx.req().getHeaders(userHeader.get()));
      return users.size() == 1
          ? VisibleText.of(new String(users.get(0).getBytes(ISO_8859_1), UTF_8).strip())
          : "";
    }
    if (logins.isPresent()) {
      return Logins.name(text(ctx, "Authorization"));
    }
    return ctx.req().getAttribute("jakarta.servlet.request.X509Certificate")
                instanceof X509Certificate[] chain
            && chain.length > 0
        ? commonName(chain[0].getSubjectX500Principal().getName())
        : "";
  }

  /** Returns whether the proxy names the user, so that a request cannot name another one. */
  boolean hasUserHeader() {
    return userHeader.isPresent();
  }

  private static String commonName(String subject) {
    try {
      return new LdapName(subject)
          .getRdns().stream()
              .filter(part -> part.getType().equals("CN"))
              .map(part -> part.getValue().toString())
              .reduce((outer, inner) -> inner)
              .orElse(subject);
    } catch (InvalidNameException unusual) {
      return subject;
    }
  }

  private static String text(Context ctx, String header) {
    String value = ctx.header(header);
    return value == null ? "" : value;
  }

  /** Returns the name in {@code name:port}; IPv6 addresses keep their brackets. */
  static String name(String host) {
    return host.replaceFirst(":[0-9]{1,5}$", "").toLowerCase(Locale.ROOT);
  }
}
