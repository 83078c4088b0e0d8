package io.ottla.protocol.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.security.Acl;
import io.ottla.actors.metadata.security.AclPattern;
import io.ottla.actors.metadata.security.SecurityEvent;
import io.ottla.protocol.Broker;
import io.ottla.protocol.api.group.GroupHandlers;
import io.ottla.protocol.api.records.DataHandlers;
import io.ottla.protocol.api.share.ShareHandlers;
import io.ottla.protocol.api.streams.StreamsHandlers;
import io.ottla.protocol.api.transaction.TransactionHandlers;
import io.ottla.protocol.metrics.RequestMetrics;
import io.ottla.protocol.metrics.TrafficMetrics;
import io.ottla.protocol.net.KafkaPort;
import io.ottla.protocol.net.KafkaPortSettings;
import io.ottla.protocol.net.Listener;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.DeleteShareGroupStateRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FindCoordinatorRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The rights of each API, checked over a socket against real ACLs. The listed rights must suffice, and denying any one
 * must give the error of its resource type. A right is TYPE:OPERATION; a third part names another type for the error.
 */
class AuthorizationTableTest {
    private static final Pattern ERROR_CODE = Pattern.compile("[eE]rrorCode=(-?\\d+)");

    private static GroupNode node;
    private static KafkaPort port;

    @BeforeAll
    static void start(@TempDir Path folder) {
        node = new GroupNode(
                folder, Map.of("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer"));
        node.publish(new MetadataEvent.ClusterLevelRaised(5));
        node.publish(new MetadataEvent.TopicCreated("doomed", new Uuid(5, 5), 1, List.of(List.of(2))));
        Broker broker = node.broker();
        List<ApiHandler<?, ?>> all = new ArrayList<>(DataHandlers.create(broker));
        all.addAll(AdminHandlers.create(broker));
        all.addAll(GroupHandlers.create(broker));
        all.addAll(StreamsHandlers.create(broker));
        all.addAll(ShareHandlers.create(broker, new TrafficMetrics()));
        all.addAll(TransactionHandlers.create(broker));
        port = KafkaPort.start(
                KafkaPortSettings.defaults(List.of(new Listener("PLAINTEXT", "127.0.0.1", 0))),
                ApiHandlers.advertised(broker, all),
                new RequestMetrics());
        grantOnly("GROUP:READ TOPIC:READ");
        await().atMost(Duration.ofSeconds(60))
                .until(() -> errors(8, AuthorizationRequests.of(ApiKeys.OFFSET_COMMIT, 8))
                        .equals(Set.of("NONE")));
    }

    @AfterAll
    static void stop() {
        port.close();
        node.close();
    }

