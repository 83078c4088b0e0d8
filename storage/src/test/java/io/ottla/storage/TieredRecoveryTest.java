package io.ottla.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.append.AppendContext;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.config.LogDirectoryOptions;
import io.ottla.storage.config.TierConfig;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.epoch.EpochStart;
import io.ottla.storage.partition.PartitionLog;
import io.ottla.storage.producer.ProducerStateSummary;
import io.ottla.storage.producer.ProducerStates;
import io.ottla.storage.segment.Deletion;
import io.ottla.storage.simulated.InMemoryDisk;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalInt;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No local batch tells the leader epochs and the producers of the records in the store, so a crash must not take their files. */
class TieredRecoveryTest {
    private static final Path LOGS = Path.of("/logs");
    private static final LogConfig TIERED = LogConfig.builder()
            .tier(new TierConfig(true, true, -1, -1, 0, -1, 1_000))
            .build();

    private InMemoryDisk disk = new InMemoryDisk();

    @Test
    void theEpochsOfARebuildSurviveAPowerFailure() {
        rebuilt();
        disk.powerGone();
        assertThat(open(TIERED).view().epochOf(7)).hasValue(2);
    }

    @Test
    void theySurviveAPowerFailureAfterANewEpoch() throws IOException {
        PartitionLog log = rebuilt();
        log.prepareFlush(0).force();
        log.startLeaderEpoch(3);
        // A file system may make a new name durable before the content.
        disk.syncDirectory(log.directory());
        disk.powerGone();
        assertThat(open(TIERED).view().epochOf(7)).hasValue(2);
    }

    @Test
    void aTrimKeepsTheProducersOfALogThatWasRecoveredBeforeItWasTiered() {
        PartitionLog log = open(LogConfig.DEFAULT);
        for (int producer = 0; producer < 2; producer++) {
            log.appendAsLeader(
                    MemoryRecords.withIdempotentRecords(
                            Compression.NONE, producer, (short) 0, 0, new SimpleRecord(0, new byte[1])),
                    AppendContext.client(0, 0));
            log.tiering().roll(0, 0);
        }
        disk.processGone();
        log = open(LogConfig.DEFAULT);
        log.updateConfig(TIERED);
        log.tiering().attach(new TieredRange(0, 1, 0, unreadStore()));
        log.tiering().trim(1).forEach(Deletion::run);
        disk.processGone();

        log = open(TIERED);

        assertThat(log.view().localStartOffset()).isEqualTo(1);
        assertThat(log.producers()).extracting(ProducerStateSummary::producerId).containsExactlyInAnyOrder(0L, 1L);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCrashWhileALogIsReplacedLeavesNoRecordsWithoutTheirEpochs(boolean rebuilds) {
        boolean interrupted = true;
        for (int operations = 0; interrupted; operations++) {
            disk = new InMemoryDisk();
            PartitionLog log = rebuilt();
            log.appendAsLeader(
                    MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(0, new byte[1])),
                    AppendContext.client(3, 0));
            disk.failAfter(operations);
            try {
                if (rebuilds) {
                    log.tiering()
                            .rebuild(new Handover(
                                    20, List.of(new EpochStart(4, 0)), new ProducerStates(1).snapshot(), List.of()));
                } else {
                    log.truncateFullyAndStartAt(20);
                }
                interrupted = false;
            } catch (StorageException crash) {
                disk.processGone();
                LogView left = open(TIERED).view();
                assertThat(left.epochOf(7).equals(OptionalInt.of(2)))
                        .as("the old epochs after %d operations", operations)
                        .isEqualTo(left.logEndOffset() == 11);
            }
        }
    }

    private static RemoteLog unreadStore() {
        return (RemoteLog) Proxy.newProxyInstance(
                RemoteLog.class.getClassLoader(), new Class<?>[] {RemoteLog.class}, (proxy, method, arguments) -> {
                    throw new UnsupportedOperationException(method.getName());
                });
    }

    private PartitionLog rebuilt() {
        PartitionLog log = open(TIERED);
        log.prepareFlush(0).force();
        List<EpochStart> epochs = List.of(new EpochStart(1, 0), new EpochStart(2, 5));
        log.tiering().rebuild(new Handover(10, epochs, new ProducerStates(1).snapshot(), List.of()));
        return log;
    }

    private PartitionLog open(LogConfig config) {
        return LogDirectory.open(disk, LOGS, LogDirectoryOptions.DEFAULT)
                .openLog(new TopicPartition("orders", 0), new Uuid(1, 2), config, 0);
    }
}
