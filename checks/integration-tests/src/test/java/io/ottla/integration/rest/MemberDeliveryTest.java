package io.ottla.integration.rest;

import static io.ottla.integration.rest.RawRequests.request;
import static io.ottla.integration.rest.RawRequests.reset;
import static io.ottla.integration.rest.RestClient.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.limits.heap.ReadMemory;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member judges by the connection what its client has received, on its own node and through another one. */
@Timeout(120)
@Tag("system")
@Tag("part:http")
class MemberDeliveryTest extends MemberNodes {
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
}
