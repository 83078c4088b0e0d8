package io.ottla.streams.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.StateStoreContext;
import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.Stores;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A position counts only for the files and the topic that it was written for. */
class SavedPositionsTest {
    @TempDir
    Path folder;

    private OneMachine machine;

    @BeforeEach
    void prepare() {
        machine = new OneMachine(folder, "in");
    }

    @AfterEach
    void release() {
        machine.close();
    }

    private static Topology globalTable(String store) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.globalTable("in", Materialized.as(store));
        return builder.build();
    }

    private static Topology sourceTable(String store) {
        Properties optimized = new Properties();
        optimized.put("topology.optimization", "all");
        StreamsBuilder builder = new StreamsBuilder();
        builder.table("in", Materialized.as(store));
        return builder.build(optimized);
    }

    private static Topology counts() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in").groupByKey().count(Materialized.as("counts"));
        return builder.build();
    }

    /** Another instance has written the new changelog beyond the saved position. A thread that fails in a record writes no checkpoint. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTaskDoesNotTrustItsFilesAfterAReset(boolean failed) {
        StreamsBuilder builder = new StreamsBuilder();
        builder.stream("in")
                .peek((key, _) -> assertThat(key).isEqualTo("old"))
                .groupByKey()
                .count(Materialized.as("counts"));
        machine.start(builder.build());
        machine.process("in", "old", "v");
        if (failed) {
            machine.process("in", "fails", "v");
        }
        machine.stop();
        machine.cluster.log.create("in", 1);
        machine.cluster.log.create(SimulatedApplication.ID + "-counts-changelog", 1);
        machine.cluster.log.commits.clear();
        machine.settings.put("state.dir", folder.resolve("other").toString());
        machine.start(counts());
        machine.process("in", "a", "v");
        machine.process("in", "b", "v");
        machine.stop();

        machine.settings.put("state.dir", folder.toString());
        machine.start(counts());

        assertThat(machine.rows("counts")).isEqualTo(Map.of("a", 1L, "b", 1L));
    }

    @Test
    void aRenamedGlobalTableHasAllRowsAndSoHasItsRollback() {
        machine.write("in", "tea", "3");
        machine.start(globalTable("old"));
        machine.stop();
        machine.write("in", "milk", "1");

        machine.start(globalTable("new"));
        assertThat(machine.rows("new")).isEqualTo(Map.of("tea", "3", "milk", "1"));
        machine.start(globalTable("old"));
        assertThat(machine.rows("old")).isEqualTo(Map.of("tea", "3", "milk", "1"));
    }

    @Test
    void aRenamedTableThatIsRestoredFromItsInputHasAllRows() {
        machine.start(sourceTable("old"));
        machine.process("in", "tea", "3");

        machine.start(sourceTable("new"));

        assertThat(machine.rows("new")).isEqualTo(Map.of("tea", "3"));
    }

    @Test
    void aGlobalTableFollowsATopicThatWasCreatedAgain() {
        machine.write("in", "old", "1");
        machine.start(globalTable("rows"));
        machine.stop();
        machine.cluster.log.create("in", 1);
        machine.write("in", "a", "2");
        machine.write("in", "b", "2");

        machine.start(globalTable("rows"));

        assertThat(machine.rows("rows")).isEqualTo(Map.of("a", "2", "b", "2"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"at_least_once", "exactly_once_v2"})
    void aCountOutlastsTheDeletionOfItsFolderUnderARunningInstance(String guarantee) throws IOException {
        machine.settings.put("processing.guarantee", guarantee);
        machine.start(counts());
        machine.process("in", "k", "v");
        machine.start(counts());
        Utils.delete(folder.resolve("app").toFile());

        machine.start(counts());
        machine.process("in", "k", "v");

        assertThat(machine.rows("counts")).isEqualTo(Map.of("k", 2L));
    }

    @Test
    void aGlobalTableOutlastsTheDeletionOfItsFolderUnderARunningInstance() throws IOException {
        machine.write("in", "tea", "3");
        machine.start(globalTable("rows"));
        machine.start(globalTable("rows"));
        Utils.delete(folder.resolve("app").toFile());

        machine.start(globalTable("rows"));

        assertThat(machine.rows("rows")).isEqualTo(Map.of("tea", "3"));
    }

    /** A custom store whose processor makes a folder for each key. */
    private static final class KeyFiles implements StateStore {
        @Override
        public void init(StateStoreContext context, StateStore root) {
            context.register(root, (key, value) -> {});
        }

        @Override
        public String name() {
            return "keys";
        }

        @Override
        public boolean persistent() {
            return true;
        }

        @Override
        public boolean isOpen() {
            return true;
        }

        @Override
        public void close() {}
    }

    @Test
    @SuppressWarnings("unchecked") // The proxy builds that store.
    void aCustomStoreOutlastsTheDeletionOfItsFolderUnderARunningInstance() throws IOException {
        StoreBuilder<?> model = Stores.keyValueStoreBuilder(
                        Stores.inMemoryKeyValueStore("keys"), Serdes.String(), Serdes.String())
                .withLoggingDisabled();
        var files = (StoreBuilder<StateStore>) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {StoreBuilder.class},
                (self, method, arguments) -> switch (method.getName()) {
                    case "build" -> new KeyFiles();
                    case "equals" -> self == arguments[0];
                    case "withLoggingDisabled" -> self;
                    default -> method.invoke(model, arguments);
                });
        Path keys = folder.resolve("app/ottla/global/keys");
        Topology topology = new StreamsBuilder()
                .addGlobalStore(
                        files,
                        "in",
                        Consumed.with(Serdes.String(), Serdes.String()),
                        () -> new Processor<String, String, Void, Void>() {
                            @Override
                            public void process(Record<String, String> record) {
                                assertThat(keys.resolve(record.key()).toFile().mkdirs())
                                        .isTrue();
                            }
                        })
                .build();
        machine.write("in", "tea", "3");
        machine.start(topology);
        Utils.delete(folder.resolve("app").toFile());

        machine.start(topology);

        assertThat(keys.resolve("tea")).exists();
    }

    @Test
    void aGlobalTableIsLoadedAgainIfItsCheckpointNamesNoStore() throws IOException {
        machine.start(globalTable("rows"));
        machine.stop();
        machine.write("in", "tea", "3");
        Files.write(
                folder.resolve("app/ottla/global/checkpoint"),
                List.of("ottla-checkpoint 1", "+rocksdb/rows/CURRENT", "in 0 1"));

        machine.start(globalTable("rows"));

        assertThat(machine.rows("rows")).isEqualTo(Map.of("tea", "3"));
    }

    @Test
    void aPositionWithoutItsDatabaseDoesNotCount() throws IOException {
        machine.start(counts());
        machine.process("in", "k", "v");
        machine.stop();
        Utils.delete(folder.resolve("app/ottla/0_0/rocksdb").toFile());
        Files.write(
                folder.resolve("app/ottla/0_0/checkpoint"), List.of("ottla-checkpoint 1", "app-counts-changelog 0 1"));

        machine.start(counts());

        assertThat(machine.rows("counts")).isEqualTo(Map.of("k", 1L));
    }

    @Test
    void anUnchangedStoreKeepsItsFiles() throws IOException {
        List<Path> signs = new ArrayList<>();
        machine.write("in", "tea", "3");
        machine.start(globalTable("rows"));
        signs.add(Files.createFile(folder.resolve("app/ottla/global/rocksdb/rows/sign")));
        machine.start(globalTable("rows"));
        machine.start(counts());
        machine.process("in", "k", "v");
        machine.stop();
        signs.add(Files.createFile(folder.resolve("app/ottla/0_0/rocksdb/counts/sign")));
        // Release 0.4.0 names no store, but the name of a changelog tells it.
        Files.write(
                folder.resolve("app/ottla/0_0/checkpoint"),
                List.of("ottla-checkpoint 1", "+rocksdb/counts/CURRENT", "app-counts-changelog 0 1"));
        machine.start(counts());
        machine.start(counts());

        assertThat(signs).allMatch(Files::exists);
    }
}
