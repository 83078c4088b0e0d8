package io.ottla.actors.simulation.cluster;

import java.nio.ByteBuffer;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** What the records of {@link TableWriters} mean. A record's value, which is its timestamp, tells its key and whether it is a tombstone. */
final class Table {
    private static final int HOT_KEYS = 2;
    private static final int COLD_KEYS = 30;

    private Table() {}

    static SimpleRecord recordOf(long value) {
        byte[] key = ByteBuffer.allocate(Integer.BYTES).putInt(keyOf(value)).array();
        return new SimpleRecord(value, key, deletes(value) ? null : new byte[0]);
    }

    /** Hot keys leave long gaps. A cold key that is lost or comes back stays so for a while. */
    static int keyOf(long value) {
        int dice = dice(value);
        return dice % 8 == 0 ? HOT_KEYS + dice / 8 % COLD_KEYS : dice / 8 % HOT_KEYS;
    }

    static boolean deletes(long value) {
        return dice(value) / 1_000 % 3 == 0;
    }

    private static int dice(long value) {
        return (int) ((value * 0x9E3779B97F4A7C15L) >>> 40);
    }

    /** The value of each key, for a reader of these offsets. */
    static Map<Integer, Long> of(SeenLog log, long from, long to) {
        Map<Integer, Long> table = new TreeMap<>();
        for (long offset = from; offset < to; offset++) {
            log.find(offset)
                    .map(SeenLog.Entry::value)
                    .ifPresent(value -> table.compute(keyOf(value), (key, before) -> deletes(value) ? null : value));
        }
        return table;
    }
}
