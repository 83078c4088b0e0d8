package io.ottla.multinode.s3;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.multinode.harness.ClusterOfProcesses;
import io.ottla.multinode.harness.Folders;
import io.ottla.multinode.harness.FreePorts;
import io.ottla.multinode.harness.JavaClients;
import io.ottla.multinode.harness.NodeSettings;
import io.ottla.multinode.harness.OttlaProcess;
import io.ottla.multinode.harness.S3Server;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a starting node does about its store. */
@Tag("system")
@Tag("part:tier")
class StoreAtStartIT {
    private static final NodeSettings SETTINGS = NodeSettings.named("StoreAtStartIT");
    private static final Map<String, String> TIERED = Map.of("remote.storage.enable", "true");

    @TempDir
    Path folder;

    @Test
    void aWrongBucketKeyOrEndpointIsNamedAndTheNodeServes() throws IOException {
        try (S3Server s3 = new S3Server(S3Server.Program.MINIO, folder)) {
            NodeSettings right =
                    SETTINGS.with("remote.log.storage.system.enable", "true").with(s3.settings());
            String nobody = FreePorts.addresses(1).get(0);
            try (OttlaProcess node = OttlaProcess.start(right.with("ottla.tier.url", "s3://mistyped/ottla"))) {
                assertServesAndWarns(node, "mistyped");
                node.restartWith(right.with("ottla.tier.s3.secret.key", "not-the-key"));
                assertServesAndWarns(node, "ottla.tier.s3.secret.key");
                assertThat(node.log()).doesNotContain("not-the-key");
                node.restartWith(right.with("ottla.tier.s3.endpoint", "http://" + nobody));
                assertServesAndWarns(node, nobody);

                node.restartWith(right);
                JavaClients.createTopic(node.bootstrap(), "tiered", 1, TIERED);
                assertThat(node.readiness().warnings()).isEmpty();
                node.closeAndForget();
            }
        }
    }

    private static void assertServesAndWarns(OttlaProcess node, String cause) {
        Awaitility.await("the warning").atMost(ClusterOfProcesses.WITHIN).untilAsserted(() -> {
            assertThat(node.readiness().body()).contains(cause);
            assertThat(node.log().lines()).anyMatch(line -> line.contains("WARN") && line.contains(cause));
        });
        assertThat(node.health("ready")).isEqualTo(200);
        assertThat(node.log()).doesNotContain("\tat ");
        JavaClients.produce(node.bootstrap(), "local", 0, 10);
        assertThatThrownBy(() -> JavaClients.createTopic(node.bootstrap(), "tiered", 1, TIERED))
                .hasMessageContaining("has not found the store");
    }

    @Test
    void withoutAStoreNothingOfItIsLoaded() {
        Path classes = folder.resolve("classes.log");
        // A JVM loads all classes of its cache, whether it uses them or not.
        try (OttlaProcess node = OttlaProcess.start(SETTINGS.withEnvironment("OTTLA_ARCHIVE", "off")
                .withEnvironment("OTTLA_JIT_OPTS", "-XX:TieredStopAtLevel=1 -Xlog:class+load:file=" + classes))) {
            JavaClients.produce(node.bootstrap(), "local", 0, 10);
            assertThat(JavaClients.readAll(node.bootstrap(), "local")).hasSize(10);
            assertThat(node.health("ready")).isEqualTo(200);

            assertThat(Folders.read(classes).lines())
                    .anyMatch(line -> line.contains("io.ottla.tier.Tiers "))
                    // The backup's key also signs the owners of connectors.
                    .filteredOn(line -> !line.contains("BackupSettings"))
                    .noneMatch(line -> line.matches(
                            ".*(software[.]amazon|io[.]ottla[.]s3|io[.]ottla[.]tier[.](work|read|copy)).*"));
            node.closeAndForget();
        }
    }
}
