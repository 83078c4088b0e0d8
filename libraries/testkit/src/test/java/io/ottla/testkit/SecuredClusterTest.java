package io.ottla.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import akka.actor.ActorNotFound;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.BootstrapSetup;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.typed.javadsl.Adapter;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import com.typesafe.config.ConfigFactory;
import io.ottla.protocol.outbound.connection.ClusterTls;
import io.ottla.protocol.outbound.connection.KafkaConnector;
import io.ottla.server.address.HostAndPort;
import io.ottla.testkit.node.NodeSpec;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.apache.kafka.common.requests.RequestUtils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three nodes with certificates, ACLs and only a SASL_SSL listener. */
@Tag("faults")
@Tag("part:security")
class SecuredClusterTest {
    @TempDir
    static Path root;

    private static SecuredSetup setup;
    private static OttlaCluster cluster;
    private final List<ActorSystem> systems = new ArrayList<>();

    @BeforeAll
    static void start() throws Exception {
        setup = new SecuredSetup(root.resolve("ca"));
        OttlaCluster.Builder builder = OttlaCluster.builder()
                .brokers(3)
                .firstUser(SecuredSetup.USER, SecuredSetup.PASSWORD)
                .set("transaction.state.log.num.partitions", "1");
        SecuredSetup.node(setup.issue("node1")).forEach((name, value) -> builder.set(1, name, value));
        SecuredSetup.node(setup.issue("node2")).forEach((name, value) -> builder.set(2, name, value));
        SecuredSetup.node(setup.issue("node3")).forEach((name, value) -> builder.set(3, name, value));
        cluster = builder.start();
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @AfterEach
    void stopSystems() {
        systems.forEach(ActorSystem::terminate);
    }

    @Test
    void replicatesTransactionsAndFailsOver() throws Exception {
        Map<String, Object> client = setup.client(cluster);
        SecuredSetup.create(client, "orders", Map.of(0, List.of(3, 1, 2), 1, List.of(2, 3, 1)));

        commit(client, "before");
        cluster.killBroker(3);
        try {
            commit(client, "after");
            SecuredSetup.assertCommitted(client, "orders", "before", "before", "after", "after");
        } finally {
            cluster.startBroker(3);
        }
    }

    @Test
    void theClusterPortRefusesActorSystemsAndJoinsWithoutIdentity() throws Exception {
        // This peer trusts the cluster's CA too, so the refusal is the cluster's.
        Path foreign = new SecuredSetup(root.resolve("other-ca")).issue("node");
        Files.writeString(
                foreign.resolve("ca.pem"),
                Files.readString(setup.authority.certificateFile()),
                StandardOpenOption.APPEND);
        NodeStart joining = NodeStart.begin(
                new NodeSpec(root.resolve("joiner"), Map.of("node.id", "9"), List.of(cluster.controlPort(1)), 0, 0, 0));
        try {
            ActorSystem identified = tlsSystem(setup.issue("peer"));
            await().atMost(SecuredSetup.LIMIT)
                    .ignoreExceptions()
                    .until(() -> findVoter(identified).get() != null);

            for (var refused : List.of(findVoter(plainSystem()), findVoter(tlsSystem(foreign)))) {
                assertThatThrownBy(refused::get).hasCauseInstanceOf(ActorNotFound.class);
            }
            assertThat(root.resolve("joiner/quorum/meta.properties"))
                    .as("written on admission")
                    .doesNotExist();
        } finally {
            joining.cancel();
        }
    }

    @Test
    void evenASuperUserCannotFetchAsAReplica() throws Exception {
        assertThat(fetchAsReplica(setup.client(cluster), "127.0.0.1").errorCounts())
                .containsKey(Errors.TOPIC_AUTHORIZATION_FAILED);
    }

    @Test
    void theConnectorChecksTheHostName() throws Exception {
        Map<String, Object> client = new HashMap<>(setup.client(cluster));
        assertThatThrownBy(() -> fetchAsReplica(client, "localhost")).isInstanceOf(ExecutionException.class);

        client.put("ssl.endpoint.identification.algorithm", "");
        assertThat(fetchAsReplica(client, "localhost").apiKey()).isEqualTo(ApiKeys.FETCH);
    }

    private static void commit(Map<String, Object> client, String value) throws Exception {
        Map<String, Object> settings = new HashMap<>(client);
        settings.put("transactional.id", value);
        try (var producer = SecuredSetup.producer(settings)) {
            producer.initTransactions();
            producer.beginTransaction();
            SecuredSetup.write(producer, "orders", value);
            producer.commitTransaction();
        }
    }

    private AbstractResponse fetchAsReplica(Map<String, Object> client, String host) throws Exception {
        RequestHeader header = new RequestHeader(ApiKeys.FETCH, (short) 12, "test", 1);
        FetchRequestData fetch = new FetchRequestData()
                .setReplicaId(2)
                .setTopics(List.of(new FetchRequestData.FetchTopic()
                        .setTopic("orders")
                        .setPartitions(List.of(new FetchRequestData.FetchPartition()))));
        ByteBuffer body = RequestUtils.serialize(header.data(), header.headerVersion(), fetch, header.apiVersion());
        byte[] request = ByteBuffer.allocate(4 + body.remaining())
                .putInt(body.remaining())
                .put(body)
                .array();
        ActorSystem system = plainSystem();
        int port = HostAndPort.parse(cluster.bootstrapServers(1)).port();
        try (KafkaConnector connector = KafkaConnector.of(client)) {
            ByteString response = Source.single(ByteString.fromArray(request))
                    .via(connector.connection(Adapter.toTyped(system), host, port))
                    .runFold(ByteString.emptyByteString(), (all, more) -> all.concat(more), system)
                    .toCompletableFuture()
                    .get(60, TimeUnit.SECONDS);
            return AbstractResponse.parseResponse(response.drop(4).toByteBuffer(), header);
        }
    }

    private static CompletableFuture<ActorRef> findVoter(ActorSystem system) {
        return system.actorSelection("akka://ottla@127.0.0.1:" + cluster.controlPort(1) + "/system/ottla-voter")
                .resolveOne(Duration.ofSeconds(2))
                .toCompletableFuture();
    }

    private ActorSystem plainSystem() {
        return system(ActorSystemSetup.empty(), "tcp");
    }

    private ActorSystem tlsSystem(Path certificates) throws Exception {
        return system(new ClusterTls(certificates).actorSystemSetup(), "tls-tcp");
    }

    private ActorSystem system(ActorSystemSetup tls, String transport) {
        var config = ConfigFactory.parseMap(Map.of(
                "akka.actor.provider", "remote",
                "akka.loglevel", "OFF",
                "akka.remote.artery.transport", transport,
                "akka.remote.artery.canonical.hostname", "127.0.0.1",
                "akka.remote.artery.canonical.port", "0"));
        ActorSystem system = ActorSystem.create("peer", tls.and(BootstrapSetup.create(config)));
        systems.add(system);
        return system;
    }
}
