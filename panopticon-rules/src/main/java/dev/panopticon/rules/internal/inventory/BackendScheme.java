package dev.panopticon.rules.internal.inventory;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The forms in which proxies name a Kubernetes Service. All that match a name are tried, from top
 * to bottom. The group {@code path} has the namespace and the name.
 */
enum BackendScheme {
  TRAEFIK_GATEWAY_RULE(
      "Traefik's ROUTER-svc-NAMESPACE-SERVICE-INDEX",
      Path.SERVICE,
      "[a-z]+route-.+-[0-9a-f]{10,}-svc-(?<path>.+)-[0-9]+@kubernetesgateway"),
  TRAEFIK_GATEWAY_ROUTE(
      "Traefik's KIND-NAMESPACE-ROUTE-gw-GATEWAY",
      Path.ROUTE,
      "[a-z]+route-(?<path>.+?)-gw-.+@kubernetesgateway"),
  TRAEFIK_GATEWAY_SERVICE(
      "Traefik's NAMESPACE-SERVICE-PROTOCOL-PORT",
      Path.SERVICE,
      "(?<path>.+)-(http|grpc)-[0-9]+@kubernetesgateway"),
  TRAEFIK_INGRESS_ROUTE(
      "Traefik's NAMESPACE-INGRESSROUTE-HASH",
      Path.ROUTE,
      "(?<path>.+)-[0-9a-f]{20}@kubernetescrd"),
  TRAEFIK_PORT(
      "Traefik's NAMESPACE-SERVICE-PORT", Path.SERVICE, "(?<path>.+)-[a-z0-9]+@kubernetes\\w*"),
  /** Any two words could be a port, so one of them must say that they are. */
  TRAEFIK_PORT_WITH_HYPHEN(
      "Traefik's NAMESPACE-SERVICE-PORT",
      Path.SERVICE,
      "(?<path>.+)-((http[s2]?|h2c|grpc|tcp|web)(-[a-z0-9]+)+|[a-z0-9]+-port)@kubernetes(crd|ingressnginx)?"),
  TRAEFIK_NGINX_INGRESS(
      "Traefik's NAMESPACE-INGRESS-SERVICE-PORT",
      Path.INGRESS_AND_SERVICE,
      "(?<path>.+)-[a-z0-9]+@kubernetesingressnginx"),
  ENVOY_GATEWAY(
      "Envoy Gateway's KIND/NAMESPACE/ROUTE/rule/INDEX",
      Path.ROUTE,
      "[a-z]+route/(?<path>[^/]+/[^/]+)(/rule/.+)?"),
  KGATEWAY(
      "kgateway's kube_NAMESPACE_SERVICE_PORT", Path.SERVICE, "kube_(?<path>[^_]+_[^_]+)_[0-9]+"),
  /** Its Ingress has the same form. Envoy's metrics have underscores in place of colons. */
  CILIUM(
      "Cilium's GATEWAY-NAMESPACE/cilium-gateway-NAME/NAMESPACE_SERVICE_PORT",
      Path.SERVICE,
      "[^/]+/cilium-(gateway|ingress)[^/]*/(?<path>[a-z0-9-]+[_:][a-z0-9-]+)[_:][a-z0-9-]+"),
  HAPROXY_INGRESS(
      "HAProxy's NAMESPACE_svc_SERVICE_PORT", Path.SERVICE, "(?<path>[^_]+_svc_[^_]+)_[^_]+"),
  /** Contour, and ingress controllers that are built on HAProxy or nginx. */
  ANY_SEPARATOR(
      "NAMESPACE_SERVICE_PORT",
      Path.SERVICE,
      "(?<path>[a-z0-9-]+(?<separator>[-_/])[a-z0-9-]+)\\k<separator>([0-9]{2,5}|https?)(@\\w+|/\\w+)?");

  /** The part of a backend's name after the namespace. */
  private enum Path {
    SERVICE,
    /** A route is usually named after its Service. */
    ROUTE,
    INGRESS_AND_SERVICE
  }

  /** One way to read the name of a backend. */
  record Reading(String namespace, String service, String form) {}

  private final String form;
  private final Path path;
  private final Pattern pattern;

  BackendScheme(String form, Path path, String pattern) {
    this.form = form;
    this.path = path;
    this.pattern = Pattern.compile(pattern);
  }

  /** Returns the Services that a name may stand for, the most likely first. */
  static Stream<Reading> readings(String backend) {
    return Stream.of(values()).flatMap(scheme -> scheme.read(backend).stream());
  }

  /** Returns whether a name is that of a Service, even if its namespace is not known. */
  static boolean isOfKubernetes(String backend) {
    return backend.contains("@kubernetes")
        || Stream.of(ENVOY_GATEWAY, CILIUM).anyMatch(one -> one.pattern.matcher(backend).matches());
  }

  /** Returns whether a name is that of a route's second or later rule, which may lead anywhere. */
  static boolean isLaterRule(String backend) {
    return backend.matches("[a-z]+route/[^/]+/[^/]+/rule/[1-9].*");
  }

  /** Namespaces and Services have hyphens too, so each hyphen may be the one between them. */
  private List<Reading> read(String backend) {
    Matcher name = pattern.matcher(backend);
    if (!name.matches()) {
      return List.of();
    }
    String both = name.group("path").replaceFirst("_svc_|[_:]", "/");
    char separator = both.contains("/") ? '/' : '-';
    List<Reading> all = new ArrayList<>();
    for (int at = both.indexOf(separator); at > 0; at = both.indexOf(separator, at + 1)) {
      for (String service : services(both.substring(at + 1))) {
        all.add(new Reading(both.substring(0, at), service, form));
      }
    }
    return all;
  }

  private List<String> services(String rest) {
    return switch (path) {
      case SERVICE -> List.of(rest);
      case ROUTE -> List.of(rest, Ending.ROUTE.strip(rest));
      case INGRESS_AND_SERVICE ->
          IntStream.range(0, rest.length())
              .filter(at -> rest.charAt(at) == '-')
              .mapToObj(at -> rest.substring(at + 1))
              .toList();
    };
  }
}
