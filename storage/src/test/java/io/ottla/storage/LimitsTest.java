package io.ottla.storage;

import static io.ottla.storage.CompactionRig.batchOf;
import static io.ottla.storage.Fixture.NOW;
import static io.ottla.storage.Fixture.append;
import static io.ottla.storage.Fixture.batch;
import static io.ottla.storage.Fixture.batchAt;
import static io.ottla.storage.Fixture.idempotent;
import static io.ottla.storage.Fixture.read;
import static io.ottla.storage.Fixture.reject;
import static io.ottla.storage.Fixture.slice;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.append.AppendContext;
import io.ottla.storage.append.AppendResult;
import io.ottla.storage.append.Rejection;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.config.LogDirectoryOptions;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.disk.FileHandles;
import io.ottla.storage.disk.PageCache;
import io.ottla.storage.partition.PartitionLog;
import io.ottla.storage.segment.OffsetAndTimestamp;
import io.ottla.storage.segment.PartitionFolder;
import io.ottla.storage.segment.Segment;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.simulated.FileAccess;
import java.io.IOException;
import java.lang.annotation.RetentionPolicy;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Both sides of the limits that are settings or counts. Each test is given its distance from the limit. */
class LimitsTest extends LogFixture {
    private static final int BATCH_BYTES = batch("v").sizeInBytes();

    @java.lang.annotation.Retention(RetentionPolicy.RUNTIME)
    @ParameterizedTest(name = "limit + {0}")
    @ValueSource(ints = {-1, 0, 1, 50})
    @interface BothSides {}

    @BothSides
    void aBatchMayTakeMaxMessageBytes(int over) {
        assertThat(refusalOf(log.config().maxMessageBytes() + over))
                .isEqualTo(over > 0 ? Rejection.MESSAGE_TOO_LARGE : null);
    }

    @BothSides
    void aBatchMayTakeAWholeSegment(int over) {
        configure(config -> config.segmentBytes(2_000));

        assertThat(refusalOf(2_000 + over)).isEqualTo(over > 0 ? Rejection.RECORD_LIST_TOO_LARGE : null);
    }

    @BothSides
    void aBatchIsMeasuredAgainAfterRecompression(int over) {
        SimpleRecord record = Fixture.record("x".repeat(5_000));
        int plainBytes = batchOf(record).sizeInBytes();
        configure(config -> config.compressionType("uncompressed").maxMessageBytes(plainBytes - over));

        assertThat(refusalOf(MemoryRecords.withRecords(Compression.gzip().build(), record)))
                .isEqualTo(over > 0 ? Rejection.MESSAGE_TOO_LARGE : null);
    }

    @BothSides
    void aSegmentIsFilledToItsLastByte(int over) {
        configure(config -> config.segmentBytes(3 * BATCH_BYTES - over));
        appendPlain(3);

        assertThat(log.view().segmentCount()).isEqualTo(over > 0 ? 2 : 1);
        assertThat(log.view().sizeInBytes()).isEqualTo(3L * BATCH_BYTES);
    }

    @BothSides
    void theOffsetsOfASegmentSpanAnInt(int over) {
        configure(config -> config.indexIntervalBytes(0));
        follow(at(0, 1, batch("a")));
        follow(at(100, 1, batch("b")));
        long far = (long) Integer.MAX_VALUE + over;
        follow(at(far, 1, batchAt(NOW + 1, "c")));
        commitAll();
        directory.checkpoint();
        reopen();

        assertThat(log.view().segmentCount()).isEqualTo(over > 0 ? 2 : 1);
        assertThat(read(log.view(), 1)).containsExactly("100=b", far + "=c");
        assertThat(log.view().offsetForTimestamp(NOW + 1)).contains(new OffsetAndTimestamp(far, NOW + 1, 1));
    }

    /** Records without a timestamp fill the offset index, those with rising ones the time index. */
    @ParameterizedTest
    @CsvSource({
        ".index, 8, 79, 9",
        ".index, 8, 80, 10",
        ".index, 8, 81, 10",
        ".timeindex, 12, 119, 9",
        ".timeindex, 12, 120, 10",
        ".timeindex, 12, 121, 10"
    })
    void aSegmentIsRolledWhenAnIndexIsFull(String kind, int entryBytes, int limitBytes, int entries) {
        configure(config -> config.indexIntervalBytes(0).segmentIndexBytes(limitBytes));
        for (int i = 0; i < 15; i++) {
            append(log, timed(kind.equals(SegmentFiles.TIME_INDEX) ? NOW + i : -1));
        }

        assertThat(log.view().segmentCount()).isEqualTo(2);
        assertThat(disk.content(file(0, kind))).hasSize(entries * entryBytes);
    }

    @BothSides
    void indexEntriesWaitInMemoryUntilTheyAreAGroup(int over) {
        int group = Sizes.constant("segment.SparseIndex", "GROUP");
        configure(config -> config.indexIntervalBytes(0));
        // The first batch gets no entry.
        appendPlain(1 + group + over);

        assertThat(disk.exists(file(0, SegmentFiles.OFFSET_INDEX))).isEqualTo(over > 0);
        assertThat(read(log.view(), group - 1)).hasSize(2 + over);
    }

