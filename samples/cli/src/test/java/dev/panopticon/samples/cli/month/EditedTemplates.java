package dev.panopticon.samples.cli.month;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Random;

/**
 * A small Kubernetes site with some faults, and files in which a team has entries for workloads.
 */
public final class EditedTemplates implements AutoCloseable {
  private static final List<List<String>> CHOICES =
      List.of(
          List.of("", "downgrade-unneeded: true"),
          List.of("", "test-namespaces: [staging]"),
          List.of(
              """
              components:
                http-workloads:
                  extends: [classpath:service.yaml, classpath:workload.yaml]
                  with: { service_requests: http_requests_total, service_failed: code=~"5.." }
                workloads:
                  extends: [classpath:service.yaml, classpath:workload.yaml]\
              """),
          List.of(
              "",
              "  cart: { enabled: false }",
              "  cart: { at-most: warning }",
              "  cart: { for: 4m }",
              "  cart-staging: { enabled: false }"),
          List.of(
              "",
              "  web: { depends-on: { cart: hard } }",
              "  web: { depends-on: { mailer: soft } }",
              "  web: { with: { service_errors_warning: 90% } }"),
          List.of(
              "",
              "  mailer: { checks: { pods: { for: 1m } } }",
              "  mailer: { stack: all }",
              "  mailer: { labels: { team: post } }"));

  private final SiteServer server;
  private final Instant from;
  private final Instant to;

  /** Plays the faults, and starts a Prometheus with their samples. */
  public EditedTemplates(Path folder) throws IOException, InterruptedException {
    Site site = new Site();
    Workload cart = site.deploy("shop", "cart", Program.HTTP);
    site.deploy("shop", "web", Program.HTTP).needs(cart);
    Workload mailer = site.deploy("shop", "mailer", Program.WITHOUT_METRICS);
    Workload staging = site.deploy("staging", "cart", Program.HTTP);
    site.run(40);
    from = site.scrapes.now();
    site.run(1);
    site.fail(staging, 1, 5);
    site.crash(mailer, 7);
    site.fail(cart, 1, 6);
    site.run(4);
    to = site.scrapes.now().minus(Scrapes.INTERVAL);
    server = new SiteServer(site, folder);
  }

  /** Writes a seeded {@code cluster.yaml} into a folder. */
  public static void write(long seed, Path folder) throws IOException {
    Random random = new Random(new Random(seed).nextLong());
    StringBuilder text = new StringBuilder("panopticon: 1\ncluster: site\n");
    CHOICES.forEach(lines -> text.append(lines.get(random.nextInt(lines.size()))).append('\n'));
    // No release accepts a hard dependency on a workload that is switched off.
    String file =
        text.indexOf("  cart: { enabled: false }") < 0
            ? text.toString()
            : text.toString().replace("  web: { depends-on: { cart: hard } }", "");
    Files.writeString(Files.createDirectories(folder).resolve("cluster.yaml"), file);
  }

  /** Returns the address of the server, and the first and the last round. */
  public List<String> history() {
    return List.of(server.uri().toString(), from.toString(), to.toString());
  }

  @Override
  public void close() {
    server.close();
  }
}
