package io.ottla.actors.partition;

import io.ottla.actors.reply.Reply;
import io.ottla.storage.append.RecordError;
import java.util.List;
import org.apache.kafka.common.protocol.Errors;

/** The result of a {@link Partition.Append}. */
public sealed interface AppendReply {

    /**
     * The batch is in the log, and as durable as its {@code acks} require.
     *
     * @param baseOffset the offset of its first record
     * @param lastOffset the offset of its last record
     * @param logAppendTimeMs the time it was given where the topic uses LogAppendTime, else -1
     * @param logStartOffset the first offset of the log
     */
    record Accepted(long baseOffset, long lastOffset, long logAppendTimeMs, long logStartOffset)
            implements AppendReply {}

    /**
     * The batch is a duplicate that is older than its producer's last five batches, and is as durable as its {@code acks} require. Clients
     * treat DUPLICATE_SEQUENCE_NUMBER as a success with an unknown offset.
     *
     * @param logStartOffset the first offset of the log
     */
    record Repeated(long logStartOffset) implements AppendReply {}

    /**
     * The batch was refused, or it is unknown whether it will be committed (REQUEST_TIMED_OUT, NOT_LEADER_OR_FOLLOWER).
     *
     * @param error the code for the client
     * @param message what was wrong with it, in words; empty when the code says it all
     * @param recordErrors the records at fault, where single ones are (KIP-467)
     * @param logStartOffset the first offset of the log, -1 if unknown
     */
    record Refused(Errors error, String message, List<RecordError> recordErrors, long logStartOffset)
            implements AppendReply {
        /** A refusal that its code explains. */
        public static Refused of(Errors error) {
            return new Refused(error, "", List.of(), -1L);
        }
    }

    /** A reply whose sender may withdraw the append until the replica claims it. */
    interface Withdrawable extends Reply<AppendReply> {
        /** Claims the append for the actor. Returns false if it was withdrawn; its batches must not be read then. */
        boolean claim();

        /** Reports that the batches are in the log. Their buffer is not read again while the reply waits for followers or an fsync. */
        void stored();
    }
}
