package io.ottla.http.rest.stream.position;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.ottla.http.rest.format.JsonBuffer;
import java.util.Arrays;
import java.util.function.IntToLongFunction;
import org.apache.kafka.common.Uuid;

/**
 * Writes positions as text. A position without a topic is a list such as {@code 0:15,1:20}. Another is the topic's id, a dot, and
 * these bits in the digits of base64url:
 *
 * <pre>
 *   18 bits    the hash of the topic's name
 *   a number   how many runs of adjacent partitions follow
 *   each run   a number for the partitions that are left out before it, and one for its length
 *   a column   the offsets
 *   a column   the leader epochs plus one; all 0 where they would make the text longer than 6,000 characters
 *   a number   {@link Position#wholeAtSeconds}
 * </pre>
 *
 * A number is its width in 6 bits, and then its bits. A column is its lowest value as a number, a width in 6 bits, and for each
 * partition its value above the lowest, in that width. So 1,000 partitions take less than 6,000 characters while their offsets are
 * within 34 billion of each other. For one thread.
 */
public final class PositionWriter {
    static final String DIGITS = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
    static final int DIGIT_BITS = 6;

    private static final byte[] DIGIT_BYTES = DIGITS.getBytes(US_ASCII);
    private static final int MAX_BITS_AT_ONCE = 48;
    private static final int MAX_CHARS = 6_000;

    /** What follows the offsets, beside the values of the epochs. */
    private static final int TAIL_BITS = 96;

    private byte[] text = new byte[64];
    private int size;
    private long pending;
    private int pendingBits;

    /** The last topic's id, and its text with the dot. */
    private Uuid id = Uuid.ZERO_UUID;

    private byte[] idText = {};

    /** The position as text. */
    public String text(Position position) {
        write(position);
        return new String(text, 0, size, US_ASCII);
    }

    /** Appends the position, which needs no escapes in JSON or in an event. */
    public void append(Position position, JsonBuffer target) {
        write(position);
        target.raw(text, size);
    }

    private void write(Position position) {
        size = 0;
        if (position.topic().isEmpty()) {
            for (int index = 0; index < position.size(); index++) {
                String entry = (index == 0 ? "" : ",") + position.partitionAt(index) + ":" + position.offsetAt(index);
                append(entry.getBytes(US_ASCII));
            }
            return;
        }
        Position.Topic topic = position.topic().get();
        if (idText.length == 0 || !id.equals(topic.id())) {
            id = topic.id();
            idText = (id + ".").getBytes(US_ASCII);
        }
        append(idText);
        bits(topic.nameHash(), Position.Topic.HASH_BITS);
        writeRuns(position);
        write(Column.of(position.size(), position::offsetAt));
        Column epochs = Column.of(position.size(), index -> position.epochAt(index) + 1L);
        boolean fits = size + ((long) epochs.size() * epochs.width() + TAIL_BITS) / DIGIT_BITS < MAX_CHARS;
        write(fits || epochs.width() == 0 ? epochs : Column.of(position.size(), index -> 0));
        number(position.wholeAtSeconds());
        bits(0, (DIGIT_BITS - pendingBits) % DIGIT_BITS);
    }

    private void writeRuns(Position position) {
        int runs = 0;
        for (int index = 0; index < position.size(); index = endOfRun(position, index)) {
            runs++;
        }
        number(runs);
        int expected = 0;
        for (int index = 0; index < position.size(); ) {
            int length = endOfRun(position, index) - index;
            number(position.partitionAt(index) - expected);
            number(length);
            expected = position.partitionAt(index) + length;
            index += length;
        }
    }

    private static int endOfRun(Position position, int start) {
        int end = start + 1;
        while (end < position.size() && position.partitionAt(end) == position.partitionAt(end - 1) + 1) {
            end++;
        }
        return end;
    }

    private record Column(int size, IntToLongFunction values, long lowest, int width) {
        static Column of(int size, IntToLongFunction values) {
            long lowest = Long.MAX_VALUE;
            long highest = 0;
            for (int index = 0; index < size; index++) {
                lowest = Math.min(lowest, values.applyAsLong(index));
                highest = Math.max(highest, values.applyAsLong(index));
            }
            lowest = Math.min(lowest, highest);
            return new Column(size, values, lowest, PositionWriter.width(highest - lowest));
        }
    }

    private void write(Column column) {
        number(column.lowest());
        bits(column.width(), DIGIT_BITS);
        for (int index = 0; index < column.size() && column.width() > 0; index++) {
            bits(column.values().applyAsLong(index) - column.lowest(), column.width());
        }
    }

    private static int width(long value) {
        return Long.SIZE - Long.numberOfLeadingZeros(value);
    }

    private void number(long value) {
        bits(width(value), DIGIT_BITS);
        bits(value, width(value));
    }

    private void bits(long value, int count) {
        if (count > MAX_BITS_AT_ONCE) {
            bits(value >>> MAX_BITS_AT_ONCE, count - MAX_BITS_AT_ONCE);
            bits(value & ((1L << MAX_BITS_AT_ONCE) - 1), MAX_BITS_AT_ONCE);
            return;
        }
        makeRoom(MAX_BITS_AT_ONCE / DIGIT_BITS + 1);
        pending = (pending << count) | value;
        for (pendingBits += count; pendingBits >= DIGIT_BITS; pendingBits -= DIGIT_BITS) {
            text[size++] = DIGIT_BYTES[(int) (pending >>> (pendingBits - DIGIT_BITS)) & (DIGIT_BYTES.length - 1)];
        }
    }

    private void append(byte[] more) {
        makeRoom(more.length);
        System.arraycopy(more, 0, text, size, more.length);
        size += more.length;
    }

    private void makeRoom(int more) {
        if (size + more > text.length) {
            text = Arrays.copyOf(text, 2 * (size + more));
        }
    }
}
