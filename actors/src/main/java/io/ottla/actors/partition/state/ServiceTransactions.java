package io.ottla.actors.partition.state;

import io.ottla.limits.conventions.ScheduledTopic;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;

/**
 * Recognises the transactions of the schema registry, of Connect and of scheduled records, which write to topics that are fsynced.
 * A power failure could lose the
 * coordinator's records and keep the records in those topics. The transactions would then hang, and the coordinator's producer epochs would
 * fall behind those in the topics. So a replica of the transaction log fsyncs every append once it has stored a record of such a
 * transaction.
 */
public final class ServiceTransactions {
    private static final List<ByteBuffer> ID_PREFIXES = List.of(
            StandardCharsets.UTF_8.encode("ottla-registry-"),
            StandardCharsets.UTF_8.encode("connect-cluster-"),
            StandardCharsets.UTF_8.encode(ScheduledTopic.MOVER + "-"));

    /** A key has its version and the id's length before the transactional id. */
    private static final int ID_AT = 2 * Short.BYTES;

    private ServiceTransactions() {}

    /** Whether these validated batches of the transaction log have a record with a transactional id of one of these. */
    public static boolean areIn(MemoryRecords batches) {
        for (Record record : batches.records()) {
            ByteBuffer key = record.key();
            if (key != null && ID_PREFIXES.stream().anyMatch(prefix -> hasPrefix(key, prefix))) {
                return true;
            }
        }
        return false;
    }

    private static boolean hasPrefix(ByteBuffer key, ByteBuffer prefix) {
        return key.remaining() >= ID_AT + prefix.remaining()
                && key.slice(key.position() + ID_AT, prefix.remaining()).equals(prefix);
    }
}
