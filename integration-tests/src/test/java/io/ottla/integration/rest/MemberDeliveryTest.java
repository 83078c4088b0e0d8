package io.ottla.integration.rest;

import static io.ottla.integration.rest.RawRequests.request;
import static io.ottla.integration.rest.RawRequests.reset;
import static io.ottla.integration.rest.RestClient.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.limits.ReadMemory;
import io.ottla.testkit.OttlaCluster;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A member commits only what its client has received, on its own node and through another one. */
@Timeout(120)
@Tag("system")
@Tag("part:http")
class MemberDeliveryTest {
    private static final String V2 = "application/vnd.kafka.v2+json";
    private static final String NDJSON = "application/x-ndjson";
    private static final AtomicInteger NAMES = new AtomicInteger();
    private static OttlaCluster broker;
    private static ProxyNode owner;
    private static ProxyNode other;
    private static String cluster;

    private final String name = "t" + NAMES.incrementAndGet();

    @BeforeAll
    static void start() {
        broker = OttlaCluster.start();
        owner = ProxyNode.at(broker.bootstrapServers());
        other = ProxyNode.at(broker.bootstrapServers());
        cluster = "/v3/clusters/"
                + owner.client()
                        .get("/v3/clusters")
                        .json()
                        .at("/data/0/cluster_id")
                        .asText();
    }

