package dev.panopticon.samples.statuspage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.sample.Answer;
import dev.panopticon.core.sample.Query;
import dev.panopticon.core.sample.RecordedSamples;
import dev.panopticon.core.sample.SampleSource;
import dev.panopticon.core.sample.Snapshot;
import dev.panopticon.rules.RuleWatch;
import dev.panopticon.samples.options.SampleFeed;
import dev.panopticon.samples.statuspage.live.LiveCluster;
import dev.panopticon.samples.statuspage.web.WebServerConfig;
import dev.panopticon.testing.Polling;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The page as it runs, over scrapes of the lab that can be changed, read over HTTP. */
public final class RunningPage implements AutoCloseable {
  static final Path RULES = Path.of("../../rules/swarm-cluster.yaml");
  private static final HttpClient CLIENT = HttpClient.newHttpClient();

  private final URI address;
  private final Runnable end;
  private final SwitchedLab lab;
  private List<String> login = List.of();

  private RunningPage(URI address, Runnable end, SwitchedLab lab) {
    this.address = address;
    this.end = end;
    this.lab = lab;
  }

  /** An answer. */
  record Reply(int code, String text, Map<String, List<String>> headers) {
    JsonNode json() {
      return JsonMapper.shared().readTree(text);
    }

    String error() {
      return code + " " + json().path("error").asString();
    }
  }

  /** Answers as the lab does under a fault, at the time of the clock. */
  static final class SwitchedLab implements SampleSource {
    /** The fault of a source that answers nothing. */
    static final String DOWN = "down";

    private final Map<String, RecordedSamples> scrapes = new ConcurrentHashMap<>();
    private final Clock clock;
    private volatile String fault;

    SwitchedLab(Clock clock, String fault) {
      this.clock = clock;
      this.fault = fault;
    }

    void show(String other) {
      fault = other;
    }

    @Override
    public Snapshot fetch(Collection<Query> queries) {
      String shown = fault;
      if (shown.equals(DOWN)) {
        return new Snapshot(
            clock.instant(),
            queries.stream()
                .collect(
                    Collectors.toMap(
                        query -> query, query -> Answer.failed("connection refused"))));
      }
      RecordedSamples samples = scrapes.computeIfAbsent(shown, this::read);
      return new Snapshot(clock.instant(), samples.fetch(queries).answers());
    }

    private RecordedSamples read(String name) {
      try {
        return RecordedSamples.read(Path.of("../lab", name), clock.instant());
      } catch (IOException bad) {
        throw new IllegalStateException(bad);
      }
    }
  }

  static RunningPage start(Path data, String fault) {
    return start(data, fault, WebServerConfig.ofThisMachine(0));
  }

  static RunningPage start(Path data, String fault, WebServerConfig door) {
    return start(RULES, new SwitchedLab(Clock.systemUTC(), fault), data, door);
  }

  /** Starts one whose time is later. */
  static RunningPage startLater(Duration later, Path data, String fault) {
    Clock clock = Clock.offset(Clock.systemUTC(), later);
    return start(RULES, new SwitchedLab(clock, fault), data, WebServerConfig.ofThisMachine(0));
  }

  static RunningPage start(Path file, SwitchedLab lab, Path data, WebServerConfig door) {
    RuleWatch rules = RuleWatch.builder(file).start();
    LiveCluster.Plan plan =
        new LiveCluster.Plan(
            file,
            rules,
            new SampleFeed(
                lab,
                Optional.of(URI.create("http://me:secret@prometheus.example.org:9090/mon/")),
                Duration.ZERO),
            Duration.ofMillis(200),
            lab.clock);
    StatusPage page = start(plan, data, door);
    return new RunningPage(
        page.address(),
        () -> {
          page.close();
          rules.close();
        },
        lab);
  }

  /** Starts it on a shop, and replays its last hour. */
  public static RunningPage of(DraftedShop shop, Path data) {
    RuleWatch rules = RuleWatch.builder(shop.rules).start();
    SampleFeed feed =
        new SampleFeed(shop.source, Optional.of(shop.server.uri()), Duration.ofMinutes(1));
    StatusPage page =
        StatusPage.start(
            List.of(
                new LiveCluster.Plan(
                    shop.rules, rules, feed, Duration.ofSeconds(5), Clock.systemUTC())),
            new StatusPage.Settings(
                data, Duration.ofHours(1), Optional.empty(), Optional.empty(), false),
            WebServerConfig.ofThisMachine(0));
    return new RunningPage(
        page.address(),
        () -> {
          page.close();
          rules.close();
        },
        null);
  }

  /** Starts it by its command line, on a free port, and with a short interval by default. */
  static RunningPage command(Path data, Object... arguments) {
    List<Object> all = new ArrayList<>(List.of(arguments));
    if (!all.contains("--interval")) {
      all.addAll(List.of("--interval", "500ms"));
    }
    return exactCommand(data, all.toArray());
  }

