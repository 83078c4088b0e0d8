package io.ottla.multinode.oracle;

import io.ottla.multinode.oracle.Input.Trait;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.CloseOptions;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StoreQueryParameters;
import org.apache.kafka.streams.errors.InvalidStateStoreException;
import org.apache.kafka.streams.errors.LogAndContinueExceptionHandler;
import org.apache.kafka.streams.errors.LogAndContinueProcessingExceptionHandler;
import org.apache.kafka.streams.errors.StreamsUncaughtExceptionHandler.StreamThreadExceptionResponse;
import org.apache.kafka.streams.processor.internals.DefaultKafkaClientSupplier;
import org.apache.kafka.streams.state.QueryableStoreTypes;

/** A running instance of a seed's application, inside a {@link Worker}. */
final class Instance {
    private static final Duration STOP_WITHIN = Duration.ofSeconds(90);

    private final Application app;
    private final Phases phases;
    private final KafkaStreams streams;
    private volatile Throwable failure;
    private volatile boolean commitRefused;

    Instance(Library library, String name, int seed, String bootstrap, String stateFolder) {
        app = new Application(seed);
        phases = new Phases(app, Script.of(seed));
        Properties settings = commonSettings();
        settings.putAll(app.settings(library));
        settings.putAll(Map.of(
                "application.id", app.id, "client.id", name, "bootstrap.servers", bootstrap, "state.dir", stateFolder));
        streams = new KafkaStreams(app.builder.build(settings), settings, new WatchedClients());
        streams.setUncaughtExceptionHandler(thrown -> {
            failure = thrown;
            return StreamThreadExceptionResponse.SHUTDOWN_CLIENT;
        });
        streams.start();
    }

    private static Properties commonSettings() {
        Properties settings = new Properties();
        settings.put("default.key.serde", Serdes.StringSerde.class);
        settings.put("default.value.serde", Processors.Picky.class);
        settings.put("deserialization.exception.handler", LogAndContinueExceptionHandler.class);
        settings.put("processing.exception.handler", LogAndContinueProcessingExceptionHandler.class);
        settings.put("session.timeout.ms", 6_000);
        settings.put("heartbeat.interval.ms", 500);
        // No task moves later, in a calm phase, to a copy that has caught up.
        settings.put("acceptable.recovery.lag", 1_000_000_000L);
        // The budget is that of the whole worker.
        settings.put("rocksdb.memory.bytes", 2L << 30);
        settings.put("enable.metrics.push", false);
        // KafkaFaults.EXPIRED_BEFORE_EMITTED
        settings.put("__emit.interval.ms.kstreams.windowed.aggregation__", 0L);
        settings.put("__emit.interval.ms.kstreams.outer.join.spurious.results.fix__", 0L);
        return settings;
    }

    /** Whether all its tasks run, and its global tables have the records up to this phase. Throws if it has failed. */
    boolean isReady(int phase) {
        requireNoFailure();
        return streams.state() == KafkaStreams.State.RUNNING
                && app.inputs.stream()
                        .filter(input -> input.is(Trait.GLOBAL))
                        .allMatch(input -> phases.table(input, phase).equals(rows(input.topic())));
    }

    @Override
    public String toString() {
        return streams.state()
                + streams.metadataForLocalThreads().stream()
                        .map(thread -> thread.threadName() + " " + thread.threadState())
                        .toList()
                        .toString();
    }

    /** Returns whether the broker has ever refused one of its commits outside a transaction. */
    boolean stop() {
        if (!streams.close(CloseOptions.timeout(STOP_WITHIN)
                .withGroupMembershipOperation(CloseOptions.GroupMembershipOperation.LEAVE_GROUP))) {
            throw new IllegalStateException("the instance did not stop within " + STOP_WITHIN, failure);
        }
        requireNoFailure();
        return commitRefused;
    }

    private void requireNoFailure() {
        if (failure != null) {
            throw new IllegalStateException("a thread of the instance has failed", failure);
        }
    }

    /** Null during a rebalance. */
    private Map<String, String> rows(String store) {
        var query = StoreQueryParameters.fromNameAndType(store, QueryableStoreTypes.<String, String>keyValueStore());
        try (var all = streams.store(query).all()) {
            Map<String, String> rows = new HashMap<>();
            all.forEachRemaining(row -> rows.put(row.key, row.value));
            return rows;
        } catch (InvalidStateStoreException e) {
            return null;
        }
    }

    private final class WatchedClients extends DefaultKafkaClientSupplier {
        @Override
        public Consumer<byte[], byte[]> getConsumer(Map<String, Object> settings) {
            return new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer()) {
                @Override
                public void commitSync(Map<TopicPartition, OffsetAndMetadata> offsets) {
                    try {
                        super.commitSync(offsets);
                    } catch (RuntimeException e) {
                        commitRefused = true;
                        throw e;
                    }
                }
            };
        }
    }
}
