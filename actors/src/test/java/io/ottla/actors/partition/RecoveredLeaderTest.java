package io.ottla.actors.partition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.ottla.storage.append.AppendContext;
import io.ottla.storage.append.AppendOrigin;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.config.LogDirectoryOptions;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.simulated.InMemoryDisk;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

/** A replica that leads at once after a crash, on a topic that forces every record. */
class RecoveredLeaderTest {
    /** A coordinator appends nothing until the watermark has reached the end of its log. */
    @Test
    void commitsWhatItsRecoveryFoundWithoutAnAppend() {
        InMemoryDisk disk = new InMemoryDisk();
        LogConfig forced = LogConfig.DEFAULT.toBuilder().flushMessages(1).build();
        LogDirectory.open(disk, Path.of("/logs"), LogDirectoryOptions.DEFAULT)
                .openLog(new TopicPartition("orders", 0), ReplicaRig.TOPIC_ID, forced, 1)
                .appendAsLeader(
                        MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(1L, new byte[10])),
                        AppendContext.of(AppendOrigin.CLIENT, 0, 1));
        disk.processGone();

        try (ReplicaRig rig = new ReplicaRig(1, disk, forced)) {
            rig.lead(1, List.of(1));

            await().until(() -> rig.handle.leadingView() != null);
            await().untilAsserted(() ->
                    assertThat(rig.handle.leadingView().log().highWatermark()).isEqualTo(1));
        }
    }
}
