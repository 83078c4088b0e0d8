package io.ottla.storage;

import static io.ottla.storage.Fixture.NOW;
import static io.ottla.storage.Fixture.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.append.AppendContext;
import io.ottla.storage.append.AppendResult;
import io.ottla.storage.cleaning.LogCompaction;
import io.ottla.storage.compaction.CompactionOptions;
import io.ottla.storage.config.CleanupPolicy;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.config.LogDirectoryOptions;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.disk.DiskReserve;
import io.ottla.storage.partition.PartitionLog;
import io.ottla.storage.segment.Deletion;
import io.ottla.storage.simulated.InMemoryDisk;
import java.util.LongSummaryStatistics;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Freeing space needs none (safety rule R13). */
class DiskReserveTest {
    private static final long CAPACITY = 8_000_000;
    private static final long RESERVE = 200_000;
    private static final String VALUE = "x".repeat(1_000);

    private final InMemoryDisk disk = new InMemoryDisk();
    private LogDirectory directory;

    @BeforeEach
    void open() {
        disk.setCapacity(CAPACITY);
        directory = reopen();
        directory.tendReserve();
    }

    @Test
    void producersLeaveTheReserveToMarkersAndServicesAndThoseAQuarterToTheJournal() {
        PartitionLog orders = log("orders");
        Fixture.append(orders, Fixture.transactional(7, 0, 0, "open"));

        fill(orders);
        assertThat(free()).isBetween(RESERVE - 100, RESERVE + 3_000);
        fill(log("_schemas"));
        assertThat(free()).isBetween(RESERVE / 4 - 100, RESERVE / 4 + 3_000);

        disk.setCapacity(CAPACITY + 5_000);
        assertThat(Fixture.appendMarker(orders, Fixture.marker(7, 0, ControlRecordType.COMMIT, 0))
                        .records())
                .isOne();
    }

    @Test
    void deletingAllRecordsOfTheActiveSegmentFreesAFullDisk() {
        PartitionLog orders = log("orders");
        fill(orders);

        deleteAll(orders);

        assertThat(free()).isGreaterThan(CAPACITY * 9 / 10);
    }

    @Test
    void aDiskThatOthersFillToTheLastByteGetsTheFilesBlocksBack() {
        PartitionLog orders = log("orders");
        for (int count = 0; count < 2_000; count++) {
            Fixture.append(orders, Fixture.batch(VALUE));
        }
        disk.setCapacity(disk.usedBytes());

        directory.tendReserve();
        assertThat(free()).isEqualTo(CAPACITY / 64);
        deleteAll(orders);
        directory.tendReserve();

        assertThat(free()).isGreaterThan(2_000_000);
        assertThat(disk.exists(ROOT.resolve(DiskReserve.FILE))).isTrue();
    }

    @Test
    void aStartOnSuchADiskGetsThemAtOnce() {
        directory.close();
        disk.setCapacity(disk.usedBytes());

        reopen();

        assertThat(free()).isGreaterThanOrEqualTo(CAPACITY / 64);
    }

    @Test
    void aCompactionThatDoesNotFitLeavesTheJournalItsQuarter() {
        LogConfig config = LogConfig.builder()
                .segmentBytes(1 << 20)
                .cleanupPolicy(Set.of(CleanupPolicy.COMPACT))
                .build();
        PartitionLog table = directory.openLog(new TopicPartition("table", 0), Fixture.TOPIC_ID, config, NOW);
        for (int key = 0; key < 1_500; key++) {
            CompactionRig.put(table, "key-" + key, VALUE);
        }
        fill(log("orders"));
        LongSummaryStatistics free = new LongSummaryStatistics();

        LogCompaction compaction = table.startCompaction(NOW);
        compaction.run(
                new CompactionOptions(1 << 20, 0.9, 4_096), moved -> free.accept(free()), CompactionRig.ownerOf(table));

        assertThat(compaction.foundDiskFull()).isTrue();
        assertThat(free.getMin()).isGreaterThan(RESERVE / 5);
    }

    private static void fill(PartitionLog log) {
        AppendResult result;
        do {
            result = log.appendAsLeader(Fixture.batch(VALUE), AppendContext.client(1, NOW));
        } while (result instanceof AppendResult.Appended);
        assertThat(((AppendResult.Rejected) result).reason().error().exception())
                .isInstanceOf(RetriableException.class);
    }

    private static void deleteAll(PartitionLog log) {
        log.updateHighWatermark(Long.MAX_VALUE);
        log.advanceLogStart(log.view().logEndOffset());
        log.deleteExpired(NOW).forEach(Deletion::run);
    }

    private long free() {
        return directory.usableBytes();
    }

    private PartitionLog log(String topic) {
        return directory.openLog(new TopicPartition(topic, 0), Fixture.TOPIC_ID, LogConfig.DEFAULT, NOW);
    }

    private LogDirectory reopen() {
        return LogDirectory.open(
                disk, ROOT, new LogDirectoryOptions(100, 100, LogDirectoryOptions.DEFAULT.heap(), true));
    }
}