    @BothSides
    void theEndsOfTheLastAppendsAreFoundWithoutReading(int over) {
        appendPlain(Sizes.constant("segment.PositionHints", "SLOTS") + over);
        AtomicInteger reads = new AtomicInteger();
        disk.beforeNext(FileAccess.READ, "", file -> reads.incrementAndGet());

        LogSlice slice = slice(log.view().read(1, Integer.MAX_VALUE, Long.MAX_VALUE, true));

        assertThat(slice.position()).isEqualTo(BATCH_BYTES);
        assertThat(reads).hasValue(over > 0 ? 1 : 0);
    }

    @BothSides
    void aRefusalNamesOnlyTheFirstRecords(int over) {
        int most = Sizes.constant("batch.RecordWalk", "MAX_ERRORS");
        long[] tooLate = LongStream.generate(() -> 2 * NOW).limit(most + over).toArray();

        assertThat(reject(log, timed(tooLate)).recordErrors()).hasSize(most + Math.min(0, over));
    }

    @BothSides
    void theOffsetsOfAProducersLastBatchesAreRemembered(int over) {
        int batches = Sizes.constant("producer.RecentBatches", "CAPACITY") + over;
        IntStream.range(0, batches).forEach(sequence -> append(log, idempotent(7, 0, sequence, "v")));

        AppendResult again = log.appendAsLeader(idempotent(7, 0, 0, "v"), AppendContext.client(1, NOW));

        assertThat(again).isInstanceOf(over > 0 ? AppendResult.Repeated.class : AppendResult.Appended.class);
        assertThat(log.view().logEndOffset()).isEqualTo(batches);
    }

    @BothSides
    void aReplayKnowsOnlySoManyProducers(int over) {
        Path folder = Path.of("/small");
        LogDirectory small = LogDirectory.open(disk, folder, new LogDirectoryOptions(10, 10));
        PartitionLog live = Fixture.open(small, LogConfig.DEFAULT);
        IntStream.range(0, 11 + over).forEach(producer -> append(live, idempotent(producer, 0, 0, "v")));
        assertThat(live.producers()).hasSize(11 + over);

        live.truncateTo(10 + over);

        assertThat(live.producers()).hasSize(10 + Math.min(0, over));
        assertThat(live.knowsProducer(0)).isEqualTo(over <= 0);
    }

    /** Beyond this many, the search for a flushed file to close gives up. */
    @BothSides
    void aDirectoryHoldsOnlySoManyFilesOpen(int over) throws IOException {
        int most = Sizes.constant("disk.FileHandles", "MAX_LOOKS_FOR_FLUSHED");
        FileHandles handles = new FileHandles(disk, most, new PageCache(0));
        for (int i = 0; i < most + over; i++) {
            Segment.create(handles, FOLDER, 1 + i, NOW).write(batch("v").buffer());
        }

        assertThat(handles.openCount()).isEqualTo(most + Math.min(0, over));
    }

    @BothSides
    void aBusyLogIsFlushedFromSoManyBytesOn(int over) {
        WriteBehind writeBehind = new WriteBehind();
        writeBehind.appended((int) WriteBehind.MIN_BYTES + over, NOW);

        assertThat(writeBehind.isDue(NOW + WriteBehind.INTERVAL_MS)).isEqualTo(over >= 0);
    }

    @BothSides
    void aFlushIsDueAfterFlushMs(int over) {
        configure(config -> config.flushMs(1_000));
        appendPlain(1);

        assertThat(log.isFlushDue(NOW + 1_000 + over)).isEqualTo(over >= 0);
    }

    @BothSides
    void aRenamedFolderKeepsALegalName(int over) {
        int most = Sizes.constant("segment.PartitionFolder", "MAX_NAME");
        int added = PartitionFolder.futureName(new TopicPartition("", 7)).length();

        String name = PartitionFolder.futureName(new TopicPartition("t".repeat(most - added + over), 7));

        assertThat(name).hasSize(most + Math.min(0, over));
        assertThat(PartitionFolder.parseFuture(name)).hasValue(7);
    }

    private void appendPlain(int batches) {
        IntStream.range(0, batches).forEach(i -> append(log, batch("v")));
    }

    private @Nullable Rejection refusalOf(int batchBytes) {
        IntFunction<MemoryRecords> padded = bytes -> batchOf(new SimpleRecord(NOW, new byte[bytes]));
        return refusalOf(padded.apply(Sizes.paddingFor(batchBytes, padded)));
    }

    private @Nullable Rejection refusalOf(MemoryRecords batch) {
        AppendResult result = log.appendAsLeader(batch, AppendContext.client(1, NOW));
        assertThat(log.view().logEndOffset()).isEqualTo(result instanceof AppendResult.Appended ? 1 : 0);
        return result instanceof AppendResult.Rejected rejected ? rejected.reason() : null;
    }
}
