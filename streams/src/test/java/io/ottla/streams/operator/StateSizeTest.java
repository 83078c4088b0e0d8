package io.ottla.streams.operator;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.streams.task.RunningTask;
import io.ottla.streams.testing.LocalHost;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.IntFunction;
import java.util.function.LongUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.TopologyConfig;
import org.apache.kafka.streams.TopologyDescription;
import org.apache.kafka.streams.kstream.EmitStrategy;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.Joined;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.SlidingWindows;
import org.apache.kafka.streams.kstream.Suppressed;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.state.BuiltInDslStoreSuppliers;
import org.apache.kafka.streams.state.Stores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.RocksDBException;

/** With ten times the state or the history, an operator reads no more for a record and holds no more heap. */
@Isolated
@Tag("system")
@Tag("part:streams")
class StateSizeTest {
    private static final int FEW_KEYS = 4_000;
    private static final int PROBES = 200;
    private static final List<String> INPUTS = List.of("other", "in");

    /** The smallest object for each key would exceed this. */
    private static final int HEAP_BYTES_PER_KEY = 15;

    private static final Duration HOUR = Duration.ofHours(1);
    private static final long START_MS = HOUR.toMillis() * 10;
    private static final EmitStrategy ON_CLOSE = EmitStrategy.onWindowClose();

    /** Each record starts a search for closed windows. */
    private static final Map<String, Object> SETTINGS = Map.of(
            "statestore.cache.max.bytes", 10_000L,
            "__emit.interval.ms.kstreams.windowed.aggregation__", 0L,
            "__emit.interval.ms.kstreams.outer.join.spurious.results.fix__", 0L);

    @TempDir
    Path folder;

