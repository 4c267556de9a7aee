package dev.panopticon.samples.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.panopticon.core.cluster.ClusterStatus;
import dev.panopticon.core.rating.Rating;
import dev.panopticon.core.sample.Labels;
import dev.panopticon.core.sample.SampleText;
import dev.panopticon.prometheus.PrometheusSource;
import dev.panopticon.rules.RuleFiles;
import dev.panopticon.testing.Generation;
import dev.panopticon.testing.RemoteWrite;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntToDoubleFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The packs of brokers notice work that waits while nothing is done, on a real Prometheus. */
class StalledWorkIT {
  private static final int HISTORY_SECONDS = 1_200;

  /** Samples reach this far into the future, so that they stay current while the tests run. */
  private static final int FUTURE_SECONDS = 120;

  private static final String NATS =
      "{account='A',stream_name='orders',consumer_name='mail',is_consumer_leader='true'}";

  /** The series of one queue: its backlog, and a number that grows with its progress. */
  record Broker(String name, String pack, String job, String waiting, String done) {
    @Override
    public String toString() {
      return name;
    }
  }

  private static final List<Broker> BROKERS =
      List.of(
          new Broker(
              "Kafka",
              "kafka-exporter",
              "kafka-exporter",
              "kafka_consumergroup_lag{consumergroup='mail',topic='orders',partition='0'}",
              "kafka_consumergroup_current_offset{consumergroup='mail',topic='orders',partition='0'}"),
          new Broker(
              "RabbitMQ by queue",
              "rabbitmq",
              "rabbitmq",
              "rabbitmq_queue_messages_unacked{vhost='/',queue='mail'}",
              "rabbitmq_channel_messages_acked_total{channel='c',vhost='/',queue='mail'}"),
          new Broker(
              "RabbitMQ in total",
              "rabbitmq",
              "rabbitmq",
              "rabbitmq_queue_messages_unacked",
              "rabbitmq_global_messages_acknowledged_total{protocol='amqp091'}"),
          new Broker(
              "rabbitmq_exporter",
              "rabbitmq-exporter",
              "rabbitmq-exporter",
              "rabbitmq_queue_messages_unacknowledged{vhost='/',queue='mail'}",
              "rabbitmq_queue_messages_ack_total{vhost='/',queue='mail'}"),
          new Broker(
              "JetStream",
              "nats-jetstream",
              "nats",
              "jetstream_consumer_num_pending" + NATS,
              "jetstream_consumer_delivered_stream_seq" + NATS),
          new Broker(
              "JetStream with a prefix",
              "nats-jetstream",
              "nats",
              "nats_consumer_num_pending" + NATS,
              "nats_consumer_delivered_stream_seq" + NATS));

  /** What happens to a queue. Times are seconds from the start of the test. */
  enum Event {
    HANGS(Rating.WARNING, 2, -HISTORY_SECONDS, -600),
    WORKS_OFF_A_BACKLOG(Rating.HEALTHY, 900, -HISTORY_SECONDS, FUTURE_SECONDS),
    RESTARTS(Rating.HEALTHY, 900, -HISTORY_SECONDS, -60),
    HAS_NOTHING_TO_DO(Rating.HEALTHY, 0, -HISTORY_SECONDS, -600),
    GETS_WORK_AFTER_A_PAUSE(Rating.HEALTHY, 900, -30, -600);

    private final Rating expected;
    private final int backlog;
    private final int backlogSince;
    private final int progressUntil;

    Event(Rating expected, int backlog, int backlogSince, int progressUntil) {
      this.expected = expected;
      this.backlog = backlog;
      this.backlogSince = backlogSince;
      this.progressUntil = progressUntil;
    }
  }

  private static ServerProcess server;

  @BeforeAll
  static void start(@TempDir Path temp) throws Exception {
    server =
        ServerProcess.startPrometheus(
            Generation.CURRENT.prometheus(),
            "storage: { tsdb: { out_of_order_time_window: 1d } }\n",
            temp,
            ServerProcess.freePort(),
            "--web.enable-remote-write-receiver");
    RemoteWrite write = new RemoteWrite(Instant.now().plusSeconds(FUTURE_SECONDS));
    for (Broker broker : BROKERS) {
      for (Event event : Event.values()) {
        Map<String, String> target =
            Map.of("job", broker.job(), "instance", "a:1", "story", broker + "/" + event);
        add(write, "up", target, at -> 1);
        add(write, "rabbitmq_build_info", target, at -> 1);
        add(write, broker.waiting(), target, at -> at < event.backlogSince ? 0 : event.backlog);
        add(write, broker.done(), target, at -> 9_000 + Math.min(at, event.progressUntil));
      }
    }
    write.sendTo(server.uri());
  }

  private static void add(
      RemoteWrite write, String series, Map<String, String> target, IntToDoubleFunction value) {
    Labels parsed = SampleText.parse(series.replace('\'', '"') + " 0").get(0).labels();
    Map<String, String> labels = new HashMap<>(parsed.asMap());
    labels.putAll(target);
    write.add(
        parsed.metric(),
        labels,
        HISTORY_SECONDS + FUTURE_SECONDS,
        0,
        age -> value.applyAsDouble(FUTURE_SECONDS - age));
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  static Stream<Arguments> stories() {
    return BROKERS.stream()
        .flatMap(broker -> Stream.of(Event.values()).map(event -> Arguments.of(broker, event)));
  }

  @ParameterizedTest(name = "{0}: the consumer {1}")
  @MethodSource("stories")
  void stalled_isAWarning_onlyIfWorkWaitsWithoutProgress(Broker broker, Event event) {
    String rules =
        """
        panopticon: 1
        cluster: shop
        where: { story: "%s/%s" }
        components:
          broker: { extends: "classpath:%s-trends.yaml"%s }
        """
            .formatted(
                broker,
                event,
                broker.pack(),
                broker.pack().equals("rabbitmq") ? ", with: { rabbitmq_nodes: 1 }" : "");

    try (PrometheusSource source =
        PrometheusSource.at(server.uri()).withDeadline(Duration.ofMinutes(1))) {
      ClusterStatus status = RuleFiles.parse("shop", rules, Map.of()).evaluate(source);

      assertThat(status.component("broker").orElseThrow().checks())
          .filteredOn(one -> one.check().id().equals("stalled"))
          .map(one -> one.rating())
          .as(status.explain())
          .containsExactly(event.expected);
    }
  }
}
