package io.ottla.connect.source;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;

/**
 * The records that must be sent again, because a wrong record has failed their batch. A later record of the same key that was stored
 * meanwhile is repeated too, so that the key ends with its last value. The producer's buffer bounds them. Thread-safe.
 */
public final class Bystanders {
    private final List<Runnable> sends = new ArrayList<>();
    private final Set<Key> keys = new HashSet<>();
    private volatile boolean empty = true;

    private record Key(String topic, ByteBuffer bytes) {}

    Bystanders() {}

    /** Whether a record has failed only for another one in its batch. Kafka's producer has no type for that. */
    public static boolean isBystander(@Nullable Throwable error) {
        return error instanceof KafkaException
                && String.valueOf(error.getMessage())
                        .startsWith("Failed to append record because it was part of a batch");
    }

    /** Takes the producer's answers in their order. Returns whether the record must be sent again. */
    boolean keeps(ProducerRecord<byte[], byte[]> record, @Nullable Exception error, Runnable sendAgain) {
        if (error == null ? empty : !isBystander(error)) {
            return false;
        }
        Key key = record.key() == null ? null : new Key(record.topic(), ByteBuffer.wrap(record.key()));
        synchronized (this) {
            if (error == null && !keys.contains(key)) {
                return false;
            }
            if (key != null) {
                keys.add(key);
            }
            sends.add(sendAgain);
            empty = false;
            return true;
        }
    }

    boolean isEmpty() {
        return empty;
    }

    /** The sends in their order. No record may await its answer. */
    synchronized List<Runnable> take() {
        List<Runnable> taken = List.copyOf(sends);
        sends.clear();
        keys.clear();
        empty = true;
        return taken;
    }
}