    /** Each reads the topic "in". Joins also read "other". */
    enum Operator {
        COUNT((in, builder) -> in.groupByKey().count()),
        COGROUP((in, builder) ->
                in.groupByKey().<String>cogroup((key, value, sum) -> value).aggregate(() -> "")),
        TUMBLING((in, builder) ->
                in.groupByKey().windowedBy(TimeWindows.ofSizeWithNoGrace(HOUR)).count()),
        TUMBLING_FINAL((in, builder) -> in.groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(HOUR))
                .emitStrategy(ON_CLOSE)
                .count()),
        TUMBLING_FINAL_IN_OWN_STORE((in, builder) -> in.groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(HOUR))
                .emitStrategy(ON_CLOSE)
                .count(Materialized.as(Stores.persistentTimestampedWindowStore("own", HOUR, HOUR, false)))),
        HOPPING_FINAL((in, builder) -> in.groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(HOUR).advanceBy(HOUR.dividedBy(3)))
                .emitStrategy(ON_CLOSE)
                .count()),
        SLIDING((in, builder) -> in.groupByKey()
                .windowedBy(SlidingWindows.ofTimeDifferenceWithNoGrace(HOUR))
                .count()),
        SLIDING_FINAL((in, builder) -> in.groupByKey()
                .windowedBy(SlidingWindows.ofTimeDifferenceWithNoGrace(HOUR))
                .emitStrategy(ON_CLOSE)
                .count()),
        SESSION((in, builder) -> in.groupByKey()
                .windowedBy(SessionWindows.ofInactivityGapWithNoGrace(HOUR))
                .count()),
        SESSION_FINAL((in, builder) -> in.groupByKey()
                .windowedBy(SessionWindows.ofInactivityGapWithNoGrace(HOUR))
                .emitStrategy(ON_CLOSE)
                .count()),
        STREAM_JOIN((in, builder) -> in.join(
                builder.<String, String>stream("other"),
                String::concat,
                JoinWindows.ofTimeDifferenceWithNoGrace(HOUR))),
        OUTER_JOIN((in, builder) -> in.outerJoin(
                builder.<String, String>stream("other").filter((key, value) -> false),
                (left, right) -> left,
                JoinWindows.ofTimeDifferenceWithNoGrace(HOUR))),
        LOOKUP_JOIN((in, builder) -> in.join(builder.<String, String>table("other"), String::concat)),
        LOOKUP_JOIN_WITH_GRACE((in, builder) -> in.join(
                builder.<String, String>table(
                        "other",
                        Materialized.as(Stores.persistentVersionedKeyValueStore("versions", HOUR.multipliedBy(2)))),
                String::concat,
                Joined.<String, String, String>as("late").withGracePeriod(HOUR))),
        TABLE_JOIN((in, builder) -> in.toTable().join(builder.<String, String>table("other"), String::concat)),
        FOREIGN_KEY_JOIN((in, builder) ->
                in.toTable().join(builder.<String, String>table("other"), (key, value) -> key, String::concat)),
        /** Its buffer is on the heap, as in Kafka, so it has a limit here. */
        SUPPRESS((in, builder) ->
                in.toTable().suppress(Suppressed.untilTimeLimit(HOUR, Suppressed.BufferConfig.maxRecords(1_000))));

        @SuppressWarnings("ImmutableEnumChecker") // The lambdas have no state.
        private final BiConsumer<KStream<String, String>, StreamsBuilder> wiring;

        Operator(BiConsumer<KStream<String, String>, StreamsBuilder> wiring) {
            this.wiring = wiring;
        }

        Topology topology(Map<String, Object> settings) {
            Properties all = new Properties();
            all.putAll(settings);
            all.put("application.id", "app");
            StreamsBuilder builder = new StreamsBuilder(new TopologyConfig(LocalHost.config(all)));
            wiring.accept(builder.stream("in"), builder);
            return builder.build();
        }
    }

    private record Cost(long bytesRead, long heapBytes) {}

    @ParameterizedTest
    @EnumSource
    void aRecordCostsTheSameWithTenTimesTheKeys(Operator operator) throws RocksDBException {
        // A suppression asks for a commit only when 10,000 keys have left.
        int keys = operator == Operator.SUPPRESS ? 3 * FEW_KEYS : FEW_KEYS;
        Cost few = cost(operator, keys);
        Cost many = cost(operator, 10 * keys);

        assertThat(many.bytesRead()).as("bytes read for a record").isLessThanOrEqualTo(2 * few.bytesRead() + 64);
        assertThat(many.heapBytes() - few.heapBytes()).as("live heap").isLessThan(9L * keys * HEAP_BYTES_PER_KEY);
    }

    /** The probes come an hour after the first key, so each closes at most the window of one key. */
    private Cost cost(Operator operator, int keys) throws RocksDBException {
        try (StoreCosts costs = new StoreCosts(folder.resolve("counters" + keys));
                Tasks tasks = new Tasks(operator.topology(SETTINGS), folder.resolve("tasks" + keys), SETTINGS)) {
            tasks.feed(keys, START_MS);
            tasks.commit();
            long heapBytes = StoreCosts.liveHeap();
            long laterMs = START_MS + HOUR.toMillis();
            tasks.feed(PROBES, laterMs);
            return new Cost(costs.bytesReadBy(() -> tasks.feed(PROBES, laterMs + PROBES)) / PROBES, heapBytes);
        }
    }

    /**
     * Twenty keys have one window or session each, however many records have come. In memory, the measure of work is what a record
     * allocates.
     */
    @ParameterizedTest
    @CsvSource({"TUMBLING, false", "SESSION, false", "SESSION_FINAL, false", "SESSION, true"})
    void aRecordCostsTheSameInMemoryAfterTenTimesTheHistory(Operator operator, boolean transactional) {
        Map<String, Object> settings = inMemory(Map.of("enable.transactional.statestores", transactional));
        try (RunningTask task = RunningTask.start(operator.topology(settings), "in", folder, settings)) {
            int[] fed = {0};
            IntFunction<Cost> after = records -> {
                Runnable next = () -> {
                    task.pipe("in", "key-" + fed[0] % 20, "value", START_MS + fed[0]++);
                    task.sent.clear();
                };
                while (fed[0] < records) {
                    next.run();
                }
                return new Cost(
                        StoreCosts.bytesAllocatedBy(
                                        () -> IntStream.range(0, PROBES).forEach(probe -> next.run()))
                                / PROBES,
                        StoreCosts.liveHeap());
            };
            Cost early = after.apply(1_000);
            Cost late = after.apply(10_000);
            assertThat(late.bytesRead()).as("bytes allocated for a record").isLessThanOrEqualTo(2 * early.bytesRead());
            assertThat(late.heapBytes() - early.heapBytes()).as("live heap").isLessThan(9_000L * HEAP_BYTES_PER_KEY);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void expiredWindowsLeaveTheHeap(boolean transactional) {
        int keys = 25_000;
        Map<String, Object> settings = inMemory(Map.of("enable.transactional.statestores", transactional));
        try (RunningTask task = RunningTask.start(Operator.TUMBLING.topology(settings), "in", folder, settings)) {
            LongUnaryOperator heapAfterWindow = number -> {
                for (int key = 0; key < (number == 1 ? keys : 1); key++) {
                    task.pipe("in", "key-" + key, "value", START_MS + 2 * number * HOUR.toMillis());
                    task.sent.clear();
                }
                task.task.afterCommit();
                return StoreCosts.liveHeap();
            };
            long before = heapAfterWindow.applyAsLong(0);
            assertThat(heapAfterWindow.applyAsLong(1) - before).isGreaterThan((long) keys * HEAP_BYTES_PER_KEY);
            assertThat(heapAfterWindow.applyAsLong(2) - before).isLessThan((long) keys * HEAP_BYTES_PER_KEY);
        }
    }

    /** Each key has its own time, so a read that went by time would pass all other keys. */
    @ParameterizedTest
    @EnumSource(names = {"TUMBLING", "SLIDING", "SESSION", "SESSION_FINAL", "STREAM_JOIN"})
    void aRecordCostsTheSameInMemoryWithTenTimesTheKeys(Operator operator) {
        LongUnaryOperator cost = keys -> {
            Map<String, Object> settings = inMemory(Map.of());
            try (Tasks tasks = new Tasks(operator.topology(settings), folder, settings)) {
                tasks.feed((int) keys, START_MS);
                tasks.commit();
                return StoreCosts.bytesAllocatedBy(() -> tasks.feed(PROBES, START_MS + keys)) / PROBES;
            }
        };
        long few = cost.applyAsLong(300);
        assertThat(cost.applyAsLong(3_000)).as("bytes allocated for a record").isLessThanOrEqualTo(2 * few);
    }

    private static Map<String, Object> inMemory(Map<String, Object> more) {
        Map<String, Object> settings = new HashMap<>(SETTINGS);
        settings.put("dsl.store.suppliers.class", BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers.class);
        settings.put("statestore.cache.max.bytes", 0L);
        settings.putAll(more);
        return settings;
    }

    /** A task for each sub-topology. What one sends to the input of another is processed at once. */
    private static final class Tasks implements AutoCloseable {
        private final Map<String, RunningTask> byInput = new HashMap<>();
        private final List<RunningTask> all = new ArrayList<>();

        Tasks(Topology topology, Path folder, Map<String, Object> settings) {
            for (var part : topology.describe().subtopologies()) {
                List<String> inputs = part.nodes().stream()
                        .flatMap(node -> node instanceof TopologyDescription.Source source
                                ? source.topicSet().stream()
                                : Stream.empty())
                        .map(topic -> INPUTS.contains(topic) ? topic : "app-" + topic)
                        .toList();
                RunningTask task = RunningTask.start(topology, inputs.get(0), folder.resolve("" + part.id()), settings);
                all.add(task);
                inputs.forEach(input -> byInput.put(input, task));
            }
        }

        void feed(int keys, long fromMs) {
            for (int key = 0; key < keys; key++) {
                for (String input : INPUTS) {
                    if (byInput.containsKey(input)) {
                        byInput.get(input).pipe(input, "key-" + (1_000_000 + key), "value", fromMs + key);
                    }
                }
                all.stream().filter(task -> task.task.commitRequested()).forEach(RunningTask::commit);
                forward();
            }
        }

        void commit() {
            all.forEach(RunningTask::commit);
            forward();
        }

        private void forward() {
            while (all.stream().anyMatch(task -> !task.sent.isEmpty())) {
                var sent = all.stream().flatMap(task -> task.sent.stream()).toList();
                all.forEach(task -> task.sent.clear());
                sent.stream()
                        .filter(record -> byInput.containsKey(record.topic()))
                        .forEach(record -> byInput.get(record.topic()).pipe(record));
            }
        }

        @Override
        public void close() {
            all.forEach(RunningTask::close);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"TUMBLING_FINAL", "SLIDING_FINAL", "SESSION_FINAL"})
    void closedWindowsAreNotCopiedToTheHeap(Operator kind) {
        int keys = 5_000;
        String value = "x".repeat(8_000);
        AtomicLong results = new AtomicLong();
        AtomicLong heapAtFirstResult = new AtomicLong();
        StreamsBuilder builder = new StreamsBuilder();
        var group = builder.<String, String>stream("in").groupByKey();
        var table = switch (kind) {
            case TUMBLING_FINAL ->
                group.windowedBy(TimeWindows.ofSizeWithNoGrace(HOUR))
                        .emitStrategy(ON_CLOSE)
                        .reduce(String::concat);
            case SLIDING_FINAL ->
                group.windowedBy(SlidingWindows.ofTimeDifferenceWithNoGrace(HOUR))
                        .emitStrategy(ON_CLOSE)
                        .reduce(String::concat);
            default ->
                group.windowedBy(SessionWindows.ofInactivityGapWithNoGrace(HOUR))
                        .emitStrategy(ON_CLOSE)
                        .reduce(String::concat);
        };
        table.toStream().foreach((window, sum) -> {
            if (results.getAndIncrement() == 0) {
                heapAtFirstResult.set(StoreCosts.liveHeap());
            }
        });
        try (RunningTask task = RunningTask.start(builder, folder, SETTINGS)) {
            for (int key = 0; key < keys; key++) {
                task.pipe("in", "key-" + key, value, START_MS);
                task.sent.clear();
            }
            long before = StoreCosts.liveHeap();

            task.pipe("in", "last", "", START_MS + 2 * HOUR.toMillis());

            assertThat(results).hasValue(keys);
            assertThat(heapAtFirstResult.get() - before).isLessThan(keys * (long) value.length() / 10);
        }
    }
}
