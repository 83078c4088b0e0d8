package io.ottla.integration.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.ottla.limits.conventions.ScheduledTopic;
import io.ottla.server.cli.Ran;
import io.ottla.testkit.OttlaCluster;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.common.utils.Utils;

/** A cluster, and a user who schedules records with a Kafka client, over HTTP and with the commands. */
record ScheduleSite(OttlaCluster cluster, Admin admin) implements AutoCloseable {
    static final Duration LIMIT = Duration.ofSeconds(120);

    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    static ScheduleSite of(OttlaCluster.Builder nodes) {
        OttlaCluster cluster = nodes.start();
        return new ScheduleSite(cluster, Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers())));
    }

    /** The headers are given without their prefix, as in {@code id=a}. */
    static ProducerRecord<String, String> scheduled(String topic, String key, String value, String... headers) {
        ProducerRecord<String, String> record = new ProducerRecord<>(ScheduledTopic.NAME, key, value);
        record.headers().add(ScheduledTopic.TOPIC, Utils.utf8(topic));
        Stream.of(headers)
                .map(one -> one.split("=", 2))
                .forEach(one -> record.headers().add(ScheduledTopic.PREFIX + one[0], Utils.utf8(one[1])));
        return record;
    }

    Producer<String, String> producer(Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(more);
        settings.put("bootstrap.servers", cluster.bootstrapServers());
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    /** Returns when every running node knows the topic. */
    void create(NewTopic topic) throws Exception {
        admin.createTopics(List.of(topic)).all().get();
        String path = topic(topic.name());
        for (int node : IntStream.rangeClosed(1, cluster.size())
                .filter(cluster::isRunning)
                .toArray()) {
            await().atMost(LIMIT)
                    .until(() -> send(node, "GET /console/api/topics/" + topic.name(), "")
                                            .statusCode()
                                    == 200
                            && send(node, "GET " + path, "").statusCode() == 200);
        }
    }

    String topic(String name) throws Exception {
        return "/v3/clusters/" + admin.describeCluster().clusterId().get() + "/topics/" + name;
    }

    int leader() throws Exception {
        return admin.describeTopics(List.of(ScheduledTopic.NAME))
                .allTopicNames()
                .get()
                .get(ScheduledTopic.NAME)
                .partitions()
                .getFirst()
                .leader()
                .id();
    }

    /** Single quotes in the body stand for double ones. */
    HttpResponse<String> send(int node, String call, String body) throws Exception {
        String[] parts = call.split(" ");
        return HTTP.send(
                HttpRequest.newBuilder(URI.create(cluster.httpUrl(node) + parts[1]))
                        .header("Content-Type", "application/json")
                        .method(parts[0], HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')))
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }

    JsonNode json(int node, String call, String body) throws Exception {
        return new ObjectMapper().readTree(send(node, call, body).body());
    }

    String run(int node, int exitCode, String line, String input) {
        Ran ran = Ran.command(
                line
                        + (line.startsWith("produce")
                                ? " -b " + cluster.bootstrapServers(node)
                                : " --url " + cluster.httpUrl(node)),
                input);
        assertThat(ran.exitCode()).as("%s: %s", line, ran.output()).isEqualTo(exitCode);
        return ran.output();
    }

    void awaitPending(int node, String topic, long count) {
        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(json(node, "GET /scheduled?limit=1&topic=" + topic, "")
                                .path("total")
                                .asLong(-1))
                        .isEqualTo(count));
    }

    /** Gives each committed record to the visitor, until there have been so many and the topic has no more. */
    void read(String topic, int count, java.util.function.Consumer<ConsumerRecord<String, String>> visitor) {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers",
                cluster.bootstrapServers(),
                "isolation.level",
                "read_committed",
                "max.poll.records",
                20_000);
        try (Consumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            List<TopicPartition> partitions = consumer.partitionsFor(topic).stream()
                    .map(one -> new TopicPartition(topic, one.partition()))
                    .toList();
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            AtomicInteger read = new AtomicInteger();
            await().atMost(LIMIT.multipliedBy(3))
                    .pollInSameThread()
                    .pollInterval(Duration.ofMillis(1))
                    .until(() -> {
                        consumer.poll(Duration.ofMillis(50)).forEach(visitor.andThen(_ -> read.incrementAndGet()));
                        return read.get() >= count
                                && consumer.endOffsets(partitions).entrySet().stream()
                                        .allMatch(end -> consumer.position(end.getKey()) >= end.getValue());
                    });
        }
    }

    List<ConsumerRecord<String, String>> read(String topic, int count) {
        List<ConsumerRecord<String, String>> records = new ArrayList<>();
        read(topic, count, records::add);
        return records;
    }

    List<String> values(String topic, int count) {
        return read(topic, count).stream().map(ConsumerRecord::value).toList();
    }

    @Override
    public void close() {
        admin.close();
        cluster.close();
    }
}
