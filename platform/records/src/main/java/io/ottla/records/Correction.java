package io.ottla.records;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.schemas.UnfitData;
import java.util.Arrays;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/**
 * The rules for a record that is written from another one. In its own topic, it replaces the original only with the same bytes of the key
 * and in the same partition. For one thread.
 *
 * @param topic where it goes
 * @param decoder reads keys and values by the schemas of that topic's registry
 */
public record Correction(String topic, RecordDecoder decoder) {
    /**
     * Whether the original's key already holds this data. Encoding it anew could change its schema id, or the order of its parts.
     *
     * @param subject the one that was chosen for the key; null for the topic's
     */
    public boolean keepsKey(ConsumerRecord<byte[], byte[]> original, JsonNode data, @Nullable String subject) {
        Payload key = original.topic().equals(topic)
                ? decoder.inContext(subject == null ? "" : FramedData.contextOf(subject))
                        .showKey(original)
                : null;
        decoder.outage().ifPresent(outage -> {
            throw outage;
        });
        if (key == null || key.problem() != null) {
            return false;
        }
        boolean inSubject = subject == null
                || subject.equals(topic + "-key")
                || (key.schema() != null && subject.equals(key.schema().subject()));
        return inSubject && key.json().equals(Correction::compare, data);
    }

    /** Tools such as jq write 1.0 as 1. */
    private static int compare(JsonNode one, JsonNode other) {
        return one.isNumber() && other.isNumber()
                ? one.decimalValue().compareTo(other.decimalValue())
                : one.equals(other) ? 0 : 1;
    }

    /** The original's partition if topic and key are the same, because clients hash keys differently. Else null. */
    public @Nullable Integer partition(ConsumerRecord<byte[], byte[]> original, byte @Nullable [] key) {
        return original.topic().equals(topic) && Arrays.equals(original.key(), key) ? original.partition() : null;
    }

    /** Refuses to encode data anew of which {@link Payload#omitted} says that its text lacks fields. */
    public static void requireWhole(@Nullable String omitted) {
        if (omitted != null) {
            throw new UnfitData(omitted
                    + ". Encoding the data anew would lose them; register the writer's schema, or keep the bytes");
        }
    }
}
