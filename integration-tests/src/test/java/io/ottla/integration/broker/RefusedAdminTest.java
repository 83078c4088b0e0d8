package io.ottla.integration.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.ottla.integration.SmallClusters;
import io.ottla.testkit.OttlaCluster;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AbortTransactionSpec;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.CreateDelegationTokenOptions;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.ListStreamsGroupOffsetsSpec;
import org.apache.kafka.clients.admin.MemberToRemove;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.ElectionType;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicCollection;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.DelegationTokenAuthorizationException;
import org.apache.kafka.common.errors.DelegationTokenOwnerMismatchException;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.TransactionalIdAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicIdException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What Kafka's admin client throws without a right. Bob has none; Carol may create topics, and use all topics and transactional ids. */
class RefusedAdminTest {
    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);
    private static final String GROUP = "billing";
    private static final Set<String> NOT_REFUSED = Set.of(
            // These send nothing, or need no right.
            "close",
            "metrics",
            "registerMetricForSubscription",
            "unregisterMetricFromSubscription",
            "clientInstanceId",
            "describeCluster",
            "describeFeatures",
            // These are filtered.
            "listTopics",
            "listGroups",
            "listConsumerGroups",
            "listTransactions",
            "describeDelegationToken",
            // The client drops this refusal.
            "describeReplicaLogDirs",
            // These are not served.
            "addRaftVoter",
            "removeRaftVoter",
            "unregisterController",
            "describeShareGroups",
            "alterShareGroupOffsets",
            "listShareGroupOffsets",
            "deleteShareGroupOffsets",
            "describeStreamsGroups");

    private static OttlaCluster cluster;
    private static Admin root;
    private static Admin bob;
    private static Admin carol;
    private static Uuid topicId;
    private static byte[] token;

    private record Refusal(String method, Class<? extends Exception> type, Function<Admin, KafkaFuture<?>> call) {}

    @BeforeAll
    static void start() throws Exception {
        cluster = SmallClusters.builder()
                .set("listeners", "SASL_PLAINTEXT://127.0.0.1:0")
                .set("sasl.enabled.mechanisms", "PLAIN")
                .set(
                        "listener.name.sasl_plaintext.plain.sasl.jaas.config",
                        SecuredListeners.PLAIN + "user_root=secret user_bob=secret user_carol=secret;")
                .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .set("super.users", "User:root")
                .set("delegation.token.secret.key", "test key")
                .start();
        root = admin("root");
        bob = admin("bob");
        carol = admin("carol");
        topicId = root.createTopics(List.of(topic("orders"))).topicId("orders").get();
        token = root.createDelegationToken().delegationToken().get().hmac();
        root.createAcls(List.of(
                        acl(ResourceType.CLUSTER, "kafka-cluster", AclOperation.CREATE, AclPermissionType.ALLOW),
                        acl(ResourceType.TOPIC, "*", AclOperation.ALL, AclPermissionType.ALLOW),
                        acl(ResourceType.TRANSACTIONAL_ID, "*", AclOperation.ALL, AclPermissionType.ALLOW)))
                .all()
                .get();
    }

    @AfterAll
    static void stop() {
        List.of(root, bob, carol).forEach(Admin::close);
        cluster.close();
    }

    @TestFactory
    Stream<DynamicTest> everyCallIsRefusedAsByKafka() {
        return refusals()
                .map(refusal -> dynamicTest(
                        refusal.method(),
                        () -> assertThatThrownBy(refusal.call().apply(bob)::get, refusal.method())
                                .as(refusal.method())
                                .cause()
                                .isInstanceOf(refusal.type())));
    }

    @Test
    void aReplicasFolderStaysUnknown() throws Exception {
        var replica = new TopicPartitionReplica("orders", 0, 1);

        assertThat(bob.describeReplicaLogDirs(List.of(replica))
                        .all()
                        .get()
                        .get(replica)
                        .getCurrentReplicaLogDir())
                .isNull();
    }

    @Test
    void rightsOnAllTopicsNeitherShowNorReplaceTheClustersSecret() {
        ConfigResource secret = new ConfigResource(ConfigResource.Type.TOPIC, "/nodes");
        AlterConfigOp replace = new AlterConfigOp(new ConfigEntry("replace", ""), AlterConfigOp.OpType.SET);

        assertThatThrownBy(carol.describeConfigs(List.of(secret)).all()::get)
                .hasCauseInstanceOf(ClusterAuthorizationException.class);
        assertThatThrownBy(carol.incrementalAlterConfigs(Map.of(secret, List.of(replace)))
                        .all()::get)
                .hasCauseInstanceOf(ClusterAuthorizationException.class);
    }

    @Test
    void noCallOfTheAdminClientIsLeftOut() {
        List<String> known = new ArrayList<>(NOT_REFUSED);
        refusals().forEach(refusal -> known.add(refusal.method()));

        assertThat(Stream.of(Admin.class.getDeclaredMethods())
                        .filter(method -> Modifier.isAbstract(method.getModifiers()))
                        .map(Method::getName))
                .hasSameElementsAs(known);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "_ottla.rest.members",
                ".ottla_rest_members",
                "__consumer.offsets",
                "._transaction_state",
                ".schemas",
                ".ottla-connect-offsets"
            })
    void aWildcardDoesNotTakeThePlaceOfANodesTopic(String name) {
        assertThatThrownBy(carol.createTopics(List.of(topic(name))).all()::get)
                .hasCauseInstanceOf(TopicAuthorizationException.class);
    }

    @Test
    void namesThatAreOnlySimilarStayFree() throws Exception {
        carol.createTopics(List.of(topic("_ottla.notes"), topic("schemas")))
                .all()
                .get();
        carol.fenceProducers(List.of("ottla-registry-other", "connect-cluster-other"))
                .all()
                .get();
    }

    @Test
    void fencingAServiceNeedsTheRightToWriteItsTopic() throws Exception {
        List<String> registry = List.of("ottla-registry-_schemas");
        // The registry of another node may serve this cluster as such a user.
        carol.fenceProducers(registry).all().get();
        root.createAcls(List.of(acl(ResourceType.TOPIC, "_schemas", AclOperation.WRITE, AclPermissionType.DENY)))
                .all()
                .get();

        for (List<String> id : List.of(registry, List.of("connect-cluster-ottla-connect"))) {
            assertThatThrownBy(carol.fenceProducers(id).all()::get)
                    .hasCauseInstanceOf(TransactionalIdAuthorizationException.class);
            root.fenceProducers(id).all().get();
        }
    }

    private static Stream<Refusal> refusals() {
        return Stream.of(onTopics(), onGroups(), onTheCluster(), onTransactionsAndTokens())
                .flatMap(List::stream);
    }

    private static List<Refusal> onTopics() {
        var type = TopicAuthorizationException.class;
        ConfigResource settings = new ConfigResource(ConfigResource.Type.TOPIC, "orders");
        return List.of(
                new Refusal(
                        "createTopics",
                        type,
                        admin -> admin.createTopics(List.of(topic("new"))).all()),
                new Refusal(
                        "deleteTopics",
                        type,
                        admin -> admin.deleteTopics(List.of("orders")).all()),
                new Refusal(
                        "deleteTopics",
                        type,
                        admin -> admin.deleteTopics(TopicCollection.ofTopicIds(List.of(topicId)))
                                .all()),
                new Refusal(
                        "describeTopics",
                        type,
                        admin -> admin.describeTopics(List.of("orders")).allTopicNames()),
                // The refusal of an id has no name, and the client takes that for an unknown topic.
                new Refusal(
                        "describeTopics",
                        UnknownTopicIdException.class,
                        admin -> admin.describeTopics(TopicCollection.ofTopicIds(List.of(topicId)))
                                .allTopicIds()),
                new Refusal(
                        "describeConfigs",
                        type,
                        admin -> admin.describeConfigs(List.of(settings)).all()),
                new Refusal("incrementalAlterConfigs", type, admin -> reset(admin, settings, "retention.ms")),
                new Refusal(
                        "createPartitions",
                        type,
                        admin -> admin.createPartitions(Map.of("orders", NewPartitions.increaseTo(2)))
                                .all()),
                new Refusal(
                        "deleteRecords",
                        type,
                        admin -> admin.deleteRecords(Map.of(PARTITION, RecordsToDelete.beforeOffset(0)))
                                .all()),
                new Refusal(
                        "listOffsets",
                        type,
                        admin -> admin.listOffsets(Map.of(PARTITION, OffsetSpec.latest()))
                                .all()),
                new Refusal(
                        "describeProducers",
                        type,
                        admin -> admin.describeProducers(List.of(PARTITION)).all()));
    }

    private static List<Refusal> onGroups() {
        var type = GroupAuthorizationException.class;
        List<String> groups = List.of(GROUP);
        var offsets = Map.of(PARTITION, new OffsetAndMetadata(0));
        var member = new RemoveMembersFromConsumerGroupOptions(List.of(new MemberToRemove("one")));
        ConfigResource settings = new ConfigResource(ConfigResource.Type.GROUP, GROUP);
        return List.of(
                new Refusal(
                        "describeConsumerGroups",
                        type,
                        admin -> admin.describeConsumerGroups(groups).all()),
                new Refusal(
                        "describeClassicGroups",
                        type,
                        admin -> admin.describeClassicGroups(groups).all()),
                new Refusal(
                        "listConsumerGroupOffsets",
                        type,
                        admin -> admin.listConsumerGroupOffsets(GROUP).all()),
                new Refusal(
                        "listStreamsGroupOffsets",
                        type,
                        admin -> admin.listStreamsGroupOffsets(Map.of(GROUP, new ListStreamsGroupOffsetsSpec()))
                                .all()),
                new Refusal(
                        "alterConsumerGroupOffsets",
                        type,
                        admin -> admin.alterConsumerGroupOffsets(GROUP, offsets).all()),
                new Refusal(
                        "alterStreamsGroupOffsets",
                        type,
                        admin -> admin.alterStreamsGroupOffsets(GROUP, offsets).all()),
                new Refusal(
                        "deleteConsumerGroupOffsets",
                        type,
                        admin -> admin.deleteConsumerGroupOffsets(GROUP, offsets.keySet())
                                .all()),
                new Refusal(
                        "deleteStreamsGroupOffsets",
                        type,
                        admin -> admin.deleteStreamsGroupOffsets(GROUP, offsets.keySet())
                                .all()),
                new Refusal(
                        "deleteConsumerGroups",
                        type,
                        admin -> admin.deleteConsumerGroups(groups).all()),
                new Refusal(
                        "deleteStreamsGroups",
                        type,
                        admin -> admin.deleteStreamsGroups(groups).all()),
                new Refusal(
                        "deleteShareGroups",
                        type,
                        admin -> admin.deleteShareGroups(groups).all()),
                new Refusal(
                        "removeMembersFromConsumerGroup",
                        type,
                        admin -> admin.removeMembersFromConsumerGroup(GROUP, member)
                                .all()),
                new Refusal(
                        "describeConfigs",
                        type,
                        admin -> admin.describeConfigs(List.of(settings)).all()),
                new Refusal(
                        "incrementalAlterConfigs",
                        type,
                        admin -> reset(admin, settings, "consumer.session.timeout.ms")));
    }

    @SuppressWarnings("removal") // The admin client still has listClientMetricsResources.
    private static List<Refusal> onTheCluster() {
        var type = ClusterAuthorizationException.class;
        ConfigResource settings = new ConfigResource(ConfigResource.Type.BROKER, "1");
        var replica = new TopicPartitionReplica("orders", 0, 1);
        var move = Map.of(PARTITION, Optional.of(new NewPartitionReassignment(List.of(1))));
        var acl = acl(ResourceType.GROUP, GROUP, AclOperation.READ, AclPermissionType.ALLOW);
        var quota = new ClientQuotaAlteration(
                new ClientQuotaEntity(Map.of("user", "bob")),
                List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1.0)));
        var user = new UserScramCredentialDeletion("root", ScramMechanism.SCRAM_SHA_256);
        var level = Map.of("ottla.version", new FeatureUpdate((short) 3, FeatureUpdate.UpgradeType.UPGRADE));
        return List.of(
                new Refusal(
                        "describeConfigs",
                        type,
                        admin -> admin.describeConfigs(List.of(settings)).all()),
                new Refusal("incrementalAlterConfigs", type, admin -> reset(admin, settings, "log.retention.ms")),
                new Refusal(
                        "listConfigResources",
                        type,
                        admin -> admin.listConfigResources().all()),
                new Refusal(
                        "listClientMetricsResources",
                        type,
                        admin -> admin.listClientMetricsResources().all()),
                new Refusal(
                        "describeAcls",
                        type,
                        admin -> admin.describeAcls(AclBindingFilter.ANY).values()),
                new Refusal(
                        "createAcls",
                        type,
                        admin -> admin.createAcls(List.of(acl)).all()),
                new Refusal(
                        "deleteAcls",
                        type,
                        admin -> admin.deleteAcls(List.of(acl.toFilter())).all()),
                new Refusal(
                        "alterReplicaLogDirs",
                        type,
                        admin -> admin.alterReplicaLogDirs(Map.of(replica, "/other"))
                                .all()),
                new Refusal(
                        "describeLogDirs",
                        type,
                        admin -> admin.describeLogDirs(List.of(1)).allDescriptions()),
                new Refusal(
                        "electLeaders",
                        type,
                        admin -> admin.electLeaders(ElectionType.PREFERRED, Set.of(PARTITION))
                                .all()),
                new Refusal(
                        "electLeaders",
                        type,
                        admin ->
                                admin.electLeaders(ElectionType.PREFERRED, null).all()),
                new Refusal(
                        "alterPartitionReassignments",
                        type,
                        admin -> admin.alterPartitionReassignments(move).all()),
                new Refusal(
                        "listPartitionReassignments",
                        type,
                        admin -> admin.listPartitionReassignments().reassignments()),
                new Refusal(
                        "describeClientQuotas",
                        type,
                        admin -> admin.describeClientQuotas(ClientQuotaFilter.all())
                                .entities()),
                new Refusal(
                        "alterClientQuotas",
                        type,
                        admin -> admin.alterClientQuotas(List.of(quota)).all()),
                new Refusal(
                        "describeUserScramCredentials",
                        type,
                        admin -> admin.describeUserScramCredentials().all()),
                new Refusal(
                        "alterUserScramCredentials",
                        type,
                        admin -> admin.alterUserScramCredentials(List.of(user)).all()),
                new Refusal(
                        "updateFeatures",
                        type,
                        admin -> admin.updateFeatures(level, new UpdateFeaturesOptions())
                                .all()),
                new Refusal(
                        "describeMetadataQuorum",
                        type,
                        admin -> admin.describeMetadataQuorum().quorumInfo()),
                new Refusal(
                        "unregisterBroker",
                        type,
                        admin -> admin.unregisterBroker(2).all()),
                // Bob would be refused the look-up of the leader already.
                new Refusal(
                        "abortTransaction",
                        type,
                        unused -> carol.abortTransaction(new AbortTransactionSpec(PARTITION, 1, (short) 0, 0))
                                .all()));
    }

    private static List<Refusal> onTransactionsAndTokens() {
        var type = TransactionalIdAuthorizationException.class;
        var notOwner = DelegationTokenOwnerMismatchException.class;
        var forRoot = new CreateDelegationTokenOptions().owner(new KafkaPrincipal("User", "root"));
        return List.of(
                new Refusal(
                        "describeTransactions",
                        type,
                        admin -> admin.describeTransactions(List.of("till")).all()),
                new Refusal(
                        "fenceProducers",
                        type,
                        admin -> admin.fenceProducers(List.of("till")).all()),
                new Refusal(
                        "forceTerminateTransaction",
                        type,
                        admin -> admin.forceTerminateTransaction("till").result()),
                new Refusal(
                        "createDelegationToken",
                        DelegationTokenAuthorizationException.class,
                        admin -> admin.createDelegationToken(forRoot).delegationToken()),
                new Refusal(
                        "renewDelegationToken",
                        notOwner,
                        admin -> admin.renewDelegationToken(token).expiryTimestamp()),
                new Refusal(
                        "expireDelegationToken",
                        notOwner,
                        admin -> admin.expireDelegationToken(token).expiryTimestamp()));
    }

    private static KafkaFuture<Void> reset(Admin admin, ConfigResource resource, String name) {
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry(name, ""), AlterConfigOp.OpType.DELETE);
        return admin.incrementalAlterConfigs(Map.of(resource, List.of(change))).all();
    }

    private static NewTopic topic(String name) {
        return new NewTopic(name, 1, (short) 1);
    }

    private static AclBinding acl(
            ResourceType type, String name, AclOperation operation, AclPermissionType permission) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:carol", "*", operation, permission));
    }

    private static Admin admin(String user) {
        return Admin.create(Map.<String, Object>of(
                "bootstrap.servers",
                cluster.listener("SASL_PLAINTEXT"),
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                SecuredListeners.PLAIN + "username=" + user + " password=secret;"));
    }
}
