package io.ottla.http.rest.stream.position;

import static io.ottla.http.rest.stream.position.PositionWriter.DIGITS;
import static io.ottla.http.rest.stream.position.PositionWriter.DIGIT_BITS;

import io.ottla.web.endpoint.HttpError;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;

/** Reads the texts of a {@link PositionWriter}. */
public final class PositionReader {
    /** A run of equal offsets takes no bits, so the text's length is no bound. */
    private static final int MAX_PARTITIONS = 100_000;

    private final String digits;
    private int bit;

    private PositionReader(String digits) {
        this.digits = digits;
    }

    /** Refuses with 400 what is no position. */
    public static Position parse(String text) {
        int dot = text.indexOf('.');
        try {
            return dot < 0
                    ? list(text)
                    : new PositionReader(text.substring(dot + 1).strip())
                            .read(Uuid.fromString(text.substring(0, dot).strip()));
        } catch (IllegalArgumentException malformed) {
            throw HttpError.of(
                    400,
                    "The position is malformed or cut short. Send it as a stream gave it, or list offsets as in"
                            + " 0:15,1:20 (partition:offset)");
        }
    }

    private static Position list(String text) {
        Map<Integer, Long> offsets = new HashMap<>();
        for (String entry : text.split(",", MAX_PARTITIONS)) {
            int colon = entry.indexOf(':');
            long offset = Long.parseLong(entry.substring(colon + 1).strip());
            require(offset >= 0);
            offsets.put(Integer.parseInt(entry.substring(0, Math.max(0, colon)).strip()), offset);
        }
        return Position.of(Optional.empty(), offsets);
    }

    private Position read(Uuid id) {
        Position.Topic topic = new Position.Topic(id, (int) bits(Position.Topic.HASH_BITS));
        int[] partitions = partitions();
        Position position = new Position(Optional.of(topic), partitions, column(partitions.length, Long.MAX_VALUE));
        long[] epochs = column(partitions.length, Integer.MAX_VALUE);
        for (int index = 0; index < partitions.length; index++) {
            position.setEpoch(partitions[index], (int) epochs[index] - 1);
        }
        position.setWholeAt(number());
        require(digits.length() * DIGIT_BITS - bit < DIGIT_BITS);
        return position;
    }

    private long[] column(int size, long most) {
        long lowest = number();
        int width = (int) bits(DIGIT_BITS);
        long[] values = new long[size];
        for (int index = 0; index < size; index++) {
            values[index] = lowest + bits(width);
            require(values[index] >= 0 && values[index] <= most);
        }
        return values;
    }

    private int[] partitions() {
        IntStream.Builder partitions = IntStream.builder();
        int next = 0;
        for (long runs = number(); runs > 0; runs--) {
            int first = next + atMost(MAX_PARTITIONS - next);
            next = first + atMost(MAX_PARTITIONS - first);
            IntStream.range(first, next).forEach(partitions);
        }
        return partitions.build().toArray();
    }

    private int atMost(int most) {
        long value = number();
        require(value <= most);
        return (int) value;
    }

    private long number() {
        return bits((int) bits(DIGIT_BITS));
    }

    private long bits(int count) {
        require(bit + count <= digits.length() * DIGIT_BITS);
        long value = 0;
        for (int end = bit + count; bit < end; bit++) {
            int digit = DIGITS.indexOf(digits.charAt(bit / DIGIT_BITS));
            require(digit >= 0);
            value = (value << 1) | ((digit >> (DIGIT_BITS - 1 - bit % DIGIT_BITS)) & 1);
        }
        return value;
    }

    private static void require(boolean holds) {
        if (!holds) {
            throw new IllegalArgumentException("not a position");
        }
    }
}
