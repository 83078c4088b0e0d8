package io.ottla.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.storage.batch.BatchHeader;
import io.ottla.storage.disk.Disk;
import io.ottla.storage.producer.AbortedTransaction;
import io.ottla.storage.repair.LogRepair;
import io.ottla.storage.repair.LogRepair.Outcome;
import io.ottla.storage.segment.SegmentFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.stream.LongStream;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.junit.jupiter.api.BeforeEach;

/** A log of four segments with ten batches each. A transaction begins at offset 8, and is aborted at 15. */
abstract class DamagedLogFixture extends LogFixture {
    static final long NOW = Fixture.NOW;
    static final int END = 40;

    /** Every batch as it was written, by its offset. */
    final TreeMap<Long, byte[]> batches = new TreeMap<>();

    List<AbortedTransaction> aborted;

    /** What happens to the second segment, and the offsets that it takes. */
    enum Harm {
        FLIPPED_VALUE(13, 14),
        FLIPPED_LENGTH(13, 14),
        RAISED_OFFSET(13, 14),
        LOWERED_OFFSET(13, 14),
        FIRST_BATCH(10, 11),
        LAST_BATCH(19, 20),
        ZEROED(12, 17),
        SHORTENED(14, 20),
        EMPTIED(10, 20),
        DELETED(10, 20);

        final long from;
        final long to;

        Harm(long from, long to) {
            this.from = from;
            this.to = to;
        }
    }

    @BeforeEach
    void fill() {
        configure(config -> config.indexIntervalBytes(250));
        for (int offset = 0; offset < END; offset++) {
            if (offset == 15) {
                Fixture.appendMarker(log, Fixture.marker(7, 0, ControlRecordType.ABORT, 0));
            } else {
                Fixture.append(
                        log,
                        offset == 8 ? Fixture.transactional(7, 0, 0, "aborted") : Fixture.batchAt(NOW + offset, "v"));
            }
            if (offset % 10 == 9 && offset < END - 1) {
                roll();
            }
        }
        commitAll();
        Fixture.flush(log);
        directory.checkpoint();
        restart();
        LongStream.of(0, 10, 20, 30).forEach(this::noteBatches);
        aborted = log.view().abortedTransactions(0, END).orElseThrow();
    }

    void noteBatches(long base) {
        ByteBuffer bytes = ByteBuffer.wrap(disk.content(file(base, SegmentFiles.LOG)));
        for (int at = 0; at < bytes.limit(); at += BatchHeader.sizeInBytes(bytes, at)) {
            batches.put(
                    BatchHeader.baseOffset(bytes, at),
                    Arrays.copyOfRange(bytes.array(), at, at + BatchHeader.sizeInBytes(bytes, at)));
        }
    }

    void assertServesAllBut(LongPredicate lost) {
        for (long offset = 0; offset < END; offset++) {
            long from = offset;
            if (lost.test(offset)) {
                assertThatThrownBy(() -> bytesAt(from)).as("offset %d", offset).isInstanceOf(DamagedLogException.class);
            } else {
                log.view().readAhead(offset, 10_000, END, false);
                ByteBuffer served = bytesAt(offset);
                assertThat(served.remaining()).isPositive();
                for (long next = offset;
                        served.remaining() >= batches.getOrDefault(next, new byte[10_000]).length;
                        next++) {
                    byte[] batch = new byte[batches.get(next).length];
                    served.get(batch);
                    assertThat(batch)
                            .as("offset %d, read from %d", next, offset)
                            .isEqualTo(batches.get(next));
                }
            }
        }
    }

    /** Also after a power failure. */
    void assertWhole() {
        for (int start = 0; start < 2; start++) {
            checkAll();
            assertThat(log.view().holes()).isEmpty();
            assertServesAllBut(offset -> false);
            assertThat(log.view().abortedTransactions(0, END)).contains(aborted);
            assertThat(log.view().offsetForTimestamp(NOW + 17).orElseThrow().offset())
                    .isEqualTo(17);
            Fixture.flush(log);
            disk.powerGone();
            reopen();
        }
    }

    ByteBuffer bytesAt(long offset) {
        LogSlice slice = ((ReadResult.Read) log.view().read(offset, 10_000, END, true)).slice();
        ByteBuffer bytes = ByteBuffer.allocate(slice.length());
        slice.copyTo(bytes);
        slice.release();
        return bytes.flip();
    }

    void harm(Harm harm) throws IOException {
        Path file = file(10, SegmentFiles.LOG);
        switch (harm) {
            case FLIPPED_VALUE, FIRST_BATCH, LAST_BATCH -> flip(harm.from, 65, 1);
            case FLIPPED_LENGTH -> flip(harm.from, 10, 1);
            case RAISED_OFFSET -> flip(harm.from, 7, 2);
            case LOWERED_OFFSET -> flip(harm.from, 7, 1);
            case ZEROED -> damage(file, bytes -> bytes.put(position(12) + 30, new byte[position(16) - position(12)]));
            case SHORTENED -> disk.setContent(file, Arrays.copyOf(disk.content(file), position(14) + 30));
            case EMPTIED -> disk.setContent(file, new byte[0]);
            case DELETED -> disk.delete(file);
        }
    }

    void flip(long offset, int at, int mask) {
        int position = position(offset) + at;
        damage(
                file(offset / 10 * 10, SegmentFiles.LOG),
                bytes -> bytes.put(position, (byte) (bytes.get(position) ^ mask)));
    }

    /** Flips a bit on the disk itself, so that it outlasts a power failure. */
    void rot(long offset, int at) {
        flip(offset, at, 1);
        try (FileChannel channel = disk.open(file(offset / 10 * 10, SegmentFiles.LOG), Disk.Mode.READ)) {
            channel.force(true);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    int position(long offset) {
        return batches.subMap(offset / 10 * 10, offset).values().stream()
                .mapToInt(batch -> batch.length)
                .sum();
    }

    void checkAll() {
        log.view().segmentBytes().keySet().forEach(repair()::check);
    }

    List<Outcome> fillAll(LongPredicate has) {
        List<Outcome> outcomes = new ArrayList<>();
        log.view().holes().forEach(hole -> outcomes.add(repair().fill(hole, List.of(source(has)))));
        return outcomes;
    }

    LogRepair repair() {
        return log.repair(change -> log.applyRepair(change, NOW), bytes -> {});
    }

    /** A replica that sends up to three of the batches that it has, and the first bytes of another. */
    LogRepair.Source source(LongPredicate has) {
        return offset -> {
            ByteBuffer bytes = ByteBuffer.allocate(1_000);
            LongStream.range(offset, Math.min(batches.size(), offset + 3))
                    .takeWhile(has)
                    .forEach(next -> bytes.put(batches.get(next)));
            return bytes.put(batches.get(0L), 0, 62).flip();
        };
    }
}
