package io.ottla.integration.broker;

import static io.ottla.integration.broker.AdminRefusals.acl;
import static io.ottla.integration.broker.AdminRefusals.topic;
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
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionReplica;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ClusterAuthorizationException;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.TransactionalIdAuthorizationException;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What Kafka's admin client throws without a right. Bob has none; Carol may create topics, and use all topics and transactional ids. */
@Tag("nodes")
@Tag("part:security")
class RefusedAdminTest {
    private static OttlaCluster cluster;
    private static Admin root;
    private static Admin bob;
    private static Admin carol;
    private static AdminRefusals refusals;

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
        Uuid topicId =
                root.createTopics(List.of(topic("orders"))).topicId("orders").get();
        refusals = new AdminRefusals(
                topicId, root.createDelegationToken().delegationToken().get().hmac(), carol);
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
        return refusals.all()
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
    void rightsOnAllTopicsNeitherShowNorRunTheBalancersPlan() {
        ConfigResource balancer = new ConfigResource(ConfigResource.Type.TOPIC, "/balance");
        AlterConfigOp execute = new AlterConfigOp(new ConfigEntry("execute", ""), AlterConfigOp.OpType.SET);

        assertThatThrownBy(carol.describeConfigs(List.of(balancer)).all()::get)
                .hasCauseInstanceOf(ClusterAuthorizationException.class);
        assertThatThrownBy(carol.incrementalAlterConfigs(Map.of(balancer, List.of(execute)))
                        .all()::get)
                .hasCauseInstanceOf(ClusterAuthorizationException.class);
    }

    @Test
    void noCallOfTheAdminClientIsLeftOut() {
        List<String> known = new ArrayList<>(AdminRefusals.NOT_REFUSED);
        refusals.all().forEach(refusal -> known.add(refusal.method()));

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

        for (List<String> id :
                List.of(registry, List.of("connect-cluster-ottla-connect"), List.of("ottla-scheduler-due-0"))) {
            assertThatThrownBy(carol.fenceProducers(id).all()::get)
                    .hasCauseInstanceOf(TransactionalIdAuthorizationException.class);
            root.fenceProducers(id).all().get();
        }
    }

    @Test
    void connectsGroupNeedsTheRightToWriteItsConfigTopic() throws Exception {
        root.createAcls(List.of(acl(ResourceType.GROUP, "ottla-connect", AclOperation.READ, AclPermissionType.ALLOW)))
                .all()
                .get();
        root.createTopics(List.of(topic("read-by-group"))).all().get();
        var offsets = Map.of(new TopicPartition("read-by-group", 0), new OffsetAndMetadata(0));
        root.alterConsumerGroupOffsets("ottla-connect", offsets).all().get();
        assertThatThrownBy(carol.alterConsumerGroupOffsets("ottla-connect", offsets)
                        .all()::get)
                .hasCauseInstanceOf(GroupAuthorizationException.class);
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
