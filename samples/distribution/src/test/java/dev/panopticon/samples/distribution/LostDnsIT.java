package dev.panopticon.samples.distribution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.prometheus.access.TestAuthority;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.testing.Generation;
import dev.panopticon.testing.Polling;
import dev.panopticon.testing.Programs;
import dev.panopticon.testing.RemoteWrite;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A hosts file takes the place of DNS. The servers are behind an nginx with TLS that closes each
 * connection, so every request needs an address.
 */
class LostDnsIT {
  @TempDir private Path folder;

  @Test
  @SuppressWarnings("try") // the proxy is only reached by its port
  void outageWithoutDns_reachesAlertmanager() throws Exception {
    int port = ServerProcess.freePort();
    Path hosts =
        Files.writeString(
            folder.resolve("hosts"), "127.0.0.1 localhost prometheus.test alerts.test\n");
    try (ServerProcess prometheus =
            ServerProcess.startPrometheus(
                Generation.CURRENT.prometheus(),
                "{}",
                folder,
                ServerProcess.freePort(),
                "--web.enable-remote-write-receiver");
        ServerProcess alertmanager = alertmanager();
        ServerProcess proxy = proxy(port, prometheus.uri(), alertmanager.uri());
        Installation site = new Installation(folder)) {
      Files.writeString(
          site.data.resolve("cluster.yaml"),
          "panopticon: 1\ncluster: shop\ncomponents: { cart: { jobs: cart, voters: 1 } }\n");
      for (String name : List.of("prometheus", "alerts")) {
        Files.writeString(
            folder.resolve(name + ".yaml"),
            "servers: ['https://%s.test:%d']\ntls_config: { ca_file: trusted.pem }\n"
                .formatted(name, port));
      }
      site.environment.put("JAVA_HOME", System.getProperty("java.home"));
      site.environment.put(
          "JAVA_TOOL_OPTIONS",
          Installation.SHORT_RUN + " -Dsun.net.inetaddr.ttl=1 -Djdk.net.hosts.file=" + hosts);
      scrape(prometheus, 1);
      site.start(
          "exec panopticon serve --port=0 --interval=1s --deadline=1m --replay-days=0 --client=../prometheus.yaml --alertmanager=../alerts.yaml");
      URI status = URI.create(site.await("http://\\S+(?= shows )")).resolve("/api/v1/status");
      Polling.await()
          .untilAsserted(() -> assertThat(get(status)).contains("\"rating\":\"healthy\""));
      Polling.await()
          .untilAsserted(
              () -> assertThat(folder.resolve("access.log")).content().contains("/api/v2/"));

      Files.writeString(hosts, "127.0.0.1 localhost\n");
      Thread.sleep(1_100); // the addresses expire
      scrape(prometheus, 0);

      Polling.await()
          .untilAsserted(() ->
              assertThat(get(alertmanager.uri().resolve("/api/v2/alerts")))
                  .contains("\"component\":\"cart\"", "\"severity\":\"critical\""));
    }
  }

  private static void scrape(ServerProcess prometheus, int up) throws Exception {
    RemoteWrite samples = new RemoteWrite(Instant.now());
    samples.add("up", Map.of("job", "cart", "instance", "a:80"), up == 1 ? 60 : 0, 0, age -> up);
    samples.sendTo(prometheus.uri());
  }

  private ServerProcess alertmanager() throws IOException {
    int port = ServerProcess.freePort();
    Path config =
        Files.writeString(
            folder.resolve("routes.yml"), "route: { receiver: none }\nreceivers: [name: none]\n");
    return ServerProcess.start(
        List.of(
            Generation.STABLE.alertmanager().toString(),
            "--config.file=" + config,
            "--storage.path=" + folder.resolve("alertmanager"),
            "--web.listen-address=127.0.0.1:" + port,
            "--cluster.listen-address="),
        port,
        "/-/ready",
        folder.resolve("alertmanager.log"));
  }

  private ServerProcess proxy(int port, URI prometheus, URI alertmanager) throws Exception {
    TestAuthority authority = TestAuthority.named("Shop");
    Files.move(authority.write(folder), folder.resolve("trusted.pem"));
    Path certificate =
        authority.issue("proxy", "prometheus.test", "alerts.test").write(folder, "proxy");
    int ready = ServerProcess.freePort();
    Files.writeString(
        folder.resolve("nginx.conf"),
        """
        daemon off; master_process off; pid nginx.pid; events {}
        http {
          access_log access.log; keepalive_timeout 0; client_body_temp_path t; proxy_temp_path t;
          fastcgi_temp_path t; uwsgi_temp_path t; scgi_temp_path t;
          server { listen 127.0.0.1:%d; return 200; }
          server {
            listen 127.0.0.1:%d ssl; ssl_certificate %s; ssl_certificate_key %s;
            location / { proxy_pass http://%s; }
            location /api/v2 { proxy_pass http://%s; }
          }
        }
        """
            .formatted(
                ready,
                port,
                certificate,
                TestAuthority.Issued.key(folder, "proxy"),
                prometheus.getAuthority(),
                alertmanager.getAuthority()));
    Path nginx = Programs.requireFile(Path.of("/usr/sbin/nginx"), "nginx");
    return ServerProcess.start(
        List.of(nginx.toString(), "-e", "stderr", "-p", folder.toString(), "-c", "nginx.conf"),
        ready,
        "/",
        folder.resolve("nginx.log"));
  }

  private static String get(URI address) throws IOException, InterruptedException {
    return HttpClient.newHttpClient()
        .send(HttpRequest.newBuilder(address).build(), HttpResponse.BodyHandlers.ofString())
        .body();
  }
}
