package io.ottla.integration.rest;

import static io.ottla.integration.rest.RestClient.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import io.ottla.testkit.OttlaCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What the records about members can make a node do, and what a node tells another when it passes a call on. */
@Timeout(300)
@Tag("system")
@Tag("part:http")
class MemberRecordsTest {
    private static final String SECRET = "Basic YWxpY2U6d29uZGVy";
    private static final String V2 = "application/vnd.kafka.v2+json";

    private static OttlaCluster broker;

    private final List<Headers> received = new CopyOnWriteArrayList<>();
    private HttpServer listener;

    @BeforeAll
    static void start() {
        broker = OttlaCluster.start();
    }

    @AfterAll
    static void stop() {
        broker.close();
    }

    @BeforeEach
    void listen() throws IOException {
        listener = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        listener.createContext("/", exchange -> {
            received.add(exchange.getRequestHeaders());
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        listener.start();
    }

    @AfterEach
    void stopListening() {
        listener.stop(0);
    }

    @Test
    void aRecordThatNoNodeHasWrittenLeadsNowhere() throws Exception {
        try (ProxyNode node = ProxyNode.at(broker.bootstrapServers())) {
            String instance = "/consumers/victims/instances/m/records";
            assertThat(node.client().get(instance).errorCode()).isEqualTo(40403);

            // The form of the first version, and today's without a seal.
            write(
                    json("{'group':'victims','name':'m'}"),
                    json("{'group':'victims','name':'m','owner':'" + url() + "','epoch':1,'consumer':{}}"));
            write(
                    json("{'consumer_group':'victims','member':'m'}"),
                    json("{'group':'victims','name':'m','node':1,'owner':'" + url() + "','epoch':1,'consumer':{}}"));

            assertThat(node.client().get(instance, "Authorization", SECRET).errorCode())
                    .isEqualTo(40403);
            assertThat(received).isEmpty();
        }
    }

    @Test
    void theEndOfAMemberCountsOnlyIfANodeHasWrittenIt() throws Exception {
        try (ProxyNode one = ProxyNode.at(broker.bootstrapServers());
                ProxyNode two = ProxyNode.at(broker.bootstrapServers())) {
            create(one, "lasting");
            write(json("{'consumer_group':'lasting','member':'me'}"), null);

            assertThat(two.client().delete("/consumers/lasting/instances/me").status())
                    .isEqualTo(204);
        }
    }

    @Test
    void whatTheCallerHasShownStaysAtTheNodeThatHeCalls() {
        try (ProxyNode one = ProxyNode.at(broker.bootstrapServers());
                ProxyNode two = ProxyNode.at(broker.bootstrapServers())) {
            create(one, "shown");
            one.saysThatItListensAt(url());

            assertThat(two.client()
                            .get("/consumers/shown/instances/me/records", "Authorization", SECRET, "Cookie", "a=b")
                            .status())
                    .isEqualTo(204);

            assertThat(received).singleElement().satisfies(headers -> {
                assertThat(headers.containsKey("Authorization")).isFalse();
                assertThat(headers.containsKey("Cookie")).isFalse();
                assertThat(headers.containsKey("Ottla-Passed-On")).isTrue();
            });
        }
    }

    private static void create(ProxyNode node, String group) {
        assertThat(node.client()
                        .send("POST", "/consumers/" + group, json("{'name':'me'}"), "Content-Type", V2)
                        .status())
                .isEqualTo(200);
    }

    private String url() {
        return "http://127.0.0.1:" + listener.getAddress().getPort();
    }

    private static void write(String key, @Nullable String value) throws Exception {
        try (KafkaProducer<byte[], byte[]> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", broker.bootstrapServers()),
                new ByteArraySerializer(),
                new ByteArraySerializer())) {
            producer.send(new ProducerRecord<>(
                            "_ottla_rest_members",
                            0,
                            key.getBytes(StandardCharsets.UTF_8),
                            value == null ? null : value.getBytes(StandardCharsets.UTF_8)))
                    .get();
        }
    }
}
