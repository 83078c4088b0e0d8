package io.ottla.streams.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.streams.task.RunningTask;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.IntStream;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.EmitStrategy;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.processor.TaskId;
import org.apache.kafka.streams.processor.api.MockProcessorContext;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.SessionStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class TimeIndexTest {
    private static final byte[] INDEX = {(byte) 0x80};
    private static final byte[] BEHIND_INDEX = {(byte) 0x81};

    @TempDir
    Path folder;

    /** The larger number of keys is too many to be sorted on the heap. */
    @ParameterizedTest
    @ValueSource(ints = {100, 60_000})
    void aRangeOfKeysComesByTimeAndThenByKey(int keys) {
        ByteWindowStore store = open();
        try {
            IntStream.range(0, keys).forEach(number -> store.put(key(number), new byte[1], timeOf(number)));
            List<Bytes> expected = new ArrayList<>(IntStream.range(1, keys - 1)
                    .filter(number -> timeOf(number) >= 10 && timeOf(number) <= 80)
                    .boxed()
                    .sorted(Comparator.comparingLong(TimeIndexTest::timeOf))
                    .map(TimeIndexTest::key)
                    .toList());

            assertThat(keysOf(store.fetch(key(1), key(keys - 2), 10, 80)).equals(expected))
                    .isTrue();
            Collections.reverse(expected);
            assertThat(keysOf(store.backwardFetch(key(1), key(keys - 2), 10, 80))
                            .equals(expected))
                    .isTrue();
            assertThat(indexed(store) > 0).isEqualTo(keys > 100);
        } finally {
            store.close();
        }
    }

    @Test
    void aSegmentGetsItsIndexOnlyWhenItHasManyTimes() {
        ByteWindowStore store = open();
        List<Bytes> byTime = new ArrayList<>();
        try {
            for (int time = 0; time < 10; time++) {
                for (int number : List.of(50 - time, 90 - time)) {
                    store.put(key(number), new byte[1], time);
                    byTime.add(key(number));
                }

                assertThat(keysOf(store.all())).isEqualTo(byTime);
                assertThat(keysOf(store.fetchAll(time, time))).containsExactly(key(50 - time), key(90 - time));
                assertThat(keysOf(store.backwardFetch(key(0), key(60), 0, time)))
                        .isSorted()
                        .hasSize(time + 1);
                assertThat(indexed(store)).isEqualTo(time < 6 ? 0 : byTime.size());
            }
        } finally {
            store.close();
        }
    }

    /** An earlier release writes entries as this one does, but leaves the index as it is. */
    @Test
    void anIndexIsNotTrustedAfterTheStoreWasClosed() {
        ByteWindowStore first = open();
        first.put(key(1), new byte[1], 5);
        first.commit(Map.of());
        first.close();
        first = open();
        assertThat(keysOf(first.all())).containsExactly(key(1));
        assertThat(indexed(first)).isOne();
        first.base.put(OrderedKeys.encode(0, key(2), 4, 0), new byte[1]);
        first.commit(Map.of());
        first.close();

        ByteWindowStore second = open();
        try {
            assertThat(indexed(second)).isZero();
            assertThat(keysOf(second.all())).containsExactly(key(2), key(1));
        } finally {
            second.close();
        }
    }

    @Test
    void aSessionThatGrowsAddsNoEntry() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream("in")
                .groupByKey()
                .windowedBy(SessionWindows.ofInactivityGapWithNoGrace(Duration.ofMillis(10)))
                .emitStrategy(EmitStrategy.onWindowClose())
                .count(Materialized.<String, Long, SessionStore<Bytes, byte[]>>as("s")
                        .withRetention(Duration.ofDays(7)));
        try (RunningTask task = RunningTask.start(builder, folder, Map.of())) {
            ByteStore store = (ByteStore) task.<TypedSessionStore<?, ?>>store("s").inner;
            IntStream.range(0, 100).forEach(time -> task.pipe("in", "k", "v", time));
            // The index also lists what the open transaction had deleted when the index was made.
            int atFirst = indexed(store);

            IntStream.range(100, 1_000).forEach(time -> task.pipe("in", "k", "v", time));

            assertThat(indexed(store)).isEqualTo(atFirst).isBetween(1, 20);
        }
    }

    private ByteWindowStore open() {
        var store = new ByteWindowStore(new StoreSuppliers.WindowShape("s", 1_000_000, 1, false, true, true), null);
        store.init(
                new MockProcessorContext<>(new Properties(), new TaskId(0, 0), folder.toFile()).getStateStoreContext(),
                store);
        return store;
    }

    private static int indexed(ByteStore store) {
        return Cursor.drain(store.base.scan(INDEX, BEHIND_INDEX, false)).size();
    }

    private static List<Bytes> keysOf(KeyValueIterator<Windowed<Bytes>, byte[]> windows) {
        return Cursor.drain(windows).stream().map(entry -> entry.key.key()).toList();
    }

    private static Bytes key(int number) {
        return Bytes.wrap(Utils.utf8(String.valueOf(1_000_000 + number)));
    }

    private static long timeOf(int number) {
        return number * 37L % 97;
    }
}
