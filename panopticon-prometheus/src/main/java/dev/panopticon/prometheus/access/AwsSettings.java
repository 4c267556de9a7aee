package dev.panopticon.prometheus.access;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds keys and the region where AWS's own tools keep them: in environment variables, and in the
 * profiles of {@code ~/.aws/credentials} and {@code ~/.aws/config}. It never uses the network.
 */
final class AwsSettings {
  static final String OTHER_WAYS =
      "write the keys into a profile, use AWS's signing proxy, or plug in the AWS SDK with"
          + " Access.Builder.signer";

  private static final Pattern SECTION = Pattern.compile("\\s*\\[\\s*(.*?)\\s*]\\s*(?:[#;].*)?");
  private static final Pattern SETTING = Pattern.compile("\\s*(\\w+)\\s*=\\s*(\\S+)(?:\\s.*)?");

  /** With these, the keys of the profile are not those to sign with. */
  private static final List<String> UNSUPPORTED =
      List.of("role_arn", "sso_session", "sso_start_url");

  private final Map<String, String> environment;
  private final Optional<String> profile;

  /**
   * Creates the settings without reading any file.
   *
   * @param profile the profile that the client file names, which wins over the environment
   */
  AwsSettings(Map<String, String> environment, Optional<String> profile) {
    this.environment = environment;
    this.profile = profile;
  }

  Optional<String> region() throws AccessException {
    Optional<String> region = variable("AWS_REGION").or(() -> variable("AWS_DEFAULT_REGION"));
    return region.isPresent() ? region : Optional.ofNullable(profile().get("region"));
  }

  /** Returns the current keys. The files are read again, because temporary keys get replaced. */
  AwsKeys keys() throws AccessException {
    Optional<String> accessKey = variable("AWS_ACCESS_KEY_ID");
    if (profile.isPresent() || accessKey.isEmpty()) {
      return keysOfProfile();
    }
    String secretKey =
        variable("AWS_SECRET_ACCESS_KEY")
            .orElseThrow(() ->
                new AccessException("AWS_ACCESS_KEY_ID is set, but AWS_SECRET_ACCESS_KEY is not"));
    return AwsKeys.checked(accessKey.get(), secretKey, variable("AWS_SESSION_TOKEN"));
  }

  private AwsKeys keysOfProfile() throws AccessException {
    Map<String, String> settings = profile();
    for (String key : UNSUPPORTED) {
      if (settings.containsKey(key)) {
        throw new AccessException(
            "the AWS profile has %s, which is not supported: %s".formatted(key, OTHER_WAYS));
      }
    }
    String accessKey = settings.get("aws_access_key_id");
    String secretKey = settings.get("aws_secret_access_key");
    if (accessKey == null || secretKey == null) {
      throw new AccessException(
          "no AWS keys: %sthe profile has no aws_access_key_id and aws_secret_access_key in %s. Roles are not supported: %s"
              .formatted(
                  profile.isPresent() ? "" : "AWS_ACCESS_KEY_ID is not set, and ",
                  credentialsFile(),
                  OTHER_WAYS));
    }
    return AwsKeys.checked(
        accessKey, secretKey, Optional.ofNullable(settings.get("aws_session_token")));
  }

  private Map<String, String> profile() throws AccessException {
    String name = profile.or(() -> variable("AWS_PROFILE")).orElse("default");
    Path config = file("AWS_CONFIG_FILE", "config");
    Map<String, String> settings = new HashMap<>();
    if (name.equals("default")) {
      settings.putAll(section(config, name));
    }
    settings.putAll(section(config, "profile " + name));
    settings.putAll(section(credentialsFile(), name));
    return settings;
  }

  private Path credentialsFile() {
    return file("AWS_SHARED_CREDENTIALS_FILE", "credentials");
  }

  private Path file(String variable, String name) {
    String home = variable("HOME").orElseGet(() -> System.getProperty("user.home", ""));
    return variable(variable).map(Path::of).orElseGet(() -> Path.of(home, ".aws", name));
  }

  private static Map<String, String> section(Path file, String name) throws AccessException {
    Map<String, String> settings = new HashMap<>();
    if (Files.notExists(file)) {
      return settings;
    }
    boolean isInside = false;
    for (String line :
        SmallFile.text("AWS settings", file).replaceAll("\\h", " ").lines().toList()) {
      Matcher section = SECTION.matcher(line);
      Matcher setting = SETTING.matcher(line);
      if (section.matches()) {
        isInside = section.group(1).replaceAll(" +", " ").equals(name);
      } else if (isInside && setting.matches()) {
        settings.put(setting.group(1).toLowerCase(Locale.ROOT), setting.group(2));
      }
    }
    return settings;
  }

  private Optional<String> variable(String name) {
    return Optional.ofNullable(environment.get(name))
        .map(String::strip)
        .filter(value -> !value.isEmpty());
  }
}
