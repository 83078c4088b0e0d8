package io.ottla.multinode.hostile;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.multinode.harness.Form;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.Ottla;
import java.io.InputStream;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.SubscriptionPattern;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MemoryRecordsBuilder;
import org.apache.kafka.common.utils.Utils;

/** What Mallory does with her own topics and groups. Each act checks its own answers, and Alice's where she needs what Mallory holds. */
record GreedyTenant(String bootstrap, String logins, HttpUser mallory, HttpUser alice) {
    static final int MAX_MEMBERS = 6;

    /** One batch of a few KB has 400 records of 900 KB. */
    private static final String MANY = "tenant-many";

    /** A record of 100 MB lies between two small ones. */
    private static final String GIANT = "tenant-giant";

    /** Its record has 12 MB of empty JSON objects. */
    private static final String TREE = "tenant-tree";

    /** Its only record has 5 MB, which is more than a socket's buffer takes. */
    private static final String LARGE = "tenant-large";

    private static final String TYPED = "tenant-typed";
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    void prepare() {
        for (String resource : List.of("--topic=tenant-", "--group=tenant-", "--topic=subject:tenant-")) {
            Ottla.at(bootstrap, "acl", "add", "--user", "mallory", "--operation", "all", "--prefixed", resource)
                    .output();
        }
        JavaClients.createTopic(bootstrap, TYPED, 1, Map.of());
        write(MANY, Collections.nCopies(400, "x".repeat(900_000).getBytes(UTF_8)));
        write(LARGE, List.of("x".repeat(5_000_000).getBytes(UTF_8)));
        write(GIANT, List.of("first".getBytes(UTF_8), new byte[100_000_000], "last".getBytes(UTF_8)));
        write(TREE, List.of(("[" + "{},".repeat(4_000_000) + "{}]").getBytes(UTF_8)));
    }

    private void write(String topic, List<byte[]> values) {
        createOpen(topic, Map.of());
        send(topic, values);
        assertThat(JavaClients.ends(bootstrap, topic)).containsValue((long) values.size());
    }

    private void createOpen(String topic, Map<String, String> settings) {
        JavaClients.createTopic(bootstrap, topic, 1, settings);
        // This waits until the partition is open.
        assertThat(JavaClients.ends(bootstrap, topic)).containsValue(0L);
    }

    /** Sends one batch, whose records have the same key. */
    private void send(String topic, List<byte[]> values) {
        MemoryRecordsBuilder batch = MemoryRecords.builder(
                ByteBuffer.allocate(1 << 20), Compression.zstd().build(), TimestampType.CREATE_TIME, 0);
        long nowMs = System.currentTimeMillis();
        values.forEach(value -> batch.append(nowMs, new byte[] {'k'}, value));
        byte[] request = Requests.produce(0, topic, Utils.toArray(batch.build().buffer()));
        try (RawConnection connection = RawConnection.open(Utils.getPort(bootstrap))) {
            connection.request(request);
            var unused = connection.response();
        }
    }

    Map<String, Runnable> acts() {
        Map<String, Runnable> acts = new TreeMap<>(new ExpandingSchemas(bootstrap, mallory, alice).acts());
        acts.putAll(new HoardingClients(bootstrap, logins, alice).acts());
        acts.put("searches", this::searchesAtOnce);
        acts.put("a giant record", this::readsAGiantRecordOnEveryRoute);
        acts.put("a member", this::readsManyRecordsAsAMember);
        acts.put("queues", this::worksOnQueues);
        acts.put("compaction", this::hasAGiantRecordCompacted);
        acts.put("recompression", this::hasAGiantRecordRecompressed);
        acts.put("a JSON tree", this::readsAWideDocument);
        acts.put("wide bodies", this::producesWideDocuments);
        acts.put("stalled streams", () -> opensStreamsAndReadsNothing(MANY));
        acts.put("stalled streams of large records", () -> opensStreamsAndReadsNothing(LARGE));
        acts.put("all members", this::takesAllMembers);
        acts.put("long subscriptions", this::subscribesToManyTopics);
        acts.put("a pattern", this::subscribesByAPatternThatBacktracks);
        if (Form.of(false, true)) {
            acts.put("a wide topic", this::opensStreamsOfAWideTopic);
        }
        acts.put("quotas", this::exceedsHerQuotas);
        return acts;
    }

