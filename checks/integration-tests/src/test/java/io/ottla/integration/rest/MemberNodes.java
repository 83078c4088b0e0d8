package io.ottla.integration.rest;

import static io.ottla.integration.rest.RestClient.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.testkit.OttlaCluster;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

/** A broker with two proxies, and calls to members on them. Each test has a topic and a group of one name. */
abstract class MemberNodes {
    static final String V2 = "application/vnd.kafka.v2+json";
    static final String NDJSON = "application/x-ndjson";
    private static final AtomicInteger NAMES = new AtomicInteger();
    static OttlaCluster broker;
    static ProxyNode owner;
    static ProxyNode other;
    static String cluster;

    final String name = "t" + NAMES.incrementAndGet();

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

    void produce(int count, int bytes) {
        String record = json("{'value':{'type':'STRING','data':'" + "x".repeat(bytes) + "'}}");
        assertThat(owner.client()
                        .post(cluster + "/topics/" + name + "/records", record.repeat(count))
                        .lines())
                .hasSize(count)
                .allMatch(line -> line.path("error_code").asInt() == 200);
    }

    /** Creates an instance of version 2, and returns the path of its records. */
    String instance(ProxyNode node, String group) {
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

    String member(String member, boolean autoCommit) {
        return member(owner, member, autoCommit);
    }

    String member(ProxyNode node, String member, boolean autoCommit) {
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

    long committed() {
        String asked = json("{'partitions':[{'topic':'" + name + "','partition':0}]}");
        return owner.client()
                .send("GET", "/consumers/" + name + "/instances/me/offsets", asked, "Content-Type", V2)
                .json()
                .at("/offsets/0/offset")
                .asLong(-1);
    }

    /** Asks the broker, because the member may be busy. */
    long committedInGroup() throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", broker.bootstrapServers()))) {
            return admin.listConsumerGroupOffsets(name).partitionsToOffsetAndMetadata().get().values().stream()
                    .mapToLong(OffsetAndMetadata::offset)
                    .sum();
        }
    }

    static List<Long> offsets(ProxyNode node, String records) {
        RestClient.Answer answer = node.client().get(records);
        assertThat(answer.status()).as(answer.raw().body()).isEqualTo(200);
        return answer.json().findValues("offset").stream().map(JsonNode::asLong).toList();
    }

    static int commit(ProxyNode node, String records) {
        String path = records.replaceFirst("/records.*", "/offsets");
        return node.client()
                .send("POST", path, "", "Content-Type", path.startsWith("/v3") ? "application/json" : V2)
                .status();
    }
}
