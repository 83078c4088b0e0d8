package io.ottla.integration.rest;

import static io.ottla.integration.rest.RawRequests.request;
import static io.ottla.integration.rest.RawRequests.reset;
import static io.ottla.integration.rest.RestClient.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Scanner;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A member of version 3 commits only what its client has confirmed, by a token, an event id or its next read. */
@Timeout(120)
@Tag("system")
@Tag("part:http")
class MemberConfirmationTest extends MemberNodes {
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
                // A later call, which needs the broker, gives the node time to queue this one.
                assertThat(owner.client().get(cluster + "/topics/" + name).status())
                        .isEqualTo(200);
                produce(1, 1);

                Scanner answer = new Scanner(again.getInputStream(), StandardCharsets.UTF_8);
                assertThat(answer.findWithinHorizon("\"data\":\\[]|\"offset\":\\d", 0))
                        .isEqualTo("\"offset\":1");
            }
        }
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
}
