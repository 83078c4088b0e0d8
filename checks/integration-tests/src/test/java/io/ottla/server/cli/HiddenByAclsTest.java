package io.ottla.server.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.admin.Visibility;
import io.ottla.integration.SmallClusters;
import io.ottla.server.options.SecureDefaults;
import io.ottla.testkit.OttlaCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Commands of an operator who may do everything with the cluster, but may not describe all that is in it (R12). */
@Tag("system")
@Tag("part:cli")
class HiddenByAclsTest {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private static OttlaCluster cluster;
    private static Operator operator;
    private static Admin admin;

    @BeforeAll
    static void start() {
        cluster = SmallClusters.builder()
                .brokers(2)
                .set("ottla.balance.mode", "plan")
                .set("ottla.metadata.voters", "1")
                .set("authorizer.class.name", SecureDefaults.AUTHORIZER)
                .set("allow.everyone.if.no.acl.found", "true")
                .start();
        operator = new Operator(cluster);
        admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrapServers(1)));
    }

    @AfterAll
    static void stop() {
        admin.close();
        cluster.close();
    }

    @AfterEach
    void showEverything() throws Exception {
        cluster.startAll();
        admin.deleteAcls(List.of(AclBindingFilter.ANY)).all().get();
        await().atMost(LIMIT).until(() -> Visibility.ofAllTopics(admin));
    }

    @Test
    void aBrokerWithReplicasOfHiddenTopicsIsNeitherEmptyNorUnregistered() throws Exception {
        int last = 2;
        admin.createTopics(List.of(new NewTopic("secret.pay", Map.of(0, List.of(last)))))
                .all()
                .get();
        cluster.send("secret.pay", null, "acknowledged");
        hide(ResourceType.TOPIC, "*", PatternType.LITERAL);
        await().atMost(LIMIT).until(() -> admin.listTopics().names().get().isEmpty());
        cluster.stopBroker(last);

        assertThat(operator.run(1, "cluster decommission " + last + " --check"))
                .contains("of topics that you may not describe")
                .doesNotContain("secret");
        assertThat(operator.run(1, "cluster decommission " + last + " --timeout 1 --yes"))
                .contains("the last complete copy of topics that you may not describe")
                .doesNotContain("secret");

        assertThat(admin.describeCluster(new DescribeClusterOptions().includeFencedBrokers(true))
                        .nodes()
                        .get())
                .anyMatch(node -> node.id() == last);
        cluster.startBroker(last);
        assertThat(operator.run(0, "cluster decommission " + last + " --yes")).contains("is empty: stop its process");
        operator.run(0, "cluster decommission " + last + " --undo");
        showEverything();
        assertThat(cluster.awaitRecords("secret.pay", 1).get(0).value()).isEqualTo("acknowledged");
    }

    @Test
    void searchesSayThatTopicsMayBeHidden() throws Exception {
        assertThat(operator.run(0, "transaction hanging")).doesNotContain("ACLs");

        for (PatternType type : List.of(PatternType.LITERAL, PatternType.PREFIXED)) {
            hide(ResourceType.TOPIC, "private", type);
            await().atMost(LIMIT).untilAsserted(() -> {
                assertThat(operator.run(0, "transaction hanging")).contains("ACLs may hide topics");
                assertThat(operator.run(1, "partition elect --unclean --yes")).contains("ACLs may hide");
            });
            showEverything();
        }
    }

    @Test
    void aTransactionWhoseIdIsHiddenIsNotAbortedInOnePartition() throws Exception {
        cluster.createTopic("paid", 1);
        Map<String, Object> settings =
                Map.of("bootstrap.servers", cluster.bootstrapServers(1), "transactional.id", "till-1");
        try (var producer = new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>("paid", "1")).get();
            hide(ResourceType.TRANSACTIONAL_ID, "till-", PatternType.PREFIXED);
            await().atMost(LIMIT)
                    .until(() -> admin.listTransactions().all().get().isEmpty());

            assertThat(operator.run(1, "transaction abort --topic paid --partition 0 --start-offset 0 --yes"))
                    .contains("DESCRIBE on all transactional ids");
            assertThat(operator.run(0, "transaction hanging --before 0s")).contains("ACLs may hide transactional ids");

            showEverything();
            await().atMost(LIMIT)
                    .until(() -> admin.listTransactions().all().get().size() == 1);
            producer.commitTransaction();
        }
    }

    @Test
    void thePlanOfADeletionSaysThatGroupsMayBeHidden() throws Exception {
        cluster.createTopic("read", 1);
        cluster.send("read", null, "1");
        admin.alterConsumerGroupOffsets("audit", Map.of(new TopicPartition("read", 0), new OffsetAndMetadata(0)))
                .all()
                .get();
        String plan = "topic delete-records read --all --dry-run";
        assertThat(operator.run(0, plan)).contains("audit (1)").doesNotContain("may be missing");

        hide(ResourceType.GROUP, "audit", PatternType.LITERAL);

        await().atMost(LIMIT)
                .untilAsserted(() -> assertThat(operator.run(0, plan)).contains("Groups may be missing"));
    }

    private static void hide(ResourceType type, String name, PatternType pattern) throws Exception {
        admin.createAcls(List.of(new AclBinding(
                        new ResourcePattern(type, name, pattern),
                        new AccessControlEntry("User:*", "*", AclOperation.ALL, AclPermissionType.DENY))))
                .all()
                .get();
    }
}
