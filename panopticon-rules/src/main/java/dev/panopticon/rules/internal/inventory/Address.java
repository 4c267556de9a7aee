package dev.panopticon.rules.internal.inventory;

import dev.panopticon.core.internal.machine.Addresses;
import dev.panopticon.core.internal.machine.MachineNames;
import dev.panopticon.rules.internal.words.Words;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The destination of a client, a probe or a proxy: a host with or without a port, or a gRPC
 * service.
 *
 * @param text without the scheme and the path of a URL
 */
public record Address(String text) {

  /** The last word of a gRPC service, such as {@code shop.Cart}, has mixed case. */
  private static final Pattern DOTTED =
      Pattern.compile("([\\w-]+\\.)+([a-z][a-z0-9-]*|[A-Z]+)\\.?");

  private static final Pattern GRPC_SERVICE = Pattern.compile("(?:\\w+\\.)*([A-Z]\\w*)");

  /** The host of a Kubernetes Service or of one of its pods. */
  private static final Pattern OF_SERVICE =
      Pattern.compile(
          "(?:[^.]+\\.(?=[^.]+\\.[^.]+\\.svc\\b))?(?<name>[^.]+)\\.(?<namespace>[^.]+)(\\.svc(\\..*)?)?");

  /** A host directly within a zone that only a site itself can have. */
  private static final Pattern PRIVATE =
      Pattern.compile(
          "(?<name>[^.]+)\\.(internal|local|localdomain|localhost|lan|home\\.arpa|(service|node)(\\.[^.]+)?\\.consul)\\.?");

  /**
   * The prefix of a host in Istio's names for Envoy, and the scheme of a URL or of a gRPC target.
   */
  private static final Pattern AROUND =
      Pattern.compile("(?s)(?:outbound\\|[0-9]+\\|[^|]*\\|(.*))|[a-z]+:/+(?:[^/@]*@)?([^/?#]*).*");

  private static final Pattern CLUSTER_DOMAIN = Pattern.compile("\\.[^.]+\\.svc(\\..+)?$");

  /** Reads the value of a label. */
  public static Address of(String value) {
    Matcher around = AROUND.matcher(value);
    return new Address(around.matches() ? around.replaceFirst("$1$2") : value);
  }

  /** Returns a host without the namespace and the domain of a Kubernetes cluster. */
  public static String withoutClusterDomain(String host) {
    return CLUSTER_DOMAIN.matcher(host).replaceFirst("");
  }

  /** Returns whether it has a domain that cannot be a Kubernetes namespace. */
  public boolean isOutsideKubernetes() {
    return isDotted() && service().isEmpty();
  }

  /** Returns its host with the domain, in the form in which hosts are compared. */
  public String fullName() {
    return MachineNames.host(text);
  }

  /** Returns its host without the domain. */
  public String shortName() {
    return MachineNames.shortName(text);
  }

  /** Returns its port, or an empty string. */
  public String port() {
    return text.replaceFirst(".*:([0-9]+)$|.*", "$1");
  }

  /** Returns the Kubernetes namespace that it names, if any. */
  public Optional<String> namespace() {
    return service().map(WorkloadName::namespace);
  }

  /** Returns whether it is one that every machine has, with or without a user before it. */
  public boolean isLoopback() {
    return Words.LOOPBACK.matcher(text.replaceFirst(".*@", "")).matches();
  }

  String host() {
    return Addresses.withoutPort(text);
  }

  boolean isDotted() {
    return DOTTED.matcher(host()).matches();
  }

  /** Returns the Service that it is, if its second word is a namespace. */
  Optional<WorkloadName> service() {
    Matcher service = OF_SERVICE.matcher(host());
    return isDotted() && service.matches()
        ? Optional.of(new WorkloadName(service.group("namespace"), service.group("name")))
        : Optional.empty();
  }

  boolean hasClusterDomain() {
    return CLUSTER_DOMAIN.matcher(host()).find();
  }

  /**
   * Returns the name of its machine. A word of a host with dots says little: {@code
   * api.payments.example} need not be the job {@code api}. Its first word counts only if the rest
   * is known to be this site.
   */
  Optional<String> machine() {
    if (!isDotted()) {
      return Optional.of(MachineNames.shortName(text));
    }
    Matcher own = PRIVATE.matcher(host());
    return own.matches() ? Optional.of(own.group("name")) : Optional.empty();
  }

  /** Returns the name of its machine or else its whole host, without Traefik's provider. */
  String name() {
    return machine().orElse(host()).replaceFirst("@.*", "");
  }

  /** Returns the names that its owner may have. */
  List<String> spellings() {
    Matcher grpc = GRPC_SERVICE.matcher(host());
    return !isDotted() && grpc.matches()
        ? List.of(grpc.group(1), grpc.group(1).replaceAll("(?<=[a-z])(?=[A-Z])", "-"))
        : List.of(name());
  }
}
