package io.ottla.multinode.cluster;

import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.Ottla;
import io.ottla.multinode.harness.TlsPorts;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Runs {@link Faults} with mutual TLS on every port. The clients are no super users, so they depend on the ACLs. */
@Tag("long")
@Tag("part:security")
class SecuredFaultsIT extends Faults {
    @TempDir
    static Path folder;

    private static ClusterOfProcesses secured;

    SecuredFaultsIT() {
        super(secured);
    }

    @BeforeAll
    static void start() {
        String nodes = folder.resolve("nodes").toString();
        Ottla.run("cluster", "certificates", "--dir", nodes, "n1,127.0.0.1", "n2,127.0.0.1", "n3,127.0.0.1")
                .output();
        Ottla.run("cluster", "certificates", "--dir", folder + "/clients", "admin", "worker")
                .output();
        NodeSettings common = NodeSettings.named("SecuredFaultsIT")
                .with("listeners", "SSL://127.0.0.1:0")
                .with("ssl.client.auth", "required")
                .with("ssl.keystore.type", "PEM")
                .with("ssl.truststore.type", "PEM")
                .with("ssl.truststore.location", folder + "/clients/ca.pem")
                .with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .with("super.users", "User:CN=admin")
                .with("remote.log.storage.system.enable", "true")
                .with("ottla.tier.url", folder.resolve("store").toUri().toString());
        secured = ClusterOfProcesses.start(
                3,
                common,
                (node, settings) -> settings.with("ottla.cluster.certificates", nodes + "/n" + node)
                        .with("ssl.keystore.location", nodes + "/n" + node + "/node.pem"));
        TlsPorts.use(secured, client("admin"));
        allowWorker();
        JavaClients.createTopic(secured.bootstrap(), "visible", 1, Map.of());
        TlsPorts.use(secured, client("worker"));
        Awaitility.await("the ACLs on every node")
                .atMost(ClusterOfProcesses.WITHIN)
                .until(() -> Stream.of(1, 2, 3)
                        .allMatch(node -> secured.seenBy(node).topics().contains("visible")));
    }

    @AfterAll
    static void stop() {
        TlsPorts.use(secured, Map.of());
        secured.close();
    }

    private static void allowWorker() {
        var all = new AccessControlEntry("User:CN=worker", "*", AclOperation.ALL, AclPermissionType.ALLOW);
        List<AclBinding> acls = Stream.of(
                        ResourceType.TOPIC, ResourceType.GROUP, ResourceType.TRANSACTIONAL_ID, ResourceType.CLUSTER)
                .map(type -> new ResourcePattern(
                        type, type == ResourceType.CLUSTER ? "kafka-cluster" : "*", PatternType.LITERAL))
                .map(pattern -> new AclBinding(pattern, all))
                .toList();
        try (Admin admin = JavaClients.admin(secured.bootstrap())) {
            JavaClients.get(admin.createAcls(acls).all());
        }
    }

    private static Map<String, String> client(String name) {
        return Map.of(
                "security.protocol", "SSL",
                "ssl.keystore.type", "PEM",
                "ssl.keystore.location", folder + "/clients/" + name + "/node.pem",
                "ssl.truststore.type", "PEM",
                "ssl.truststore.location", folder + "/nodes/ca.pem");
    }
}
