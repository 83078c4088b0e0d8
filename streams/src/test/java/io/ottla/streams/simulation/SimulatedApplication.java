package io.ottla.streams.simulation;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.ProcessorSupplier;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueIterator;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.SessionStore;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.Stores;
import org.apache.kafka.streams.state.VersionedKeyValueStore;
import org.apache.kafka.streams.state.VersionedRecord;
import org.apache.kafka.streams.state.WindowStore;

/**
 * The application of a simulation, in all its versions. Each input record moves an amount between two accounts of its partition. What
 * the one store makes of that depends on its kind.
 */
record SimulatedApplication(Kind kind, boolean onDisk, boolean cached) {
    static final String ID = "app";
    static final String INPUT = "in";
    static final String STORE = "store";

    /** The history of versions, and the gap of sessions. Input times are 10 ms apart. */
    private static final Duration SPAN = Duration.ofMillis(100);

    /** Three windows of a store on disk lie in three segments. */
    private static final long WINDOW_MS = 60_000;

    private static final Duration RETENTION = Duration.ofMillis(2 * WINDOW_MS + 1);

    /** Balances by key, balances by key and window, counts of sessions, or the last amount of each account. */
    enum Kind {
        KEY_VALUE,
        WINDOW,
        SESSION,
        VERSIONED
    }

    /** The first three work. Each of the others is refused, for the reason that it names. */
    enum Version {
        FIRST,
        ADDED_GROUPING,
        ADDED_INPUT,
        MISSING_INPUT,
        RENAMED_STORE,
        RENAMED_INPUT,
        UNEVEN_JOIN;

        boolean works() {
            return compareTo(MISSING_INPUT) < 0;
        }
    }

    /** One input record. The accounts are numbers. */
    record Transfer(int from, int to, long amount) {
        static Transfer parse(String text) {
            String[] words = text.split(" ", -1);
            return new Transfer(Integer.parseInt(words[0]), Integer.parseInt(words[1]), Long.parseLong(words[2]));
        }

        String text() {
            return from + " " + to + " " + amount;
        }
    }

    static void createInputs(SimulatedLog log, int partitions) {
        List.of(INPUT, "added", "renamed").forEach(topic -> log.create(topic, partitions));
        log.create("uneven", partitions + 1);
    }

    /** The handler answers it by stopping all instances. */
    static final class Fatal extends RuntimeException {}

    /** The application fails with {@link Fatal} at the next record after the flag was set. */
    StreamsBuilder builder(Version version, AtomicBoolean failsOnce) {
        StreamsBuilder builder = new StreamsBuilder();
        KStream<String, String> input = builder.stream(
                switch (version) {
                    case ADDED_INPUT -> List.of(INPUT, "added");
                    case MISSING_INPUT -> List.of(INPUT, "missing");
                    case RENAMED_INPUT -> List.of("renamed");
                    default -> List.of(INPUT);
                });
        String name = version == Version.RENAMED_STORE ? "other" : STORE;
        if (kind == Kind.SESSION) {
            Materialized<String, Long, SessionStore<Bytes, byte[]>> store = Materialized.as(
                    onDisk
                            ? Stores.persistentSessionStore(name, RETENTION)
                            : Stores.inMemorySessionStore(name, RETENTION));
            input.groupByKey()
                    .windowedBy(SessionWindows.ofInactivityGapAndGrace(SPAN, Duration.ofMinutes(1)))
                    .count(cached ? store : store.withCachingDisabled());
        } else {
            builder.addStateStore(cached && kind != Kind.VERSIONED ? store(name).withCachingEnabled() : store(name));
            ProcessorSupplier<String, String, Void, Void> booking = () -> new ContextualProcessor<>() {
                @Override
                public void process(Record<String, String> record) {
                    book(context().getStateStore(name), Transfer.parse(record.value()), record.timestamp());
                }
            };
            input.process(booking, name);
        }
        input.foreach((key, value) -> {
            if (failsOnce.getAndSet(false)) {
                throw new Fatal();
            }
        });
        if (version == Version.ADDED_GROUPING) {
            input.groupBy((key, value) -> "all " + key, Grouped.as("regrouped"))
                    .count(Materialized.as(Stores.inMemoryKeyValueStore("counts")));
        } else if (version == Version.UNEVEN_JOIN) {
            input.join(
                    builder.<String, String>table("uneven", Materialized.as(Stores.inMemoryKeyValueStore("rows"))),
                    String::concat);
        }
        return builder;
    }

