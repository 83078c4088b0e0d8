package io.ottla.storage;

import static io.ottla.storage.Fixture.NOW;
import static io.ottla.storage.Fixture.idempotent;
import static io.ottla.storage.Fixture.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.ottla.storage.append.AppendContext;
import io.ottla.storage.append.AppendResult;
import io.ottla.storage.config.LogDirectoryOptions;
import io.ottla.storage.config.TierConfig;
import io.ottla.storage.directory.FutureLog;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.disk.StorageException;
import io.ottla.storage.partition.PartitionLog;
import io.ottla.storage.segment.BatchRange;
import io.ottla.storage.segment.Deletion;
import io.ottla.storage.segment.Hole;
import io.ottla.storage.segment.OffsetAndTimestamp;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.simulated.FileAccess;
import io.ottla.storage.simulated.InMemoryDisk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import java.util.zip.CRC32C;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A log of four segments with ten offsets each. Leader epoch 1 wrote the first two, and epoch 3 the others. */
class TieredLogTest extends LogFixture {
    private static final long PRODUCER = 7;
    private static final ReadResult FROM_STORE = new ReadResult.Unavailable("the test has no records there");

    private static final class Store implements RemoteLog {
        @Override
        public ReadResult read(
                long offset, int maxBytes, long maxOffsetExclusive, boolean minOneBatch, long localStart) {
            return FROM_STORE;
        }

        @Override
        public CompletionStage<Optional<OffsetAndTimestamp>> offsetForTimestamp(long timestampMs, long localStart) {
            throw new UnsupportedOperationException();
        }

        @Override
        public CompletionStage<Optional<OffsetAndTimestamp>> maxTimestamp(long leastMs, long localStart) {
            throw new UnsupportedOperationException();
        }
    }

    @BeforeEach
    void fill() {
        configure(config -> config.tier(new TierConfig(true, true, -1, 0, 0, -1, Long.MAX_VALUE)));
        for (int offset = 0; offset < 40; offset++) {
            log.appendAsLeader(numbered(offset), AppendContext.client(offset < 20 ? 1 : 3, NOW));
            if (offset % 10 == 9 && offset < 39) {
                roll();
            }
        }
        commitAll();
    }

    private static MemoryRecords numbered(int offset) {
        return idempotent(PRODUCER, 0, offset, "v" + offset);
    }

    private static TieredRange stored(long start, long end) {
        return new TieredRange(start, end, end <= 20 ? 1 : 3, new Store());
    }

    private void trim(long end) {
        log.tiering().attach(stored(0, end));
        log.tiering().trim(Long.MAX_VALUE).forEach(Deletion::run);
    }

    private TieredView tiered() {
        return log.view().tiered().orElseThrow();
    }

    private Handover handoverAt30() throws IOException {
        log.tiering().attach(stored(0, 20));
        try (SegmentExport export = tiered().export(20).orElseThrow()) {
            return new Handover(30, tiered().epochs(0, 30), export.producers().orElseThrow(), List.of());
        }
    }

    private static boolean isDuplicate(PartitionLog log, int offset) {
        return ((AppendResult.Appended) log.appendAsLeader(numbered(offset), AppendContext.client(3, NOW))).duplicate();
    }

    @Test
    void aSegmentsAgeCountsFromItsFirstRecordAlsoAfterARestart() {
        long begunMs = NOW + 60_000;
        roll();
        for (long timeMs : List.of(begunMs, begunMs + 3_600_000)) {
            disk.setTime(timeMs);
            log.appendAsLeader(timed(timeMs), AppendContext.client(3, timeMs));
        }

        reopen();
        log.tiering().attach(stored(0, 20));

        assertThat(tiered().segments().orElseThrow().get(4).begunMs()).isEqualTo(begunMs);
    }

