package io.ottla.streams.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;
import org.apache.kafka.streams.Topology;
import org.apache.kafka.streams.processor.StandbyUpdateListener;
import org.apache.kafka.streams.processor.StateRestoreListener;
import org.apache.kafka.streams.processor.TaskId;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.ProcessorSupplier;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.Stores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What is read from the changelogs, and by which thread. */
@Tag("system")
@Tag("part:streams")
class RestoringTest extends OnCluster {
    private final AtomicLong restored = new AtomicLong();
    private final AtomicLong followed = new AtomicLong();
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile Runnable onRestoreStart = () -> {};

    private KafkaStreams startCounted(StreamsBuilder builder) {
        KafkaStreams streams = create(builder);
        streams.setGlobalStateRestoreListener(new StateRestoreListener() {
            @Override
            public void onRestoreStart(TopicPartition changelog, String store, long from, long to) {
                onRestoreStart.run();
            }

            @Override
            public void onBatchRestored(TopicPartition changelog, String store, long last, long count) {
                restored.addAndGet(count);
            }

            @Override
            public void onRestoreEnd(TopicPartition changelog, String store, long count) {
                ended.countDown();
            }
        });
        streams.setStandbyUpdateListener(new StandbyUpdateListener() {
            @Override
            public void onUpdateStart(TopicPartition changelog, String store, long from) {}

            @Override
            public void onBatchLoaded(
                    TopicPartition changelog, String store, TaskId task, long last, long count, long end) {
                followed.addAndGet(count);
            }

            @Override
            public void onUpdateSuspended(
                    TopicPartition changelog, String store, long last, long end, SuspendReason reason) {}
        });
        streams.start();
        return streams;
    }

    private static String[] keys(int count) {
        return IntStream.range(0, count).mapToObj(i -> "k" + i).toArray(String[]::new);
    }

    @Test
    void aRestoreEndsWhileAProcessorOfTheSameThreadIsBlocked() throws Exception {
        write(keys(20_000));
        KafkaStreams first = start(counter());
        await(() -> committed(id) == 20_000);
        first.close();
        first.cleanUp();
        createTopic(id + "-slow");
        CompletableFuture<Boolean> blocked = new CompletableFuture<>();
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        onRestoreStart = () -> {
            writeTo(id + "-slow", "x");
            blocked.join();
        };
        StreamsBuilder builder = counter();
        builder.stream(id + "-slow").foreach((key, value) -> {
            blocked.complete(true);
            released.join();
        });
        startCounted(builder);
        try {
            ended.await();
            assertThat(restored).hasValue(20_000);
        } finally {
            blocked.complete(true);
            released.complete(true);
        }
    }

    @Test
    void aFailureOfTheListenerFailsTheThread() throws Exception {
        onRestoreStart = () -> {
            throw new IllegalStateException("planned");
        };
        startCounted(counter());
        assertThat(failure.get()).hasMessageContainingAll("restore listener", "planned");
    }

    @ParameterizedTest
    @ValueSource(strings = {"rocksDB", "in_memory"})
    void aFencedTaskThatWroteNothingKeepsItsState(String kind) {
        settings.put("default.dsl.store", kind);
        settings.put("processing.guarantee", "exactly_once_v2");
        settings.put("max.poll.interval.ms", 2000);
        AtomicBoolean pause = new AtomicBoolean();
        intercept("poll", (client, arguments) -> {
            if (!((Consumer<?, ?>) client).subscription().isEmpty() && pause.get()) {
                await(this::groupIsEmpty);
                pause.set(false);
            }
            return null;
        });
        write(keys(1000));
        KafkaStreams streams = startCounted(counter());
        await(() -> committed(id) == 1000);
        pause.set(true);
        await(() -> !pause.get());
        write("k1");
        awaitValue(streams, "k1", 2L);
        assertThat(restored).hasValue(0);
    }

    /** Neither store sends a changelog record, so no send shows its write. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFencedTaskLosesAnUncommittedWriteThatWasNotLogged(boolean inputIsChangelog) {
        settings.put("processing.guarantee", "exactly_once_v2");
        settings.put("max.poll.interval.ms", 2000);
        List<String> found = new CopyOnWriteArrayList<>();
        ProcessorSupplier<String, String, Void, Void> writer = () -> new ContextualProcessor<>() {
            @Override
            public void process(Record<String, String> record) {
                KeyValueStore<String, String> store = context().getStateStore("store");
                found.add(String.valueOf(store.get(record.key())));
                store.put(record.key(), record.value());
                await(() -> found.size() > 1 || groupIsEmpty());
            }
        };
        var store = Stores.keyValueStoreBuilder(
                        Stores.persistentKeyValueStore("store"), Serdes.String(), Serdes.String())
                .withLoggingDisabled();
        Topology topology = inputIsChangelog
                ? new Topology()
                        .addReadOnlyStateStore(
                                store,
                                "source",
                                new StringDeserializer(),
                                new StringDeserializer(),
                                id,
                                "writer",
                                writer)
                : new Topology()
                        .addSource("source", id)
                        .addProcessor("writer", writer, "source")
                        .addStateStore(store, "writer");
        write("a");
        try (KafkaStreams streams = new KafkaStreams(topology, new StreamsConfig(settings))) {
            streams.start();
            await(() -> committed(id) == 1);
        }
        assertThat(found).containsExactly("null", "null");
    }

    @Test
    void aTaskThatBecomesAStandbyKeepsItsInMemoryStore() {
        settings.put("default.dsl.store", "in_memory");
        settings.put("num.standby.replicas", 1);
        Brokers.await(
                admin.createPartitions(Map.of(id, NewPartitions.increaseTo(2))).all());
        write(keys(1000));
        KafkaStreams first = startCounted(counter());
        await(() ->
                commits().values().stream().mapToLong(OffsetAndMetadata::offset).sum() == 1000);
        KafkaStreams second = start(counter());
        await(() -> second.state() == KafkaStreams.State.RUNNING
                && activeTasks(second).count() == 1);
        write(keys(10));
        Arrays.stream(keys(10)).forEach(key -> awaitValue(first, key, 2L));
        assertThat(followed.get()).isLessThanOrEqualTo(10);
        second.close();
        write(keys(10));
        Arrays.stream(keys(10)).forEach(key -> awaitValue(first, key, 3L));
        assertThat(restored).hasValue(0);
    }
}
