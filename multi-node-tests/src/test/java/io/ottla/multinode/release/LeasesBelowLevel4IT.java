package io.ottla.multinode.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.Ottla;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.Version;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** HTTP workers on today's build, before and through the raise of the level. */
@Tag("system")
@Tag("part:queues")
class LeasesBelowLevel4IT {
    @Test
    void aLeaseOfASessionOutlastsIdleConnectionsAndTheRaise(@TempDir Path folder) throws IOException {
        Fixture atLevel3 = Fixture.unpack(Version.V0_2_0, Fixture.EMPTY, folder);
        NodeSettings settings = NodeSettings.named("LeasesBelowLevel4IT")
                .with("share.coordinator.state.topic.num.partitions", "1")
                .with("connections.max.idle.ms", "3000");
        try (OttlaProcess node = OttlaProcess.start(atLevel3.node(settings))) {
            SteadyQueue queue = SteadyQueue.create(node, 1);
            JsonNode interrupted = queue.leaseNewJob(node, "");
            node.terminate();
            node.restart();
            JsonNode again = queue.leaseAgain(node, interrupted);
            assertThat(again.path("delivery_count").asInt())
                    .as("a stopping node costs no delivery")
                    .isOne();
            queue.say(node, again, "accept");

            JsonNode before = queue.leaseNewJob(node, "&lease_ms=3600000");
            assertThat(before.path("lease_ms").asInt()).isBetween(1, 60_000);
            assertThatThrownBy(() -> queue.say(node, before, "release?delay_ms=1000"))
                    .hasMessageContaining("level 4");
            awaitEndOfIdleConnection(node);
            awaitEndOfIdleConnection(node);
            queue.say(node, before, "renew");

            await().atMost(ClusterOfProcesses.WITHIN)
                    .untilAsserted(() -> Ottla.at(node.bootstrap(), "cluster", "level", "--raise")
                            .output());

            await().atMost(ClusterOfProcesses.WITHIN).untilAsserted(() -> {
                JsonNode after = queue.leaseNewJob(node, "&lease_ms=3600000");
                queue.say(node, after, "accept");
                assertThat(after.path("lease_ms").asInt()).isGreaterThan(60_000);
            });
            queue.say(node, before, "accept");
            node.closeAndForget();
        }
    }

    private static void awaitEndOfIdleConnection(OttlaProcess node) throws IOException {
        try (Socket idle = new Socket(Utils.getHost(node.bootstrap()), Utils.getPort(node.bootstrap()))) {
            idle.setSoTimeout((int) ClusterOfProcesses.WITHIN.toMillis());
            assertThat(idle.getInputStream().read()).isEqualTo(-1);
        }
    }
}
