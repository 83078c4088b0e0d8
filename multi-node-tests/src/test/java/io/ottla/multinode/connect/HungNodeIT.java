package io.ottla.multinode.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.NodeExtension;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A node stands still, and its worker process lives. */
@Tag("system")
@Tag("part:connect")
class HungNodeIT {
    @RegisterExtension
    static final NodeExtension NODE = NodeExtension.withDefaults();

    @Test
    void theWorkerStopsItsPluginsAndTheNodeStartsThemAgain(@TempDir Path dir) throws IOException {
        Plugins.installScripted(Plugins.of(NODE.process()), dir.resolve("classes"));
        ConnectClient api = new ConnectClient(NODE.process().addresses().http());
        ScriptedConnector source = new ScriptedConnector(NODE.bootstrap(), dir, "lines", false).withTopic();
        api.create("lines", source.config());
        api.awaitHealthy("lines");
        // The plugin's stop deletes this file.
        source.set("fault-stop-runtime");

        NODE.process().sigstop();
        try {
            await().atMost(ClusterOfProcesses.WITHIN).until(() -> !source.has("fault-stop-runtime"));
            // The node wakes to an exit and to its own suspension at once.
            await().until(() -> Workers.of(NODE.process()).isEmpty());
        } finally {
            NODE.process().sigcont();
        }

        source.feed(1);
        await().atMost(ClusterOfProcesses.WITHIN).until(() -> source.output().size() == 2);
        api.awaitHealthy("lines");
        api.awaitTask("lines", "last_error", "its node was silent");
        api.awaitTask("lines", "restarts", "1");
        assertThat(Workers.of(NODE.process()))
                .as("no connector is blamed and isolated")
                .hasSize(1);
    }
}
