package dev.panopticon.prometheus.access;

import dev.panopticon.core.internal.text.NotTextException;
import dev.panopticon.core.internal.text.Text;
import dev.panopticon.core.internal.text.TextDecoder;
import dev.panopticon.prometheus.access.TlsFiles.Bytes;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.security.auth.x500.X500Principal;

/** Reads X.509 certificates from PEM files. */
final class Certificates {
  private static final int MAX_NAME_LENGTH = 100;

  private Certificates() {}

  /** Returns the certificates of a file in their order, at least one. */
  static List<X509Certificate> in(String role, Path file, byte[] content) throws AccessException {
    List<X509Certificate> certificates = new ArrayList<>();
    for (PemBlock block : PemBlock.in(role, file, content)) {
      if (block.label().equals("CERTIFICATE")) {
        certificates.add(certificate(role, file, block.content().array()));
      }
    }
    if (certificates.isEmpty()) {
      throw new AccessException(role, file, "it holds no CERTIFICATE");
    }
    return certificates;
  }

  private static X509Certificate certificate(String role, Path file, byte[] der)
      throws AccessException {
    try {
      return (X509Certificate)
          CertificateFactory.getInstance("X.509")
              .generateCertificate(new ByteArrayInputStream(der));
    } catch (CertificateException damaged) {
      throw new AccessException(role, file, "a CERTIFICATE in it is damaged");
    }
  }

  /** Returns a distinguished name for use in a one-line message. */
  static String name(X500Principal principal) {
    return Text.abbreviate(Text.visible(principal.getName()), MAX_NAME_LENGTH);
  }

  /** Returns a time to the second. */
  static String time(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS).toString();
  }

  /**
   * One block of a PEM file, from BEGIN to END. Text around it is for people.
   *
   * @param label what it is, for example {@code CERTIFICATE}
   * @param content the decoded bytes; empty if the block has headers, as legacy encrypted keys do
   */
  record PemBlock(String label, Bytes content) {
    /**
     * Labels appear in messages, so this must never match key material, even if line breaks are
     * lost.
     */
    private static final Pattern BEGIN = Pattern.compile("-----BEGIN ([A-Z0-9 ]{1,40})-----");

    private static final String END = "-----END ";

    /** Returns the blocks of a file in their order, at least one. */
    static List<PemBlock> in(String role, Path file, byte[] content) throws AccessException {
      List<PemBlock> blocks = new ArrayList<>();
      String text = text(content);
      Matcher begin = BEGIN.matcher(text);
      int at = 0;
      while (begin.find(at)) {
        String label = begin.group(1);
        int end = text.indexOf(END, begin.end());
        if (end < 0) {
          throw new AccessException(role, file, "it ends within '%s'".formatted(label));
        }
        String base64 = text.substring(begin.end(), end).replaceAll("\\s", "");
        blocks.add(new PemBlock(label, new Bytes(decoded(role, file, label, base64))));
        at = end;
      }
      if (blocks.isEmpty()) {
        throw new AccessException(
            role, file, "it is not in PEM: it has no line that starts with '-----BEGIN'");
      }
      return blocks;
    }

    /** The text around the blocks may be in any code page. */
    private static String text(byte[] content) {
      try {
        return TextDecoder.decode(content);
      } catch (NotTextException other) {
        return new String(content, StandardCharsets.ISO_8859_1);
      }
    }

    private static byte[] decoded(String role, Path file, String label, String base64)
        throws AccessException {
      try {
        return base64.contains(":") ? new byte[0] : Base64.getDecoder().decode(base64);
      } catch (IllegalArgumentException damaged) {
        throw new AccessException(role, file, "'%s' is damaged: not base64".formatted(label));
      }
    }
  }
}
