package io.ottla.protocol.api.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.access.Access;
import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.metadata.Links;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataImageCodec;
import io.ottla.actors.metadata.NodeSecret;
import io.ottla.actors.metadata.security.SecurityEvent;
import io.ottla.actors.mirror.LinkSecrets;
import io.ottla.protocol.api.ContractSchemas;
import io.ottla.protocol.api.Handlers;
import io.ottla.protocol.api.IdleConnection;
import io.ottla.protocol.api.RequestContext;
import io.ottla.protocol.api.TestBroker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.config.provider.FileConfigProvider;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestPartition;
import org.apache.kafka.common.message.OffsetCommitRequestData.OffsetCommitRequestTopic;
import org.apache.kafka.common.message.OffsetCommitResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LinkRequestsTest {
    private static final byte TOPIC = 2;

    private final TestBroker node = TestBroker.start();

    @BeforeEach
    void raiseLevel() {
        node.publish(new MetadataEvent.ClusterLevelRaised(5));
        node.publish(NodeSecret.atElection(node.image(), false, new Random(1)).get(0));
    }

    @Test
    void neitherStoresNorShowsASecretInClear() {
        assertThat(createLink("east:9092", "east-id").error()).isEqualTo(Errors.NONE);

        assertThat(describe().toString())
                .contains("east:9092", "ssl.key.password")
                .doesNotContain("hunter2");
        assertThat(node.image().config(Links.resource("east")).values()).noneMatch(value -> value.contains("hunter2"));
        assertThat(LinkSecrets.reveal(node.image(), "east", BrokerSettings.defaults()))
                .containsEntry("ssl.key.password", "hunter2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ssl.key.password", "ssl.keystore.password", "ssl.truststore.password", "ssl.keystore.key"})
    void resolvesASecretWithTheNodesProviders(String name, @TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("secrets"), "east=provided");
        BrokerSettings settings = BrokerSettings.of(
                Map.of("config.providers", "file", "config.providers.file.class", FileConfigProvider.class.getName()));
        createLink("east:9092", "east-id");
        change("/links/east", Map.of("action", "update", name, "${file:" + file + ":east}"));

        assertThat(LinkSecrets.reveal(node.image(), "east", settings)).containsEntry(name, "provided");
    }

    @Test
    void aSnapshotKeepsLinksMirrorsAndSecurity() {
        createLink("east:9092", "east-id");
        change("/mirrors/orders", Map.of("action", "create", "link", "east", "partitions", "1"));
        node.publish(new MetadataEvent.SecurityChanged(new SecurityEvent.FirstUserNamed("admin")));

        MetadataImage restored = MetadataImageCodec.decode(MetadataImageCodec.encode(node.image()));

        assertThat(restored.topics().topic("orders").orElseThrow().mirror())
                .isPresent()
                .isEqualTo(node.topic("orders").mirror());
        assertThat(restored.security()).isEqualTo(node.image().security());
        assertThat(LinkSecrets.reveal(restored, "east", BrokerSettings.defaults()))
                .containsEntry("ssl.key.password", "hunter2");
    }

    @Test
    void refusesToMirrorATopicThatOnlyNodesMayWrite() {
        createLink("east:9092", "east-id");
        Map<String, String> create = Map.of("action", "create", "link", "east", "partitions", "1");

        assertThat(change("/mirrors/_ottla_rest_members", create).message()).contains("is internal");
    }

    @Test
    void needsRightsOnTheCluster() {
        node.denying(Operation.ALTER, Resource.CLUSTER).denying(Operation.DESCRIBE, Resource.CLUSTER);

        assertThat(createLink("east:9092", "east-id").error()).isEqualTo(Errors.CLUSTER_AUTHORIZATION_FAILED);
        assertThat(describe().errorCode()).isEqualTo(Errors.CLUSTER_AUTHORIZATION_FAILED.code());
    }

    @Test
    void refusesThisClusterAndMalformedAddresses() {
        assertThat(createLink("east:9092", "cluster-id").message()).contains("The source is this cluster");
        assertThat(createLink("east", "east-id").message()).contains("HOST:PORT");
        assertThat(Links.names(node.image())).isEmpty();
    }

    @Test
    void refusesCopiedGroupOffsetsAfterTheFailover() {
        createLink("east:9092", "east-id");
        change("/mirrors/orders", Map.of("action", "create", "link", "east", "partitions", "1"));
        RequestContext link = new RequestContext(
                (short) 9, "ottla-link-offsets-east", node.context(9).caller(), new IdleConnection());
        assertThat(LinkRequests.isLateOffsetSync(link.clientId(), Optional.of(node.topic("orders"))))
                .isFalse();
        change("/mirrors/orders", Map.of("action", "failover"));
        OffsetCommitRequestData commit = new OffsetCommitRequestData()
                .setGroupId("readers")
                .setTopics(List.of(new OffsetCommitRequestTopic()
                        .setName("orders")
                        .setPartitions(List.of(new OffsetCommitRequestPartition()))));
        CompletableFuture<OffsetCommitResponseData> reply = new CompletableFuture<>();

        Handlers.offsetCommit(node.broker()).handle(link, commit, reply::complete);

        assertThat(reply.isDone()).as("refused before the coordinator is asked").isTrue();
        assertThat(reply.join().topics().get(0).partitions().get(0).errorCode())
                .isEqualTo(Errors.POLICY_VIOLATION.code());
    }

    private ConfigOutcome createLink(String address, String id) {
        return change(
                "/links/east",
                Map.of(
                        "action",
                        "create",
                        "bootstrap.servers",
                        address,
                        "source.cluster.id",
                        id,
                        "ssl.key.password",
                        "hunter2"));
    }

    private ConfigOutcome change(String path, Map<String, String> values) {
        List<ConfigAsked.Change> changes = new ArrayList<>();
        values.forEach((name, value) -> changes.add(new ConfigAsked.Change(name, (byte) 0, value)));
        return new ConfigChanges(node.broker(), LogLevels.NONE, listener -> Optional.empty(), ContractSchemas.NONE)
                .change(
                        new Access(node.broker().authorizer(), node.caller, "test"),
                        List.of(new ConfigAsked(TOPIC, path, changes)),
                        false)
                .toCompletableFuture()
                .join()
                .get(0);
    }

    private DescribeConfigsResult describe() {
        DescribeConfigsRequestData request = new DescribeConfigsRequestData()
                .setResources(List.of(
                        new DescribeConfigsResource().setResourceType(TOPIC).setResourceName("/links/east")));
        return node.ask(new DescribeConfigsHandler(node.broker(), LogLevels.NONE), 4, request)
                .results()
                .get(0);
    }
}