    private void searchesAtOnce() {
        List<CompletableFuture<HttpResponse<String>>> searches = Stream.generate(() -> mallory.start(
                        "GET", "/console/api/topics/" + MANY + "/records?from=beginning", "", BodyHandlers.ofString()))
                .limit(16)
                .toList();

        assertThat(alice.get("/console/api/topics/" + MANY + "/partitions/0/records/20")
                        .at("/value/size")
                        .asInt())
                .isEqualTo(900_000);
        assertThat(searches.stream().map(search -> search.join().statusCode()))
                .contains(200)
                .isSubsetOf(200, 503);
    }

    private void readsAGiantRecordOnEveryRoute() {
        JsonNode listed = mallory.get("/console/api/topics/" + GIANT + "/records?from=beginning")
                .path("records");
        assertThat(listed.at("/1/value/problem").asText()).contains("100000010 bytes", "at most 16 MiB");
        assertThat(listed.at("/2/value/text").asText()).isEqualTo("last");
        assertThat(mallory.call("GET", "/console/api/topics/" + GIANT + "/records?from=beginning&download=csv", "")
                        .statusCode())
                .isEqualTo(413);

        assertNamesTheGiant(stream(GIANT, "live=false"));
        String member = member("\"topics\": [\"" + GIANT + "\"]");
        assertNamesTheGiant(read(member, 3));
        mallory.call("DELETE", member, "");

        try (Admin admin = JavaClients.admin(bootstrap)) {
            JavaClients.get(admin.alterConsumerGroupOffsets(
                            "tenant-behind", Map.of(new TopicPartition(GIANT, 0), new OffsetAndMetadata(1)))
                    .all());
        }
        assertThat(mallory.get("/console/api/group/delay?group=tenant-behind")
                        .at("/delay_ms/" + GIANT)
                        .asLong())
                .isPositive();
    }

    private static void assertNamesTheGiant(List<JsonNode> records) {
        assertThat(records.stream().map(record -> record.at("/value/data").asText()))
                .containsExactly("first", "", "last");
        assertThat(records.get(1).at("/value/error_code").asInt()).isEqualTo(41301);
        assertThat(records.get(1).at("/value/size").asInt()).isEqualTo(100_000_010);
    }

    private void readsManyRecordsAsAMember() {
        String member = member("\"topics\": [\"" + MANY + "\"]");

        assertThat(read(member, 20).stream()
                        .limit(20)
                        .map(record -> record.path("offset").asInt()))
                .containsExactlyElementsOf(IntStream.range(0, 20).boxed().toList());
        assertThat(stream(MANY, "limit=1")).hasSize(1);
        mallory.call("DELETE", member, "");
    }

    private void worksOnQueues() {
        String named = shareGroup() + "/members";
        String topics = "\"topics\": [\"" + GIANT + "\", \"" + MANY + "\"]";
        assertThat(mallory.call("POST", named, "{\"member_name\": \"m\", " + topics + "}")
                        .statusCode())
                .isEqualTo(201);
        Set<String> seen = new HashSet<>();
        await().atMost(PATIENCE).untilAsserted(() -> {
            mallory.get(named + "/m/records")
                    .path("data")
                    .forEach(record -> seen.add(record.path("topic_name").asText() + " " + record.path("offset")));
            mallory.call("POST", named + "/m/acknowledgements", "");
            assertThat(seen).contains(GIANT + " 0", GIANT + " 2", MANY + " 10");
        });
        assertThat(seen).doesNotContain(GIANT + " 1");
        mallory.call("DELETE", named + "/m", "");

        assertThat(mallory.get(shareGroup() + "/topics/" + GIANT + "/records?max_records=3&timeout_ms=30000")
                        .findValuesAsText("offset"))
                .containsExactly("0", "2");
    }

    /** Returns the path of a new share group that reads from the beginning. */
    private String shareGroup() {
        String group = "tenant-" + System.nanoTime();
        AlterConfigOp earliest =
                new AlterConfigOp(new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET);
        try (Admin admin = JavaClients.admin(bootstrap)) {
            JavaClients.get(admin.incrementalAlterConfigs(
                            Map.of(new ConfigResource(ConfigResource.Type.GROUP, group), List.of(earliest)))
                    .all());
        }
        return "$C/share-groups/" + group;
    }