    private StoreBuilder<?> store(String name) {
        Duration size = Duration.ofMillis(1);
        return switch (kind) {
            case KEY_VALUE ->
                Stores.keyValueStoreBuilder(
                        onDisk ? Stores.persistentKeyValueStore(name) : Stores.inMemoryKeyValueStore(name),
                        Serdes.String(),
                        Serdes.Long());
            case WINDOW ->
                Stores.windowStoreBuilder(
                        onDisk
                                ? Stores.persistentWindowStore(name, RETENTION, size, false)
                                : Stores.inMemoryWindowStore(name, RETENTION, size, false),
                        Serdes.String(),
                        Serdes.Long());
            default ->
                Stores.versionedKeyValueStoreBuilder(
                        Stores.persistentVersionedKeyValueStore(name, SPAN), Serdes.String(), Serdes.Long());
        };
    }

    @SuppressWarnings("unchecked") // The kind tells the type of the store.
    private void book(StateStore store, Transfer transfer, long time) {
        if (kind == Kind.VERSIONED) {
            var versions = (VersionedKeyValueStore<String, Long>) store;
            if (transfer.amount() % 5 == 0) {
                versions.delete("" + transfer.from(), time);
            } else {
                versions.put("" + transfer.from(), transfer.amount(), time);
            }
        } else {
            add(store, transfer.from(), -transfer.amount());
            add(store, transfer.to(), transfer.amount());
        }
    }

    @SuppressWarnings("unchecked") // The kind tells the type of the store.
    private void add(StateStore store, int account, long amount) {
        String key = "" + account;
        if (kind == Kind.KEY_VALUE) {
            var balances = (KeyValueStore<String, Long>) store;
            balances.put(key, Objects.requireNonNullElse(balances.get(key), 0L) + amount);
        } else {
            var windows = (WindowStore<String, Long>) store;
            long start = account % 3 * WINDOW_MS;
            windows.put(key, Objects.requireNonNullElse(windows.fetch(key, start), 0L) + amount, start);
        }
    }

    /** Whether the values of a store add up to 0 after each input record. */
    boolean keepsBalances() {
        return kind == Kind.KEY_VALUE || kind == Kind.WINDOW;
    }

    /** All entries of a store that is not versioned. */
    @SuppressWarnings("unchecked") // The kind tells the type of the store.
    KeyValueIterator<?, Long> scan(StateStore store, IsolationLevel level) {
        return switch (kind) {
            case KEY_VALUE ->
                ((KeyValueStore<String, Long>) store).readOnly(level).all();
            case WINDOW -> ((WindowStore<String, Long>) store).readOnly(level).all();
            default -> ((SessionStore<String, Long>) store).readOnly(level).fetch(null, null);
        };
    }

    /** What a store holds for these accounts. Compaction leaves only the newest of a key's versions. */
    @SuppressWarnings("unchecked") // The kind tells the type of the store.
    Map<String, Long> contents(StateStore store, int accounts) {
        Map<String, Long> contents = new TreeMap<>();
        if (kind == Kind.VERSIONED) {
            for (int account = 0; account < accounts; account++) {
                VersionedRecord<Long> newest = ((VersionedKeyValueStore<String, Long>) store).get("" + account);
                if (newest != null) {
                    contents.put(account + "@" + newest.timestamp(), newest.value());
                }
            }
        } else {
            try (var entries = scan(store, IsolationLevel.READ_UNCOMMITTED)) {
                entries.forEachRemaining(entry -> contents.put(
                        kind == Kind.WINDOW ? "" + ((Windowed<?>) entry.key).key() : "" + entry.key, entry.value));
            }
        }
        return contents;
    }
}
