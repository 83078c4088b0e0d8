package io.ottla.integration.broker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.integration.SmallClusters;
import io.ottla.testkit.OttlaCluster;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.UserScramCredentialAlteration;
import org.apache.kafka.clients.admin.UserScramCredentialDeletion;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.DelegationTokenDisabledException;
import org.apache.kafka.common.errors.DuplicateResourceException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.ResourceNotFoundException;
import org.apache.kafka.common.errors.UnacceptableCredentialException;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.quota.ClientQuotaFilterComponent;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourcePatternFilter;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** ACLs, users and quotas through Kafka's admin client. Clients of the plaintext listener are super users here. */
@Tag("nodes")
@Tag("part:security")
class SecurityAdminTest {
    private static OttlaCluster cluster;
    private static Admin admin;

    @BeforeAll
    static void start() {
        cluster = SmallClusters.builder()
                .set("listeners", "PLAINTEXT://127.0.0.1:0,SASL_PLAINTEXT://127.0.0.1:0")
                .set("sasl.enabled.mechanisms", "SCRAM-SHA-256")
                .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .set("super.users", "User:ANONYMOUS")
                .firstUser("alice", "secret")
                .start();
        admin = Admin.create(Map.<String, Object>of("bootstrap.servers", cluster.bootstrapServers()));
    }

    @AfterAll
    static void stop() {
        admin.close();
        cluster.close();
    }

    @Test
    void listsShowOnlyWhatTheUserMayDescribe() throws Exception {
        List<String> names = List.of("shown", "hidden");
        TopicPartition shown = new TopicPartition("shown", 0);
        var offsets =
                Map.of(shown, new OffsetAndMetadata(0), new TopicPartition("hidden", 0), new OffsetAndMetadata(0));
        admin.createTopics(names.stream()
                        .map(name -> new NewTopic(name, 1, (short) 1))
                        .toList())
                .all()
                .get();
        admin.fenceProducers(names).all().get();
        for (String group : names) {
            admin.alterConsumerGroupOffsets(group, offsets).all().get();
        }
        admin.createAcls(Stream.of(ResourceType.TOPIC, ResourceType.GROUP, ResourceType.TRANSACTIONAL_ID)
                        .map(type -> acl(type, "shown", "User:alice", "*"))
                        .toList())
                .all()
                .get();

        try (Admin alice = Admin.create(
                Map.<String, Object>of(
                        "bootstrap.servers", cluster.listener("SASL_PLAINTEXT"),
                        "security.protocol", "SASL_PLAINTEXT",
                        "sasl.mechanism", "SCRAM-SHA-256",
                        "sasl.jaas.config",
                                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"alice\" password=\"secret\";"))) {
            assertThat(alice.listTopics().names().get()).containsExactly("shown");
            assertThat(alice.listGroups().all().get())
                    .extracting(GroupListing::groupId)
                    .containsExactly("shown");
            assertThat(alice.listTransactions().all().get())
                    .extracting(TransactionListing::transactionalId)
                    .containsExactly("shown");
            assertThat(alice.listConsumerGroupOffsets("shown")
                            .partitionsToOffsetAndMetadata()
                            .get())
                    .containsOnlyKeys(shown);
            assertThat(alice.describeCluster(new DescribeClusterOptions().includeAuthorizedOperations(true))
                            .authorizedOperations()
                            .get())
                    .isEmpty();
            fails(alice.createDelegationToken().delegationToken(), DelegationTokenDisabledException.class);
        }
    }

    @Test
    void aUserWithRightsAsksForAMillionOffsetsInOneRequest() throws Exception {
        ListConsumerGroupOffsetsSpec partitions = new ListConsumerGroupOffsetsSpec()
                .topicPartitions(IntStream.range(0, 10_000)
                        .mapToObj(index -> new TopicPartition("watched", index))
                        .toList());
        Map<String, ListConsumerGroupOffsetsSpec> groups =
                IntStream.range(0, 100).boxed().collect(Collectors.toMap(i -> "lag" + i, i -> partitions));

        assertThat(admin.listConsumerGroupOffsets(groups).all().get().values().stream()
                        .mapToInt(Map::size)
                        .sum())
                .isEqualTo(1_000_000);
    }

