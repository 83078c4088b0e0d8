package io.ottla.actors.partition.state;

import io.ottla.actors.reply.Reply;
import java.util.function.Consumer;
import org.apache.kafka.common.protocol.Errors;

/**
 * Verifies, before a transaction's first batch is appended, that the transaction is open and includes the partition
 * (KIP-890). A late batch could otherwise start a hanging transaction.
 *
 * @param producerId the producer of the batch
 * @param producerEpoch its epoch
 * @param addsPartition whether the batch adds the partition to the transaction (transaction version 2). The producer must then begin with
 *     sequence number 0 in a partition that does not know it
 * @param verify asks the transaction's coordinator, which may add the partition; any thread may answer
 */
public record TransactionCheck(
        long producerId, short producerEpoch, boolean addsPartition, Consumer<Reply<Errors>> verify) {
    /** A check for a transaction of version 1, whose partitions were added before. */
    public TransactionCheck(long producerId, short producerEpoch, Consumer<Reply<Errors>> verify) {
        this(producerId, producerEpoch, false, verify);
    }
}