    @ParameterizedTest
    @CsvSource({
        "PRODUCE, 12, TOPIC:WRITE",
        "FETCH, 12, TOPIC:READ",
        "LIST_OFFSETS, 7, TOPIC:DESCRIBE",
        "METADATA, 12, TOPIC:DESCRIBE",
        "DESCRIBE_TOPIC_PARTITIONS, 0, TOPIC:DESCRIBE",
        "OFFSET_FOR_LEADER_EPOCH, 4, TOPIC:DESCRIBE",
        "OFFSET_FOR_LEADER_EPOCH, 4, CLUSTER:CLUSTER_ACTION:TOPIC",
        "FIND_COORDINATOR, 3, GROUP:DESCRIBE",
        "JOIN_GROUP, 5, GROUP:READ",
        "SYNC_GROUP, 3, GROUP:READ",
        "HEARTBEAT, 3, GROUP:READ",
        "LEAVE_GROUP, 2, GROUP:READ",
        "OFFSET_COMMIT, 8, GROUP:READ TOPIC:READ",
        "OFFSET_FETCH, 7, GROUP:DESCRIBE TOPIC:DESCRIBE",
        "OFFSET_DELETE, 0, GROUP:DELETE TOPIC:READ",
        "DESCRIBE_GROUPS, 5, GROUP:DESCRIBE",
        "DELETE_GROUPS, 2, GROUP:DELETE",
        "CONSUMER_GROUP_DESCRIBE, 1, GROUP:DESCRIBE",
        "CONSUMER_GROUP_HEARTBEAT, 1, GROUP:READ TOPIC:DESCRIBE",
        "INIT_PRODUCER_ID, 4, CLUSTER:IDEMPOTENT_WRITE",
        "INIT_PRODUCER_ID, 4, TOPIC:WRITE:CLUSTER",
        "ADD_PARTITIONS_TO_TXN, 3, TRANSACTIONAL_ID:WRITE TOPIC:WRITE",
        "ADD_PARTITIONS_TO_TXN, 4, CLUSTER:CLUSTER_ACTION",
        "ADD_OFFSETS_TO_TXN, 3, TRANSACTIONAL_ID:WRITE GROUP:READ",
        "END_TXN, 3, TRANSACTIONAL_ID:WRITE",
        "TXN_OFFSET_COMMIT, 3, TRANSACTIONAL_ID:WRITE GROUP:READ TOPIC:READ",
        "WRITE_TXN_MARKERS, 1, CLUSTER:ALTER",
        "WRITE_TXN_MARKERS, 1, CLUSTER:CLUSTER_ACTION",
        "DESCRIBE_PRODUCERS, 0, TOPIC:READ",
        "DESCRIBE_TRANSACTIONS, 0, TRANSACTIONAL_ID:DESCRIBE",
        "CREATE_TOPICS, 7, TOPIC:CREATE TOPIC:DESCRIBE_CONFIGS",
        "CREATE_TOPICS, 4, CLUSTER:CREATE:TOPIC",
        "DELETE_TOPICS, 5, TOPIC:DELETE",
        "DELETE_TOPICS, 5, CLUSTER:DELETE:TOPIC",
        "CREATE_PARTITIONS, 3, TOPIC:ALTER",
        "DELETE_RECORDS, 2, TOPIC:DELETE",
        "DESCRIBE_CONFIGS, 4, TOPIC:DESCRIBE_CONFIGS CLUSTER:DESCRIBE_CONFIGS",
        "ALTER_CONFIGS, 2, TOPIC:ALTER_CONFIGS",
        "INCREMENTAL_ALTER_CONFIGS, 1, TOPIC:ALTER_CONFIGS",
        "LIST_CONFIG_RESOURCES, 1, CLUSTER:DESCRIBE_CONFIGS",
        "ALTER_REPLICA_LOG_DIRS, 2, CLUSTER:ALTER",
        "DESCRIBE_LOG_DIRS, 4, CLUSTER:DESCRIBE",
        "ELECT_LEADERS, 2, CLUSTER:ALTER",
        "ALTER_PARTITION_REASSIGNMENTS, 0, CLUSTER:ALTER",
        "LIST_PARTITION_REASSIGNMENTS, 0, CLUSTER:DESCRIBE",
        "DESCRIBE_QUORUM, 2, CLUSTER:DESCRIBE",
        "UPDATE_FEATURES, 1, CLUSTER:ALTER",
        "UNREGISTER_BROKER, 0, CLUSTER:ALTER",
        "DESCRIBE_ACLS, 3, CLUSTER:DESCRIBE",
        "CREATE_ACLS, 3, CLUSTER:ALTER",
        "DELETE_ACLS, 3, CLUSTER:ALTER",
        "DESCRIBE_CLIENT_QUOTAS, 1, CLUSTER:DESCRIBE_CONFIGS",
        "ALTER_CLIENT_QUOTAS, 1, CLUSTER:ALTER_CONFIGS",
        "DESCRIBE_USER_SCRAM_CREDENTIALS, 0, CLUSTER:DESCRIBE",
        "ALTER_USER_SCRAM_CREDENTIALS, 0, CLUSTER:ALTER"
    })
    void apiNeedsExactlyTheseRights(ApiKeys api, int version, String rights) {
        check(version, AuthorizationRequests.of(api, version), rights);
    }

