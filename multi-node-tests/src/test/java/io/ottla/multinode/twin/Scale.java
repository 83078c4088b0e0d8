package io.ottla.multinode.twin;

import java.util.random.RandomGenerator;
import org.apache.kafka.common.record.internal.CompressionType;

/** The sizes of a seed's data. */
enum Scale {
    /** Hundreds of segments with a few batches each. */
    SMALL(1_024, 8_192, 400, 300),
    /** Batches as producers with default settings send them, in segments with many index entries. */
    MEDIUM(65_536, 262_144, 40_000, 40),
    /** Records of up to 1 MB. */
    LARGE(1_048_576, 4_194_304, 1_000_000, 4);

    private final int leastSegmentBytes;
    private final int mostSegmentBytes;
    private final int mostValueBytes;
    private final int mostInARow;

    Scale(int leastSegmentBytes, int mostSegmentBytes, int mostValueBytes, int mostInARow) {
        this.leastSegmentBytes = leastSegmentBytes;
        this.mostSegmentBytes = mostSegmentBytes;
        this.mostValueBytes = mostValueBytes;
        this.mostInARow = mostInARow;
    }

    /** {@code segment.bytes} is at least 1 MiB; Kafka's own tests get smaller segments by the internal setting. */
    String segmentSetting() {
        return this == LARGE ? "segment.bytes" : "internal.segment.bytes";
    }

    int leastSegmentBytes() {
        return leastSegmentBytes;
    }

    int segmentBytes(RandomGenerator random) {
        return random.nextInt(leastSegmentBytes, mostSegmentBytes);
    }

    /** How many batches an operation sends. */
    int times(RandomGenerator random) {
        return random.nextInt(8) == 0 ? 1 + spread(random, mostInARow) : 1;
    }

    Batch batch(RandomGenerator random) {
        int valueBytes = switch (random.nextInt(8)) {
            case 0 -> mostValueBytes;
            case 1, 2 -> random.nextInt(mostValueBytes);
            default -> spread(random, mostValueBytes);
        };
        int records = 1 + spread(random, Math.min(2_000, mostValueBytes / (valueBytes + 20)));
        CompressionType codec = CompressionType.forId(random.nextInt(CompressionType.values().length));
        int keys = random.nextInt(12) == 0 ? 0 : 3 + spread(random, 500);
        return new Batch(random.nextInt(1_000_000), records, valueBytes, codec, keys, random.nextInt(1, 100));
    }

    /** A size for a fetch or for retention, from 0 to several segments. */
    int bytes(RandomGenerator random) {
        return random.nextBoolean() ? spread(random, 4 * mostSegmentBytes) : random.nextInt(4 * mostSegmentBytes);
    }

    /** From 0 to the limit, with every order of magnitude equally likely. */
    private static int spread(RandomGenerator random, int limit) {
        return (int) Math.pow(limit + 2.0, random.nextDouble()) - 1;
    }
}
