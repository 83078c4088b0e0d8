package io.ottla.http.rest.member.state;

import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;

/**
 * What a client has received of a member's stream, by its own word.
 *
 * @param next the offset behind the last record of each partition
 * @param topicIds of those topics for which the client names one
 */
public record LastEvent(Map<TopicPartition, Long> next, Map<String, String> topicIds) {
    /** Of a client that names none. */
    public static LastEvent none() {
        return new LastEvent(Map.of(), Map.of());
    }

    /** Without the offsets that belong to a deleted topic of the same name. */
    Map<TopicPartition, Long> offsetsIn(Map<String, String> currentIds) {
        Map<TopicPartition, Long> offsets = new HashMap<>(next);
        offsets.keySet().removeIf(partition -> isOfAnother(partition.topic(), currentIds));
        return offsets;
    }

    boolean isOfAnother(String topic, Map<String, String> currentIds) {
        String named = topicIds.get(topic);
        return named != null && !named.equals(currentIds.getOrDefault(topic, named));
    }
}
