package io.ottla.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Field;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.apache.kafka.common.record.internal.MemoryRecords;

/**
 * The sizes that generators draw: both sides of each buffer, chunk and limit of this module. They come from the main code's constants, so a changed constant
 * moves the tests. A new buffer gets its entry here; a limit on a count gets a test that takes its sizes from {@link #ofLimit}.
 */
public final class Sizes {
    private static final int GROWTH = constant("net.frames.FrameDecoder", "GROWTH");
    private static final int FIRST_CAPACITY = constant("net.frames.FrameDecoder", "MIN_CAPACITY_BYTES");
    private static final int SMALL_REQUEST = constant("net.memory.RequestBudgets", "SMALL_BYTES");
    private static final int SMALLEST_REQUEST = constant("net.frames.FrameDecoder", "MIN_FRAME_BYTES");
    private static final int SMALLEST_BUFFER = constant("outbound.connection.FrameBuffers", "SMALLEST_BYTES");

    /** Bytes of a request, without its length. */
    public static final Sizes REQUESTS = around(
                    SMALLEST_REQUEST,
                    FIRST_CAPACITY / GROWTH,
                    FIRST_CAPACITY,
                    SMALL_REQUEST / GROWTH,
                    SMALL_REQUEST,
                    constant("net.memory.RequestBudgets", "ORDINARY_BYTES"),
                    constant("net.memory.RequestBudgets", "MEDIUM_BYTES"))
            .between(SMALLEST_REQUEST, Integer.MAX_VALUE);

    /** Bytes of a frame before the login, without its length. */
    public static final Sizes LOGINS = around(1, constant("net.frames.LoginFrames", "FREE_BYTES") - Integer.BYTES);

    /** Bytes of the records of one partition in a response. */
    public static final Sizes SLICES = around(
            constant("net.responses.ResponseWriter", "MAX_COPIED_SLICE_BYTES"),
            constant("net.responses.ResponseWriter", "MAX_COPIED_BYTES"),
            constant("net.responses.SliceCopier", "SMALL_CHUNK_BYTES"),
            constant("net.responses.SliceCopier", "CHUNK_BYTES"));

    /** Bytes of another node's response, without its length. */
    public static final Sizes RESPONSES = around(
            SMALLEST_BUFFER / constant("outbound.connection.FrameBuffers", "MOST_WASTE"),
            SMALLEST_BUFFER,
            2 * SMALLEST_BUFFER,
            constant("outbound.connection.FrameBuffers", "STEP_BYTES"),
            2 * constant("outbound.connection.FrameBuffers", "STEP_BYTES"),
            constant("outbound.RequestStream", "KEPT_BYTES"));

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

    /** Checks both sides of one constant of the main code. */
    public static void ofLimit(String className, String name, LimitCheck check) throws Exception {
        int limit = constant(className, name);
        for (int size : around(limit).edges) {
            check.accept(size, size <= limit);
        }
    }

    /** What must hold of one size. */
    @FunctionalInterface
    public interface LimitCheck {
        void accept(int size, boolean withinLimit) throws Exception;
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
}
