package io.ottla.multinode.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.multinode.harness.Chromium;
import io.ottla.multinode.harness.Clients;
import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.Form;
import io.ottla.multinode.harness.NodeSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses the console in Chromium on three nodes. The script holds the steps and their checks, and kills node 3. */
@Tag("faults")
@Tag("part:http")
class ConsoleIT {
    @Test
    void followsAnOperatorsTasksWhileANodeIsKilled(@TempDir Path folder) throws IOException {
        String chromium = Chromium.require();
        Path users = Files.writeString(folder.resolve("users"), "alice: secret\n");
        NodeSettings settings = NodeSettings.named("ConsoleIT")
                .with("ottla.http.basic.users.file", users.toString())
                .with("remote.log.storage.system.enable", "true")
                .with("ottla.tier.url", folder.resolve("store").toUri().toString())
                .with("ottla.backup.enable", "true")
                .with("offsets.topic.num.partitions", "3")
                .with("transaction.state.log.num.partitions", "3");
        try (ClusterOfProcesses cluster = ClusterOfProcesses.start(3, settings)) {
            String output = Clients.javaScript(
                            "console/tour.js",
                            "http://" + cluster.node(1).addresses().http(),
                            "http://" + cluster.node(3).addresses().http(),
                            Long.toString(cluster.node(3).pid()))
                    .environment("CHROMIUM", chromium)
                    .environment("SCREENSHOTS", System.getProperty("ottla.console.screenshots", ""))
                    .environment("RECORDS", Form.of("24000", "1000000"))
                    .within(Duration.ofMinutes(Form.of(8, 20)))
                    .output();
            assertThat(output).contains("The tour is complete");
        }
    }
}
