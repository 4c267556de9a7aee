package dev.panopticon.samples.statuspage.web;

import java.math.BigInteger;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An IP address, or a range of them in CIDR notation.
 *
 * @param base any address of the range
 * @param bits the number of leading bits that all its addresses share
 */
record AddressRange(InetAddress base, int bits) {
  private static final String OCTET = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
  private static final Pattern IPV4 = Pattern.compile(OCTET + "(\\." + OCTET + "){3}");
  private static final Pattern IPV6 = Pattern.compile("[0-9a-fA-F]{0,4}:[0-9a-fA-F:.]{1,40}");

  /** Parses a range. Host names and the range of all addresses give an empty result. */
  static Optional<AddressRange> parse(String text) {
    String[] parts = text.split("/", 2);
    if (parts.length == 2 && !parts[1].matches("[1-9]\\d{0,2}")) {
      return Optional.empty();
    }
    return address(parts[0])
        .map(base ->
            new AddressRange(base, parts.length == 1 ? size(base) : Integer.parseInt(parts[1])))
        .filter(range -> range.bits() <= size(range.base()));
  }

  /** Parses an IP address, with or without brackets and a zone. No name is looked up. */
  static Optional<InetAddress> address(String text) {
    String bare = text.replaceFirst("^\\[(.*)]$", "$1").replaceFirst("%.*", "");
    boolean isIpv4 = IPV4.matcher(bare).matches();
    try {
      return isIpv4 || IPV6.matcher(bare).matches()
          ? Optional.of(InetAddress.getByName(isIpv4 ? bare : "[" + bare + "]"))
          : Optional.empty();
    } catch (UnknownHostException malformed) {
      return Optional.empty();
    }
  }

  boolean contains(String address) {
    return address(address)
        .filter(other -> size(other) == size(base) && network(other).equals(network(base)))
        .isPresent();
  }

  private BigInteger network(InetAddress address) {
    return new BigInteger(1, address.getAddress()).shiftRight(size(address) - bits);
  }

  private static int size(InetAddress address) {
    return address.getAddress().length * Byte.SIZE;
  }
}
