package io.ottla.multinode.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.PeerProcess;
import io.ottla.multinode.harness.Peers;
import io.ottla.multinode.harness.Version;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A flow of the second release goes on in today's build, and back. */
@Tag("system")
@Tag("part:release")
class FlowReleaseIT {
    /** The release ignored the empty alias. */
    private static final String COPY = "eastorders";

    @RegisterExtension
    final Peers peers = new Peers();

    @Test
    void itKeepsItsNamesAndProgressWithAWarning() throws IOException {
        try (OttlaProcess source = OttlaProcess.launch(NodeSettings.named("flow-release-source"));
                OttlaProcess target = OttlaProcess.start(NodeSettings.named("flow-release-target"))) {
            source.awaitReady();
            JavaClients.createTopic(source.bootstrap(), "orders", 1, Map.of());
            JavaClients.createTopic(target.bootstrap(), COPY, 1, Map.of());
            Path file = Files.writeString(peers.folder("file").resolve("mm2.properties"), """
                    clusters = east, west
                    east.bootstrap.servers = %s
                    west.bootstrap.servers = %s
                    east->west.enabled = true
                    emit.heartbeats.enabled = false
                    offset.storage.partitions = 2
                    replication.policy.separator =
                    source.cluster.alias =
                    """.formatted(
                            source.bootstrap(), target.bootstrap()));
            for (Version version : List.of(Version.V0_1_0, Version.TODAY, Version.V0_1_0)) {
                PeerProcess flow = peers.startOttla(version, peers.folder("flow"), "mirror", "run", file.toString());
                // Today's second transaction has only a note until the flow stops.
                for (int transaction = 0; transaction < 2; transaction++) {
                    JavaClients.produce(source.bootstrap(), "orders", 0, 100);
                    Awaitility.await()
                            .untilAsserted(
                                    () -> assertThat(records(target, COPY)).isEqualTo(records(source, "orders")));
                }
                flow.terminate();
                assertThat(flow.log().contains("ottla.aliases.enabled")).isEqualTo(version == Version.TODAY);
            }
            source.closeAndForget();
            target.closeAndForget();
        }
    }

    private static List<String> records(OttlaProcess node, String topic) {
        return JavaClients.readAll(node.bootstrap(), topic).stream()
                .map(record -> record.timestamp() + " " + record.value())
                .toList();
    }
}
