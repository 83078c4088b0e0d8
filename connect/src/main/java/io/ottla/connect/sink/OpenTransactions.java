package io.ottla.connect.sink;

import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;

/** The partitions in which a sink that reads committed records waits behind an open transaction. Time is an argument. */
final class OpenTransactions {
    /** The default of transaction.max.timeout.ms. Until then the records of a transaction are no work for the sink. */
    private static final long LONGEST_MS = 900_000;

    private final Map<TopicPartition, Wait> waits = new HashMap<>();
    private long withheld;

    private record Wait(TopicPartition partition, long offset, long sinceMs) {}

    /** The sink stands at these offsets, before so many records in all, and waits in no other partition. */
    void waitsAt(Map<TopicPartition, Long> offsets, long records, long nowMs) {
        withheld = records;
        waits.values().removeIf(wait -> offsets.getOrDefault(wait.partition(), -1L) != wait.offset());
        offsets.forEach((partition, offset) -> waits.putIfAbsent(partition, new Wait(partition, offset, nowMs)));
    }

    /** Whether a transaction has been open for longer than a producer may ask for. */
    boolean hangs(long nowMs) {
        return waits.values().stream().anyMatch(wait -> nowMs - wait.sinceMs() > LONGEST_MS);
    }

    /** Whether a sink with this lag has nothing to do. */
    boolean isCaughtUp(long lag, long nowMs) {
        return lag == withheld && !hangs(nowMs);
    }

    /** Names the transaction behind which it has waited longest. */
    Optional<String> oldest() {
        return waits.values().stream()
                .min(Comparator.comparingLong(Wait::sinceMs))
                .map(wait -> "an open transaction withholds the records of " + wait.partition() + " from offset "
                        + wait.offset() + " on; see 'ottla transaction list'");
    }
}
