package io.ottla.actors.simulation.cluster;

import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.partition.Partition;
import io.ottla.actors.partition.PartitionView;
import io.ottla.actors.partition.state.IsrChange;
import io.ottla.storage.LogView;
import io.ottla.storage.append.AppendOrigin;
import io.ottla.storage.simulated.InMemoryDisk;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** Checks the {@link Invariant}s of one replica after each command, by what it was told and what it shows. */
final class ReplicaChecks {
    private final SimulatedWorld world;
    private final Invariants invariants;
    private final int node;
    private final int partition;
    private final SeenLog log;
    private final InMemoryDisk disk;
    private Partition.@Nullable Lead lead;
    private int minInSync;
    private boolean handsOver;
    private long shownTo;

    ReplicaChecks(SimulatedWorld world, int node, int partition, SeenLog log, InMemoryDisk disk) {
        this.disk = disk;
        this.world = world;
        this.invariants = world.invariants;
        this.node = node;
        this.partition = partition;
        this.log = log;
    }

    /** The replica takes settings that stand for this {@code min.insync.replicas}. */
    void configured(int newMinInSync) {
        minInSync = newMinInSync;
    }

    /** The replica is about to take this command. */
    void before(Partition.Command command) {
        if (command instanceof Partition.Lead next) {
            handsOver &= lead != null && lead.partition().equals(next.partition());
            lead = next;
        } else if (command instanceof Partition.IsrAnswered answered) {
            handsOver &= answered.error() == Errors.NONE;
        }
    }

    void proposes(IsrChange change) {
        handsOver = !change.includes(node);
    }

    /** The replica has taken a command. {@code before} is null if that has opened its log. */
    void after(Partition.Command command, @Nullable PartitionView before, PartitionView now) {
        boolean wasCut =
                before != null && before.log().truncations() != now.log().truncations();
        if (before == null || wasCut || command instanceof Partition.Lead || command instanceof Partition.Follow) {
            LogView view = now.log();
            world.trace.tell(() -> "node " + node + (wasCut ? " has cut" : " has") + " partition " + partition + ": "
                    + view.logStartOffset() + " to " + view.logEndOffset() + ", watermark " + view.highWatermark()
                    + ", " + view.epochStarts());
        }
        if (wasCut && !isCopiedAgain(now.log())) {
            checkCut(now.log().logEndOffset(), before.log().highWatermark());
        }
        if (before == null || wasCut || command instanceof Partition.FinishCompaction) {
            log.forget();
            shownTo = 0;
        }
        log.readOn(now.log());
        invariants.starts(partition, node, log.startOffset(), world.expiredBelow());
        boolean elected =
                now.leads() && (before == null || !before.leads() || before.leaderEpoch() != now.leaderEpoch());
        if (elected) {
            invariants.leads(partition, now.leaderEpoch(), node);
            invariants.holds(partition, node, log);
        }
        if (before != null && now.leads() && lead != null) {
            checkLeader(command, lead, before.log(), now);
        }
        for (; shownTo < now.log().highWatermark(); shownTo++) {
            log.find(shownTo).ifPresent(entry -> invariants.shows(partition, shownTo, entry));
        }
        if (command instanceof Partition.FromLeader) {
            invariants.holds(partition, node, log);
        }
    }

    /** A compacted log may be given up whole. No election may count on it then, which {@link Invariants#holds} checks. */
    private boolean isCopiedAgain(LogView now) {
        return world.rules.logs().isCompacted() && now.logEndOffset() == log.startOffset();
    }

    private void checkCut(long newEnd, long highWatermark) {
        for (long offset = newEnd; offset < log.endOffset(); offset++) {
            SeenLog.Entry entry = log.find(offset).orElse(null);
            if (entry == null) {
                continue;
            }
            invariants.cuts(partition, node, offset, highWatermark);
            boolean committed = offset < highWatermark
                    || (invariants.wasShown(partition, offset, entry)
                            && !(world.rules.logs().isCompacted()
                                    && invariants.mayBeCompacted(partition, offset, log)));
            if (committed && !SeenLog.isSetAside(disk, partition, offset, entry)) {
                throw new Invariants.Violation(
                        Invariant.CUT_IS_SET_ASIDE,
                        "node " + node + " destroys the committed " + entry + " at offset " + offset + " of partition "
                                + partition);
            }
        }
    }

    private void checkLeader(Partition.Command command, Partition.Lead told, LogView before, PartitionView now) {
        PartitionImage decided = told.partition();
        boolean enough = decided.isr().size() >= decided.minInSync(minInSync);
        if (now.log().highWatermark() > before.highWatermark()) {
            invariants.moves(partition, node, enough && decided.elr().isEmpty());
        }
        if (command instanceof Partition.Append append && now.log().logEndOffset() > before.logEndOffset()) {
            requireNot(append.requiredAcks() == -1 && !enough, "with acks=all while too few are in sync");
            requireNot(append.leaderEpoch() >= 0 && append.leaderEpoch() != now.leaderEpoch(), "of another epoch");
            requireNot(append.origin() == AppendOrigin.CLIENT && told.mirror().isPresent(), "to a read-only topic");
            requireNot(handsOver, "while it hands the leadership over");
        }
    }

    private void requireNot(boolean forbidden, String how) {
        if (forbidden) {
            throw new Invariants.Violation(
                    Invariant.REFUSED_IS_NOT_WRITTEN,
                    "node " + node + " writes a batch of partition " + partition + " " + how);
        }
    }
}
