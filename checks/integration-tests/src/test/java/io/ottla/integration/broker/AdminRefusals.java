package io.ottla.integration.broker;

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
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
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

/** Each call of the admin client, and what Kafka answers to a caller without rights. */
final class AdminRefusals {
    static final Set<String> NOT_REFUSED = Set.of(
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
            "unregisterController");

    private static final TopicPartition PARTITION = new TopicPartition("orders", 0);
    private static final String GROUP = "billing";

    private final Uuid topicId;
    private final byte[] token;
    private final Admin writer;

    record Refusal(String method, Class<? extends Exception> type, Function<Admin, KafkaFuture<?>> call) {}

    /** The calls name an existing topic and delegation token. One needs a {@code writer}, who has rights on the topic. */
    AdminRefusals(Uuid topicId, byte[] token, Admin writer) {
        this.writer = writer;
        this.topicId = topicId;
        this.token = token;
    }

    Stream<Refusal> all() {
        return Stream.of(onTopics(), onGroups(), onTheCluster(), onTransactionsAndTokens())
                .flatMap(List::stream);
    }

    private List<Refusal> onTopics() {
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

    private List<Refusal> onGroups() {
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
                        "describeStreamsGroups",
                        type,
                        admin -> admin.describeStreamsGroups(groups).all()),
                new Refusal(
                        "describeShareGroups",
                        type,
                        admin -> admin.describeShareGroups(groups).all()),
                new Refusal(
                        "alterShareGroupOffsets",
                        type,
                        admin -> admin.alterShareGroupOffsets(GROUP, Map.of(PARTITION, 0L))
                                .all()),
                new Refusal(
                        "listShareGroupOffsets",
                        type,
                        admin -> admin.listShareGroupOffsets(Map.of(GROUP, new ListShareGroupOffsetsSpec()))
                                .all()),
                new Refusal(
                        "deleteShareGroupOffsets",
                        type,
                        admin -> admin.deleteShareGroupOffsets(GROUP, Set.of("orders"))
                                .all()),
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
    private List<Refusal> onTheCluster() {
        var type = ClusterAuthorizationException.class;
        ConfigResource settings = new ConfigResource(ConfigResource.Type.BROKER, "1");
        var replica = new TopicPartitionReplica("orders", 0, 1);
        var move = Map.of(PARTITION, Optional.of(new NewPartitionReassignment(List.of(1))));
        var acl = acl(ResourceType.GROUP, GROUP, AclOperation.READ, AclPermissionType.ALLOW);
        var quota = new ClientQuotaAlteration(
                new ClientQuotaEntity(Map.of("user", "bob")),
                List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 1.0)));
        var user = new UserScramCredentialDeletion("root", ScramMechanism.SCRAM_SHA_256);
        var level = Map.of("ottla.version", new FeatureUpdate((short) 6, FeatureUpdate.UpgradeType.UPGRADE));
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
                        unused -> writer.abortTransaction(new AbortTransactionSpec(PARTITION, 1, (short) 0, 0))
                                .all()));
    }

    private List<Refusal> onTransactionsAndTokens() {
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

    static NewTopic topic(String name) {
        return new NewTopic(name, 1, (short) 1);
    }

    static AclBinding acl(ResourceType type, String name, AclOperation operation, AclPermissionType permission) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:carol", "*", operation, permission));
    }
}
