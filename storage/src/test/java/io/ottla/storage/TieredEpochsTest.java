package io.ottla.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.config.LogConfig;
import io.ottla.storage.config.TierConfig;
import io.ottla.storage.producer.ProducerStates;
import io.ottla.storage.simulated.InMemoryDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

/** No local batch tells the leader epochs of the records in the store, so a power failure must not take their checkpoint. */
class TieredEpochsTest {
    private static final Path LOGS = Path.of("/logs");
    private static final LogConfig TIERED = LogConfig.builder()
            .tier(new TierConfig(true, true, -1, -1, 0, -1, 1_000))
            .build();

    private final InMemoryDisk disk = new InMemoryDisk();

    @Test
    void theEpochsOfARebuildSurviveAPowerFailure() {
        rebuilt();
        disk.powerGone();
        assertThat(open().view().epochOf(7)).hasValue(2);
    }

    @Test
    void theySurviveAPowerFailureAfterANewEpoch() throws IOException {
        PartitionLog log = rebuilt();
        log.prepareFlush(0).force();
        log.startLeaderEpoch(3);
        // A file system may make a new name durable before the content.
        disk.syncDirectory(log.directory());
        disk.powerGone();
        assertThat(open().view().epochOf(7)).hasValue(2);
    }

    private PartitionLog rebuilt() {
        PartitionLog log = open();
        log.prepareFlush(0).force();
        List<EpochStart> epochs = List.of(new EpochStart(1, 0), new EpochStart(2, 5));
        log.tiering().rebuild(new Handover(10, epochs, new ProducerStates(1).snapshot(), List.of()));
        return log;
    }

    private PartitionLog open() {
        return LogDirectory.open(disk, LOGS, LogDirectoryOptions.DEFAULT)
                .openLog(new TopicPartition("orders", 0), new Uuid(1, 2), TIERED, 0);
    }
}
