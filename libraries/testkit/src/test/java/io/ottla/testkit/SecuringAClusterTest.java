package io.ottla.testkit;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The migration of docs/security/nodes.md. Every write needs both brokers, so it proves replication. */
@Tag("faults")
@Tag("part:security")
class SecuringAClusterTest {
    @Test
    void keepsReplicatingAndKeepsItsData(@TempDir Path root) throws Exception {
        SecuredSetup setup = new SecuredSetup(root);
        try (OttlaCluster cluster = OttlaCluster.builder().brokers(2).start()) {
            Map<String, Object> open = Map.of("bootstrap.servers", cluster.bootstrapServers());
            SecuredSetup.create(open, "orders", Map.of(0, List.of(1, 2), 1, List.of(2, 1)));
            addUser(open);

            for (int broker = 1; broker <= 2; broker++) {
                String listeners = "PLAINTEXT://" + cluster.bootstrapServers(broker) + ",SASL_PLAINTEXT://127.0.0.1:0";
                cluster.stopBroker(broker);
                cluster.reconfigure(broker, Map.of("listeners", listeners, "sasl.enabled.mechanisms", "SCRAM-SHA-512"));
                cluster.startBroker(broker);
                write(open, "roll" + broker);
            }

            for (int broker = 1; broker <= 2; broker++) {
                cluster.reconfigure(broker, SecuredSetup.node(setup.issue("node" + broker)));
            }
            Parallel.run(List.<Runnable>of(() -> cluster.stopBroker(1), () -> cluster.stopBroker(2)), () -> {});
            cluster.startAll();
            write(setup.client(cluster), "tls");

            SecuredSetup.assertCommitted(
                    setup.client(cluster), "orders", "roll1", "roll1", "roll2", "roll2", "tls", "tls");
        }
    }

    private static void addUser(Map<String, Object> client) throws Exception {
        ScramCredentialInfo info = new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_512, 4096);
        try (Admin admin = Admin.create(client)) {
            admin.alterUserScramCredentials(
                            List.of(new UserScramCredentialUpsertion(SecuredSetup.USER, info, SecuredSetup.PASSWORD)))
                    .all()
                    .get();
        }
    }

    private static void write(Map<String, Object> client, String value) throws Exception {
        try (var producer = SecuredSetup.producer(client)) {
            SecuredSetup.write(producer, "orders", value);
        }
    }
}