    @Test
    void tenThousandAclsAreCreatedListedAndDeleted() throws Exception {
        List<AclBinding> acls = IntStream.range(0, 10_000)
                .mapToObj(i -> acl(ResourceType.TOPIC, "t" + i, "User:many", "*"))
                .toList();
        AclBindingFilter all = new AclBindingFilter(
                ResourcePatternFilter.ANY, acls.get(0).entry().toFilter());

        admin.createAcls(acls).all().get();

        assertThat(admin.describeAcls(all).values().get()).hasSize(10_000);
        assertThat(admin.deleteAcls(List.of(acls.get(7).toFilter())).all().get())
                .containsExactly(acls.get(7));
        assertThat(admin.deleteAcls(List.of(all)).all().get()).hasSize(9_999);
        assertThat(admin.describeAcls(all).values().get()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"CLUSTER, other, User:a, *", "TOPIC, '', User:a, *", "TOPIC, t, a, *", "TOPIC, t, User:a, 192.0.2.0/99"
    })
    void invalidAclIsRefused(ResourceType type, String name, String principal, String host) {
        fails(admin.createAcls(List.of(acl(type, name, principal, host))).all(), InvalidRequestException.class);
    }

    @Test
    void credentialsAreValidatedStoredAndDeleted() throws Exception {
        UserScramCredentialAlteration delete = new UserScramCredentialDeletion("bob", ScramMechanism.SCRAM_SHA_512);
        fails(alter(upsert(4095)), UnacceptableCredentialException.class);
        fails(alter(upsert(4096), delete), DuplicateResourceException.class);
        fails(alter(delete), ResourceNotFoundException.class);

        alter(upsert(5000)).get();
        assertThat(admin.describeUserScramCredentials().description("bob").get().credentialInfos())
                .containsExactly(new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 5000));

        alter(delete).get();
        assertThat(admin.describeUserScramCredentials().users().get()).containsExactly("alice");
    }

    @Test
    void quotasAreFilteredAndRemoved() throws Exception {
        ClientQuotaEntity entity = new ClientQuotaEntity(Map.of("user", "carol", "client-id", "app"));
        var carol = List.of(ClientQuotaFilterComponent.ofEntity("user", "carol"));

        setQuota(entity, "request_percentage", 12.5).get();
        assertThat(admin.describeClientQuotas(ClientQuotaFilter.contains(carol))
                        .entities()
                        .get())
                .isEqualTo(Map.of(entity, Map.of("request_percentage", 12.5)));
        assertThat(admin.describeClientQuotas(ClientQuotaFilter.containsOnly(carol))
                        .entities()
                        .get())
                .isEmpty();

        setQuota(entity, "request_percentage", null).get();
        assertThat(admin.describeClientQuotas(ClientQuotaFilter.all())
                        .entities()
                        .get())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "user, a, unknown, 1",
        "user, a, producer_byte_rate, 0",
        "user, a, producer_byte_rate, 1.5",
        "user, a, connection_creation_rate, 1",
        "user, '', producer_byte_rate, 1",
        "team, a, producer_byte_rate, 1",
        "ip, no address, connection_creation_rate, 1"
    })
    void invalidQuotaIsRefused(String type, String name, String key, double value) {
        fails(setQuota(new ClientQuotaEntity(Map.of(type, name)), key, value), InvalidRequestException.class);
    }

    private static KafkaFuture<Void> setQuota(ClientQuotaEntity entity, String key, Double value) {
        return admin.alterClientQuotas(
                        List.of(new ClientQuotaAlteration(entity, List.of(new ClientQuotaAlteration.Op(key, value)))))
                .all();
    }

    private static KafkaFuture<Void> alter(UserScramCredentialAlteration... changes) {
        return admin.alterUserScramCredentials(List.of(changes)).all();
    }

    private static UserScramCredentialAlteration upsert(int iterations) {
        return new UserScramCredentialUpsertion(
                "bob", new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, iterations), "secret");
    }

    private static AclBinding acl(ResourceType type, String name, String principal, String host) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry(principal, host, AclOperation.DESCRIBE, AclPermissionType.ALLOW));
    }

    private static void fails(KafkaFuture<?> result, Class<? extends Throwable> cause) {
        assertThatThrownBy(result::get).hasCauseInstanceOf(cause);
    }
}