    private void hasAGiantRecordCompacted() {
        String topic = "tenant-" + System.nanoTime();
        createOpen(topic, Map.of("cleanup.policy", "compact", "max.compaction.lag.ms", "100"));
        send(topic, List.of("first".getBytes(UTF_8), new byte[300_000_000]));

        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(stream(topic, "live=false"))
                        .extracting(record -> record.path("offset").asInt())
                        .containsExactly(1));
    }

    private void hasAGiantRecordRecompressed() {
        String topic = "tenant-" + System.nanoTime();
        createOpen(topic, Map.of("compression.type", "uncompressed", "max.message.bytes", "2000000000"));

        send(topic, List.of(new byte[300_000_000]));

        assertThat(JavaClients.ends(bootstrap, topic)).containsValue(0L);
    }

    private void readsAWideDocument() {
        HttpResponse<String> response =
                mallory.call("GET", "$C/topics/" + TREE + "/records?from=beginning&live=false", "");

        assertThat(response.body().substring(0, 300)).contains("\"type\":\"JSON\",\"data\":[{},{},");
    }

    private void producesWideDocuments() {
        String empties = "[" + "{},".repeat(4_000_000) + "{}]";

        assertThat(mallory.call(
                                "POST",
                                "$C/topics/" + TYPED + "/records",
                                "{\"value\": {\"type\": \"JSON\", \"data\": " + empties + "}}")
                        .body())
                .contains("413", "too many values");
        assertThat(mallory.call("POST", "/topics/" + TYPED, "{\"records\": " + empties + "}")
                        .body())
                .contains("413", "too many values");
    }

    private void opensStreamsAndReadsNothing(String topic) {
        List<InputStream> unread = Stream.generate(() -> mallory.start(
                        "GET", "$C/topics/" + topic + "/records?from=beginning", "", BodyHandlers.ofInputStream()))
                .limit(100)
                .map(stream -> stream.join().body())
                .toList();
        try {
            assertThat(alice.call("GET", "$C/topics/" + MANY + "/records?from=beginning&limit=20", "")
                            .body()
                            .lines()
                            .filter(line -> !line.isBlank()))
                    .hasSize(20);
        } finally {
            unread.forEach(stream -> Utils.closeQuietly(stream, "a stream"));
        }
    }

    /** Each stream and member keeps state for every partition. */
    private void opensStreamsOfAWideTopic() {
        String topic = "tenant-wide-" + System.nanoTime();
        JavaClients.createTopic(bootstrap, topic, 1_000, Map.of());
        assertThat(JavaClients.ends(bootstrap, topic)).hasSize(1_000);
        String member = member("\"topics\": [\"" + topic + "\"]");
        List<HttpResponse<InputStream>> open = Stream.generate(
                        () -> mallory.start("GET", "$C/topics/" + topic + "/records", "", BodyHandlers.ofInputStream())
                                .join())
                .limit(1_000)
                .takeWhile(stream -> stream.statusCode() == 200)
                .toList();
        try (Admin admin = JavaClients.admin(bootstrap)) {
            assertThat(open).hasSizeBetween(5, 600);
            assertThat(mallory.call("GET", member + "/records", "").body()).contains("429", "heap is short");
            assertThat(alice.call("GET", "$C/topics/" + MANY + "/records?from=beginning&limit=1", "")
                            .statusCode())
                    .isEqualTo(200);
            JavaClients.get(admin.deleteTopics(List.of(topic)).all());
        } finally {
            open.forEach(stream -> Utils.closeQuietly(stream.body(), "a stream"));
        }
        mallory.call("DELETE", member, "");
        await().atMost(PATIENCE)
                .until(() -> stream(TYPED, "live=false").stream().noneMatch(line -> line.has("error_code")));
    }

    private void takesAllMembers() {
        String topics = "\"topics\": [\"" + GIANT + "\"]";
        List<String> members =
                Stream.generate(() -> member(topics)).limit(MAX_MEMBERS).toList();
        String path = "$C/consumer-groups/tenant-late/members";
        String body = "{\"member_name\": \"m\", " + topics + "}";

        assertThat(mallory.call("POST", path, body).body()).contains("429", "ottla.rest.consumer.max.instances");
        assertThat(alice.call("POST", path, body).statusCode()).isEqualTo(201);

        alice.call("DELETE", path + "/m", "");
        members.forEach(member -> mallory.call("DELETE", member, ""));
    }

    private void subscribesToManyTopics() {
        String topics = IntStream.range(0, 90_000)
                .mapToObj(number -> "\"" + number + "\"")
                .collect(Collectors.joining(",", "\"topics\": [", "]"));
        List<String> members = List.of(member(topics), member(topics));

        assertThat(mallory.call("POST", "$C/consumer-groups/tenant-long/members", "{" + topics + "}")
                        .body())
                .contains("429", "long lists");
        members.forEach(member -> mallory.call("DELETE", member, ""));
    }

    private void subscribesByAPatternThatBacktracks() {
        JavaClients.createTopic(bootstrap, "tenant-" + "a".repeat(80) + "." + System.nanoTime(), 1, Map.of());
        String member = member("\"topic_pattern\": \"tenant-(a+-?){1,40}\"");

        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(
                                mallory.call("GET", member + "/records", "").body())
                        .contains("too many steps"));
        mallory.call("DELETE", member, "");

        try (Consumer<String, String> consumer =
                JavaClients.consumer(bootstrap, Map.of("group.id", "tenant-regex", "group.protocol", "consumer"))) {
            consumer.subscribe(new SubscriptionPattern("(x?){1000}".repeat(10)));
            assertThatThrownBy(() -> consumer.poll(PATIENCE)).hasMessageContaining("too large");
        }
    }

    private void exceedsHerQuotas() {
        quota("set", "producer_byte_rate=10000", "consumer_byte_rate=10000");
        String draft = "{\"value\": {\"format\": \"text\", \"text\": \"" + "x".repeat(500_000) + "\"}}";
        await().atMost(PATIENCE)
                .untilAsserted(() -> assertThat(mallory.call("POST", "/console/api/topics/" + TYPED + "/records", draft)
                                .body())
                        .contains("429", "producer_byte_rate"));

        InputStream slow = mallory.start(
                        "GET", "$C/topics/" + MANY + "/records?from=beginning", "", BodyHandlers.ofInputStream())
                .join()
                .body();
        await().atMost(PATIENCE)
                .untilAsserted(
                        () -> assertThat(alice.call("GET", "/metrics", "").body())
                                .containsPattern(
                                        "ottla_quota_throttled_total\\{[^}]*consumer_byte_rate[^}]*mallory[^}]*} [1-9]"));
        Utils.closeQuietly(slow, "a stream");
        quota("delete", "producer_byte_rate", "consumer_byte_rate");
    }

    private void quota(String verb, String first, String second) {
        Ottla.at(bootstrap, "quota", verb, "--user", "mallory", first, second).output();
    }

    /** Creates a member in a group of its own, and returns its path. */
    private String member(String interest) {
        String members = "$C/consumer-groups/tenant-" + System.nanoTime() + "/members";
        HttpResponse<String> created = mallory.call("POST", members, "{\"member_name\": \"m\", " + interest + "}");
        assertThat(created.statusCode()).as(created.body()).isEqualTo(201);
        return members + "/m";
    }

    private List<JsonNode> read(String member, int count) {
        List<JsonNode> records = new ArrayList<>();
        await().atMost(PATIENCE).until(() -> {
            mallory.get(member + "/records").path("data").forEach(records::add);
            return records.size() >= count;
        });
        return records;
    }

    private List<JsonNode> stream(String topic, String query) {
        return mallory.call("GET", "$C/topics/" + topic + "/records?from=beginning&" + query, "")
                .body()
                .lines()
                .filter(line -> !line.isBlank())
                .map(HttpUser::parse)
                .toList();
    }

    /** Leaves the heap full, so that a restart meets it so. */
    void leavesProducers() {
        new HoardingClients(bootstrap, logins, alice).fillsTheHeapWithProducers();
    }
}
