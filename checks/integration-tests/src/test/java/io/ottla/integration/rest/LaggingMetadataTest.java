package io.ottla.integration.rest;

import static io.ottla.integration.rest.RestClient.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.integration.SmallClusters;
import io.ottla.integration.rest.RestClient.Answer;
import io.ottla.testkit.OttlaCluster;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The proxy asks a broker that does not know a new topic yet. */
@Tag("nodes")
@Tag("part:http")
@Timeout(300)
class LaggingMetadataTest {
    private static LaggingBroker lagging;
    private static OttlaCluster cluster;

    @BeforeAll
    static void start() throws IOException {
        lagging = new LaggingBroker();
        cluster = SmallClusters.builder()
                .set("listeners", "DIRECT://127.0.0.1:0,LAGGING://127.0.0.1:0")
                .set("advertised.listeners", "DIRECT://127.0.0.1:0,LAGGING://" + lagging.address())
                .set("listener.security.protocol.map", "DIRECT:PLAINTEXT,LAGGING:PLAINTEXT")
                .start();
        lagging.relayTo(cluster.listener("LAGGING"));
    }

    @AfterAll
    static void stop() throws IOException {
        lagging.close();
        cluster.close();
    }

    @Test
    void theFirstConsumerOfAClusterIsCreated() {
        try (ProxyNode node = ProxyNode.at(lagging.address())) {
            Answer created = node.client()
                    .send(
                            "POST",
                            "/consumers/first",
                            json("{'name':'me'}"),
                            "Content-Type",
                            "application/vnd.kafka.v2+json");

            assertThat(created.status()).as(created.raw().body()).isEqualTo(200);
        }
    }

    @Test
    void aTopicThatAnotherClientHasJustCreatedHasAllItsPartitions() throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
                ProxyNode node = ProxyNode.at(lagging.address())) {
            admin.createTopics(List.of(new NewTopic("orders", 3, (short) 1)))
                    .all()
                    .get();

            // Version 3 does not count the partitions again before it refuses a record.
            String id = node.client()
                    .get("/v3/clusters")
                    .json()
                    .at("/data/0/cluster_id")
                    .asText();
            Answer produced =
                    node.client().post("/v3/clusters/" + id + "/topics/orders/records", json("{'partition_id':2}"));

            assertThat(produced.json().path("partition_id").asInt(-1))
                    .as(produced.raw().body())
                    .isEqualTo(2);
        }
    }

    @Test
    void aPartitionThatWasAddedTakesRecordsAtOnce() throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers()));
                ProxyNode node = ProxyNode.at(lagging.address())) {
            assertProduces(node, "growing", 0);

            admin.createPartitions(Map.of("growing", NewPartitions.increaseTo(2)))
                    .all()
                    .get();

            assertProduces(node, "growing", 1);
        }
    }

    private static void assertProduces(ProxyNode node, String topic, int partition) {
        Answer produced = node.client()
                .send(
                        "POST",
                        "/topics/" + topic,
                        json("{'records':[{'partition':" + partition + ",'value':1}]}"),
                        "Content-Type",
                        "application/vnd.kafka.json.v2+json");
        assertThat(produced.json().at("/offsets/0/partition").asInt(-1))
                .as(produced.raw().body())
                .isEqualTo(partition);
    }
}
