package io.ottla.streams.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.junit.jupiter.api.Test;

/** Compares a transaction above a store with two sorted maps. */
class HeldWritesTest {
    private static final int KEYS = 24;

    private record OpenScan(KeyValueIterator<byte[], byte[]> actual, Iterator<KeyValue<Byte, Byte>> expected) {}

    private final MemoryBytes below = new MemoryBytes(MemoryBytes.UNLIMITED);
    private final StagedBytes held = new StagedBytes(below);
    private final NavigableMap<Byte, Byte> written = new TreeMap<>();
    private final List<OpenScan> scans = new ArrayList<>();
    private NavigableMap<Byte, Byte> committed = new TreeMap<>();

    @Test
    void readersSeeAllWritesAndTheStoreOnlyCommittedOnes() {
        Random random = new Random(1);
        held.hold(true);
        for (int step = 0; step < 50_000; step++) {
            byte key = (byte) random.nextInt(KEYS);
            byte until = (byte) (key + 1 + random.nextInt(8));
            switch (random.nextInt(20)) {
                case 0 -> commit();
                case 1, 2 -> deleteRange(key, until);
                case 3, 4 -> put(key, null);
                case 5, 6 -> open(key, until, random.nextBoolean());
                case 7, 8, 9, 10, 11, 12 -> advanceScans();
                default -> put(key, (byte) step);
            }
            assertThat(held.get(new byte[] {key})).as("step %d", step).isEqualTo(bytes(written.get(key)));
            assertThat(below.get(new byte[] {key})).as("step %d", step).isEqualTo(bytes(committed.get(key)));
        }
    }

    private void put(byte key, Byte value) {
        held.put(new byte[] {key}, bytes(value));
        written.compute(key, (same, old) -> value);
        // Deleting a key that was never committed leaves nothing to hand down.
        if (value != null || committed.containsKey(key)) {
            assertThat(held.stagedBytes()).isPositive();
        }
    }

    private void deleteRange(byte from, byte until) {
        held.deleteRange(new byte[] {from}, new byte[] {until});
        written.subMap(from, until).clear();
        // A range is deleted when it has expired, so an open scan may miss it.
        closeScans();
    }

    /** A scan of a store on the heap shows the present values, so a commit ends the comparison. */
    private void commit() {
        closeScans();
        held.persist();
        committed = new TreeMap<>(written);
        assertThat(held.stagedBytes()).isZero();
        assertThat(held.size()).isEqualTo(written.size());
    }

    private void open(byte from, byte until, boolean reverse) {
        NavigableMap<Byte, Byte> range = written.subMap(from, true, until, false);
        scans.add(new OpenScan(
                held.scan(new byte[] {from}, new byte[] {until}, reverse),
                (reverse ? range.descendingMap() : range)
                        .entrySet().stream()
                                .map(entry -> KeyValue.pair(entry.getKey(), entry.getValue()))
                                .toList()
                                .iterator()));
    }

    private void advanceScans() {
        for (OpenScan scan : scans) {
            assertThat(scan.actual().hasNext()).isEqualTo(scan.expected().hasNext());
            if (scan.expected().hasNext()) {
                KeyValue<byte[], byte[]> entry = scan.actual().next();
                assertThat(KeyValue.pair(entry.key[0], entry.value[0]))
                        .isEqualTo(scan.expected().next());
            }
        }
    }

    private void closeScans() {
        scans.forEach(scan -> scan.actual().close());
        scans.clear();
    }

    private static byte[] bytes(Byte value) {
        return value == null ? null : new byte[] {value};
    }
}
