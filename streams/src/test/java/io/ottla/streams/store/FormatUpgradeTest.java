package io.ottla.streams.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.ottla.streams.task.RunningTask;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.function.Consumer;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.ProcessorStateException;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Joined;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.kstream.internals.SessionWindow;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.state.AggregationWithHeaders;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.Stores;
import org.apache.kafka.streams.state.TimestampedKeyValueStore;
import org.apache.kafka.streams.state.TimestampedKeyValueStoreWithHeaders;
import org.apache.kafka.streams.state.ValueAndTimestamp;
import org.apache.kafka.streams.state.ValueTimestampHeaders;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;

class FormatUpgradeTest {
    private static final long NOW_MS = System.currentTimeMillis();
    private static final Duration DAY = Duration.ofDays(1);
    private static final Serde<String> TEXT = Serdes.String();
    private static final String VALUE = "longer than a timestamp";

    @TempDir
    Path folder;

    /** No changelog helps: each start has only the files. */
    private <S extends StateStore> void run(StoreBuilder<S> builder, Consumer<S> action) {
        try (var task = RunningTask.withStore(
                builder.withLoggingDisabled(), folder, Map.of(), (store, record) -> action.accept(store))) {
            task.pipe("in", "k", "v", 0);
            task.commit();
        }
    }

    private static StoreBuilder<KeyValueStore<String, String>> plain() {
        return Stores.keyValueStoreBuilder(Stores.persistentKeyValueStore("s"), TEXT, TEXT);
    }

    private static StoreBuilder<TimestampedKeyValueStore<String, String>> timestamped() {
        return Stores.timestampedKeyValueStoreBuilder(Stores.persistentTimestampedKeyValueStore("s"), TEXT, TEXT);
    }

    private static StoreBuilder<TimestampedKeyValueStoreWithHeaders<String, String>> withHeaders() {
        return Stores.timestampedKeyValueStoreWithHeadersBuilder(
                Stores.persistentTimestampedKeyValueStoreWithHeaders("s"), TEXT, TEXT);
    }

    private Path database() {
        return folder.resolve("rocksdb/s");
    }

    @Test
    void plainValuesGainTimestampsAndCannotLoseThem() {
        run(plain(), store -> store.put("a", VALUE));
        run(timestamped(), store -> {
            assertThat(store.get("a")).isEqualTo(ValueAndTimestamp.make(VALUE, -1));
            store.put("b", ValueAndTimestamp.make("new", 7));
        });
        assertThatThrownBy(() -> run(plain(), store -> {}))
                .isExactlyInstanceOf(ProcessorStateException.class)
                .hasMessageContainingAll("Store s", "holds timestamped values", "plain");
        run(
                timestamped(),
                store -> assertThat(RunningTask.texts(store.all()))
                        .containsExactly("a=<" + VALUE + ",-1>", "b=<new,7>"));
    }

    @Test
    void timestampedValuesGainHeadersAndCannotLoseThem() {
        run(timestamped(), store -> store.put("a", ValueAndTimestamp.make(VALUE, 7)));
        run(withHeaders(), store -> assertThat(store.get("a")).isEqualTo(ValueTimestampHeaders.make(VALUE, 7, null)));
        assertThatThrownBy(() -> run(timestamped(), store -> {})).hasMessageContaining("headers-aware");
    }

