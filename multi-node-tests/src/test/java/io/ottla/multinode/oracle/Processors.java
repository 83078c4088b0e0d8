package io.ottla.multinode.oracle;

import java.nio.charset.StandardCharsets;
import org.apache.kafka.common.errors.SerializationException;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.serialization.Deserializer;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.processor.api.ContextualFixedKeyProcessor;
import org.apache.kafka.streams.processor.api.ContextualProcessor;
import org.apache.kafka.streams.processor.api.FixedKeyRecord;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.state.KeyValueStore;

/** The user's code of generated applications. */
public final class Processors {
    /** Begins a value that {@link Picky} refuses. */
    static final String UNREADABLE = "!";

    private Processors() {}

    /** The default serde for values. */
    public static final class Picky implements Serde<String> {
        @Override
        public Serializer<String> serializer() {
            return new StringSerializer();
        }

        @Override
        public Deserializer<String> deserializer() {
            return (topic, bytes) -> {
                String text = bytes == null ? null : new String(bytes, StandardCharsets.UTF_8);
                if (text != null && text.startsWith(UNREADABLE)) {
                    throw new SerializationException("cannot read " + text);
                }
                return text;
            };
        }
    }

    /** Sums the values of each key in its store, and forwards each record with one more header. */
    static final class Collect extends ContextualProcessor<String, String, String, String> {
        private final String name;

        Collect(String name) {
            this.name = name;
        }

        @Override
        public void process(Record<String, String> record) {
            KeyValueStore<String, String> store = context().getStateStore(name);
            if (record.key() != null) {
                store.put(record.key(), Tally.plus(store.get(record.key()), record.value()));
            }
            Headers headers = new RecordHeaders(record.headers().toArray()).add(name, null);
            context().forward(record.withHeaders(headers));
        }
    }

    /** Adds the previous value of its key to each value. */
    static final class Previous extends ContextualFixedKeyProcessor<String, String, String> {
        private final String name;

        Previous(String name) {
            this.name = name;
        }

        @Override
        public void process(FixedKeyRecord<String, String> record) {
            KeyValueStore<String, String> store = context().getStateStore(name);
            if (record.key() != null) {
                String previous = store.get(record.key());
                store.put(record.key(), record.value());
                context().forward(record.withValue(Tally.plus(previous, record.value())));
            }
        }
    }

    /** Adds the stream time, which a task keeps in its commits. */
    static final class StreamTime extends ContextualFixedKeyProcessor<String, String, String> {
        @Override
        public void process(FixedKeyRecord<String, String> record) {
            context()
                    .forward(record.withValue(
                            Tally.plus(record.value(), "T" + context().currentStreamTimeMs())));
        }
    }
}
