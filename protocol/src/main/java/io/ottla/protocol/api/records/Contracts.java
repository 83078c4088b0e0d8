package io.ottla.protocol.api.records;

import io.ottla.actors.partition.AppendReply;
import io.ottla.protocol.api.ClientConnection;
import io.ottla.protocol.api.RequestContext;
import io.ottla.storage.append.AppendResult;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

/** Checks producers' batches against their topics' data contracts, and takes scheduled records. Event loops call it, so it does not block. */
public interface Contracts {
    /** Admits every batch. */
    Contracts NONE = (batch, then) -> then.accept(Verdict.PASSED);

    /**
     * A batch that its log has not validated yet. It may be read until its verdict is given.
     *
     * @param settings the overrides of its topic
     * @param acknowledged whether its producer waits for an answer
     * @param deadlineMs the {@code Uptime} at which its request times out
     */
    record Batch(
            RequestContext context,
            TopicPartition partition,
            Map<String, String> settings,
            MemoryRecords records,
            boolean acknowledged,
            long deadlineMs) {}

    /**
     * The result of a check.
     *
     * @param objection null if the batch may be stored
     * @param answered is told what the partition answers
     * @param stored the batch that is stored in the place of a batch of scheduled records
     */
    record Verdict(
            AppendResult.@Nullable Rejected objection,
            Consumer<AppendReply> answered,
            @Nullable MemoryRecords stored) {
        /** Nothing is wrong. */
        public static final Verdict PASSED = new Verdict(null, answer -> {});

        /** A verdict on a batch that stays as it is. */
        public Verdict(AppendResult.@Nullable Rejected objection, Consumer<AppendReply> answered) {
            this(objection, answered, null);
        }
    }

    /** Gives exactly one verdict, on any thread. A connection's batches for one topic get theirs in order. */
    void check(Batch batch, Consumer<Verdict> then);

    /** Whether a batch of this connection and topic awaits its verdict. Later ones must follow it, even if the contract has ended. */
    default boolean holds(ClientConnection connection, String topic) {
        return false;
    }
}
