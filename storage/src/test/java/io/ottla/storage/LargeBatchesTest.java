package io.ottla.storage;

import static io.ottla.storage.Fixture.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.append.AppendContext;
import io.ottla.storage.batch.BatchHeader;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.dump.LogDump;
import io.ottla.storage.partition.PartitionLog;
import io.ottla.storage.segment.OffsetAndTimestamp;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.simulated.InMemoryDisk;
import java.io.IOException;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every reader of a segment, with batches that are larger than the windows of {@code BatchCursor}. */
class LargeBatchesTest {
    private static final Path FOLDER = Fixture.ROOT.resolve(Fixture.PARTITION.toString());
    private static final Path FILE = SegmentFiles.path(FOLDER, 0, SegmentFiles.LOG);
    private static final LogConfig CONFIG = LogConfig.builder().build();

    private final InMemoryDisk disk = new InMemoryDisk();
    private final PartitionLog log = Fixture.open(Fixture.directory(disk), CONFIG);

    @Retention(RetentionPolicy.RUNTIME)
    @ParameterizedTest
    @ValueSource(ints = {5 << 10, 300 << 10, 1_000_000})
    @interface EachSize {}

    @EachSize
    void findsARecordByTime(int bytes) {
        Fixture.append(log, batch(bytes, NOW, NOW + 1));
        Fixture.append(log, batch(bytes, NOW + 2, NOW + 3));

        for (int offset = 0; offset < 4; offset++) {
            assertThat(log.view().offsetForTimestamp(NOW + offset))
                    .contains(new OffsetAndTimestamp(offset, NOW + offset, 1));
        }
    }

    @EachSize
    void findsTheLargestTimestamp(int bytes) {
        Fixture.append(log, batch(bytes, NOW, NOW + 9, NOW + 5, NOW + 1));
        assertThat(log.view().maxTimestamp()).contains(new OffsetAndTimestamp(1, NOW + 9, 1));

        log.updateHighWatermark(4);
        log.advanceLogStart(2);
        assertThat(log.view().maxTimestamp()).contains(new OffsetAndTimestamp(2, NOW + 5, 1));
    }

    @EachSize
    void compacts(int bytes) {
        log.updateConfig(
                CompactionRig.COMPACTED.toBuilder().segmentBytes(3 * bytes).build());
        for (String value : List.of("a", "b", "c")) {
            CompactionRig.put(log, "key", value.repeat(bytes));
        }

        CompactionRig.compact(log, NOW);

        assertThat(Fixture.read(log.view(), 0)).containsExactly("1=" + "b".repeat(bytes), "2=" + "c".repeat(bytes));
    }

    @EachSize
    void dumpsTheRecords(int bytes) throws IOException {
        Fixture.append(log, batch(bytes, NOW, NOW + 1));
        StringBuilder out = new StringBuilder();

        new LogDump(disk, true).dump(FILE, out);

        assertThat(out.toString().lines())
                .satisfiesExactly(
                        line -> assertThat(line).endsWith("crc ok"),
                        line -> assertThat(line).startsWith("  offset 0 "),
                        line -> assertThat(line).startsWith("  offset 1 "));
    }

    @EachSize
    void readsAndTruncatesBehindOne(int bytes) {
        for (int i = 0; i < 3; i++) {
            Fixture.append(log, batch(bytes, NOW));
        }

        log.truncateTo(2);

        assertThat(Fixture.read(log.view(), 1)).containsExactly("1=" + "x".repeat(bytes));
    }

    @EachSize
    void recoversRecordsAndProducers(int bytes) {
        String value = "x".repeat(bytes / 2); // The key repeats it.
        Fixture.append(log, Fixture.transactional(7, 0, 0, value));
        Fixture.appendMarker(log, Fixture.marker(7, 0, ControlRecordType.COMMIT, 1));
        Fixture.append(log, Fixture.idempotent(8, 0, 0, value));

        PartitionLog recovered = recovered();
        var unused = recovered.appendAsLeader(Fixture.idempotent(8, 0, 0, value), AppendContext.client(1, NOW));

        assertThat(recovered.view().logEndOffset())
                .as("the repeated batch is known")
                .isEqualTo(3);
        assertThat(Fixture.read(recovered.view(), 2)).containsExactly("2=" + value);
    }

    @EachSize
    void recoveryCutsAtAWrongChecksum(int bytes) {
        Fixture.append(log, batch(bytes, NOW));
        Fixture.append(log, batch(bytes, NOW));
        byte[] content = disk.content(FILE);
        content[content.length - 2] ^= 1;
        disk.setContent(FILE, content);

        assertThat(recovered().view().logEndOffset()).isEqualTo(1);
    }

    /** Only the intact batch behind it shows that the offset is damage and not a gap. */
    @EachSize
    void recoveryCutsAtADamagedBaseOffset(int bytes) {
        for (int i = 0; i < 3; i++) {
            Fixture.append(log, batch(bytes, NOW));
        }
        byte[] content = disk.content(FILE);
        BatchHeader.assign(ByteBuffer.wrap(content), content.length / 3, 65, 1);
        disk.setContent(FILE, content);

        assertThat(recovered().view().logEndOffset()).isEqualTo(1);
    }

    private PartitionLog recovered() {
        disk.processGone();
        return Fixture.open(Fixture.directory(disk), CONFIG);
    }

    /** One record for each timestamp; their values have so many bytes together. */
    private static MemoryRecords batch(int bytes, long... timestamps) {
        SimpleRecord[] records = new SimpleRecord[timestamps.length];
        for (int i = 0; i < records.length; i++) {
            records[i] = new SimpleRecord(timestamps[i], Fixture.bytes("x".repeat(bytes / records.length)));
        }
        return CompactionRig.batchOf(records);
    }
}