    @AfterAll
    static void stop() {
        other.close();
        owner.close();
        broker.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aResponseThatIsResetIsDeliveredAgain(boolean forwarded) throws IOException {
        ProxyNode node = forwarded ? other : owner;
        produce(3, 1);
        String records = instance(owner, name);
        reset(node, records, "*/*");
        assertThat(offsets(node, records)).containsExactly(0L, 1L, 2L);
        produce(1, 1);
        assertThat(offsets(node, records)).containsExactly(3L);
        assertThat(committed()).isEqualTo(3);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void recordsForAClientThatHasLeftAreDeliveredAgain(boolean forwarded) throws IOException {
        produce(3, 1);
        String records = instance(owner, name);
        assertThat(offsets(owner, records + "&max_bytes=1")).containsExactly(0L);
        request(forwarded ? other : owner, records, "*/*").close();
        await().until(() -> committed() == 1);
        assertThat(offsets(owner, records)).containsExactly(1L, 2L);
    }

    @Test
    void aForwardedReadEndsWhenItsClientHasLeft() throws IOException {
        produce(1, 1);
        String records = member("me", true) + "/records";
        assertThat(offsets(owner, records + "?timeout_ms=20000")).containsExactly(0L);
        try (Socket waiting = request(other, records + "?timeout_ms=50000", "*/*")) {
            // The read has begun once it has committed the response before it.
            await().until(() -> committedInGroup() == 1 && waiting.isConnected());
        }

        await().atMost(Duration.ofSeconds(30))
                .until(() -> offsets(owner, records + "?timeout_ms=0").isEmpty());
    }

    @Test
    void aCommitByAMemberThatHasNotJoinedMayBeRepeated() {
        produce(1, 1);
        assertThat(offsets(owner, member("a", false) + "/records?timeout_ms=20000"))
                .containsExactly(0L);

        RestClient.Answer answer = owner.client()
                .post(
                        member("b", false) + "/offsets",
                        json("{'offsets':[{'topic_name':'" + name + "','partition_id':0,'offset':1}]}"));

        assertThat(answer.status()).as(answer.raw().body()).isEqualTo(503);
    }

    @Test
    void aClientWithOneConnectionPerRequestMakesProgress() throws IOException {
        produce(2, 1);
        String records = instance(owner, name) + "&max_bytes=1";
        for (int offset = 0; offset < 2; offset++) {
            try (Socket socket = request(other, records, "*/*\r\nConnection: close")) {
                assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                        .contains("\"offset\":" + offset);
            }
        }
    }

    @Test
    void neitherHeadNorAForeignPageTakesRecords() {
        produce(1, 1);
        String records = instance(owner, name);
        assertThat(other.client().send("HEAD", records, "").status()).isEqualTo(200);
        RestClient guarded = new RestClient(broker.httpUrl());
        assertThat(guarded.get(records, "Sec-Fetch-Site", "cross-site").status())
                .isEqualTo(403);
        assertThat(guarded.get(records, "Origin", "http://site.example").status())
                .isEqualTo(403);
        assertThat(offsets(owner, records)).containsExactly(0L);
    }

    @Test
    void aStreamThatIsCutCommitsNothingAndLargeRecordsPassAnotherNode() throws IOException {
        produce(45, 900_000);
        String member = member("me", true);
        try (Socket socket = request(owner, member + "/records", NDJSON)) {
            socket.getInputStream().readNBytes(3_000_000);
            assertThat(owner.client().post(member + "/offsets", "").status()).isEqualTo(409);
        }
        try (StreamClient again =
                StreamClient.open(other.url() + member + "/records?value_format=BINARY", "Accept", NDJSON)) {
            assertThat(again.next().path("offset").asLong()).isZero();
        }
    }

    @Test
    void autoCommitFollowsTheLastEventIdAndFinishedStreams() {
        produce(4, 1);
        String records = member("me", true) + "/records";
        String id;
        try (StreamClient first = StreamClient.open(other.url() + records, "Accept", "text/event-stream")) {
            first.next();
            id = first.lastId();
        }
        assertThat(other.client()
                        .get(records + "?limit=2", "Accept", NDJSON, "Last-Event-ID", id)
                        .lines())
                .extracting(line -> line.path("offset").asLong())
                .containsExactly(1L, 2L);
        assertThat(offsets(other, records + "?timeout_ms=20000")).containsExactly(3L);
        assertThat(committed()).isEqualTo(3);
    }

    /** The node has written each of these responses without a sign of trouble, as it does before a proxy that loses them. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aListThatItsClientDoesNotConfirmComesAgain(boolean forwarded) throws Exception {
        RestClient client = (forwarded ? other : owner).client();
        produce(3, 1);
        String member = member("me", true);
        String first = member + "/records?timeout_ms=20000&max_records=1&received=none";

        client.get(first);
        JsonNode list = client.get(first).json();
        assertThat(list.findValuesAsText("offset")).containsExactly("0");
        String second = list.at("/metadata/next").asText().replaceFirst("http://[^/]*", "");
        client.get(second);
        assertThat(commit(owner, member + "/records")).isEqualTo(409);
        list = client.get(second).json();
        assertThat(list.findValuesAsText("offset")).containsExactly("1");
        assertThat(committedInGroup()).isEqualTo(1);

        client.delete(member + "?received=" + list.at("/metadata/token").asText());
        assertThat(committedInGroup()).isEqualTo(2);
    }

    @Test
    void aFinishedStreamCountsOnlyUpToTheLastEventIdOfTheNext() {
        produce(3, 1);
        String records = member("me", true) + "/records?limit=2";

        assertThat(owner.client()
                        .get(records, "Accept", "text/event-stream")
                        .raw()
                        .body())
                .startsWith("id: none\n\n");
        assertThat(owner.client()
                        .get(records, "Accept", NDJSON, "Last-Event-ID", "none")
                        .lines())
                .extracting(line -> line.path("offset").asLong())
                .containsExactly(0L, 1L);
        assertThat(owner.client()
                        .get(records, "Accept", NDJSON, "Last-Event-ID", name + ":0:1")
                        .lines())
                .extracting(line -> line.path("offset").asLong())
                .containsExactly(1L, 2L);
    }

    @Test
    void aCommitOnAnOpenStreamCoversOnlyTheEventThatItNames() throws Exception {
        produce(6, 1);
        String member = member("me", false);
        try (StreamClient stream =
                StreamClient.open(owner.url() + member + "/records", "Accept", "text/event-stream")) {
            stream.next();
            String first = stream.lastId();
            stream.values(5);

            assertThat(owner.client()
                            .post(member + "/offsets?last_event_id=" + first, "")
                            .status())
                    .isEqualTo(204);
            assertThat(committedInGroup()).isEqualTo(1);
        }
    }

    @Test
    void anEventIdOfADeletedTopicSkipsNothing() {
        produce(3, 1);
        String records = member("me", true) + "/records?limit=1";

        assertThat(owner.client()
                        .get(
                                records,
                                "Accept",
                                NDJSON,
                                "Last-Event-ID",
                                name + ":0:2," + name + "@q1Zb0bKpT9iWmRr4Yc2xAg")
                        .lines())
                .extracting(line -> line.path("offset").asLong())
                .containsExactly(0L);
    }

    @Test
    void aListThatWasStillWaitingWhenTheNextReadCameIsDeliveredAgain() throws Exception {
        produce(1, 1);
        String records = member("me", true) + "/records?timeout_ms=20000";
        assertThat(offsets(owner, records)).containsExactly(0L);
        try (Socket silent = request(owner, records, "*/*")) {
            await().until(() -> committedInGroup() == 1 && silent.isConnected());
            try (Socket again = request(owner, records, "*/*")) {
                produce(1, 1);

                Scanner answer = new Scanner(again.getInputStream(), StandardCharsets.UTF_8);
                assertThat(answer.findWithinHorizon("\"data\":\\[]|\"offset\":\\d", 0))
                        .isEqualTo("\"offset\":1");
            }
        }
    }