    @Test
    void startRefusesADowngradeBeforeItNeedsABroker(@TempDir Path stateDir) throws IOException {
        run(timestamped(), store -> {});
        Files.move(
                folder.resolve("rocksdb"),
                Files.createDirectories(stateDir.resolve("app/ottla/0_0")).resolve("rocksdb"));
        StreamsBuilder builder = new StreamsBuilder();
        builder.table("in", Consumed.with(TEXT, TEXT), Materialized.as(Stores.persistentKeyValueStore("s")));
        Properties settings = new Properties();
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            settings.putAll(Map.of(
                    "application.id",
                    "app",
                    "bootstrap.servers",
                    "localhost:" + silent.getLocalPort(),
                    "state.dir",
                    stateDir.toString()));
            try (KafkaStreams streams = new KafkaStreams(builder.build(), settings)) {
                assertThatThrownBy(streams::start).hasMessageContaining("holds timestamped values");
            }
        }
    }

    @Test
    void windowsAreUpgradedAndKeepTheirSequenceNumber() {
        run(
                Stores.windowStoreBuilder(Stores.persistentWindowStore("s", DAY, DAY, true), TEXT, TEXT),
                store -> store.put("k", VALUE, 5));
        run(
                Stores.timestampedWindowStoreBuilder(
                        Stores.persistentTimestampedWindowStore("s", DAY, DAY, true), TEXT, TEXT),
                store -> {
                    store.put("k", ValueAndTimestamp.make("second", 6), 5);
                    assertThat(RunningTask.texts(store.fetch("k", 0, 9)))
                            .containsExactly("5=<" + VALUE + ",-1>", "5=<second,6>");
                });
    }

    @Test
    void unrecordedValuesOfTheOtherFormatAskForARestore(@TempDir Path other) throws IOException {
        ValueAndTimestamp<String> stamped = ValueAndTimestamp.make(VALUE, NOW_MS);
        run(timestamped(), store -> store.put("a", stamped));
        Files.delete(database().resolve("LAYOUT"));
        assertThatThrownBy(() -> RunningTask.withStore(plain(), folder, Map.of(), (store, record) -> {}))
                .isInstanceOf(DamagedStoreException.class);
        RunningTask.withStore(timestamped(), folder, Map.of(), (store, record) -> {})
                .close();

        folder = other;
        run(plain(), store -> store.put("a", VALUE));
        Files.delete(database().resolve("LAYOUT"));
        assertThatThrownBy(() -> RunningTask.withStore(timestamped(), folder, Map.of(), (store, record) -> {}))
                .isInstanceOf(DamagedStoreException.class);
        RunningTask.withStore(plain(), folder, Map.of(), (store, record) -> {}).close();
    }

    @Test
    void aSchemaIdIsNotTakenForATimestamp() {
        List<byte[]> framed = List.of(
                ByteBuffer.allocate(20).put((byte) 0).putInt(100_001).putLong(7).array(),
                ByteBuffer.allocate(20)
                        .put((byte) 0)
                        .putInt(100_001)
                        .putLong(-7)
                        .array());
        assertThat(UnrecordedValues.looksTimestamped(framed, NOW_MS)).isFalse();
        List<byte[]> old = List.of(
                ByteBuffer.allocate(9).putLong(1_700_000_000_000L).array(),
                ByteBuffer.allocate(9).putLong(1_710_000_000_000L).array());
        assertThat(UnrecordedValues.looksTimestamped(old, NOW_MS)).isTrue();
    }

    @Test
    void theUnrecordedBufferOfAJoinWithAGracePeriodIsTrusted() throws IOException {
        StreamsBuilder builder = new StreamsBuilder();
        builder.<String, String>stream("in")
                .join(
                        builder.table(
                                "table",
                                Materialized.<String, String>as(
                                        Stores.persistentVersionedKeyValueStore("versions", DAY))),
                        (left, right) -> left,
                        Joined.<String, String, String>as("late").withGracePeriod(Duration.ofHours(1)))
                .to("out");
        try (var task = RunningTask.start(builder, folder, Map.of())) {
            task.pipe("table", "k", "row", NOW_MS);
            task.pipe("in", "k", VALUE, NOW_MS);
            task.commit();
        }
        Files.delete(folder.resolve("rocksdb/late-Buffer/LAYOUT"));
        try (var task = RunningTask.start(builder, folder, Map.of())) {
            task.pipe("in", "other", VALUE, NOW_MS + Duration.ofHours(2).toMillis());
            assertThat(task.output()).containsExactly("k=" + VALUE);
        }
    }

    @Test
    void windowsAreFoundAfterTheirRetentionHasChanged() {
        for (long minutes : new long[] {60, 120, 30}) {
            run(
                    Stores.windowStoreBuilder(
                            Stores.persistentWindowStore(
                                    "s", Duration.ofMinutes(minutes), Duration.ofMinutes(1), false),
                            TEXT,
                            TEXT),
                    store -> {
                        store.put("k", Objects.toString(store.fetch("k", NOW_MS), "") + minutes + " ", NOW_MS);
                        if (minutes == 30) {
                            assertThat(RunningTask.texts(store.fetch("k", 0, NOW_MS)))
                                    .containsExactly(NOW_MS + "=60 120 30 ");
                        }
                    });
        }
    }

    @Test
    void sessionsGainHeaders() {
        var session = new Windowed<>("k", new SessionWindow(1, 2));
        var plain = Stores.sessionStoreBuilder(Stores.persistentSessionStore("s", DAY), TEXT, TEXT);
        run(plain, store -> store.put(session, VALUE));
        run(
                Stores.sessionStoreWithHeadersBuilder(Stores.persistentSessionStoreWithHeaders("s", DAY), TEXT, TEXT),
                store -> assertThat(store.fetchSession("k", 1, 2))
                        .isEqualTo(AggregationWithHeaders.make(VALUE, new RecordHeaders())));
        assertThatThrownBy(() -> run(plain, store -> {})).hasMessageContaining("headers-aware");
    }

    @Test
    void filesOfAnotherKindMustBeRestored() {
        run(timestamped(), store -> store.put("a", ValueAndTimestamp.make(VALUE, 7)));
        var versioned =
                Stores.versionedKeyValueStoreBuilder(Stores.persistentVersionedKeyValueStore("s", DAY), TEXT, TEXT);
        assertThatThrownBy(() -> run(versioned, store -> {}))
                .isInstanceOf(DamagedStoreException.class)
                .hasMessageContaining("KEY_VALUE");
    }

    @Test
    void filesWithoutALayoutOpenAsTheyAreButGainNoHeadersByGuess() throws IOException {
        run(timestamped(), store -> store.put("a", ValueAndTimestamp.make(VALUE, 7)));
        Files.delete(database().resolve("LAYOUT"));
        assertThatThrownBy(() -> run(withHeaders(), store -> {})).isInstanceOf(DamagedStoreException.class);
        run(timestamped(), store -> assertThat(store.get("a")).isEqualTo(ValueAndTimestamp.make(VALUE, 7)));
        assertThat(database().resolve("LAYOUT")).hasContent("ottla-store 1 KEY_VALUE TIMESTAMPED");
    }

    @Test
    void aTableWithoutALayoutFollowsTheSettingThatWasIgnored() throws IOException {
        StreamsBuilder builder = new StreamsBuilder();
        builder.table("in", Materialized.as("s"));
        try (var task = RunningTask.start(builder, folder, Map.of())) {
            task.pipe("in", "a", VALUE, NOW_MS);
            task.commit();
        }
        Files.delete(database().resolve("LAYOUT"));
        try (var task = RunningTask.start(builder, folder, Map.of("dsl.store.format", "HEADERS"))) {
            assertThat(task.<KeyValueStore<String, ?>>store("s").get("a"))
                    .isEqualTo(ValueTimestampHeaders.make(VALUE, NOW_MS, null));
        }
    }

    @Test
    void anUpgradeThatCrashedIsUndoneBeforeItsCommitAndFinishedAfterIt() throws Exception {
        var layout = new StoreLayout(StoreLayout.Kind.KEY_VALUE, ValueFormat.TIMESTAMPED, null);
        run(plain(), store -> store.put("a", "outdated"));
        writeUpgradeFiles(layout);
        run(plain(), store -> store.put("a", VALUE));
        writeUpgradeFiles(layout);
        layout.recordIn(database());
        run(timestamped(), store -> {
            assertThat(store.get("a")).isEqualTo(ValueAndTimestamp.make(VALUE, -1));
            store.put("a", ValueAndTimestamp.make("newer", 1));
        });
        run(timestamped(), store -> assertThat(store.get("a").value()).isEqualTo("newer"));
    }

    private void writeUpgradeFiles(StoreLayout layout) throws Exception {
        try (Options options = new Options();
                RocksDB db = RocksDB.open(options, database().toString())) {
            new FormatUpgrade(database(), layout, db, options).writeFiles(ValueFormat.PLAIN);
        }
    }
}
