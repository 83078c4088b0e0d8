package io.ottla.multinode.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeExtension;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** A reset follows a stop at once. The task commits only when its slow poll has ended, and its status never arrives. */
@Tag("system")
@Tag("part:connect")
class OffsetResetIT {
    private static final String STATUSES = "_ottla-connect-status";
    private static final String OFFSETS = "/connectors/slow/offsets";

    @RegisterExtension
    static final NodeExtension NODE =
            NodeExtension.with(settings -> settings.with("ottla.connect.offset.flush.interval.ms", "600000")
                    .with("ottla.connect.value.converter", "org.apache.kafka.connect.storage.StringConverter"));

    @Test
    void aTasksLastCommitDoesNotUndoTheReset(@TempDir Path dir, @TempDir Path classes) throws IOException {
        Plugins.installScripted(Plugins.of(NODE.process()), classes);
        JavaClients.createTopic(
                NODE.bootstrap(), STATUSES, 1, Map.of("cleanup.policy", "compact", "max.message.bytes", "64"));
        ConnectClient api = new ConnectClient(NODE.process().addresses().http());
        ScriptedConnector source = new ScriptedConnector(NODE.bootstrap(), dir, "slow", false).withTopic();
        source.feed(1);
        api.create("slow", source.config());
        await().until(source::hasAcceptedAll);
        assertThat(api.expect(200, "GET", OFFSETS, Map.of()).path("offsets")).isEmpty();
        source.set("fault-stop-block");
        source.set("fault-poll-block");
        await().until(() -> !source.has("fault-poll-block"));

        api.expect(204, "PUT", "/connectors/slow/stop", Map.of());
        api.expect(200, "DELETE", OFFSETS, Map.of());

        // The plugin's stop follows the task's last commit.
        await().until(() -> !source.has("fault-stop-block"));
        assertThat(api.expect(200, "GET", OFFSETS, Map.of()).path("offsets")).isEmpty();
        assertThat(JavaClients.readAll(NODE.bootstrap(), "_ottla-connect-offsets"))
                .as("a commit and a deletion for each partition")
                .hasSize(2 * ScriptedConnector.PARTITIONS);
        assertThat(JavaClients.readAll(NODE.bootstrap(), STATUSES)).isEmpty();
    }
}
