package io.ottla.multinode.faults;

import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.NodeView;
import io.ottla.multinode.harness.Ottla;
import io.ottla.multinode.harness.Site;
import io.ottla.multinode.harness.TlsPorts;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** Mutual TLS on every port of a run's cluster. The clients are no super users, so they depend on the ACLs. */
record Security(Path folder, List<Site> sites) {
    private static final String CERTIFICATES = "ottla.cluster.certificates";

    /** What a further node needs, so that this one's messages reach it. */
    static Map<String, String> betweenNodes(NodeSettings node) {
        return node.settings().containsKey(CERTIFICATES)
                ? Map.of(CERTIFICATES, node.settings().get(CERTIFICATES))
                : Map.of();
    }

    /** Makes the certificates. That of the nodes is good for every site. */
    NodeSettings secure(NodeSettings settings) {
        String hosts = sites.stream()
                .map(site -> site.akka().substring(0, site.akka().indexOf(':')))
                .distinct()
                .collect(Collectors.joining(","));
        Ottla.run("cluster", "certificates", "--dir", folder + "/nodes", "node," + hosts)
                .output();
        Ottla.run("cluster", "certificates", "--dir", folder + "/clients", "admin", "worker")
                .output();
        return settings.with("listeners", "SSL://127.0.0.1:0")
                .with("ottla.internal.port", sites.get(0).inside().isEmpty() ? "0" : String.valueOf(Site.INTERNAL_PORT))
                .with(CERTIFICATES, folder + "/nodes/node")
                .with("ssl.client.auth", "required")
                .with("ssl.keystore.type", "PEM")
                .with("ssl.keystore.location", folder + "/nodes/node/node.pem")
                .with("ssl.truststore.type", "PEM")
                .with("ssl.truststore.location", folder + "/clients/ca.pem")
                .with("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .with("super.users", "User:CN=admin");
    }

    /** Makes all clients of the test one user, who is allowed everything by ACLs. */
    void admitClients(ClusterOfProcesses cluster) {
        actAsAdmin();
        var all = new AccessControlEntry("User:CN=worker", "*", AclOperation.ALL, AclPermissionType.ALLOW);
        List<AclBinding> acls = Stream.of(
                        ResourceType.TOPIC, ResourceType.GROUP, ResourceType.TRANSACTIONAL_ID, ResourceType.CLUSTER)
                .map(type -> new ResourcePattern(
                        type, type == ResourceType.CLUSTER ? "kafka-cluster" : "*", PatternType.LITERAL))
                .map(pattern -> new AclBinding(pattern, all))
                .toList();
        try (Admin admin = JavaClients.admin(cluster.bootstrap())) {
            JavaClients.get(admin.createAcls(acls).all());
        }
        JavaClients.createTopic(cluster.bootstrap(), new NewTopic("visible", 1, (short) 3));
        actAsWorker(cluster);
    }

    /** Makes the clients the super user. */
    void actAsAdmin() {
        actAs("admin");
    }

    /** Makes the clients that user, once the cluster has the ACLs. */
    void actAsWorker(ClusterOfProcesses cluster) {
        actAs("worker");
        await("the ACLs on every node")
                .until(() -> cluster.nodes().stream()
                        .allMatch(node -> NodeView.of(node.bootstrap()).topics().contains("visible")));
    }

    /** The client settings of the user whom {@link #admitClients} admits. */
    Map<String, String> ofWorker() {
        return of("worker");
    }

    private void actAs(String user) {
        sites.forEach(site -> TlsPorts.use(site, of(user)));
    }

    private Map<String, String> of(String user) {
        return Map.of(
                "security.protocol", "SSL",
                "ssl.keystore.type", "PEM",
                "ssl.keystore.location", folder + "/clients/" + user + "/node.pem",
                "ssl.truststore.type", "PEM",
                "ssl.truststore.location", folder + "/nodes/ca.pem");
    }
}
