package dev.panopticon.rules.internal.inventory;

import dev.panopticon.core.internal.text.Conventions;
import dev.panopticon.core.internal.text.Names;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.Selector;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One path of an Ingress.
 *
 * @param host may start with a wildcard for one word
 * @param path a prefix without its last slash, a whole path, or a pattern
 */
public record Route(String host, String path, boolean isExact, WorkloadName service) {

  /** The query for the routes. Its value is 0 for one that has gone within the last hour. */
  static final String QUERY =
      "%1$s (kube_ingress_path) or 0 * %1$s (max_over_time(kube_ingress_path[1h]))"
          .formatted("max by (namespace, host, path, path_type, service_name)");

  /** Puts the route last that a controller prefers among those that match. */
  static final Comparator<Route> PRECEDENCE =
      Comparator.comparing((Route one) -> !one.host.startsWith("*"))
          .thenComparingInt(one -> one.path.length())
          .thenComparing(Route::isExact);

  private static final Pattern OF_PATTERNS = Pattern.compile("[(*+$?\\[\\\\{|]");

  static Route of(Labels series) {
    boolean isExact = series.value("path_type").equals("Exact");
    String path = series.value("path");
    return new Route(
        series.value("host"),
        isExact ? path : path.replaceFirst("/\\*?$", ""),
        isExact,
        new WorkloadName(series.value(Conventions.NAMESPACE_LABEL), series.value("service_name")));
  }

  /** A route without a host matches nothing here, because a probed site may be anybody's. */
  boolean matches(String url) {
    String asked =
        Address.of(url.contains("://") ? url : "http://" + url).host().toLowerCase(Locale.ROOT);
    if (!host.equals(host.startsWith("*") ? asked.replaceFirst("^[^.]+", "*") : asked)) {
      return false;
    }
    String rest = url.replaceFirst("^([a-z]+://)?[^/?#]*/?([^?#]*).*", "/$2");
    if (isExact) {
      return rest.equals(path);
    }
    Matcher special = OF_PATTERNS.matcher(path);
    return special.find()
        ? matchesPattern(rest, path.substring(0, special.start()))
        : (rest + "/").startsWith(path + "/");
  }

  /**
   * Controllers match a regular expression from the start of a path, and some take a lone asterisk
   * for any text. Of an expression that cannot be read, only the literal start counts.
   */
  private boolean matchesPattern(String asked, String literal) {
    String expression = "(?i)(?:" + path.replace("/*", "/.*") + ").*";
    try {
      return Selector.parse("{path=~" + Names.quoted(expression) + ",path!=\"\"}")
          .matches(Labels.of(Map.of("path", asked)));
    } catch (IllegalArgumentException otherDialect) {
      return asked.startsWith(literal);
    }
  }
}
