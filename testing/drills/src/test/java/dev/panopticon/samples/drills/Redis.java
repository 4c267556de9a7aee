package dev.panopticon.samples.drills;

import dev.panopticon.samples.lab.Await;
import dev.panopticon.samples.lab.ServerProcess;
import dev.panopticon.testing.Programs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Redis with two replicas and three sentinels, each with an exporter beside it. It serves while the
 * master that the sentinels name takes a write.
 */
final class Redis implements TestedSystem {
  /**
   * A sentinel that starts over ten seconds after the master died takes all replicas for outdated.
   * Elections then repeat, after twice the failover timeout, until another sentinel wins.
   */
  private static final String SENTINEL =
      """
      port %d
      bind 127.0.0.1
      dir %s
      sentinel monitor drill 127.0.0.1 %d 2
      sentinel down-after-milliseconds drill 1000
      sentinel failover-timeout drill 3000
      """;

  /** The time for client retries: a second until a master counts as down, and the election. */
  private static final Duration A_FAILOVER = Duration.ofSeconds(5);

  private final Path client;
  private final Map<Member, Integer> ports = new LinkedHashMap<>();
  private final List<Member> exporters = new ArrayList<>();
  private final List<ScrapeTarget> targets = new ArrayList<>();

  private Redis(Path client) {
    this.client = client;
  }

  /** Starts r1, r2 and r3 (Redis, with r1 as master), and s1, s2 and s3 (sentinels). */
  static Redis start(Path folder) throws IOException {
    Redis redis = new Redis(Programs.require("redis-cli", "redis-tools"));
    int masterPort = ServerProcess.freePort();
    redis.addServers(masterPort, folder);
    redis.addSentinels(masterPort, folder);
    redis.addExporters(folder);
    Stream.concat(redis.members().stream(), redis.exporters.stream()).forEach(Member::start);
    return redis;
  }

  private void addServers(int masterPort, Path folder) throws IOException {
    Path program = Programs.require("redis-server");
    for (String name : List.of("r1", "r2", "r3")) {
      boolean isMaster = ports.isEmpty();
      int port = isMaster ? masterPort : ServerProcess.freePort();
      List<String> command = new ArrayList<>();
      command.add(program.toString());
      command.addAll(List.of("--port", "" + port, "--bind", "127.0.0.1", "--save", ""));
      command.addAll(List.of("--dir", Files.createDirectory(folder.resolve(name)).toString()));
      if (!isMaster) {
        command.addAll(List.of("--replicaof", "127.0.0.1 " + masterPort));
      }
      ports.put(Member.of(name, command, folder), port);
    }
  }

  private void addSentinels(int masterPort, Path folder) throws IOException {
    Path program = Programs.require("redis-sentinel");
    for (String name : List.of("s1", "s2", "s3")) {
      int port = ServerProcess.freePort();
      Path file = folder.resolve(name + ".conf");
      Files.writeString(file, SENTINEL.formatted(port, folder, masterPort));
      ports.put(Member.of(name, List.of(program.toString(), file.toString()), folder), port);
    }
  }

  private void addExporters(Path folder) throws IOException {
    Path program = Programs.require("prometheus-redis-exporter");
    for (Member member : members()) {
      int port = ServerProcess.freePort();
      List<String> command =
          List.of(
              program.toString(),
              "--redis.addr=redis://127.0.0.1:" + ports.get(member),
              "--web.listen-address=127.0.0.1:" + port);
      exporters.add(Member.of("exporter-of-" + member.name(), command, folder));
      String job = isSentinel(member) ? "redis-sentinel" : "redis";
      targets.add(new ScrapeTarget(job, member.name() + ":9121", port));
    }
  }

  private static boolean isSentinel(Member member) {
    return member.name().startsWith("s");
  }

  List<ScrapeTarget> targets() {
    return List.copyOf(targets);
  }

  @Override
  public List<Member> members() {
    return List.copyOf(ports.keySet());
  }

  @Override
  public List<Member> withRole(String part) {
    return part.equals("sentinel")
        ? members().stream().filter(Redis::isSentinel).toList()
        : running(false).filter(member -> role(member).startsWith(part)).toList();
  }

  private Stream<Member> running(boolean sentinels) {
    return members().stream()
        .filter(member -> member.isRunning() && isSentinel(member) == sentinels);
  }

  /** Returns master or replica; Redis calls the latter slave. */
  private String role(Member server) {
    return cli(server, "role").text().replaceFirst("^slave", "replica");
  }

  @Override
  public ActualState probe() {
    boolean isServed = Await.until(A_FAILOVER, () -> running(true).anyMatch(this::leadsToAWrite));
    List<String> words = running(false).map(this::role).toList();
    boolean isWhole =
        members().stream().allMatch(Member::isRunning)
            && words.stream().filter(role -> role.startsWith("replica")).count() == 2
            && running(true)
                .allMatch(sentinel ->
                    cli(sentinel, "sentinel", "ckquorum", "drill").text().startsWith("OK 3 "));
    return new ActualState(isServed, isWhole, words.toString());
  }

  /** Asks a sentinel for the master and writes there, as clients do. */
  private boolean leadsToAWrite(Member sentinel) {
    CommandResult master = cli(sentinel, "sentinel", "get-master-addr-by-name", "drill");
    return running(false)
        .filter(server -> master.text().endsWith("\n" + ports.get(server)))
        .anyMatch(server -> cli(server, "set", "drill", "value").text().equals("OK"));
  }

  private CommandResult cli(Member member, String... words) {
    List<String> command = new ArrayList<>();
    command.addAll(List.of(client.toString(), "-p", ports.get(member).toString()));
    command.addAll(List.of(words));
    return CommandResult.by(command);
  }

  @Override
  public void close() {
    TestedSystem.super.close();
    exporters.forEach(Member::close);
  }
}
