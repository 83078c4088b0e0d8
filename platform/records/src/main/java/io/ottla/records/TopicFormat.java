package io.ottla.records;

import com.fasterxml.jackson.databind.JsonNode;
import io.ottla.schemas.UnfitData;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/** Reads the records of topics that have a format of their own, such as {@code __consumer_offsets}. Found by {@link ServiceLoader}. */
public interface TopicFormat {
    /** A record as JSON; a tombstone has no value. */
    record Read(JsonNode key, @Nullable JsonNode value) {}

    /** Whether the topic has this format. */
    boolean covers(String topic);

    /**
     * The record.
     *
     * @throws UnfitData if it has another format, or an unknown kind
     */
    Read read(String topic, byte[] key, byte @Nullable [] value);
}
