package io.ottla.streams.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StoreQueryParameters;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.LogAndContinueExceptionHandler;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.processor.TimestampExtractor;
import org.apache.kafka.streams.processor.api.Processor;
import org.apache.kafka.streams.processor.api.ProcessorContext;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.query.FailureReason;
import org.apache.kafka.streams.query.KeyQuery;
import org.apache.kafka.streams.query.Position;
import org.apache.kafka.streams.query.PositionBound;
import org.apache.kafka.streams.query.QueryResult;
import org.apache.kafka.streams.query.StateQueryRequest;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.QueryableStoreTypes;
import org.apache.kafka.streams.state.StoreBuilder;
import org.apache.kafka.streams.state.Stores;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("system")
@Tag("part:streams")
class GlobalStoresTest extends OnCluster {
    private final AtomicBoolean fails = new AtomicBoolean(true);

    @ParameterizedTest
    @ValueSource(strings = {"at_least_once", "exactly_once_v2"})
    void theirProcessorCountsNoRecordTwice(String guarantee) throws Exception {
        settings.put("processing.guarantee", guarantee);
        settings.put("enable.transactional.statestores", true);
        write(Collections.nCopies(100, "k").toArray(String[]::new));
        KafkaStreams first = start(counting());
        awaitValue(first, "k", 100L);
        first.close();

        KafkaStreams second = start(counting());
        write(Collections.nCopies(50, "k").toArray(String[]::new));
        awaitValue(second, "k", 150L);
        write("last");
        assertThat(failure.get()).hasRootCauseMessage("planned");
        second.close();

        fails.set(false);
        KafkaStreams third = start(counting());
        awaitValue(third, "last", 1L);
        assertThat(value(third, "k")).isEqualTo(150L);
    }

    @Test
    void theProcessorOfAGlobalStoreFindsTheOthersWhenItStarts() {
        createTopic(id + "-other");
        StreamsBuilder builder = new StreamsBuilder();
        builder.globalTable(id + "-other", Materialized.as("other"));
        builder.addGlobalStore(counts(), id, Consumed.with(Serdes.String(), Serdes.String()), () -> new Counter() {
            @Override
            public void init(ProcessorContext<Void, Void> context) {
                super.init(context);
                assertThat(context.<KeyValueStore<?, ?>>getStateStore("other").name())
                        .isEqualTo("other");
            }
        });
        write("k");

        awaitValue(start(builder), "k", 1L);
    }

    @Test
    void aTableThatGetsAnotherTopicLosesTheRowsOfTheFirst() {
        createTopic(id + "-other");
        write("old");
        StreamsBuilder before = new StreamsBuilder();
        before.globalTable(id, Materialized.as("store"));
        KafkaStreams first = start(before);
        awaitValue(first, "old", "old");
        first.close();

        StreamsBuilder after = new StreamsBuilder();
        after.globalTable(id + "-other", Materialized.as("store"));
        assertThat(value(start(after), "old")).isNull();
    }

    @Test
    void aTableHasTheRowsThatWereLoadedWhileItsDeserializerWasDown() {
        settings.put("deserialization.exception.handler", LogAndContinueExceptionHandler.class);
        AtomicBoolean outage = new AtomicBoolean(true);
        Deserializer<String> remote = (topic, bytes) -> {
            if (outage.get()) {
                throw new IllegalStateException("the registry does not answer");
            }
            return new StringDeserializer().deserialize(topic, bytes);
        };
        StreamsBuilder builder = new StreamsBuilder();
        builder.globalTable(
                id,
                Consumed.with(Serdes.String(), Serdes.serdeFrom(new StringSerializer(), remote)),
                Materialized.as("store"));
        write("a");
        KafkaStreams streams = start(builder);
        await(() -> streams.state() == KafkaStreams.State.RUNNING);

        outage.set(false);

        awaitValue(streams, "a", "a");
    }

    /** It knows only the events of its application. */
    public static final class ForEvents implements TimestampExtractor {
        @Override
        public long extract(ConsumerRecord<Object, Object> record, long partitionTime) {
            return record.key().equals("dropped") ? -1 : Long.parseLong((String) record.value());
        }
    }

