package io.ottla.connect.sink;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/** The partitions in which a sink that reads committed records waits behind an open transaction. Time is an argument. */
final class OpenTransactions {
    private final Map<TopicPartition, Wait> waits = new HashMap<>();

    private record Wait(TopicPartition partition, long offset, long sinceMs) {}

    /** The sink stands at these offsets, and waits in no other partition. */
    void waitsAt(Map<TopicPartition, Long> offsets, long nowMs) {
        waits.values().removeIf(wait -> offsets.getOrDefault(wait.partition(), -1L) != wait.offset());
        offsets.forEach((partition, offset) -> waits.putIfAbsent(partition, new Wait(partition, offset, nowMs)));
    }

    /** Names a transaction behind which it has waited since this time or longer. */
    Optional<String> since(long atMs) {
        return waits.values().stream()
                .filter(wait -> wait.sinceMs() <= atMs)
                .min(Comparator.comparingLong(Wait::sinceMs))
                .map(wait -> "an open transaction withholds the records of " + wait.partition() + " from offset "
                        + wait.offset() + " on; see 'ottla transaction list'");
    }
}
