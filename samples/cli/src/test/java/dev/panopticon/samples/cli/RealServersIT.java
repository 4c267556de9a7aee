package dev.panopticon.samples.cli;

import static dev.panopticon.core.rating.Rating.CRITICAL;
import static dev.panopticon.core.rating.Rating.HEALTHY;
import static dev.panopticon.core.rating.Rating.WARNING;
import static dev.panopticon.samples.cli.RealServers.program;
import static dev.panopticon.samples.lab.ServerProcess.freePort;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import dev.panopticon.testing.Polling;
import dev.panopticon.testing.Programs;
import dev.panopticon.testing.Sampled;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The packs for the servers of Debian, on those servers and their exporters. */
@Sampled
class RealServersIT {
  private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");

  @TempDir private Path folder;
  private RealServers site;

  @BeforeEach
  void start() throws IOException {
    site = new RealServers(folder);
  }

  @AfterEach
  void stop() {
    site.close();
  }

  private void assertHealthy() {
    assertThat(site.status().rating()).as(site.status()::explain).isEqualTo(HEALTHY);
  }

  @Test
  void postfix_relayIsGoneAndThenItself_isCritical() throws Exception {
    String postfix = program("/usr/sbin/postfix", "postfix");
    Path exporter = Programs.require("prometheus-postfix-exporter");
    assumeTrue(IS_ROOT, "only root can start Postfix");
    int port = freePort();
    int relay = freePort();
    Files.createDirectories(folder.resolve("queue"));
    Files.createDirectories(folder.resolve("etc"));
    site.write("mail.log", "");
    site.write(
        "etc/main.cf",
        """
        compatibility_level = 3.6
        queue_directory = @/queue
        data_directory = @/lib
        maillog_file = @/mail.log
        maillog_file_prefixes = @/
        myhostname = mx.test
        mydestination =
        alias_maps =
        inet_interfaces = 127.0.0.1
        inet_protocols = ipv4
        mynetworks = 127.0.0.0/8
        smtpd_peername_lookup = no
        smtp_dns_support_level = disabled
        in_flow_delay = 0
        relayhost = [127.0.0.1]:%d
        """
            .formatted(relay));
    site.write(
        "etc/master.cf",
        """
        127.0.0.1:%d inet n - n - - smtpd
        cleanup unix n - n - 0 cleanup
        qmgr unix n - n 300 1 qmgr
        rewrite unix - - n - - trivial-rewrite
        bounce unix - - n - 0 bounce
        defer unix - - n - 0 bounce
        flush unix n - n - 0 flush
        proxymap unix - - n - - proxymap
        smtp unix - - n - - smtp
        showq unix n - n - - showq
        retry unix - - n - - error
        scache unix - - n - 1 scache
        postlog unix-dgram n - n - 1 postlogd
        """
            .formatted(port));
    assertThat(site.run("%s -c @/etc check", postfix)).isTrue();
    Process master = site.start("/usr/lib/postfix/sbin/master -c @/etc");
    Process sink = site.start("/usr/sbin/smtp-sink -u nobody 127.0.0.1:%d 50", relay);
    site.scrape(
        "mail",
        site.exporter(
            "%s --postfix.showq_path=@/queue/public/showq --postfix.logfile_path=@/mail.log",
            exporter));
    String send = "/usr/sbin/smtp-source -m %d -f a@a.test -t b@b.test 127.0.0.1:%d";

    assertThat(site.init("postfix_up == 1"))
        .contains("classpath:postfix-trends.yaml")
        .doesNotContain("service_failed");
    assertThat(site.run(send, 2, port)).isTrue();
    site.awaitSamples("postfix_qmgr_messages_removed_total == 2");
    assertHealthy();

    RealServers.stop(sink);
    assertThat(site.run(send, 101, port)).isTrue();
    site.await("mail", "deliveries", CRITICAL);
    site.await("mail", "queue", WARNING);

    RealServers.stop(master);
    site.await("mail", "server", CRITICAL);
  }