    @Test
    void onlyLocalSegmentsThatTheStoreHasCountAsStored() {
        assertThat(log.view().storedBytes()).isZero();

        log.tiering().attach(stored(0, 20));
        long all = log.view().sizeInBytes();
        long stored = log.view().storedBytes();
        assertThat(stored).isPositive();

        trim(20);
        assertThat(log.view().sizeInBytes()).isEqualTo(all - stored);
        assertThat(log.view().storedBytes()).isZero();
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 10})
    void aLostSegmentIsAHoleUntilTheStoreHasIt(long lost) throws IOException {
        directory.close();
        disk.delete(file(lost, SegmentFiles.LOG));
        reopen();

        log.tiering().attach(stored(0, lost + 5));
        log.tiering().trimStoredHoles().forEach(Deletion::run);
        assertThat(log.view().holes()).containsExactly(new Hole.MissingRange(lost, lost + 10, lost));
        assertThat(log.view().localStartOffset()).isZero();

        log.tiering().attach(stored(0, 20));
        log.tiering().trimStoredHoles().forEach(Deletion::run);
        assertThat(log.view().holes()).isEmpty();
        assertThat(log.view().read(lost, 1_000, 40, true)).isSameAs(FROM_STORE);
        assertThat(log.view().localStartOffset()).isEqualTo(lost + 10);
    }

    @Test
    void trimsOnlyWholeSegmentsThatTheStoreHolds() {
        trim(25);

        assertThat(log.view().localStartOffset()).isEqualTo(20);
        assertThat(log.view().logStartOffset()).isZero();
        assertThat(log.view().read(19, 1_000, 40, true)).isSameAs(FROM_STORE);
        assertThat(read(log.view(), 20)).hasSize(20).startsWith("20=v20");
        assertThat(disk.exists(file(10, SegmentFiles.LOG))).isFalse();
    }

    @Test
    void trimsNothingOfALogThatDoesNotContinueTheStore() {
        log.tiering().attach(new TieredRange(0, 30, 2, new Store()));

        assertThat(tiered().agrees()).isFalse();
        assertThat(log.tiering().trim(Long.MAX_VALUE)).isEmpty();
    }

    @Test
    void keepsBothStartsAndAllEpochsThroughACrash() {
        trim(30);

        reopen();
        log.tiering().attach(stored(5, 30));

        assertThat(log.view().logStartOffset()).isEqualTo(5);
        assertThat(log.view().localStartOffset()).isEqualTo(30);
        assertThat(log.view().endOffsetForEpoch(1).endOffset()).isEqualTo(20);
        assertThat(log.view().read(4, 1_000, 40, true)).isInstanceOf(ReadResult.OutOfRange.class);
    }

    @Test
    void exportsFromTheMiddleOfASegmentInRangesOfWholeBatches() throws IOException {
        log.tiering().attach(stored(0, 13));
        int batchBytes = numbered(13).sizeInBytes();

        try (SegmentExport export = tiered().export(13).orElseThrow()) {
            List<BatchRange> ranges = export.scan(3 * batchBytes + 1);

            assertThat(ranges).extracting(BatchRange::firstOffset).containsExactly(13L, 16L, 19L);
            BatchRange middle = ranges.get(1);
            byte[] bytes = export.bytes(middle.position(), middle.bytes()).readAllBytes();
            CRC32C checksum = new CRC32C();
            checksum.update(bytes);
            assertThat((int) checksum.getValue()).isEqualTo(middle.checksum());
            assertThat(MemoryRecords.readableRecords(ByteBuffer.wrap(bytes)).records())
                    .extracting(record -> Fixture.text(record.value()))
                    .containsExactly("v16", "v17", "v18");
        }
    }

    @Test
    void exportsNoDamagedBatch() throws IOException {
        log.tiering().attach(stored(0, 10));
        damage(file(10, SegmentFiles.LOG), bytes -> bytes.put(bytes.limit() - 2, (byte) '?'));

        try (SegmentExport export = tiered().export(10).orElseThrow()) {
            assertThatThrownBy(() -> export.scan(1 << 20))
                    .isInstanceOf(StorageException.class)
                    .hasMessageContaining("is damaged");
        }
    }

    @Test
    void aCutVoidsAnExport() throws IOException {
        log.tiering().attach(stored(0, 10));

        try (SegmentExport export = tiered().export(20).orElseThrow()) {
            log.truncateTo(25);

            assertThat(export.isOutdated()).isTrue();
        }
    }

    /** Safety rule T9. After the loss of power the log has all of the handover, or shows that it must be rebuilt again. */
    @Test
    void aRebuildThatLosesPowerAtAnyStepNeverPassesForComplete() throws IOException {
        Handover handover = handoverAt30();
        boolean completed = false;
        for (int operations = 0; !completed; operations++) {
            InMemoryDisk other = new InMemoryDisk();
            PartitionLog follower = Fixture.open(Fixture.directory(other), log.config());
            follower.appendAsLeader(numbered(0), AppendContext.client(1, NOW));
            Fixture.flush(follower);
            follower.tiering().attach(stored(0, 30));
            other.failAfter(operations);
            completed = catchThrowable(() -> follower.tiering().rebuild(handover)) == null;
            other.setFailing(false);
            other.powerGone(new Random(operations));

            PartitionLog reopened = Fixture.open(Fixture.directory(other), log.config());
            reopened.tiering().attach(stored(0, 30));
            if (reopened.view().tiered().orElseThrow().agrees()) {
                assertThat(reopened.view().logEndOffset()).isEqualTo(30);
                assertThat(reopened.view().endOffsetForEpoch(1).endOffset()).isEqualTo(20);
                assertThat(isDuplicate(reopened, 29))
                        .as("after %d operations", operations)
                        .isTrue();
            }
        }
    }

    @Test
    void aRebuiltLogKnowsTheProducersAndEpochs() throws IOException {
        Handover handover = handoverAt30();
        PartitionLog follower = Fixture.newLog(log.config());
        follower.tiering().attach(stored(0, 30));

        follower.tiering().rebuild(handover);

        assertThat(follower.view().tiered().orElseThrow().agrees()).isTrue();
        assertThat(follower.view().logStartOffset()).isZero();
        assertThat(follower.view().endOffsetForEpoch(1).endOffset()).isEqualTo(20);
        assertThat(isDuplicate(follower, 29)).isTrue();
        assertThat(isDuplicate(follower, 30)).isFalse();
    }

    @Test
    void theSegmentWhoseTimesCannotBeReadIsNamed() {
        restart();
        log.tiering().attach(stored(0, 0));
        disk.beforeNext(FileAccess.READ, "20.timeindex", failure("Input/output error"));

        assertThat(tiered().firstUnreadable()).isEqualTo(20);
        assertThat(tiered().firstUnreadable()).isZero();
    }

    @Test
    void aMoveToAnotherDirectoryCopiesOnlyTheDiskAndKeepsWhatCameBefore() {
        log.tiering().roll(30, NOW);
        trim(40);
        LogDirectory other = LogDirectory.open(disk, Path.of("/other"), LogDirectoryOptions.DEFAULT);

        FutureLog future = other.futures().create(Fixture.PARTITION, Fixture.TOPIC_ID, log.config(), log.view(), NOW);
        future.follow(log.view());
        assertThat(future.hasAllOf(log.view())).isTrue();
        PartitionLog moved = other.futures().promote(future, log, directory, 1, NOW);
        moved.tiering().attach(stored(0, 40));

        assertThat(moved.view().logStartOffset()).isZero();
        assertThat(moved.view().localStartOffset()).isEqualTo(40);
        assertThat(moved.view().tiered().orElseThrow().agrees()).isTrue();
        assertThat(isDuplicate(moved, 39)).isTrue();
    }
}
