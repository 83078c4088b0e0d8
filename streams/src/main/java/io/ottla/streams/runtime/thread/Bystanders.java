package io.ottla.streams.runtime.thread;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/**
 * The good records of a batch that the broker has refused for a wrong one. They are sent again. So are later records of their keys, so
 * that each key ends with its last value. The producer's buffer bounds them. Thread-safe.
 */
final class Bystanders {
    /** Kafka's producer has no type for this failure. */
    private static final String ERROR = "Failed to append record because it was part of a batch";

    private final List<Runnable> sends = new ArrayList<>();
    private final Set<List<Object>> keys = new HashSet<>();
    private volatile boolean waiting;

    /** Whether any record waits to be sent again. */
    boolean areWaiting() {
        return waiting;
    }

    /** Whether {@link #note} must see this answer of the producer. */
    boolean concern(@Nullable Exception error) {
        return error == null ? waiting : String.valueOf(error.getMessage()).startsWith(ERROR);
    }

    /** Takes the answers in their order. */
    synchronized void note(ProducerRecord<byte[], byte[]> record, boolean stored, Runnable sendAgain) {
        List<Object> key = record.key() == null ? List.of() : List.of(record.topic(), ByteBuffer.wrap(record.key()));
        if (!stored || (!key.isEmpty() && keys.contains(key))) {
            keys.add(key);
            sends.add(sendAgain);
            waiting = true;
        }
    }

    /** The sends in their order. No record may await its answer. */
    synchronized List<Runnable> take() {
        List<Runnable> taken = List.copyOf(sends);
        sends.clear();
        keys.clear();
        waiting = false;
        return taken;
    }
}