  @Test
  void bind_forwarderAndServersAreLost_isCriticalWithTheLastOne() throws Exception {
    String named = program("/usr/sbin/named", "bind9");
    Path exporter = Programs.require("prometheus-bind-exporter");
    site.write("zone", "$TTL 60\n@ SOA ns root 1 60 60 60 60\n@ NS ns\nns A 127.0.0.1\n");
    List<Process> servers = new ArrayList<>();
    int[] ports = {freePort(), freePort()};
    int[] exporters = new int[ports.length];
    for (int i = 0; i < ports.length; i++) {
      int statistics = freePort();
      String config =
          """
          options {
            directory "@/"; pid-file none; session-keyfile none; dnssec-validation no; notify no;
            listen-on port %d { 127.0.0.1; }; listen-on-v6 { none; }; query-source address 127.0.0.1;
            forward only; forwarders { 127.0.0.1 port %d; };
          };
          controls { };
          statistics-channels { inet 127.0.0.1 port %d; };
          zone "site" { type primary; file "zone"; };
          """
              .formatted(ports[i], freePort(), statistics);
      servers.add(site.start("%s -g -4 -n 1 -c %s", named, site.write("named" + i, config)));
      exporters[i] =
          site.exporter("%s --bind.stats-url=http://127.0.0.1:%d/", exporter, statistics);
    }
    site.scrape("bind", exporters);

    assertThat(site.init("sum(bind_up) == 2")).contains("classpath:bind-trends.yaml");
    assertHealthy();

    ask("127.0.0.1", ports[0], "lost");
    site.await("bind", "failures", WARNING);
    site.await("bind", "all-failures", CRITICAL);

    RealServers.stop(servers.get(0));
    site.await("bind", "server", WARNING);
    RealServers.stop(servers.get(1));
    site.await("bind", "server", CRITICAL);
  }

  @Test
  void unbound_forwarderAndServersAreLost_isCriticalWithTheLastOne() throws Exception {
    String unbound = program("/usr/sbin/unbound", "unbound");
    Path blackbox = Programs.require("prometheus-blackbox-exporter");
    int port = freePort();
    List<Process> servers = new ArrayList<>();
    List<HttpServer> exporters = new ArrayList<>();
    try {
      for (int i = 1; i <= 2; i++) {
        String config =
            site.write(
                "unbound" + i,
                """
                server:
                  interface: 127.0.0.%1$d
                  port: %2$d
                  outgoing-interface: 127.0.0.1
                  do-ip6: no
                  username: ""
                  chroot: ""
                  pidfile: ""
                  directory: "@/"
                  use-syslog: no
                  module-config: iterator
                  extended-statistics: yes
                  local-data: "site. A 127.0.0.1"
                remote-control:
                  control-enable: yes
                  control-interface: @/control%1$d
                # It refuses to ask a forwarder on loopback, so all other names fail.
                forward-zone:
                  name: .
                  forward-addr: 127.0.0.1@%3$d
                """
                    .formatted(i, port, freePort()));
        servers.add(site.start("%s -d -c %s", unbound, config));
        exporters.add(unboundExporter(config));
      }
      site.scrape(
          "unbound", exporters.stream().mapToInt(one -> one.getAddress().getPort()).toArray());
      String modules =
          "modules: { site: { prober: dns, dns: { query_name: site, query_type: A, preferred_ip_protocol: ip4 } } }";
      site.addJob(
          """
          job_name: probes, metrics_path: /probe, params: { module: [site] }, \
          static_configs: [{ targets: ['127.0.0.1:%1$d', '127.0.0.2:%1$d'] }], relabel_configs: [\
          { source_labels: [__address__], target_label: __param_target }, \
          { source_labels: [__address__], target_label: instance }, \
          { target_label: __address__, replacement: '127.0.0.1:%2$d' }]\
          """
              .formatted(
                  port, site.exporter("%s --config.file=%s", blackbox, site.write("m", modules))));

      assertThat(site.init("sum(unbound_up) + sum(probe_success) == 4"))
          .contains("classpath:unbound-trends.yaml", "stand in for each other");
      assertHealthy();

      ask("127.0.0.1", port, "lost");
      site.await("unbound", "failures", WARNING);

      RealServers.stop(servers.get(0));
      site.await("unbound", "server", WARNING);
      site.await("blackbox", "reachable", WARNING);
      RealServers.stop(servers.get(1));
      site.await("unbound", "server", CRITICAL);
      site.await("blackbox", "reachable", CRITICAL);
    } finally {
      exporters.forEach(one -> one.stop(0));
    }
  }