    @Test
    void transactionalProducersNeedTheirId() {
        check(3, new FindCoordinatorRequestData().setKeyType((byte) 1).setKey("nobody"), "TRANSACTIONAL_ID:DESCRIBE");
        check(4, new InitProducerIdRequestData().setTransactionalId("nobody"), "TRANSACTIONAL_ID:WRITE");
        MemoryRecords records = MemoryRecords.withTransactionalRecords(
                Compression.NONE, 7L, (short) 0, 0, new SimpleRecord(new byte[1]));
        check(
                11,
                DataNode.produce("nowhere", 0, records).setTransactionalId("nobody"),
                "TRANSACTIONAL_ID:WRITE TOPIC:WRITE");
    }

    @Test
    void requestsOfBrokersNeedClusterAction() {
        check(12, fetch().setReplicaId(5000), "CLUSTER:CLUSTER_ACTION:TOPIC");
        check(
                6,
                new FindCoordinatorRequestData().setKeyType((byte) 2).setCoordinatorKeys(List.of("share")),
                "CLUSTER:CLUSTER_ACTION");
        var state = new DeleteShareGroupStateRequestData.DeleteStateData()
                .setPartitions(List.of(new DeleteShareGroupStateRequestData.PartitionData()));
        check(
                0,
                new DeleteShareGroupStateRequestData().setGroupId("workers").setTopics(List.of(state)),
                "CLUSTER:CLUSTER_ACTION");
    }

    @Test
    void produceChecksRightsBeforeAcks() {
        check(12, DataNode.produce("orders", 0, DataNode.batch("value")).setAcks((short) 5), "TOPIC:WRITE");
    }

    @Test
    void fetchSessionLosesARevokedRight() {
        grantOnly("TOPIC:READ");
        FetchResponseData opened = (FetchResponseData) ask(12, fetch().setSessionEpoch(0));
        FetchRequestData next = new FetchRequestData().setSessionId(opened.sessionId());
        assertThat(errors(12, next.setSessionEpoch(1))).containsOnly("NONE");

        add("TOPIC:READ", AclPermissionType.DENY);

        assertThat(errors(12, next.setSessionEpoch(2))).contains("TOPIC_AUTHORIZATION_FAILED");
    }

    private static FetchRequestData fetch() {
        return (FetchRequestData) AuthorizationRequests.of(ApiKeys.FETCH, 12);
    }

    private static void check(int version, ApiMessage request, String rights) {
        for (String right : rights.split(" ")) {
            grantOnly(rights);
            add(right, AclPermissionType.DENY);
            String[] parts = right.split(":");
            assertThat(errors(version, request))
                    .as("without " + right)
                    .contains(parts[parts.length == 3 ? 2 : 0] + "_AUTHORIZATION_FAILED");
        }
        grantOnly(rights);
        assertThat(errors(version, request)).noneMatch(error -> error.endsWith("_AUTHORIZATION_FAILED"));
    }

    private static void grantOnly(String rights) {
        node.broker().metadata().image().security().acls().stream()
                .forEach(acl -> node.publish(new MetadataEvent.SecurityChanged(new SecurityEvent.AclDeleted(acl))));
        for (String right : rights.split(" ")) {
            add(right, AclPermissionType.ALLOW);
        }
    }

    private static void add(String right, AclPermissionType permission) {
        String[] parts = right.split(":");
        ResourceType type = ResourceType.valueOf(parts[0]);
        for (String name : AuthorizationRequests.names(type)) {
            Acl acl = new Acl(
                    new AclPattern(type, name, PatternType.LITERAL),
                    "User:ANONYMOUS",
                    "*",
                    AclOperation.valueOf(parts[1]),
                    permission);
            node.publish(new MetadataEvent.SecurityChanged(new SecurityEvent.AclCreated(acl)));
        }
    }

    /** The names of the errors at every level of the response. */
    private static Set<String> errors(int version, ApiMessage request) {
        return ERROR_CODE
                .matcher(ask(version, request).toString())
                .results()
                .map(match -> Errors.forCode(Short.parseShort(match.group(1))).name())
                .collect(Collectors.toSet());
    }

    private static ApiMessage ask(int version, ApiMessage request) {
        try (WireClient client = new WireClient(port.addresses().get(0))) {
            return client.ask(version, request);
        }
    }
}