    @Test
    void aMemberThatIsTakenOverGetsThePartitionsThatWereAddedMeanwhile() throws Exception {
        produce(1, 1);
        ProxyNode dying = ProxyNode.at(broker.bootstrapServers());
        String records = member(dying, "me", false) + "/records";
        assertThat(offsets(dying, records + "?timeout_ms=20000")).containsExactly(0L);
        dying.die();
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
            admin.createPartitions(Map.of(name, NewPartitions.increaseTo(2)))
                    .all()
                    .get();
        }
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", broker.bootstrapServers()),
                new StringSerializer(),
                new StringSerializer())) {
            producer.send(new ProducerRecord<>(name, 1, null, "added")).get();
        }

        await().atMost(Duration.ofSeconds(60))
                .until(() -> other.client()
                        .get(records)
                        .json()
                        .findValuesAsText("partition_id")
                        .contains("1"));
    }

    @Test
    void aCommitAfterARebalanceIsAConflict() {
        produce(1, 1);
        String first = member("b", false);
        assertThat(offsets(owner, first + "/records?timeout_ms=20000")).containsExactly(0L);
        assertThat(offsets(owner, member("a", false) + "/records?timeout_ms=30000"))
                .containsExactly(0L);
        assertThat(owner.client().post(first + "/offsets", "").status()).isEqualTo(409);
    }

    @Test
    void linksOfForwardedResponsesNameTheClientsAddress() {
        produce(1, 1);
        assertThat(other.client()
                        .get(
                                member("me", false) + "/records?timeout_ms=0",
                                "X-Forwarded-Proto",
                                "https",
                                "X-Forwarded-Host",
                                "kafka.example.com",
                                "X-Forwarded-Port",
                                "8443")
                        .json()
                        .at("/metadata/self")
                        .asText())
                .startsWith("https://kafka.example.com:8443/v3/");
    }

    @Test
    void aFormerOwnerWhoseAddressLeadsElsewhereForwardsToTheNewOne() {
        try (ProxyNode former = ProxyNode.at(broker.bootstrapServers())) {
            produce(3, 1);
            String records = instance(former, name) + "&max_bytes=1";
            String url = former.url();
            former.saysThatItListensAt(other.url());
            RestClient.Answer sameUrl = other.client().get(records);
            assertThat(sameUrl.status()).isEqualTo(503);
            assertThat(sameUrl.raw().body()).contains("ottla.http.advertised.url");
            former.saysThatItListensAt(owner.url());
            assertThat(offsets(other, records)).containsExactly(0L);
            former.saysThatItListensAt(url);
            assertThat(offsets(former, records)).containsExactly(1L);
            assertThat(offsets(other, records)).containsExactly(2L);
        }
    }

    @Test
    void allMembersOfADeadNodeAreTakenOver() {
        produce(1, 1);
        ProxyNode dying = ProxyNode.at(broker.bootstrapServers());
        List<String> all = IntStream.range(0, 15)
                .mapToObj(i -> instance(dying, name + "-" + i))
                .toList();
        dying.die();
        all.forEach(records -> assertThat(offsets(other, records)).containsExactly(0L));
    }

    @Test
    void membersTakeTurnsWhenMemoryIsShortAndKeepTheirPositions() {
        produce(10, 200_000);
        try (ProxyNode small =
                new ProxyNode(broker.bootstrapServers(), settings -> settings.readMemory(new ReadMemory(1 << 20)))) {
            String assigned = instance(small, name + "-assigned") + "&max_bytes=1";
            String subscribed = member(small, "me", false) + "/records?max_records=1&timeout_ms=30000";
            for (long offset = 0; offset < 2; offset++) {
                assertThat(offsets(small, subscribed)).containsExactly(offset);
                assertThat(offsets(small, assigned)).containsExactly(offset);
            }
        }
    }

    @Test
    void subscribingAgainSkipsNoFetchedRecord() {
        produce(3, 1);
        String records = instance(owner, name);
        assertThat(offsets(owner, records + "&max_bytes=1")).containsExactly(0L);
        instance(owner, name);
        assertThat(offsets(owner, records)).containsExactly(1L, 2L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCommitAfterABrokenStreamIsAConflict(boolean forwarded) throws IOException {
        ProxyNode node = forwarded ? other : owner;
        produce(3, 1);
        String records = member("me", false) + "/records";
        for (String query : List.of("", "?limit=3")) {
            reset(node, records + query, NDJSON);
            assertThat(commit(node, records)).as(query).isEqualTo(409);
        }
        assertThat(offsets(node, records + "?timeout_ms=20000")).containsExactly(0L, 1L, 2L);
        assertThat(commit(node, records)).isEqualTo(204);
    }

    @Test
    void aCommitAfterAResetListIsAConflictInVersionTwo() throws IOException {
        produce(1, 1);
        String records = instance(owner, name);
        reset(owner, records, "*/*");
        assertThat(commit(owner, records)).isEqualTo(409);
        assertThat(committed()).isEqualTo(-1);
    }

    @Test
    void recordsOfAnotherPartitionDoNotHideADroppedOne() {
        produce(1, 1);
        String members = cluster + "/consumer-groups/" + name + "/members";
        String kept = name + "-kept";
        owner.client().post(cluster + "/topics", json("{'topic_name':'" + kept + "'}"));
        owner.client().post(members, json("{'member_name':'b','topics':['" + name + "','" + kept + "']}"));
        String records = members + "/b/records?timeout_ms=30000";
        assertThat(offsets(owner, records)).containsExactly(0L);
        assertThat(offsets(owner, member("a", false) + "/records?timeout_ms=30000"))
                .containsExactly(0L);
        owner.client().post(cluster + "/topics/" + kept + "/records", json("{'value':{'type':'STRING','data':'x'}}"));
        assertThat(offsets(owner, records)).containsExactly(0L);
        assertThat(commit(owner, records)).isEqualTo(409);
    }

    @Test
    void aMemberThatStartsAtTheEndSkipsNothingAfterALostResponse() throws IOException {
        produce(2, 1);
        owner.client().send("POST", "/consumers/" + name, json("{'name':'me'}"), "Content-Type", V2);
        String records = instance(owner, name);
        await().atMost(Duration.ofSeconds(60))
                .until(() -> offsets(owner, records.replace("=30000", "=100")).isEmpty() && committed() == 2);
        produce(1, 1);
        reset(owner, records, "*/*");
        owner.client().delete("/consumers/" + name + "/instances/me");
        assertThat(offsets(owner, instance(owner, name))).containsExactly(2L);
    }

    @Test
    void aBlankTopicCannotBeAssigned() {
        String path = instance(owner, name).replaceFirst("/records.*", "/assignments");
        String blank = json("{'partitions':[{'topic':' ','partition':0}]}");
        assertThat(owner.client().send("POST", path, blank, "Content-Type", V2).status())
                .isEqualTo(422);
    }

    @ParameterizedTest
    @CsvSource({"2,2", "99,0"})
    void aNewConsumerResumesAtTheLastEventIdIfThePartitionHasIt(long named, long first) {
        produce(3, 1);
        String records = member("me", true) + "/records?limit=1";
        assertThat(owner.client()
                        .get(records, "Accept", NDJSON, "Last-Event-ID", name + ":0:" + named)
                        .lines())
                .extracting(line -> line.path("offset").asLong())
                .containsExactly(first);
    }

    @Test
    void deletingCommitsTheLastDeliveredRecords() {
        produce(2, 1);
        assertThat(offsets(other, instance(owner, name) + "&max_bytes=1")).containsExactly(0L);
        other.client().delete("/consumers/" + name + "/instances/me");
        assertThat(offsets(owner, instance(owner, name))).containsExactly(1L);
    }

    @Test
    void aCallDuringADeleteDoesNotRestartTheMember() throws IOException {
        produce(1, 1);
        String records = instance(owner, name);
        assertThat(offsets(owner, records)).containsExactly(0L);
        try (Socket waiting = request(owner, records, "*/*")) {
            await().until(() -> owner.client()
                            .get(cluster + "/consumer-groups/" + name + "/lags")
                            .json()
                            .at("/data/0/current_offset")
                            .asInt()
                    == 1);
            // The read has committed and now waits for records, so the DELETE waits behind it.
            CompletableFuture<RestClient.Answer> deleted =
                    CompletableFuture.supplyAsync(() -> owner.client().delete("/consumers/" + name + "/instances/me"));
            await().until(() -> owner.client().send("HEAD", records, "").status() == 404);
            waiting.shutdownOutput();
            assertThat(deleted.join().status()).isEqualTo(204);
        }
    }

    @Test
    void resetResponsesCountAsDeliveredOnlyByTheSetting() throws IOException {
        produce(5, 1);
        String records = instance(owner, name) + "&max_bytes=1";
        for (int i = 0; i < 4; i++) {
            reset(owner, records, "*/*");
        }
        assertThat(offsets(owner, records)).containsExactly(0L);
        try (ProxyNode lenient = new ProxyNode(broker.bootstrapServers(), settings -> settings.ignoreResets(true))) {
            String balanced = instance(lenient, name + "-balanced") + "&max_bytes=1";
            reset(lenient, balanced, "*/*");
            assertThat(offsets(lenient, balanced)).containsExactly(1L);
        }
    }

    @Test
    void namedOffsetsLoseNothingWhereTheNodeCannotSeeAReset() throws IOException {
        produce(3, 1);
        String member = member("me", false);
        reset(owner, member + "/records?timeout_ms=30000", "*/*\r\nConnection: close");
        owner.client()
                .post(
                        member + "/offsets",
                        json("{'offsets':[{'topic_name':'" + name + "','partition_id':0,'offset':1}]}"));
        assertThat(owner.client()
                        .get(member + "/records?limit=1", "Accept", NDJSON)
                        .lines())
                .extracting(line -> line.path("offset").asLong())
                .containsExactly(1L);
    }

    private void produce(int count, int bytes) {
        String record = json("{'value':{'type':'STRING','data':'" + "x".repeat(bytes) + "'}}");
        assertThat(owner.client()
                        .post(cluster + "/topics/" + name + "/records", record.repeat(count))
                        .lines())
                .hasSize(count)
                .allMatch(line -> line.path("error_code").asInt() == 200);
    }

    /** Creates an instance of version 2, and returns the path of its records. */
    private String instance(ProxyNode node, String group) {
        String path = "/consumers/" + group;
        node.client().send("POST", path, json("{'name':'me','auto.offset.reset':'earliest'}"), "Content-Type", V2);
        assertThat(node.client()
                        .send(
                                "POST",
                                path + "/instances/me/assignments",
                                json("{'partitions':[{'topic':'" + name + "','partition':0}]}"),
                                "Content-Type",
                                V2)
                        .status())
                .isEqualTo(204);
        return path + "/instances/me/records?timeout=30000";
    }

    private String member(String member, boolean autoCommit) {
        return member(owner, member, autoCommit);
    }

    private String member(ProxyNode node, String member, boolean autoCommit) {
        String members = cluster + "/consumer-groups/" + name + "/members";
        assertThat(node.client()
                        .post(
                                members,
                                json("{'member_name':'%s','topics':['%s'],'auto_commit':%s}"
                                        .formatted(member, name, autoCommit)))
                        .status())
                .isEqualTo(201);
        return members + "/" + member;
    }

    private long committed() {
        String asked = json("{'partitions':[{'topic':'" + name + "','partition':0}]}");
        return owner.client()
                .send("GET", "/consumers/" + name + "/instances/me/offsets", asked, "Content-Type", V2)
                .json()
                .at("/offsets/0/offset")
                .asLong(-1);
    }

    /** Asks the broker, because the member may be busy. */
    private long committedInGroup() throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
            return admin.listConsumerGroupOffsets(name).partitionsToOffsetAndMetadata().get().values().stream()
                    .mapToLong(OffsetAndMetadata::offset)
                    .sum();
        }
    }

    private static List<Long> offsets(ProxyNode node, String records) {
        RestClient.Answer answer = node.client().get(records);
        assertThat(answer.status()).as(answer.raw().body()).isEqualTo(200);
        return answer.json().findValues("offset").stream().map(JsonNode::asLong).toList();
    }

    private static int commit(ProxyNode node, String records) {
        String path = records.replaceFirst("/records.*", "/offsets");
        return node.client()
                .send("POST", path, "", "Content-Type", path.startsWith("/v3") ? "application/json" : V2)
                .status();
    }
}
