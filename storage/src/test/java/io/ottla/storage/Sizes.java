package io.ottla.storage;

import static io.ottla.storage.CompactionRig.batchOf;
import static io.ottla.storage.Fixture.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.storage.append.AppendContext;
import io.ottla.storage.append.AppendResult;
import io.ottla.storage.batch.BatchHeader;
import io.ottla.storage.compaction.CompactionOptions;
import io.ottla.storage.config.LogConfig;
import io.ottla.storage.partition.PartitionLog;
import io.ottla.storage.segment.BatchCursor;
import java.lang.reflect.Field;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.kafka.common.record.internal.MemoryRecords;

/**
 * The sizes that generators draw: both sides of each buffer, window and limit of this module. They come from the main code's constants, so a changed
 * constant moves the tests. A new buffer gets its entry here. {@link LimitsTest} has the limits that are settings or counts.
 */
public final class Sizes {
    /** The window through which records are validated. */
    public static final int READER_WINDOW = constant("batch.RecordWindow", "WINDOW_BYTES");

    /** What the validation copies behind a large value. */
    public static final int READER_PEEK = constant("batch.RecordWindow", "PEEK_BYTES");

    /** Bytes of a whole batch. A batch that is one header shorter than a window leaves just room for the next header. */
    public static final Sizes BATCHES = around(
            BatchCursor.LOOKUP_WINDOW - BatchHeader.BYTES,
            BatchCursor.LOOKUP_WINDOW,
            LogConfig.DEFAULT.indexIntervalBytes(),
            constant("compaction.CompactionOptions", "BUFFER_BYTES_MIN"),
            BatchHeader.BYTES + READER_WINDOW,
            constant("LogSlice", "READ_AHEAD_BYTES"),
            BatchCursor.SCAN_WINDOW - BatchHeader.BYTES,
            BatchCursor.SCAN_WINDOW,
            BatchHeader.CRC_START + BatchCursor.SCAN_WINDOW,
            CompactionOptions.DEFAULT.bufferBytes(),
            LogConfig.DEFAULT.maxMessageBytes());

    /** Bytes of a key, value or header. Its length takes one more byte from each of the three powers of two on. */
    public static final Sizes FIELDS = around(
            1,
            1 << 6,
            1 << 13,
            1 << 20,
            READER_PEEK,
            constant("batch.RecordWindow", "LARGE_VALUE_BYTES"),
            READER_WINDOW);

    /** Bytes behind the last batch of a file. */
    public static final Sizes TAILS = around(2, BatchHeader.BYTES, BatchCursor.LOOKUP_WINDOW, BatchCursor.SCAN_WINDOW);

    /** Entries of an index, in memory or in its file. */
    public static final Sizes INDEX_ENTRIES = around(
            1,
            constant("segment.SparseIndex", "GROUP"),
            2 * constant("segment.SparseIndex", "GROUP"),
            constant("segment.SparseIndex", "BLOCK"),
            2 * constant("segment.SparseIndex", "BLOCK"));

    /** Bytes of a key that compaction hashes: in words, and with the lowest byte of its length. */
    public static final Sizes KEYS = around(2, Long.BYTES, 2 * Long.BYTES, 1 << Byte.SIZE);

    private final int[] edges;

    private Sizes(IntStream edges) {
        this.edges = edges.distinct().sorted().toArray();
    }

    /** One less than each bound, the bound, one more, and three times the largest. */
    public static Sizes around(int... bounds) {
        IntStream near = IntStream.of(bounds).flatMap(bound -> IntStream.of(bound - 1, bound, bound + 1));
        return new Sizes(IntStream.concat(
                near, IntStream.of(3 * IntStream.of(bounds).max().orElseThrow())));
    }

    /** A constant of the main code, whatever its visibility. The class is named from this package on. */
    public static int constant(String className, String name) {
        try {
            Field field = Class.forName(Sizes.class.getPackageName() + "." + className)
                    .getDeclaredField(name);
            field.setAccessible(true);
            return Math.toIntExact(field.getLong(null));
        } catch (ReflectiveOperationException renamed) {
            throw new IllegalStateException("there is no constant " + className + "." + name, renamed);
        }
    }

    /** All sizes, the smallest first. */
    public IntStream all() {
        return IntStream.of(edges);
    }

    /** Those from {@code least} to {@code most}. */
    public Sizes between(int least, int most) {
        return new Sizes(all().filter(size -> size >= least && size <= most));
    }

    /** Any one of them. */
    public int draw(Random random) {
        return edges[random.nextInt(edges.length)];
    }

    /** The share of one seed. Any {@code seeds} seeds in a row get each size once, and the lowest seeds get theirs first. */
    public IntStream ofSeed(long seed, int seeds) {
        return IntStream.range(0, edges.length)
                .filter(index -> index % seeds == Math.floorMod(seed, seeds))
                .map(index -> edges[index]);
    }

    /** The padding with which a batch takes exactly so many bytes. */
    public static int paddingFor(int batchBytes, IntFunction<MemoryRecords> padded) {
        int padding = batchBytes - padded.apply(0).sizeInBytes();
        // Lengths are varints, which grow with the padding.
        int size = padded.apply(padding).sizeInBytes();
        while (size > batchBytes) {
            size = padded.apply(--padding).sizeInBytes();
        }
        assertThat(size).as("the size of a padded batch").isEqualTo(batchBytes);
        return padding;
    }

    /** Appends a batch that may exceed the log's limits. They are lifted for this one batch, as an operator would. */
    static AppendResult appendLarge(PartitionLog log, MemoryRecords batch, AppendContext context) {
        LogConfig usual = log.config();
        log.updateConfig(usual.toBuilder()
                .maxMessageBytes(batch.sizeInBytes())
                .segmentBytes(usual.segmentBytes() + batch.sizeInBytes())
                .build());
        try {
            return log.appendAsLeader(batch, context);
        } finally {
            log.updateConfig(usual);
        }
    }

    /** Appends one record in a batch of exactly so many bytes, and returns its value. */
    static String appendLarge(PartitionLog log, String key, int batchBytes) {
        String value = text(paddingFor(batchBytes, bytes -> batchOf(CompactionRig.record(key, "x".repeat(bytes)))));
        MemoryRecords batch = batchOf(CompactionRig.record(key, value));
        assertThat(appendLarge(log, batch, AppendContext.client(1, NOW))).isInstanceOf(AppendResult.Appended.class);
        return value;
    }

    /** So many letters. Their period divides no window, so a piece that is read twice or left out shows. */
    static String text(int length) {
        String letters = "abcdefghijklmnopqrstuvw";
        return letters.repeat(length / letters.length() + 1).substring(0, length);
    }
}
