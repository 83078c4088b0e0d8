package io.ottla.storage;

import static io.ottla.storage.CompactionRig.batchOf;
import static io.ottla.storage.CompactionRig.compact;
import static io.ottla.storage.Fixture.NOW;
import static io.ottla.storage.Fixture.PARTITION;
import static io.ottla.storage.Fixture.TOPIC_ID;
import static io.ottla.storage.Fixture.append;
import static io.ottla.storage.Fixture.read;
import static io.ottla.storage.Fixture.slice;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.batch.BatchHeader;
import io.ottla.storage.config.LogDirectoryOptions;
import io.ottla.storage.directory.FutureLog;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.storage.segment.OffsetAndTimestamp;
import io.ottla.storage.segment.SegmentFiles;
import io.ottla.storage.simulated.FileAccess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each reader of a segment, with two batches of each of {@link Sizes#BATCHES} at the start of the file and a small one behind them. */
@Tag("system")
@Tag("part:broker")
class BatchSizesProperties extends LogFixture {
    private static final int RECORDS = 5;

    private final List<String> written = new ArrayList<>();

    static IntStream sizes() {
        return Sizes.BATCHES.all();
    }

    @ParameterizedTest(name = "{0} bytes")
    @MethodSource("sizes")
    void everyRecordIsFoundByOffsetAndByTime(int bytes) {
        write(bytes);
        restart();

        LogView view = log.view();
        for (int offset = 0; offset < RECORDS; offset++) {
            assertThat(Fixture.readOnce(view, offset, 1).get(0).offset()).isEqualTo(offset);
            assertThat(view.offsetForTimestamp(NOW + offset)).contains(new OffsetAndTimestamp(offset, NOW + offset, 1));
        }
        assertThat(read(view, 0)).isEqualTo(written);
    }

    @ParameterizedTest(name = "{0} bytes")
    @MethodSource("sizes")
    void aSliceHoldsItsFirstBatchWholeOrNotAtAll(int bytes) {
        write(bytes);
        restart();

        assertThat(sliceLength(bytes - 1, false)).isZero();
        assertThat(sliceLength(bytes - 1, true)).isEqualTo(bytes);
        assertThat(sliceLength(bytes, false)).isEqualTo(bytes);
        assertThat(sliceLength(bytes + 1, false)).isEqualTo(bytes + 1);
    }

    @ParameterizedTest(name = "{0} bytes")
    @MethodSource("sizes")
    void readingAheadReadsAllOfAColdSlice(int bytes) {
        write(bytes);
        restart();
        LogSlice slice = slice(log.view().read(2, bytes, RECORDS, true));
        assertThat(slice.isCold()).isTrue();
        AtomicInteger reads = new AtomicInteger();
        count(reads);

        slice.readAhead();

        int piece = Sizes.constant("LogSlice", "READ_AHEAD_BYTES");
        assertThat(reads).hasValue((bytes + piece - 1) / piece);
        assertThat(slice.isCold()).isFalse();
    }

    @ParameterizedTest(name = "{0} bytes")
    @MethodSource("sizes")
    void recoveryKeepsTheBatchesBeforeTheFirstDamagedByte(int bytes) {
        write(bytes);
        reopen();
        assertThat(read(log.view(), 0)).isEqualTo(written);

        Path file = file(0, SegmentFiles.LOG);
        byte[] intact = disk.content(file);
        for (int at : new int[] {BatchHeader.CRC_START, bytes / 2, bytes - 1}) {
            disk.setContent(file, intact);
            damage(file, content -> content.put(bytes + at, (byte) (content.get(bytes + at) ^ 1)));
            reopen();
            assertThat(log.view().logEndOffset()).as("byte %d is changed", at).isEqualTo(2);

            disk.setContent(file, Arrays.copyOf(intact, bytes + at));
            reopen();
            assertThat(disk.content(file).length)
                    .as("the file ends at byte %d", at)
                    .isEqualTo(bytes);
        }
    }

    @ParameterizedTest(name = "{0} bytes")
    @MethodSource("sizes")
    void aCopyHasTheSameBytesWhateverItsPieces(int bytes) {
        write(bytes);
        LogDirectory other = LogDirectory.open(disk, Path.of("/other"), LogDirectoryOptions.DEFAULT);
        for (int pieceBytes = bytes - 1; pieceBytes <= bytes + 1; pieceBytes++) {
            FutureLog copy = other.futures().create(PARTITION, TOPIC_ID, log.config(), log.view(), NOW);
            while (!copy.hasAllOf(log.view())) {
                assertThat(copy.append(copy.read(log.view(), pieceBytes).orElseThrow(), NOW))
                        .isPositive();
            }
            assertThat(Fixture.bytes(copy.view())).isEqualTo(Fixture.bytes(log.view()));
        }
    }

    @ParameterizedTest(name = "{0} bytes")
    @MethodSource("sizes")
    void compactionKeepsWholeBatchesAndPartsOfThem(int bytes) {
        write(bytes);
        roll();
        commitAll();

        compact(log, NOW);

        written.remove(0);
        assertThat(read(log.view(), 0)).isEqualTo(written);
    }

    private void count(AtomicInteger reads) {
        disk.beforeNext(FileAccess.READ, SegmentFiles.LOG, file -> {
            reads.incrementAndGet();
            count(reads);
        });
    }

    private int sliceLength(int maxBytes, boolean minOneBatch) {
        LogSlice slice = slice(log.view().read(0, maxBytes, RECORDS, minOneBatch));
        slice.release();
        return slice.length();
    }

    /** The last record has the key of the first. */
    private void write(int bytes) {
        configure(config -> config.maxMessageBytes(bytes));
        for (int offset : new int[] {0, 2}) {
            IntFunction<MemoryRecords> padded =
                    padding -> batchOf(keyed(offset, "v"), keyed(offset + 1, Sizes.text(padding)));
            int padding = Sizes.paddingFor(bytes, padded);
            append(log, padded.apply(padding));
            written.addAll(List.of(offset + "=v", offset + 1 + "=" + Sizes.text(padding)));
        }
        append(log, batchOf(keyed(4, "last")));
        written.add("4=last");
    }

    private static SimpleRecord keyed(int offset, String value) {
        return new SimpleRecord(NOW + offset, Fixture.bytes("k" + offset % 4), Fixture.bytes(value));
    }
}
