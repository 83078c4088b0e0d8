package io.ottla.actors.simulation.cluster;

import io.ottla.actors.partition.AppendReply;
import io.ottla.actors.partition.Partition;
import io.ottla.actors.partition.PartitionView;
import io.ottla.actors.partition.state.TransactionCheck;
import io.ottla.actors.reply.Reply;
import io.ottla.storage.LogView;
import io.ottla.storage.append.AppendOrigin;
import io.ottla.storage.batch.BatchHeader;
import io.ottla.storage.producer.ProducerStateSummary;
import java.time.Duration;
import java.util.List;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/** A {@link Workload}'s access to one real replica, from one leader epoch on. Each batch has one record, whose timestamp is its value. */
public final class ReplicaAccess {
    private final SimulatedWorld world;
    private final HostedReplica replica;
    private final int epoch;

    ReplicaAccess(SimulatedWorld world, HostedReplica replica) {
        this.world = world;
        this.replica = replica;
        this.epoch = replica.view().map(PartitionView::leaderEpoch).orElse(-1);
    }

    /** The only record of a batch that stands for this value. */
    public static SimpleRecord recordOf(long value) {
        return new SimpleRecord(value, new byte[0]);
    }

    /** The replica's node. */
    public int node() {
        return replica.node.id();
    }

    /** The replica's partition. */
    public int partition() {
        return replica.handle().id().partition();
    }

    /** The leader epoch that the replica showed at first. */
    public int epoch() {
        return epoch;
    }

    /** Whether the process is the same, and the replica leads in that epoch. */
    public boolean lasts() {
        PartitionView view = replica.handle().leadingView();
        return isSameProcess() && view != null && view.leaderEpoch() == epoch;
    }

    /** Whether the process still runs, so that it can answer those who wait. */
    public boolean isSameProcess() {
        return replica.node.runs(replica.process);
    }

    /** Whether the process is there and does nothing; what comes meanwhile it does later. */
    public boolean standsStill() {
        return replica.node.isIn(replica.process) && !replica.node.isRunning();
    }

    /** What readers see of the log. */
    public LogView log() {
        return replica.view().orElseThrow().log();
    }

    /** The value of the record at an offset. */
    public long at(long offset) {
        return replica.log.at(offset).value();
    }

    /** The producers that the log knows. */
    public List<ProducerStateSummary> producers() {
        return replica.producers();
    }

    /** Appends a record as a coordinator of that epoch does. */
    public void append(long value, Reply<Errors> reply) {
        append(MemoryRecords.withRecords(Compression.NONE, recordOf(value)), AppendOrigin.COORDINATOR, null, reply);
    }

    /** Appends with acks=all. Only a client's batch names no epoch. The answer is given in a later step, if the process lives then. */
    public void append(
            MemoryRecords batch, AppendOrigin origin, @Nullable TransactionCheck check, Reply<Errors> reply) {
        long value = BatchHeader.maxTimestamp(batch.buffer(), 0);
        short acks = (short) (world.rules.keeps(Rule.ACKNOWLEDGE_ONCE_COMMITTED) ? -1 : 1);
        int named = origin == AppendOrigin.CLIENT ? -1 : epoch;
        boolean mustFail = named >= 0
                && replica.view().filter(view -> view.leaderEpoch() > named).isPresent();
        int sent = world.rules.keeps(Rule.NAME_THE_EPOCH) ? named : -1;
        replica.handle()
                .tell(new Partition.Append(
                        batch,
                        acks,
                        origin,
                        sent,
                        check,
                        answer -> replica.after(0, () -> {
                            if (answer instanceof AppendReply.Accepted accepted) {
                                requireRefused(mustFail);
                                world.invariants.acknowledged(partition(), accepted.baseOffset(), value);
                            }
                            reply.complete(
                                    answer instanceof AppendReply.Refused refused ? refused.error() : Errors.NONE);
                        })));
    }

    private void requireRefused(boolean mustFail) {
        if (mustFail) {
            throw new Invariants.Violation(
                    Invariant.REFUSED_IS_NOT_WRITTEN, "node " + node() + " accepts a batch of the past epoch " + epoch);
        }
    }

    long wallMs() {
        return world.wallMs();
    }

    /** Asks for DeleteRecords, if the topic allows it. */
    void deleteBefore(long offset) {
        if (world.rules.logs().isDeleted()) {
            world.trace.tell(() -> "node " + node() + " is asked to purge " + partition() + " before " + offset);
            world.invariants.purged(partition(), offset);
            replica.handle().tell(new Partition.DeleteRecords(offset, Duration.ofSeconds(1), answer -> {}));
        }
    }

    /** Has the node's cleaner look at the log. */
    void compact() {
        if (world.rules.logs().isCompacted()) {
            new SimulatedCleaner(world, replica).begin();
        }
    }

    /** Makes sure that a transaction is open and has this partition. */
    public void verify(TransactionCheck check, Reply<Errors> reply) {
        replica.handle()
                .tell(new Partition.VerifyTransaction(check, error -> replica.after(0, () -> reply.complete(error))));
    }
}
