package io.ottla.streams.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.errors.LogAndContinueExceptionHandler;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.processor.TimestampExtractor;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.ProcessorSupplier;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueBytesStoreSupplier;
import org.apache.kafka.streams.state.KeyValueStore;
import org.apache.kafka.streams.state.Stores;
import org.apache.kafka.streams.state.ValueAndTimestamp;
import org.jspecify.annotations.Nullable;

/** A global table and a global store that counts, the records of their topics, and what they must hold. */
final class GlobalData {
    /** The log compacts topics of such a name. */
    private static final String ROWS = "rows-changelog";

    private static final String EVENTS = "events";
    private static final String RENAMED = "renamed-rows";
    private static final String UNREADABLE = "unreadable";
    private static final int MAX_PARTITIONS = 4;

    /** It knows only the application's inputs. */
    public static final class InputTimes implements TimestampExtractor {
        @Override
        public long extract(ConsumerRecord<Object, Object> record, long partitionTime) {
            return record.topic().equals(ROWS) || record.topic().equals(EVENTS) ? -1 : record.timestamp();
        }
    }

    private final Set<String> keys = new TreeSet<>();
    private final Map<String, Object> rows = new TreeMap<>();
    private final Map<String, Long> counts = new TreeMap<>();
    private final SimulatedLog log;
    private final Random random;
    private final boolean onDisk;
    private final boolean skipsUnreadable;

    GlobalData(SimulatedLog log, Random random, boolean onDisk) {
        this.log = log;
        this.random = random;
        this.onDisk = onDisk;
        skipsUnreadable = random.nextBoolean();
        log.create(ROWS, 1);
        log.create(EVENTS, 1);
        writeHistory();
    }

    /** Before the first start the table's topic grows, so that its keys move between partitions. */
    private void writeHistory() {
        for (int time = 0, end = random.nextInt(300); time < end; time++) {
            if (random.nextInt(80) == 0 && log.topics.get(ROWS) < MAX_PARTITIONS) {
                log.addPartition(ROWS);
            }
            String key = "moved " + random.nextInt(20);
            Long value = random.nextInt(4) == 0 ? null : (Long) random.nextLong();
            keys.add(key);
            rows.compute(key, (same, old) -> value);
            byte[] bytes = Serdes.Long().serializer().serialize(ROWS, value);
            log.append(new ProducerRecord<>(ROWS, null, (long) time, Utils.utf8(key), bytes), null);
        }
    }

    void configure(Map<String, Object> settings) {
        settings.put("default.timestamp.extractor", InputTimes.class);
        if (skipsUnreadable) {
            settings.put("deserialization.exception.handler", LogAndContinueExceptionHandler.class);
        }
    }

    /** The table has another name at some starts. */
    void addTo(StreamsBuilder builder) {
        String name = random.nextInt(4) == 0 ? RENAMED : ROWS;
        builder.globalTable(ROWS, Consumed.with(Serdes.String(), Serdes.Long()), Materialized.as(store(name)));
        ProcessorSupplier<String, Long, Void, Void> counting = () -> new ContextualProcessor<>() {
            @Override
            public void process(Record<String, Long> record) {
                KeyValueStore<String, Long> store = context().getStateStore(EVENTS);
                store.put(record.key(), Objects.requireNonNullElse(store.get(record.key()), 0L) + 1);
            }
        };
        builder.addGlobalStore(
                Stores.keyValueStoreBuilder(store(EVENTS), Serdes.String(), Serdes.Long())
                        .withLoggingDisabled(),
                EVENTS,
                Consumed.with(Serdes.String(), Serdes.Long()),
                counting);
    }

    private KeyValueBytesStoreSupplier store(String name) {
        return onDisk ? Stores.persistentKeyValueStore(name) : Stores.inMemoryKeyValueStore(name);
    }

    /** Writes a row, a deletion, an event or an unreadable record, or adds a partition. */
    void write() {
        String topic = random.nextBoolean() ? ROWS : EVENTS;
        if (random.nextInt(30) == 0 && log.topics.get(topic) < MAX_PARTITIONS) {
            log.addPartition(topic);
        }
        int partition = random.nextInt(log.topics.get(topic));
        String key = partition + "/" + random.nextInt(5);
        long value = random.nextLong();
        keys.add(key);
        if (skipsUnreadable && random.nextInt(10) == 0) {
            if (topic.equals(ROWS)) {
                rows.put(key, UNREADABLE);
            }
            append(topic, partition, key, new byte[1]);
        } else if (topic.equals(ROWS) && random.nextInt(4) == 0) {
            rows.remove(key);
            append(topic, partition, key, null);
        } else {
            if (topic.equals(ROWS)) {
                rows.put(key, value);
            } else {
                counts.merge(key, 1L, Long::sum);
            }
            append(topic, partition, key, Serdes.Long().serializer().serialize(topic, value));
        }
    }

    private void append(String topic, int partition, String key, byte @Nullable [] value) {
        log.append(new ProducerRecord<>(topic, partition, Utils.utf8(key), value), null);
    }

    /** Whether the process has read both topics to their ends. Its stores must then be right. */
    boolean isCaughtUp(SimulatedProcess process) {
        var stores = process.engine.localState().globalStores();
        if (stores.isEmpty()
                || process.isDead()
                || process.hasEnded()
                || process.engine.state().hasStartedOrFinishedShuttingDown()
                || !process.globalReader.hasRead(ROWS)
                || !process.globalReader.hasRead(EVENTS)) {
            return false;
        }
        assertThat(contents(stores.getOrDefault(ROWS, stores.get(RENAMED))))
                .as("the table of %s", process)
                .isEqualTo(rows);
        assertThat(contents(stores.get(EVENTS))).as("the counts of %s", process).isEqualTo(counts);
        return true;
    }

    @SuppressWarnings("unchecked") // Both stores have strings as keys.
    private Map<Object, Object> contents(Object store) {
        Map<Object, Object> contents = new TreeMap<>();
        for (String key : keys) {
            try {
                Object found = ((KeyValueStore<String, ?>) store).get(key);
                if (found != null) {
                    contents.put(key, found instanceof ValueAndTimestamp<?> row ? row.value() : found);
                }
            } catch (SerializationException e) {
                contents.put(key, UNREADABLE);
            }
        }
        return contents;
    }
}