  /** Debian has no unbound_exporter. This gives two of its metrics, from the same statistics. */
  private HttpServer unboundExporter(String config) throws IOException {
    Pattern answers = Pattern.compile("num\\.answer\\.rcode\\.(\\w+)=(\\d+)");
    HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext(
        "/metrics",
        exchange -> {
          StringBuilder text = new StringBuilder();
          for (String line : site.output("/usr/sbin/unbound-control -c %s stats_noreset", config)) {
            Matcher count = answers.matcher(line);
            if (count.matches()) {
              text.append(count.replaceFirst("unbound_answer_rcodes_total{rcode=\"$1\"} $2\n"));
            }
          }
          byte[] body = (text + "unbound_up " + (text.isEmpty() ? 0 : 1) + "\n").getBytes(UTF_8);
          exchange.getResponseHeaders().add("Content-Type", "text/plain; version=0.0.4");
          exchange.sendResponseHeaders(200, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    server.start();
    return server;
  }

  /** Asks a name server a hundred times for the address of a name with one label. */
  private static void ask(String host, int port, String name) throws IOException {
    byte[] query =
        ("\0\1\1\0\0\1\0\0\0\0\0\0" + (char) name.length() + name + "\0\0\1\0\1").getBytes(UTF_8);
    try (DatagramSocket socket = new DatagramSocket(new InetSocketAddress("127.0.0.1", 0))) {
      socket.connect(new InetSocketAddress(host, port));
      socket.setSoTimeout((int) Polling.PATIENCE.toMillis());
      for (int i = 0; i < 100; i++) {
        socket.send(new DatagramPacket(query, query.length));
        socket.receive(new DatagramPacket(new byte[512], 512));
      }
    }
  }

  @Test
  void postgres_archiveIsGone_warnsUntilItIsBack() throws Exception {
    Path exporter = Programs.require("prometheus-postgres-exporter");
    String bin = site.output("%s --bindir", Programs.require("pg_config", "postgresql")).get(0);
    String initdb = program(bin + "/initdb", "postgresql");
    String asOwner = IS_ROOT ? "setpriv --reuid=postgres --regid=postgres --clear-groups " : "";
    Files.setPosixFilePermissions(
        Files.createDirectory(folder.resolve("own")), PosixFilePermissions.fromString("rwxrwxrwx"));
    int port = freePort();
    assertThat(site.run("%s%s -N -A trust -U postgres @/own/data", asOwner, initdb)).isTrue();
    site.write(
        "own/data/postgresql.conf",
        """
        listen_addresses = '127.0.0.1'
        port = %d
        unix_socket_directories = ''
        fsync = off
        archive_mode = on
        archive_command = 'test -d @/archive'
        """
            .formatted(port));
    site.start("%s%s/postgres -D @/own/data", asOwner, bin);
    String url = "postgresql://postgres@127.0.0.1:%d/postgres?sslmode=disable".formatted(port);
    site.scrape("postgres", site.exporter("env DATA_SOURCE_NAME=%s %s", url, exporter));
    site.write("switch.sql", "select pg_create_restore_point('x'); select pg_switch_wal();");

    site.init("pg_up == 1 and on () pg_stat_archiver_failed_count");
    site.await("postgres", "archiving", HEALTHY);

    assertThat(site.run("%s/psql -f switch.sql %s", bin, url)).isTrue();
    site.await("postgres", "archiving", WARNING);

    Files.createDirectory(folder.resolve("archive"));
    assertThat(site.run("%s/psql -f switch.sql %s", bin, url)).isTrue();
    site.await("postgres", "archiving", HEALTHY);
  }

  @Test
  void mariadb_wrongPassword_warnsUnlikeAProbeOfThePort() throws Exception {
    String server = program("/usr/sbin/mariadbd", "mariadb-server");
    Path client = Programs.require("mariadb", "mariadb-server");
    Path exporter = Programs.require("prometheus-mysqld-exporter");
    int port = freePort();
    String options = "--no-defaults --datadir=@/data --innodb-log-file-size=4M --skip-name-resolve";
    assertThat(
            site.run(
                "%s %s --skip-test-db --auth-root-authentication-method=normal",
                Programs.require("mariadb-install-db", "mariadb-server"), options))
        .isTrue();
    site.start(
        "%s %s --user=%s --bind-address=127.0.0.1 --port=%d --socket=@/socket",
        server, options, System.getProperty("user.name"), port);
    site.scrape("mysql", site.exporter("env DATA_SOURCE_NAME=root@unix(@/socket)/ %s", exporter));

    site.init("mysql_up == 1");
    for (int i = 0; i < 20; i++) {
      new Socket("127.0.0.1", port).close();
    }
    site.awaitSamples("increase(mysql_global_status_aborted_connects[1m]) >= 20");
    assertHealthy();

    for (int i = 0; i < 10; i++) {
      assertThat(site.run("%s --no-defaults -S @/socket -u root -pwrong -e exit", client))
          .isFalse();
    }
    site.await("mysql", "logins", WARNING);
  }
}
