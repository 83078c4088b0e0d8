package io.ottla.actors.health;

import io.ottla.actors.health.state.Finding;
import io.ottla.actors.health.state.WarningKind;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicPartition;

/**
 * The background jobs of one replica. They belong to its handle, so a failure outlasts a reopening of the log and ends when the
 * replica leaves the node. Any thread.
 */
public final class ReplicaWork {
    /** No node has shown that the damaged log can be copied from it. */
    public static final int NO_SOURCE = -1;

    /** No outdated log waits for its leader. */
    public static final long NO_PROOF = -1;

    private final WorkWatch opening = new WorkWatch();
    private final WorkWatch reading = new WorkWatch();
    private final WorkWatch flush = new WorkWatch();
    private final WorkWatch retention = new WorkWatch();
    private final WorkWatch compaction = new WorkWatch();
    private final WorkWatch rebuild = new WorkWatch();

    private final AtomicLong suspect = new AtomicLong(-1);

    private volatile boolean unfillable;
    private volatile boolean keepsExpired;
    private volatile long awaitsProofBelow = NO_PROOF;
    private volatile boolean hasProofFailed;
    private volatile int wholeSource = NO_SOURCE;

    /** A read at this offset failed, or its records were of no use. The segment is checked within a second. */
    public void suspect(long offset) {
        suspect.set(offset);
    }

    /** The offset that was suspected last since the last call. */
    public OptionalLong takeSuspect() {
        long offset = suspect.getAndSet(-1);
        return offset < 0 ? OptionalLong.empty() : OptionalLong.of(offset);
    }

    /** Whether the last repair has found that the other replicas' batches do not fit a hole of the log. */
    public boolean isUnfillable() {
        return unfillable;
    }

    public void unfillable(boolean isUnfillable) {
        unfillable = isUnfillable;
    }

    /** Whether the last retention check has kept a segment for the unfinished jobs of a queue. */
    public boolean keepsExpired() {
        return keepsExpired;
    }

    public void keepsExpired(boolean keeps) {
        keepsExpired = keeps;
    }

    /** An outdated log is to be copied again, once its leader has served the records below this offset; else {@link #NO_PROOF}. */
    public long awaitsProofBelow() {
        return awaitsProofBelow;
    }

    public void awaitsProofBelow(long offset) {
        awaitsProofBelow = offset;
    }

    /** Whether the last leader that was asked for the log's records has not served them all. */
    public boolean hasProofFailed() {
        return hasProofFailed;
    }

    public void proofFailed(boolean hasFailed) {
        hasProofFailed = hasFailed;
    }

    /** The node that has served intact all the records that a new copy of the log would give up, or {@link #NO_SOURCE}. */
    public int wholeSource() {
        return wholeSource;
    }

    public void wholeSource(int node) {
        wholeSource = node;
    }

    /** Fails while the node lacks the permission to read a file of the open log. */
    public WorkWatch reading() {
        return reading;
    }

    /** Watches the fsyncs of the log. */
    public WorkWatch flush() {
        return flush;
    }

    /** Watches the removal of expired segments. */
    public WorkWatch retention() {
        return retention;
    }

    /** Watches compaction. */
    public WorkWatch compaction() {
        return compaction;
    }

    /** Watches the rebuilding of the log from tiered storage. */
    public WorkWatch rebuild() {
        return rebuild;
    }

    /** The log is open. A retention check that came while it was closed was dropped. */
    public void opened() {
        opening.succeeded();
        retention.ended();
    }

    /** The replica cannot use its log. */
    public void wentOffline(Throwable cause) {
        opening.failed(cause);
        retention.ended();
    }

    /** Reports the jobs that are in trouble, as a {@link WarningSource} does. */
    public void look(TopicPartition partition, long nowMs, Consumer<Finding> found) {
        opening.finding(WarningKind.OFFLINE_REPLICA, partition, nowMs)
                .or(() -> reading.finding(WarningKind.OFFLINE_REPLICA, partition, nowMs))
                .ifPresent(found);
        rebuild.finding(WarningKind.TIERED_STORAGE, partition, nowMs).ifPresent(found);
        flush.finding(WarningKind.FLUSH, partition, nowMs).ifPresent(found);
        retention.finding(WarningKind.RETENTION, partition, nowMs).ifPresent(found);
        compaction.finding(WarningKind.COMPACTION, partition, nowMs).ifPresent(found);
    }
}