  /** Starts it with exactly these arguments, on a free port. */
  public static RunningPage exactCommand(Path data, Object... arguments) {
    List<Object> all = new ArrayList<>(List.of(arguments));
    all.addAll(List.of("--port", 0, "--data", data));
    String[] args = all.stream().map(String::valueOf).toArray(String[]::new);
    CompletableFuture<String> started = new CompletableFuture<>();
    CompletableFuture<Integer> ended = new CompletableFuture<>();
    PrintStream out =
        new PrintStream(OutputStream.nullOutputStream(), true, UTF_8) {
          @Override
          public void println(String line) {
            started.complete(line);
          }
        };
    Thread thread =
        new Thread(() -> {
          ended.complete(Main.run(out, System.err, args));
          started.complete("it did not start");
        });
    thread.start();
    assertThat(started.join()).startsWith("http");
    return new RunningPage(
        URI.create(started.join().split(" ", 2)[0]),
        () -> {
          thread.interrupt();
          assertThat(ended.join()).isZero();
        },
        null);
  }

  /** Sends {@code NAME:PASSWORD} with all further requests. */
  void signIn(String user) {
    login =
        List.of(
            "Authorization", "Basic " + Base64.getEncoder().encodeToString(user.getBytes(UTF_8)));
  }

  /** Names a user in all further requests, as a proxy does. */
  void signIn(String header, String user) {
    login = List.of(header, user);
  }

  private HttpRequest.Builder request(String path) {
    HttpRequest.Builder request = HttpRequest.newBuilder(uri(path));
    return login.isEmpty() ? request : request.header(login.get(0), login.get(1));
  }

  /** Returns the first document of the API that meets a condition. */
  JsonNode awaitJson(String path, Predicate<JsonNode> wanted) throws Exception {
    JsonNode[] last = new JsonNode[1];
    Polling.await(
        () -> {
          last[0] = get("/api/v1/" + path).json();
          return wanted.test(last[0]);
        },
        () -> path + " stays " + last[0]);
    return last[0];
  }

  /** Returns the first document of the API that has a text at a JSON pointer. */
  JsonNode awaitJson(String path, String pointer, String text) throws Exception {
    return awaitJson(path, json -> json.at(pointer).asString("").equals(text));
  }

  /** Returns one property of each item of a list. */
  static List<String> each(JsonNode list, String name) {
    return list.valueStream().map(item -> item.path(name).asString()).toList();
  }

  static StatusPage start(LiveCluster.Plan plan, Path data, WebServerConfig door) {
    return StatusPage.start(
        List.of(plan),
        new StatusPage.Settings(data, Duration.ZERO, Optional.empty(), Optional.empty(), false),
        door);
  }

  /** Returns the scheme, host and port, without a final slash. */
  public URI origin() {
    return URI.create("http://127.0.0.1:" + address.getPort());
  }

  URI address() {
    return address;
  }

  /** Changes the fault and waits until the page tells it. */
  void show(String fault, String rating) throws Exception {
    lab.show(fault);
    awaitRating(rating);
  }

  void awaitRating(String rating) throws Exception {
    Polling.await()
        .until(() -> get("/api/v1/status").json().path("rating").asString().equals(rating));
  }

  Reply get(String path, String... headers) throws Exception {
    return send(request(path), headers);
  }

  static Reply get(URI address) throws Exception {
    return send(HttpRequest.newBuilder(address));
  }

  Reply post(String path, String json) throws Exception {
    return change("POST", path, json);
  }

  Reply delete(String path) throws Exception {
    return change("DELETE", path, "");
  }

  private Reply change(String method, String path, String json) throws Exception {
    return send(
        request(path).method(method, HttpRequest.BodyPublishers.ofString(json)),
        "Content-Type",
        "application/json",
        "Origin",
        address().toString().replaceFirst("/$", ""),
        "X-Panopticon-Token",
        token());
  }

  String token() throws Exception {
    return get("/api/v1/session").json().path("token").asString();
  }

  URI uri(String path) {
    return address().resolve(path);
  }

  private static Reply send(HttpRequest.Builder request, String... headers) throws Exception {
    if (headers.length > 0) {
      request.headers(headers);
    }
    HttpResponse<String> response =
        CLIENT.send(request.build(), HttpResponse.BodyHandlers.ofString());
    return new Reply(response.statusCode(), response.body(), response.headers().map());
  }

  /** Sends lines as they are, for requests that no client makes, and returns all that comes. */
  String raw(String... lines) throws IOException {
    try (Socket socket = new Socket("127.0.0.1", address().getPort())) {
      socket.setSoTimeout(20_000);
      String request = String.join("\r\n", lines) + "\r\nConnection: close\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  @Override
  public void close() {
    end.run();
  }
}
