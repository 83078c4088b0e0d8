package io.ottla.actors.partition.state;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;

/**
 * The registry and Connect write their durable topics in transactions. If a power failure took the coordinator's records and left theirs,
 * those transactions would hang, and their producers' epochs would fall behind those of the topics. So a replica of the transaction log is
 * durable once it takes a record of theirs.
 */
public final class ServiceTransactions {
    private static final List<ByteBuffer> ID_PREFIXES = List.of(
            StandardCharsets.UTF_8.encode("ottla-registry-"), StandardCharsets.UTF_8.encode("connect-cluster-"));

    /** A key has its version and the id's length before the transactional id. */
    private static final int ID_AT = 2 * Short.BYTES;

    private ServiceTransactions() {}

    /** Whether these checked batches of the transaction log have such a record. */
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
