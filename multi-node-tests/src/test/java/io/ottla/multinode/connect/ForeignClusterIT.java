package io.ottla.multinode.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeExtension;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.Peers;
import io.ottla.multinode.kafka.ApacheKafka;
import java.io.IOException;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Connect keeps its topics and its data in a cluster of Apache Kafka. */
@Tag("long")
@Tag("part:connect")
class ForeignClusterIT {
    @RegisterExtension
    static final NodeExtension NODE = NodeExtension.withDefaults();

    @RegisterExtension
    final Peers peers = new Peers();

    @Test
    void copiesAFileThroughApacheKafka() throws IOException {
        String kafka = ApacheKafka.start(peers, "connect-kafka");
        OttlaProcess node = NODE.process();
        Plugins.installFileConnectors(Plugins.of(node));
        node.restartWith(node.settings()
                .with("ottla.connect.bootstrap.servers", kafka)
                .with("ottla.connect.exactly.once.source.support", "enabled"));
        FileCopy copy = FileCopy.create(kafka, "lines", peers.folder("foreign"));
        ConnectClient api = new ConnectClient(node.addresses().http());
        api.create("source", copy.source());
        api.create("sink", copy.sink());
        copy.append("a");
        copy.awaitSink("a");
        await().until(() -> copy.values().size() == 1);
        node.restartWith(node.settings());
        copy.append("b");
        copy.awaitSink("a", "b");
        try (Admin own = JavaClients.admin(node.bootstrap())) {
            assertThat(JavaClients.get(own.listTopics().names()))
                    .noneMatch(topic -> topic.matches("lines|.*connect.*"));
        }
    }
}
