package io.ottla.streams.store;

import static org.apache.kafka.common.IsolationLevel.READ_COMMITTED;
import static org.apache.kafka.common.IsolationLevel.READ_UNCOMMITTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.streams.task.RunningTask;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.EmitStrategy;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.kstream.internals.SessionWindow;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.query.FailureReason;
import org.apache.kafka.streams.query.KeyQuery;
import org.apache.kafka.streams.query.Position;
import org.apache.kafka.streams.query.PositionBound;
import org.apache.kafka.streams.query.QueryConfig;
import org.apache.kafka.streams.query.QueryResult;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.SessionStore;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.Stores;
import org.apache.kafka.streams.state.VersionedKeyValueStore;
import org.apache.kafka.streams.state.WindowStore;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class TransactionalStoresTest {
    private static final Map<String, Object> TRANSACTIONAL = Map.of("enable.transactional.statestores", true);
    private static final Serde<String> TEXT = Serdes.String();
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Instant END = Instant.ofEpochMilli(Long.MAX_VALUE);

    @TempDir
    Path folder;

    static Stream<Named<StoreBuilder<?>>> onDisk() {
        return Stream.of(
                Named.of("keys", table()),
                Named.of("cached keys", table().withCachingEnabled()),
                Named.of("windows", windows(false)),
                Named.of("cached windows", windows(false).withCachingEnabled()),
                Named.of("sessions", Stores.sessionStoreBuilder(Stores.persistentSessionStore("s", HOUR), TEXT, TEXT)),
                Named.of(
                        "versions",
                        Stores.versionedKeyValueStoreBuilder(
                                Stores.persistentVersionedKeyValueStore("s", HOUR), TEXT, TEXT)));
    }

    static Stream<Named<StoreBuilder<?>>> all() {
        return Stream.concat(
                onDisk(),
                Stream.of(
                        Named.of(
                                "keys on the heap",
                                Stores.keyValueStoreBuilder(Stores.inMemoryKeyValueStore("s"), TEXT, TEXT)
                                        .withCachingEnabled()),
                        Named.of(
                                "windows on the heap",
                                Stores.windowStoreBuilder(
                                        Stores.inMemoryWindowStore("s", HOUR, HOUR, false), TEXT, TEXT)),
                        Named.of(
                                "sessions on the heap",
                                Stores.sessionStoreBuilder(Stores.inMemorySessionStore("s", HOUR), TEXT, TEXT))));
    }

    private static StoreBuilder<KeyValueStore<String, String>> table() {
        return Stores.keyValueStoreBuilder(Stores.persistentKeyValueStore("s"), TEXT, TEXT);
    }

    private static StoreBuilder<WindowStore<String, String>> windows(boolean duplicates) {
        return Stores.windowStoreBuilder(Stores.persistentWindowStore("s", HOUR, HOUR, duplicates), TEXT, TEXT);
    }

    @ParameterizedTest
    @MethodSource("all")
    void aQueryChoosesWhetherItSeesUncommittedWrites(StoreBuilder<?> builder) {
        try (RunningTask task = start(builder)) {
            task.pipe("in", "a", "old", 1);
            task.pipe("in", "b", "old", 1);
            task.commit();
            task.pipe("in", "a", "new", 1);
            task.pipe("in", "b", null, 1);
            task.pipe("in", "c", "new", 1);

            assertThat(values(task, READ_COMMITTED)).containsExactly("old", "old");
            assertThat(values(task, READ_UNCOMMITTED)).containsExactly("new", "new");
            task.task.flushCaches();
            assertThat(values(task, READ_COMMITTED)).containsExactly("old", "old");
            assertThat(task.task.transactions().uncommittedBytes()).isPositive();

            task.commit();
            assertThat(values(task, READ_COMMITTED)).containsExactly("new", "new");
            assertThat(task.task.transactions().uncommittedBytes()).isZero();
        }
    }

    /** The last write makes all earlier windows expire. */
    @ParameterizedTest
    @MethodSource("onDisk")
    void theFilesGetNothingOfAnOpenTransactionEvenWhenTheyAreFlushed(StoreBuilder<?> builder) {
        try (RunningTask task = start(builder)) {
            task.pipe("in", "a", "old", 1);
            task.commit();
            task.pipe("in", "a", "new", 1);
            task.pipe("in", "b", "new", HOUR.multipliedBy(10).toMillis());
            task.<StateStore>store("s").commit(Map.of());
            assertThat(task.task.transactions().storesWithUnsafeFiles()).isEmpty();
        }
        try (RunningTask task = start(builder)) {
            assertThat(values(task, READ_UNCOMMITTED)).containsExactly("old");
        }
    }

    @Test
    void aFlushAfterACommitKeepsTheNumberOfTheLastDuplicate() {
        for (String value : List.of("first", "second")) {
            try (RunningTask task = start(windows(true))) {
                task.pipe("in", "a", value, 1);
                task.commit();
            }
        }
        try (RunningTask task = start(windows(true))) {
            assertThat(values(task, READ_COMMITTED)).containsExactly("first", "second");
        }
    }

    @Test
    void aCommittedQueryHasThePositionOfTheLastCommit() {
        try (RunningTask task = start(table())) {
            task.pipe("in", "a", "old", 1);
            task.commit();
            task.pipe("in", "a", "new", 1);
            PositionBound second = PositionBound.at(Position.emptyPosition().withComponent("in", 0, 1));

            assertThat(ask(task, PositionBound.unbounded(), READ_COMMITTED).getResult())
                    .isEqualTo("old");
            assertThat(ask(task, second, READ_COMMITTED).getFailureReason()).isEqualTo(FailureReason.NOT_UP_TO_BOUND);
            assertThat(ask(task, second, READ_UNCOMMITTED).getResult()).isEqualTo("new");
            task.commit();
            assertThat(ask(task, second, READ_COMMITTED).getResult()).isEqualTo("new");
        }
    }

    @Test
    void aViewCannotWrite() {
        try (RunningTask task = start(
                Stores.versionedKeyValueStoreBuilder(Stores.persistentVersionedKeyValueStore("s", HOUR), TEXT, TEXT))) {
            VersionedKeyValueStore<String, String> store = task.store("s");
            assertThatThrownBy(() -> store.readOnly(READ_COMMITTED).put("a", "b", 1))
                    .isInstanceOf(UnsupportedOperationException.class);
        }
    }

    @Test
    void aStoreWithoutAChangelogHasUnsafeFiles() {
        try (RunningTask task = start(table().withLoggingDisabled())) {
            assertThat(task.task.transactions().storesWithUnsafeFiles()).containsExactly("s");
        }
    }

    /** The query is the first to read the segment by time, so it builds the index that the search for results uses. */
    @Test
    void aCommittedQueryHidesNoWindowFromItsFinalResult() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream("in")
                .groupByKey()
                .windowedBy(TimeWindows.ofSizeWithNoGrace(HOUR))
                .emitStrategy(EmitStrategy.onWindowClose())
                .reduce(String::concat, Materialized.as("s"))
                .toStream((window, value) -> window.key())
                .to("out");
        try (RunningTask task = RunningTask.start(builder, folder, TRANSACTIONAL)) {
            task.pipe("in", "a", "committed", 1);
            task.commit();
            task.pipe("in", "b", "waiting", 1);
            task.task.flushCaches();
            assertThat(values(task, READ_COMMITTED)).hasSize(1);

            task.pipe("in", "c", "later", HOUR.toMillis());

            assertThat(task.output()).containsExactly("a=committed", "b=waiting");
        }
    }

    private RunningTask start(StoreBuilder<?> builder) {
        return RunningTask.withStore(builder, folder, TRANSACTIONAL, TransactionalStoresTest::write);
    }

    @SuppressWarnings("unchecked") // All stores have texts.
    private static void write(StateStore store, Record<String, String> record) {
        long time = record.timestamp();
        if (store instanceof WindowStore<?, ?>) {
            ((WindowStore<String, String>) store).put(record.key(), record.value(), time);
        } else if (store instanceof SessionStore<?, ?>) {
            ((SessionStore<String, String>) store)
                    .put(new Windowed<>(record.key(), new SessionWindow(time, time)), record.value());
        } else if (store instanceof VersionedKeyValueStore<?, ?>) {
            ((VersionedKeyValueStore<String, String>) store).put(record.key(), record.value(), time);
        } else {
            ((KeyValueStore<String, String>) store).put(record.key(), record.value());
        }
    }

    @SuppressWarnings("unchecked") // All stores have texts as keys.
    private static List<String> values(RunningTask task, IsolationLevel level) {
        StateStore store = task.store("s");
        if (store instanceof VersionedKeyValueStore<?, ?>) {
            var view = ((VersionedKeyValueStore<String, String>) store).readOnly(level);
            return Stream.of("a", "b", "c")
                    .flatMap(key -> Stream.ofNullable(view.get(key)))
                    .map(version -> version.value())
                    .toList();
        }
        List<String> entries = RunningTask.texts(
                store instanceof WindowStore<?, ?> windows
                        ? windows.readOnly(level).fetchAll(Instant.EPOCH, END)
                        : store instanceof SessionStore<?, ?>
                                ? ((SessionStore<String, String>) store)
                                        .readOnly(level)
                                        .fetch("a", "z")
                                : ((KeyValueStore<?, ?>) store).readOnly(level).all());
        return entries.stream()
                .map(entry -> entry.substring(entry.indexOf('=') + 1))
                .toList();
    }

    private static QueryResult<Object> ask(RunningTask task, PositionBound bound, IsolationLevel level) {
        return task.<StateStore>store("s").query(KeyQuery.withKey("a"), bound, new QueryConfig(false, level));
    }
}
