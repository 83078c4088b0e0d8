package io.ottla.server.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.clients.admin.Visibility;
import io.ottla.integration.SmallClusters;
import io.ottla.testkit.OttlaCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.DescribeClusterOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Commands of an operator who may do everything with the cluster, but may not describe all that is in it (R12). */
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
                .set("authorizer.class.name", DevSecurity.AUTHORIZER)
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
        assertThat(operator.run(1, "cluster decommission " + last + " --timeout 1"))
                .contains("still has");

        assertThat(admin.describeCluster(new DescribeClusterOptions().includeFencedBrokers(true))
                        .nodes()
                        .get())
                .anyMatch(node -> node.id() == last);
        cluster.startBroker(last);
        assertThat(operator.run(0, "cluster decommission " + last)).contains("is empty: stop its process");
        operator.run(0, "cluster decommission " + last + " --undo");
        showEverything();
        assertThat(cluster.awaitRecords("secret.pay", 1).get(0).value()).isEqualTo("acknowledged");
    }

    private static void hide(ResourceType type, String name, PatternType pattern) throws Exception {
        admin.createAcls(List.of(new AclBinding(
                        new ResourcePattern(type, name, pattern),
                        new AccessControlEntry("User:*", "*", AclOperation.ALL, AclPermissionType.DENY))))
                .all()
                .get();
    }
}
