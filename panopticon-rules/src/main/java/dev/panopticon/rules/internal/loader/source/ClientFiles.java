package dev.panopticon.rules.internal.loader.source;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * Recognises client files, which hold secrets and so must not be quoted in a problem. It looks only
 * at the text, because a file with a YAML error must be recognised too.
 */
public final class ClientFiles {
  private static final String NAME = "client.yaml";
  private static final String COLON = "[\"']?\\h*+:";

  private static final String SECTIONS =
      "servers|scrape_configs|basic_auth|authorization|oauth2|sigv4|tls_config|http_headers"
          + "|proxy_url|params";

  private static final Pattern CLIENT_TOP_KEY = topKey(SECTIONS);
  private static final Pattern CLIENT_KEY =
      Pattern.compile("(?i)(?:" + SECTIONS + "|password|secrets?|token|credentials|_key)" + COLON);

  private static final Pattern RULE_TOP_KEY =
      topKey("cluster|components?|checks|include|tests|maintenance");

  /** Does not match an address such as {@code panopticon:9090}. */
  private static final Pattern VERSION =
      Pattern.compile(
          "(?m)(?:^|[{,])\\h*+[\"']?panopticon(?:-tests)?" + COLON + "\\h*+[\"']?\\d\\b");

  private ClientFiles() {}

  private static Pattern topKey(String names) {
    return Pattern.compile("(?m)^[\"']?(?:" + names + ")" + COLON);
  }

  /** Returns whether a file is the client file of its folder, which a search for rules skips. */
  public static boolean isOfFolder(Path file) {
    return file.endsWith(NAME)
        && Files.isRegularFile(file)
        && mayBeOne(NAME, RuleFileKind.begin(file));
  }

  /** Returns whether a file may be a client file. A rule file with a mistake is not one. */
  static boolean mayBeOne(String name, String text) {
    boolean hasVersion = VERSION.matcher(text).find();
    boolean hasRules = RULE_TOP_KEY.matcher(text).find();
    if (hasVersion && hasRules) {
      return false;
    }
    if (hasVersion || hasRules) {
      return CLIENT_TOP_KEY.matcher(text).find();
    }
    return name.matches("(?s)(?:.*[/\\\\:])?client\\.(?i:ya?ml)")
        || CLIENT_KEY.matcher(text).find();
  }
}
