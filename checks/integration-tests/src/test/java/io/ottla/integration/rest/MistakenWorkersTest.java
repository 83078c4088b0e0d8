package io.ottla.integration.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.testkit.OttlaCluster;
import io.ottla.testkit.OttlaTest;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A worker's or a proxy's mistake costs no job. */
@Tag("nodes")
@Tag("part:queues")
@OttlaTest(shared = true)
class MistakenWorkersTest {
    private static QueueCalls queueWithAJob(OttlaCluster node, String name) throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", node.bootstrapServers()))) {
            QueueCalls queue = new QueueCalls(node, admin, new NewTopic(name, 1, (short) 1));
            queue.produce("job");
            return queue;
        }
    }

    @Test
    void aHandshakeWhoseUpgradeAProxyHasDroppedLeasesNothing(OttlaCluster node) throws Exception {
        QueueCalls queue = queueWithAJob(node, "proxied");
        HttpRequest handshake = HttpRequest.newBuilder(URI.create(node.httpUrl() + queue.records))
                .version(HttpClient.Version.HTTP_1_1)
                .header("Sec-WebSocket-Key", "MDEyMzQ1Njc4OWFiY2RlZg==")
                .header("Sec-WebSocket-Version", "13")
                .build();

        HttpResponse<String> answer = HttpClient.newHttpClient().send(handshake, HttpResponse.BodyHandlers.ofString());

        assertThat(answer.statusCode()).isEqualTo(400);
        assertThat(answer.body()).contains("Upgrade");
        assertThat(queue.leaseOne(1).path("delivery_count").asInt()).isEqualTo(1);
    }

    @Test
    void aVerdictUnderAnotherNameDoesNotAcceptTheJob(OttlaCluster node) throws Exception {
        QueueCalls queue = queueWithAJob(node, "misnamed");
        try (SocketClient socket = SocketClient.open(node.httpUrl() + queue.records)) {
            JsonNode receipt = socket.next().path("receipt");

            socket.send("{\"receipt\":" + receipt + ",\"verdict\":\"release\"}");

            assertThat(socket.next().path("message").asText()).contains("type", "missing");
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"noted|'worker':'w1','reason':'done'", "explained|'type':'RELEASE','reason':'busy'"},
            quoteCharacter = '`')
    void anAcknowledgementMayHaveFieldsOfItsWorker(String name, String fields, OttlaCluster node) throws Exception {
        QueueCalls queue = queueWithAJob(node, name);
        String entry = "{'receipt':" + queue.leaseOne(1).path("receipt") + "," + fields + "}";

        JsonNode answer = queue.at(1)
                .post(queue.group + "/acknowledgements", ("{'acknowledgements':[" + entry + "]}").replace('\'', '"'))
                .json();

        assertThat(answer.at("/data/0/error_code").asInt()).as("%s", answer).isEqualTo(200);
    }
}
