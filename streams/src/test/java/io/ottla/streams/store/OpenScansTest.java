package io.ottla.streams.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.streams.task.RunningTask;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.kstream.internals.SessionWindow;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.SessionStore;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.Stores;
import org.apache.kafka.streams.state.WindowStore;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A window or session store changes under an open iterator. Entries are a minute apart, so on disk they lie in several segments. */
class OpenScansTest {
    private static final long MINUTE = 60_000;
    private static final Duration RETENTION = Duration.ofMillis(2 * MINUTE + 1);

    @TempDir
    Path folder;

    /** The store that keeps final results reads by time, through its index. */
    enum Kind {
        WINDOWS_IN_MEMORY,
        WINDOWS_ON_DISK,
        WINDOWS_BY_TIME,
        SESSIONS_IN_MEMORY,
        SESSIONS_ON_DISK
    }

    private RunningTask start(Kind kind, boolean transactional) {
        var text = Serdes.String();
        StoreBuilder<?> store = switch (kind) {
            case SESSIONS_IN_MEMORY, SESSIONS_ON_DISK ->
                Stores.sessionStoreBuilder(
                        new StoreSuppliers.ForSessions("s", RETENTION.toMillis(), kind == Kind.SESSIONS_ON_DISK),
                        text,
                        text);
            default ->
                Stores.windowStoreBuilder(
                        new StoreSuppliers.ForWindows(
                                new StoreSuppliers.WindowShape(
                                        "s",
                                        RETENTION.toMillis(),
                                        1,
                                        false,
                                        kind != Kind.WINDOWS_IN_MEMORY,
                                        kind == Kind.WINDOWS_BY_TIME),
                                false),
                        text,
                        text);
        };
        return RunningTask.withStore(
                store, folder, Map.of("enable.transactional.statestores", transactional), (same, record) -> {});
    }

    private static void put(RunningTask task, String key, long time, @Nullable String value) {
        if (task.store("s") instanceof WindowStore<?, ?>) {
            task.<WindowStore<String, String>>store("s").put(key, value, time);
        } else {
            task.<SessionStore<String, String>>store("s")
                    .put(new Windowed<>(key, new SessionWindow(time, time)), value);
        }
    }

    private static KeyValueIterator<Windowed<String>, String> all(RunningTask task, IsolationLevel level) {
        return task.store("s") instanceof WindowStore<?, ?>
                ? task.<WindowStore<String, String>>store("s").readOnly(level).all()
                : task.<SessionStore<String, String>>store("s").readOnly(level).fetch(null, null);
    }

    /** A retry queue puts each entry back for a later time. */
    @ParameterizedTest
    @EnumSource
    void aScanEndsAlthoughEachEntryIsPutBackLater(Kind kind) {
        try (RunningTask task = start(kind, false)) {
            IntStream.range(0, 3).forEach(i -> put(task, "k" + i, i * MINUTE / 2, "v"));
            int met = 0;
            try (var entries = all(task, IsolationLevel.READ_UNCOMMITTED)) {
                for (; entries.hasNext() && met < 100; met++) {
                    Windowed<String> entry = entries.next().key;
                    put(task, entry.key(), entry.window().start(), null);
                    put(task, entry.key(), entry.window().start() + 2 * MINUTE, "v");
                }
            }
            assertThat(met).isEqualTo(3);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aCommittedScanShowsOneCommit(Kind kind) {
        try (RunningTask task = start(kind, true)) {
            // More times than a segment is read for without its index.
            List<Long> times =
                    LongStream.range(0, 17).map(i -> i * MINUTE / 8).boxed().toList();
            times.forEach(time -> put(task, "k", time, "first"));
            task.task.afterCommit();
            try (var entries = all(task, IsolationLevel.READ_COMMITTED)) {
                List<String> seen = new ArrayList<>(List.of(entries.next().value));
                times.forEach(time -> put(task, "k", time, time % MINUTE == 0 ? null : "second"));
                put(task, "new", MINUTE, "second");
                task.task.afterCommit();
                entries.forEachRemaining(entry -> seen.add(entry.value));
                assertThat(seen).hasSameSizeAs(times).containsOnly("first");
            }
        }
    }
}
