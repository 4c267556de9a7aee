package dev.panopticon.prometheus.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.net.URLDecoder;
import java.net.http.HttpRequest;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Signs requests with version 4 of AWS's signatures. */
record SigV4(AwsKeys.Source keys, String region, String service, InstantSource clock)
    implements Signing {
  private static final String ALGORITHM = "AWS4-HMAC-SHA256";
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

  @Override
  public String kind() {
    return "sigv4";
  }

  @Override
  public List<String> sign(HttpRequest.Builder request) throws AccessException {
    AwsKeys now = keys.read();
    String time = TIME.format(clock.instant());
    request.setHeader("X-Amz-Date", time);
    now.sessionToken().ifPresent(token -> request.setHeader("X-Amz-Security-Token", token));
    // The query is sent as it is signed, so that no server can read a plus sign differently.
    URI url = request.build().uri();
    request.uri(QueryString.replaced(url, canonicalQuery(url)));
    try {
      request.setHeader("Authorization", authorization(request.build(), now, time));
    } catch (GeneralSecurityException without) {
      throw new AccessException("this JVM has no HMAC with SHA-256");
    }
    return now.secrets();
  }

  private String authorization(HttpRequest request, AwsKeys now, String time)
      throws GeneralSecurityException {
    Map<String, String> headers = signedHeaders(request);
    String names = String.join(";", headers.keySet());
    String canonical =
        String.join(
            "\n",
            request.method(),
            canonicalPath(request.uri()),
            canonicalQuery(request.uri()),
            headers.entrySet().stream()
                .map(header -> header.getKey() + ":" + header.getValue() + "\n")
                .collect(Collectors.joining()),
            names,
            hash(Signing.body(request)));
    List<String> parts =
        List.of(time.substring(0, time.indexOf('T')), region, service, "aws4_request");
    byte[] key = ("AWS4" + now.secretKey()).getBytes(UTF_8);
    for (String part : parts) {
      key = hmac(key, part);
    }
    String scope = String.join("/", parts);
    byte[] signature =
        hmac(key, String.join("\n", ALGORITHM, time, scope, hash(canonical.getBytes(UTF_8))));
    return "%s Credential=%s/%s, SignedHeaders=%s, Signature=%s"
        .formatted(ALGORITHM, now.accessKey(), scope, names, HexFormat.of().formatHex(signature));
  }

  /** Returns the headers that AWS requires to be signed. A proxy may change the others. */
  private static Map<String, String> signedHeaders(HttpRequest request) {
    Map<String, String> headers = new TreeMap<>();
    headers.put("host", host(request.uri()));
    request
        .headers()
        .map()
        .forEach((name, values) -> {
          String lower = name.toLowerCase(Locale.ROOT);
          if (lower.equals("content-type") || lower.startsWith("x-amz-")) {
            headers.put(lower, String.join(",", values).replaceAll(" +", " "));
          }
        });
    return headers;
  }

  /** Returns the Host header as the JDK's client sends it. */
  private static String host(URI url) {
    boolean isDefault = url.getPort() < 0 || url.getPort() == (ServerAddress.isTls(url) ? 443 : 80);
    return isDefault ? url.getHost() : url.getHost() + ":" + url.getPort();
  }

  /** Encodes the path a second time, as all services but S3 expect. */
  private static String canonicalPath(URI url) {
    String path = url.normalize().getRawPath();
    return path.isEmpty() ? "/" : QueryString.encoded(path).replace("%2F", "/");
  }

  private static String canonicalQuery(URI url) {
    return Stream.ofNullable(url.getRawQuery())
        .flatMap(query -> Stream.of(query.split("&", -1)))
        .map(pair -> pair.split("=", 2))
        .map(pair -> Map.entry(recoded(pair[0]), pair.length == 1 ? "" : recoded(pair[1])))
        .sorted(Map.Entry.<String, String>comparingByKey().thenComparing(Map.Entry::getValue))
        .map(pair -> pair.getKey() + "=" + pair.getValue())
        .collect(Collectors.joining("&"));
  }

  private static String recoded(String text) {
    return QueryString.encoded(URLDecoder.decode(text, UTF_8));
  }

  private static String hash(byte[] bytes) throws GeneralSecurityException {
    return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes));
  }

  private static byte[] hmac(byte[] key, String text) throws GeneralSecurityException {
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(key, "HmacSHA256"));
    return mac.doFinal(text.getBytes(UTF_8));
  }
}
