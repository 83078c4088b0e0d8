package io.ottla.streams.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.streams.task.RunningTask;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.kstream.internals.SessionWindow;
import org.apache.kafka.streams.processor.BatchingStateRestoreCallback;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.StateStoreContext;
import org.apache.kafka.streams.query.MultiVersionedKeyQuery;
import org.apache.kafka.streams.query.Position;
import org.apache.kafka.streams.query.PositionBound;
import org.apache.kafka.streams.query.QueryConfig;
import org.apache.kafka.streams.query.QueryResult;
import org.apache.kafka.streams.state.KeyValueBytesStoreSupplier;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.ReadOnlyWindowStore;
import org.apache.kafka.streams.state.SessionBytesStoreSupplier;
import org.apache.kafka.streams.state.SessionStore;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.StoreSupplier;
import org.apache.kafka.streams.state.Stores;
import org.apache.kafka.streams.state.VersionedBytesStore;
import org.apache.kafka.streams.state.VersionedBytesStoreSupplier;
import org.apache.kafka.streams.state.VersionedRecord;
import org.apache.kafka.streams.state.VersionedRecordIterator;
import org.apache.kafka.streams.state.WindowBytesStoreSupplier;
import org.apache.kafka.streams.state.WindowStore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CustomStoreTest {
    private static final Duration DAY = Duration.ofDays(1);
    private final List<String> writes = new ArrayList<>();
    private int reads;

    @TempDir
    Path folder;

    /** A supplier of the application's own, whose stores wrap built-in ones and manage their offsets. */
    private <T extends StoreSupplier<?>> T custom(Class<T> type, Class<?> kind, T builtIn) {
        return proxy(
                type,
                (unused, method, arguments) -> method.getName().equals("get")
                        ? wrapped(kind, builtIn.get())
                        : method.invoke(builtIn, arguments));
    }

    private Object wrapped(Class<?> kind, StateStore store) {
        return proxy(kind, (unused, method, arguments) -> {
            if (List.of("put", "remove").contains(method.getName())) {
                writes.add(method.getName());
            }
            reads += method.getName().equals("get") ? 1 : 0;
            try {
                return switch (method.getName()) {
                    case "managesOffsets" -> true;
                    case "committedOffset" -> 41L;
                    default -> method.invoke(store, arguments);
                };
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        });
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private RunningTask open(StoreBuilder<?> builder) {
        return RunningTask.withStore(builder.withCachingEnabled(), folder, Map.of(), (store, record) -> {});
    }

    private RunningTask table() {
        return open(Stores.keyValueStoreBuilder(
                custom(KeyValueBytesStoreSupplier.class, KeyValueStore.class, Stores.persistentKeyValueStore("s")),
                Serdes.String(),
                Serdes.String()));
    }

    /** The callback belongs to the store that the task has, or to the bytes below a built-in one. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aCallbackThatTakesBatchesGetsEachFetchWhole(boolean below) {
        List<Integer> batches = new ArrayList<>();
        var callback = (BatchingStateRestoreCallback) records -> batches.add(records.size());
        Object own = proxy(KeyValueStore.class, (self, method, arguments) -> switch (method.getName()) {
            case "init" -> {
                ((StateStoreContext) arguments[0]).register((StateStore) arguments[1], callback);
                yield null;
            }
            case "name" -> "s";
            case "persistent", "managesOffsets" -> false;
            case "isOpen" -> true;
            case "equals" -> self == arguments[0];
            default -> null;
        });
        var builtIn = Stores.inMemoryKeyValueStore("s");
        var bytes = proxy(
                KeyValueBytesStoreSupplier.class,
                (self, method, arguments) -> method.getName().equals("get") ? own : method.invoke(builtIn, arguments));
        StoreBuilder<?> typed = Stores.keyValueStoreBuilder(bytes, Serdes.String(), Serdes.String());
        StoreBuilder<?> direct = proxy(StoreBuilder.class, (self, method, arguments) -> switch (method.getName()) {
            case "build" -> own;
            case "equals" -> self == arguments[0];
            default -> method.invoke(typed, arguments);
        });

        StoreBuilder<?> builder = below ? typed : direct;

        try (var task = RunningTask.withStore(builder, folder, Map.of(), (store, record) -> {})) {
            task.task.restore(
                    "s", Collections.nCopies(500, new ConsumerRecord<>("changelog", 0, 0, new byte[1], new byte[1])));
        }

        assertThat(batches).containsExactly(500);
    }

    @Test
    void aRangeReadSeesCachedUpdatesThatReachTheStoreOnlyWhenLogged() {
        try (var task = table()) {
            KeyValueStore<String, String> store = task.store("s");
            List.of("a", "c", "d").forEach(key -> store.put(key, "old"));
            task.commit();
            writes.clear();
            store.delete("a");
            store.put("b", "");
            store.put("d", "new");
            assertThat(RunningTask.texts(store.all())).containsExactly("b=", "c=old", "d=new");
            store.put("b", "newer");
            assertThat(RunningTask.texts(store.reverseRange("a", "c"))).containsExactly("c=old", "b=newer");
            assertThat(writes).isEmpty();
            task.commit();
            assertThat(writes).hasSize(3);
            assertThat(RunningTask.texts(store.all())).containsExactly("b=newer", "c=old", "d=new");
        }
    }

    @Test
    void aCacheSavesLookUpsUntilTheStoreIsRestoredOrItsTaskStops() {
        try (var task = table()) {
            KeyValueStore<String, String> store = task.store("s");
            store.put("k", "written");
            task.commit();
            assertThat(store.get("k")).isEqualTo("written");
            assertThat(reads).isZero();

            task.task.restore(
                    "s",
                    List.of(new ConsumerRecord<>("changelog", 0, 0, "k".getBytes(UTF_8), "restored".getBytes(UTF_8))));
            assertThat(store.get("k")).isEqualTo("restored");

            store.put("k", "again");
            task.commit();
            task.task.stop();
            reads = 0;
            assertThat(store.get("k")).isEqualTo("again");
            assertThat(reads).isOne();
        }
    }

    @Test
    void keptValuesTakeOnlyTheRoomThatUpdatesLeave() {
        CacheBudget budget = new CacheBudget(100_000);
        for (int key = 0; key < 1_000; key++) {
            budget.kept.put(this, key, 4, new byte[1_000]);
            assertThat(budget.makeRoom()).isFalse();
        }
        assertThat(IntStream.range(0, 1_000).filter(key -> budget.kept.get(this, key) != null))
                .hasSizeBetween(50, 100)
                .allMatch(key -> key >= 900);

        budget.add(100_001);
        assertThat(budget.makeRoom()).isTrue();
        assertThat(budget.kept.get(this, 999)).isNull();
    }

    @Test
    void cachedWindowsAreMergedWithTheStoredOnes() {
        var supplier = custom(
                WindowBytesStoreSupplier.class,
                WindowStore.class,
                Stores.persistentWindowStore("s", DAY, Duration.ofMillis(1), false));
        try (var task = open(Stores.windowStoreBuilder(supplier, Serdes.String(), Serdes.String()))) {
            WindowStore<String, String> store = task.store("s");
            List.of(1, 3, 4).forEach(start -> store.put("k", "old", start));
            task.commit();
            writes.clear();
            store.put("k", null, 1);
            store.put("k", "new", 2);
            store.put("k", "new", 4);
            store.put("other", "new", 2);
            assertThat(RunningTask.texts(store.backwardFetch("k", 0, 9))).containsExactly("4=new", "3=old", "2=new");
            assertThat(RunningTask.texts(store.fetchAll(0, 3)))
                    .containsExactly("[k@2/3]=new", "[k@3/4]=old", "[other@2/3]=new");
            assertThat(writes).isEmpty();
        }
    }

    @Test
    void cachedSessionsAreMergedWithTheStoredOnes() {
        var supplier =
                custom(SessionBytesStoreSupplier.class, SessionStore.class, Stores.persistentSessionStore("s", DAY));
        try (var task = open(Stores.sessionStoreBuilder(supplier, Serdes.String(), Serdes.String()))) {
            SessionStore<String, String> store = task.store("s");
            store.put(new Windowed<>("k", new SessionWindow(1, 1)), "old");
            store.put(new Windowed<>("k", new SessionWindow(8, 9)), "old");
            task.commit();
            writes.clear();
            store.remove(new Windowed<>("k", new SessionWindow(1, 1)));
            store.put(new Windowed<>("k", new SessionWindow(1, 2)), "merged");
            assertThat(RunningTask.texts(store.findSessions("k", 0, 9)))
                    .containsExactly("[k@1/2]=merged", "[k@8/9]=old");
            assertThat(writes).isEmpty();
        }
    }

    @SuppressWarnings("deprecation") // The runtime still asks.
    @Test
    void theOffsetsOfTheByteStoreShowThroughTheTypedOne() {
        try (var task = table()) {
            StateStore store = task.store("s");
            assertThat(store.managesOffsets()).isTrue();
            assertThat(store.committedOffset(new TopicPartition("app-s-changelog", 0)))
                    .isEqualTo(41);
        }
    }

    @Test
    void aCustomVersionedStoreAnswersForItsHistoryWithBytes() {
        var history = List.of(new VersionedRecord<>(Utils.utf8("v"), 1, 2)).iterator();
        VersionedBytesStoreSupplier builtIn = Stores.persistentVersionedKeyValueStore("s", DAY);
        StateStore files = builtIn.get();
        Object versions = proxy(
                VersionedRecordIterator.class,
                (self, method, arguments) ->
                        method.getName().equals("close") ? null : method.invoke(history, arguments));
        Object bytes = proxy(VersionedBytesStore.class, (self, method, arguments) -> {
            if (!method.getName().equals("query")) {
                return method.getName().equals("getPosition")
                        ? Position.emptyPosition()
                        : method.invoke(files, arguments);
            }
            assertThat(((MultiVersionedKeyQuery<?, ?>) arguments[0]).key()).isEqualTo(Bytes.wrap(Utils.utf8("k")));
            return QueryResult.forResult(versions);
        });
        var supplier = proxy(
                VersionedBytesStoreSupplier.class,
                (self, method, arguments) ->
                        method.getName().equals("get") ? bytes : method.invoke(builtIn, arguments));
        try (var task = RunningTask.withStore(
                Stores.versionedKeyValueStoreBuilder(supplier, Serdes.String(), Serdes.String()),
                folder,
                Map.of(),
                (store, record) -> {})) {
            var answer = task.<StateStore>store("s")
                    .query(
                            MultiVersionedKeyQuery.<String, String>withKey("k"),
                            PositionBound.unbounded(),
                            new QueryConfig(false));
            assertThat(answer.getResult().next()).isEqualTo(new VersionedRecord<>("v", 1, 2));
        }
    }

    @Test
    void aCommittedQueryReadsTheViewThatACustomStoreGives() {
        var builtIn = Stores.inMemoryWindowStore("s", DAY, DAY, false);
        WindowStore<Bytes, byte[]> committed = builtIn.get();
        committed.put(Bytes.wrap(Utils.utf8("k")), Utils.utf8("committed"), 5);
        var view = proxy(ReadOnlyWindowStore.class, (self, method, arguments) -> method.invoke(committed, arguments));
        StateStore own = builtIn.get();
        var supplier = proxy(
                WindowBytesStoreSupplier.class,
                (self, method, arguments) -> method.getName().equals("get")
                        ? proxy(
                                WindowStore.class,
                                (store, call, given) ->
                                        call.getName().equals("readOnly") ? view : call.invoke(own, given))
                        : method.invoke(builtIn, arguments));
        try (RunningTask task = open(Stores.windowStoreBuilder(supplier, Serdes.String(), Serdes.String()))) {
            WindowStore<String, String> store = task.store("s");
            store.put("k", "waiting", 5);
            ReadOnlyWindowStore<String, String> query = store.readOnly(IsolationLevel.READ_COMMITTED);

            assertThat(store.fetch("k", 5)).isEqualTo("waiting");
            assertThat(query.fetch("k", 5)).isEqualTo("committed");
            assertThat(RunningTask.texts(query.fetch("k", Instant.EPOCH, Instant.ofEpochMilli(9))))
                    .containsExactly("5=committed");
            assertThat(RunningTask.texts(query.all())).containsExactly("[k@5/86400005]=committed");
        }
    }
}
