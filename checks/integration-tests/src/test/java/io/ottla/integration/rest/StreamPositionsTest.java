package io.ottla.integration.rest;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.limits.level.Capability;
import io.ottla.testkit.OttlaCluster;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every kind of stream resumes at its position, and is told when that is not in the log (safety rules H1 and H2). */
@Timeout(120)
@Tag("nodes")
@Tag("part:http")
class StreamPositionsTest {
    private static final String EVENTS = "text/event-stream";
    private static final AtomicInteger NAMES = new AtomicInteger();

    private static OttlaCluster broker;
    private static Admin admin;
    private static RestClient rest;
    private static String cluster;

    private final String topic = "t" + NAMES.incrementAndGet();
    private final String records = cluster + "/topics/" + topic + "/records";

    enum Kind {
        EVENTS,
        LINES,
        SOCKET
    }

    private record Open(Supplier<JsonNode> elements, Runnable end) implements AutoCloseable {
        JsonNode next() {
            return elements.get();
        }

        @Override
        public void close() {
            end.run();
        }
    }

    @BeforeAll
    static void start() {
        broker = OttlaCluster.start();
        admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()));
        rest = new RestClient(broker.httpUrl());
        cluster = "/v3/clusters/"
                + rest.get("/v3/clusters").json().at("/data/0/cluster_id").asText();
    }

    @AfterAll
    static void stop() {
        admin.close();
        broker.close();
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void aStreamFromTheEndResumesBeforeAndAfterItsFirstRecord(Kind kind) throws Exception {
        create(3);
        produce("old", 30, 3);
        String position;
        try (Open stream = open(kind, "")) {
            position = positionOf(stream.next());
        }
        produce("missed", 3, 3);

        List<String> values = new ArrayList<>();
        for (int cuts = 0; cuts < 3; cuts++) {
            try (Open stream = open(kind, "&last_event_id=" + position)) {
                assertThat(positionOf(stream.next())).isEqualTo(position);
                JsonNode record = stream.next();
                values.add(record.at("/value/data").asText());
                position = positionOf(record);
            }
        }

        assertThat(values).containsExactlyInAnyOrder("missed0", "missed1", "missed2");
        assertThat(rest.get(records + "?live=false&last_event_id=" + position).lines())
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource(Kind.class)
    void aReaderIsToldOfATrimAndOfANewTopic(Kind kind) throws Exception {
        create(1);
        produce("first", 10, 1);
        String position = endPosition();
        produce("second", 60, 1);
        trim(60);

        try (Open stream = open(kind, "&last_event_id=" + position)) {
            assertThat(stream.next().path("gap").toString())
                    .contains("Offsets 10 to 59 of partition 0 were deleted")
                    .contains("RECORDS_GONE")
                    .contains("[{\"partition_id\":0,\"offset\":10,\"next_offset\":60}]");
            assertThat(stream.next().at("/value/data").asText()).isEqualTo("second50");
        }
        recreate();
        produce("third", 60, 1);

        try (Open stream = open(kind, "&last_event_id=" + position)) {
            assertThat(stream.next().at("/gap/cause").asText()).isEqualTo("TOPIC_RECREATED");
            assertThat(stream.next().at("/value/data").asText()).isEqualTo("third0");
        }
    }

    @Test
    void aStreamThatCannotTellOfAGapIsRefusedAndEventsTellUnasked() throws Exception {
        create(1);
        produce("v", 60, 1);
        trim(20);

        for (String query : List.of("?offsets=0:10", "?last_event_id=0:100")) {
            RestClient.Answer refused = rest.get(records + query + "&live=false");
            assertThat(refused.errorCode()).isEqualTo(41001);
            assertThat(refused.raw().body()).contains("notices=true");
        }
        assertThat(rest.get(records + "?live=false", "Accept", EVENTS, "Last-Event-ID", "0:100")
                        .raw()
                        .body())
                .startsWith("event: gap\n")
                .contains("\"v20\"", "\"v59\"");
        assertThat(rest.get(records + "?offset=0&live=false").lines()).hasSize(40);
    }

    @Test
    void aTrimUnderASlowReaderIsToldOrBreaksTheStreamOff() throws Exception {
        create(1);
        produce("x".repeat(20_000), 2_000, 1);
        try (Open told = open(Kind.LINES, "&from=beginning&live=false");
                StreamClient plain = StreamClient.open(broker.httpUrl() + records + "?from=beginning&live=false")) {
            told.next();
            plain.next();
            trim(1_990);

            long next = 0;
            JsonNode element = told.next();
            for (; element.has("offset"); element = told.next()) {
                assertThat(element.path("offset").asLong()).isEqualTo(next++);
            }
            assertThat(element.at("/gap/partitions/0/offset").asLong()).isEqualTo(next);
            assertThat(told.next().path("offset").asLong()).isEqualTo(1_990);
            assertThatThrownBy(() -> {
                        for (long offset = 1; offset < 2_000; offset++) {
                            assertThat(plain.next().path("offset").asLong()).isEqualTo(offset);
                        }
                    })
                    .isInstanceOf(UncheckedIOException.class);
        }
    }

    @Test
    void anOpenStreamGetsNoRecordOfANewTopicWithItsName() throws Exception {
        create(1);
        produce("old", 5, 1);
        try (Open stream = open(Kind.LINES, "")) {
            stream.next();
            recreate();
            produce("new", 50, 1);

            assertThat(stream.next()).isNull();
        }
    }

    @Test
    void deletedMarkersAndOtherKeysAreNoGap() throws Exception {
        create(1);
        Map<String, Object> settings =
                Map.of("bootstrap.servers", broker.bootstrapServers(), "transactional.id", topic);
        String position;
        try (Open stream = open(Kind.LINES, "&key=mine");
                KafkaProducer<String, String> producer =
                        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            position = positionOf(stream.next());
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(topic, "mine", "a"));
            producer.send(new ProducerRecord<>(topic, "other", "b"));
            producer.commitTransaction();
            assertThat(stream.next().at("/value/data").asText()).isEqualTo("a");
        }
        List<JsonNode> whole = rest.get(records + "?notices=true&key=mine&live=false&last_event_id=" + position)
                .lines();
        trim(3);

        assertThat(whole.get(whole.size() - 1).path("end").asBoolean()).isTrue();
        assertThat(rest.get(records + "?live=false&last_event_id=" + positionOf(whole.get(whole.size() - 1)))
                        .status())
                .isEqualTo(200);
    }

    @Test
    void aReaderOfACompactedTopicIsToldWhenItMayHaveMissedADeletion() throws Exception {
        createCompacted();
        broker.send(topic, "key", "value");
        String position = endPosition();
        broker.send(topic, "key", null);

        await().atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(rest.get(records + "?notices=true&live=false&last_event_id=" + position)
                                .lines()
                                .get(0)
                                .at("/gap/cause")
                                .asText())
                        .isEqualTo("DELETIONS_EXPIRED"));
    }

    @Test
    void aSlowReaderIsToldOfThatOnItsOpenStreamAndAPollerThatKeepsUpIsNot() throws Exception {
        createCompacted();
        String value = "x".repeat(200_000);
        IntStream.range(0, 200).forEach(key -> broker.send(topic, "k" + key, value));
        try (Open slow = open(Kind.LINES, "&from=beginning&live=false")) {
            AtomicLong lastSentNanos = new AtomicLong(System.nanoTime());
            AtomicReference<String> polled = new AtomicReference<>(endPosition());
            await().pollInSameThread()
                    .during(Duration.ofSeconds(7))
                    .atMost(Duration.ofSeconds(60))
                    .until(() -> {
                        long sentNanos = System.nanoTime();
                        broker.send(topic, "polled", "v");
                        List<JsonNode> page = rest.get(
                                        records + "?notices=true&live=false&limit=1&last_event_id=" + polled)
                                .lines();
                        // On a stalled machine the poller has not kept up.
                        boolean keptUp = System.nanoTime() - lastSentNanos.getAndSet(sentNanos) < 1_000_000_000L;
                        assertThat(page).noneMatch(element -> keptUp && element.has("gap"));
                        polled.set(positionOf(page.get(page.size() - 1)));
                        return true;
                    });

            assertThat(Stream.generate(slow::next).takeWhile(Objects::nonNull).filter(element -> element.has("gap")))
                    .extracting(element -> element.at("/gap/cause").asText())
                    .containsExactly("DELETIONS_EXPIRED");
        }
    }

    private void createCompacted() throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, 1, (short) 1)
                        .configs(Map.of("cleanup.policy", "compact", "delete.retention.ms", "4000"))))
                .all()
                .get();
    }

    @Test
    void aThousandPartitionsResumeByAShortPosition() throws Exception {
        create(1_000);
        produce("v", 3_000, 1_000);

        List<JsonNode> first =
                rest.get(records + "?from=beginning&notices=true&limit=1234").lines();
        String position = positionOf(first.get(first.size() - 1));
        List<JsonNode> second =
                rest.get(records + "?live=false&last_event_id=" + position).lines();

        assertThat(position).hasSizeLessThan(400);
        assertThat(List.of(first, second).stream()
                        .flatMap(List::stream)
                        .filter(element -> element.has("value"))
                        .map(record -> record.at("/value/data").asText()))
                .hasSize(3_000)
                .doesNotHaveDuplicates();
    }

    @Test
    void belowLevelSixAPositionIsAListOfOffsets() throws Exception {
        create(2);
        produce("v", 3, 2);

        try (ProxyNode old = new ProxyNode(
                broker.bootstrapServers(), settings -> settings.allows(what -> what != Capability.STREAM_POSITIONS))) {
            assertThat(old.client()
                            .get(records + "?live=false", "Accept", EVENTS)
                            .raw()
                            .body())
                    .startsWith("id: 0:2,1:1\n\n");
        }
    }

    @Test
    void aQuietStreamOfEventsRepeatsItsPosition() throws Exception {
        create(1);
        try (Open stream = open(Kind.EVENTS, "")) {
            String position = positionOf(stream.next());

            assertThat(positionOf(stream.next())).isEqualTo(position);
        }
    }

    @Test
    void aBrowserDoesNotOpenAFinishedStreamAgain() throws Exception {
        create(1);
        produce("v", 8, 1);

        for (String query : List.of("&live=false", "&limit=2")) {
            assertThat(rest.get(records + "?from=beginning" + query, "Accept", EVENTS)
                            .raw()
                            .body())
                    .endsWith("}\n\nretry: 2147483647\n\n");
        }
    }

    @Test
    void aPositionOfAnotherTopicOrAMisspeltQueryIsRefused() throws Exception {
        create(1);
        admin.createTopics(List.of(new NewTopic("other", 1, (short) 1))).all().get();

        assertThat(rest.get(cluster + "/topics/other/records?last_event_id=" + endPosition())
                        .raw()
                        .body())
                .contains("400", "belongs to another topic than other");
        assertThat(rest.get(records + "?form=beginning").raw().body()).contains("400", "form is unknown", "from");
        assertThat(rest.get(records + "?live=0").raw().body()).contains("400", "true or false");
        assertThat(rest.get(records + "?live=false&_=17&last_event_id=").status())
                .isEqualTo(200);
    }

    private Open open(Kind kind, String query) {
        String url = broker.httpUrl() + records + "?notices=true" + query;
        if (kind == Kind.SOCKET) {
            SocketClient socket = SocketClient.open(url);
            return new Open(socket::next, socket::close);
        }
        StreamClient stream = StreamClient.open(url, "Accept", kind == Kind.EVENTS ? EVENTS : "application/x-ndjson");
        return new Open(
                () -> {
                    JsonNode element = stream.next();
                    return kind == Kind.EVENTS ? element.withObject("").put("position", stream.lastId()) : element;
                },
                stream::close);
    }

    private static String positionOf(JsonNode element) {
        return element.required("position").asText();
    }

    private String endPosition() {
        return positionOf(rest.get(records + "?notices=true&live=false").lines().get(0));
    }

    private void create(int partitions) throws Exception {
        admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 1)))
                .all()
                .get();
        await().atMost(Duration.ofMinutes(1))
                .until(() -> rest.get(records + "?live=false").status() == 200);
    }

    private void recreate() throws Exception {
        admin.deleteTopics(List.of(topic)).all().get();
        create(1);
    }

    private void trim(long before) throws Exception {
        admin.deleteRecords(Map.of(new TopicPartition(topic, 0), RecordsToDelete.beforeOffset(before)))
                .all()
                .get();
    }

    private void produce(String prefix, int count, int partitions) {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", broker.bootstrapServers()),
                new StringSerializer(),
                new StringSerializer())) {
            IntStream.range(0, count)
                    .forEach(number ->
                            producer.send(new ProducerRecord<>(topic, number % partitions, null, prefix + number)));
        }
    }
}
