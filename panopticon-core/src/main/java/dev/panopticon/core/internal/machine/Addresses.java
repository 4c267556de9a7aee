package dev.panopticon.core.internal.machine;

import java.util.regex.Pattern;

/** Separates the host of an address from its port. */
public final class Addresses {
  private static final Pattern IP = Pattern.compile("[0-9]+(\\.[0-9]+){3}|\\[[0-9a-fA-F:.]+]");

  private Addresses() {}

  /** Returns whether a host is an IPv4 address, or an IPv6 address in brackets. */
  public static boolean isIp(String host) {
    return IP.matcher(host).matches();
  }

  /** Returns {@code node1} for {@code node1:9100}. */
  public static String withoutPort(String address) {
    return address.substring(0, lengthWithoutPort(address));
  }

  /** Returns the length of the host, without creating a string. */
  public static int lengthWithoutPort(String address) {
    int colon = address.lastIndexOf(':');
    if (colon < 0 || colon == address.length() - 1) {
      return address.length();
    }
    for (int i = colon + 1; i < address.length(); i++) {
      if (address.charAt(i) < '0' || address.charAt(i) > '9') {
        return address.length();
      }
    }
    return isUrl(address, colon) || isBareIpv6(address, colon) ? address.length() : colon;
  }

  /** A URL is the address of a service, not a host, and keeps its port. */
  private static boolean isUrl(String address, int end) {
    return address.lastIndexOf(':', end - 1) >= 0 && address.contains("://");
  }

  /** An IPv6 address without brackets is left alone, because its last group may not be a port. */
  private static boolean isBareIpv6(String address, int end) {
    boolean isIpv6 = address.lastIndexOf(':', end - 1) >= 0;
    for (int i = 0; i < end && isIpv6; i++) {
      char c = address.charAt(i);
      isIpv6 = c == ':' || c == '.' || Character.digit(c, 16) >= 0;
    }
    return isIpv6;
  }
}