    @Test
    void aTableHasEveryRowWhateverTheExtractorMakesOfIt() {
        settings.put("default.timestamp.extractor", ForEvents.class);
        settings.put("deserialization.exception.handler", LogAndContinueExceptionHandler.class);
        StreamsBuilder builder = new StreamsBuilder();
        builder.globalTable(id, Materialized.as("store"));
        write("loaded");

        KafkaStreams streams = start(builder);
        write("dropped", "thrown");

        for (String key : List.of("loaded", "dropped", "thrown")) {
            awaitValue(streams, key, key);
        }
    }

    @Test
    void aRowThatOneTableSkipsGivesAnotherStoreNoRecordTwice() {
        settings.put("deserialization.exception.handler", LogAndContinueExceptionHandler.class);
        Deserializer<String> refusing = (topic, bytes) -> {
            throw new IllegalStateException("unreadable");
        };
        createTopic(id + "-other");
        send(id + "-other", 0, "row");
        write(Collections.nCopies(10, "k").toArray(String[]::new));

        for (int start = 0; start < 2; start++) {
            StreamsBuilder builder = counting();
            builder.globalTable(
                    id + "-other", Consumed.with(Serdes.String(), Serdes.serdeFrom(new StringSerializer(), refusing)));
            KafkaStreams streams = start(builder);
            await(() -> streams.state() == KafkaStreams.State.RUNNING);
            assertThat(value(streams, "k")).isEqualTo(10L);
            streams.close();
        }
    }

    @Test
    void aTableFollowsPartitionsThatAreAdded() throws Exception {
        StreamsBuilder builder = new StreamsBuilder();
        builder.globalTable(id, Materialized.as("store"));
        KafkaStreams streams = start(builder);

        try (Admin admin = Admin.create(Map.of("bootstrap.servers", settings.get("bootstrap.servers")))) {
            admin.createPartitions(Map.of(id, NewPartitions.increaseTo(8)))
                    .all()
                    .get();
        }
        send(id, 7, "late");

        awaitValue(streams, "late", "late");
    }

    private void send(String topic, int partition, String key) {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", settings.get("bootstrap.servers")),
                new StringSerializer(),
                new StringSerializer())) {
            producer.send(new ProducerRecord<>(topic, partition, key, key));
        }
    }

    @Test
    void aQueryOfAGlobalTableKeepsItsBound() {
        StreamsBuilder builder = new StreamsBuilder();
        builder.globalTable(id, Materialized.as("store"));
        write("a", "b");

        KafkaStreams streams = start(builder);

        awaitValue(streams, "b", "b");
        assertThat(queryAt(streams, 1).getResult()).isEqualTo("b");
        assertThat(queryAt(streams, 2).getFailureReason()).isEqualTo(FailureReason.NOT_UP_TO_BOUND);
    }

    private QueryResult<Object> queryAt(KafkaStreams streams, long offset) {
        return streams.query(StateQueryRequest.inStore("store")
                        .withQuery(KeyQuery.withKey("b"))
                        .withPositionBound(PositionBound.at(Position.fromMap(Map.of(id, Map.of(0, offset))))))
                .getGlobalResult();
    }

    private static Object value(KafkaStreams streams, String key) {
        return streams.store(StoreQueryParameters.fromNameAndType("store", QueryableStoreTypes.keyValueStore()))
                .get(key);
    }

    private StreamsBuilder counting() {
        return new StreamsBuilder()
                .addGlobalStore(counts(), id, Consumed.with(Serdes.String(), Serdes.String()), () -> new Counter());
    }

    private static StoreBuilder<KeyValueStore<String, Long>> counts() {
        return Stores.keyValueStoreBuilder(Stores.persistentKeyValueStore("store"), Serdes.String(), Serdes.Long());
    }

    private class Counter implements Processor<String, String, Void, Void> {
        private KeyValueStore<String, Long> store;

        @Override
        public void init(ProcessorContext<Void, Void> context) {
            store = context.getStateStore("store");
        }

        @Override
        public void process(Record<String, String> record) {
            if (record.key().equals("last") && fails.get()) {
                throw new IllegalStateException("planned");
            }
            Long before = store.get(record.key());
            store.put(record.key(), before == null ? 1 : before + 1);
        }
    }
}
