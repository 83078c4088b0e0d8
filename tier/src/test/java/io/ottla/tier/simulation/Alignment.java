package io.ottla.tier.simulation;

import io.ottla.actors.marker.TransactionEnd;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.partition.state.TierAlignment;
import io.ottla.actors.partition.state.TierAlignment.Need;
import io.ottla.storage.Handover;
import io.ottla.storage.PartitionLog;
import io.ottla.tier.simulation.SimulatedReplica.Role;
import io.ottla.tier.store.Priority;
import io.ottla.tier.work.Lane;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.OptionalLong;

/** What {@code Rebuilding} does with the decisions of {@link TierAlignment}. */
final class Alignment {
    static final long UNTOLD = -1;

    private final SimulatedReplica replica;
    private final NodeProcess process;
    private final World world;
    private final PartitionLog log;
    private long toldLeast;
    /** Counts roles, so that the answers for an earlier one are ignored. */
    private int turn;

    private boolean waiting;
    private boolean askedStore;

    Alignment(SimulatedReplica replica) {
        this.replica = replica;
        this.process = replica.process;
        this.world = process.cluster.world;
        this.log = replica.log;
    }

    void begin(long told) {
        giveUp();
        toldLeast = told;
        askedStore = false;
        replica.role = replica.leader == PartitionImage.NO_LEADER ? Role.IDLE : Role.ALIGNING;
        if (replica.role == Role.ALIGNING) {
            proceed();
        }
    }

    void giveUp() {
        turn++;
        waiting = false;
    }

    void configured() {
        if (replica.role == Role.ALIGNING) {
            proceed();
        } else if (replica.leads() && TierAlignment.ofLeader(log.view(), replica.tier, List.of()) != Need.NOTHING) {
            replica.role = Role.IDLE;
        } else if (replica.role == Role.FOLLOWING && !mayFollow()) {
            begin(UNTOLD);
        }
    }

    private boolean willLead() {
        return replica.leader == process.nodeId();
    }

    private Need needToFollow() {
        return TierAlignment.ofFollower(log.view(), replica.tier, process.cluster.shape.skipsToTail());
    }

    private boolean mayFollow() {
        return needToFollow() == Need.NOTHING || needToFollow() == Need.SHORTCUT;
    }

    private Need need() {
        TierPointer tier = replica.tier;
        if (willLead()) {
            return sabotaged(TierAlignment.ofLeader(log.view(), tier, log.producers()));
        }
        boolean told = toldLeast != UNTOLD && tier.hasRecords() && toldLeast <= tier.end();
        return told && mayFollow() ? Need.REBUILD : needToFollow();
    }

    private Need sabotaged(Need need) {
        if (world.breaks(BrokenRule.EVERY_ELECTION_ASKS_THE_STORE)
                && need == Need.NOTHING
                && replica.tier.hasRecords()
                && !askedStore) {
            return Need.MARKERS;
        }
        boolean skips = (need == Need.REBUILD && world.breaks(BrokenRule.A_LEADER_SKIPS_ITS_REBUILD))
                || (need == Need.MARKERS && world.breaks(BrokenRule.A_LEADER_SKIPS_THE_MARKERS));
        return skips ? Need.NOTHING : need;
    }

    private void proceed() {
        Need need = need();
        if (need == Need.RESTART && !replica.survives(() -> log.truncateFullyAndStartAt(replica.tier.start()))) {
            return;
        }
        if (need == Need.NOTHING || need == Need.RESTART) {
            takeRole();
        } else if (need != Need.WAIT && !waiting) {
            ask();
        }
    }

    private void ask() {
        TierPointer tier = replica.tier;
        long least = toldLeast == UNTOLD || process.cluster.shape.skipsToTail() ? tier.end() : toldLeast;
        int asked = turn;
        waiting = true;
        process.execute(Lane.REBUILD, () -> {
            try {
                Handover handover = process.binding.forReads(Priority.REBUILD).handover(tier, least);
                later(asked, world.delayMs(), () -> handedOver(handover, tier.history()));
            } catch (IOException failure) {
                world.trace("NO_HANDOVER", replica, failure.getMessage());
                later(asked, 300, () -> {
                    if (!willLead() && mayFollow()) {
                        takeRole();
                    } else {
                        proceed();
                    }
                });
            }
        });
    }

    private void later(int asked, long delayMs, Runnable step) {
        process.after(delayMs, () -> {
            if (asked == turn) {
                waiting = false;
                step.run();
            }
        });
    }

    private void handedOver(Handover handover, int history) {
        Need need = need();
        TierPointer tier = replica.tier;
        if (need == Need.NOTHING
                || need == Need.WAIT
                || history != tier.history()
                || !tier.hasRecords()
                || (willLead() && handover.offset() != tier.end())) {
            proceed();
            return;
        }
        askedStore = true;
        if (need != Need.MARKERS && !rebuild(handover)) {
            return;
        }
        if (willLead() && !world.breaks(BrokenRule.A_LEADER_SKIPS_THE_MARKERS)) {
            for (TransactionEnd end : TierAlignment.markers(log.producers(), handover)) {
                world.note(World.Event.MARKERS, replica, end);
                replica.endTransaction(end);
            }
        }
        takeRole();
    }

    private boolean rebuild(Handover handover) {
        world.note(willLead() ? World.Event.LEADER_REBUILD : World.Event.FOLLOWER_REBUILD, replica, handover.offset());
        Handover taken = world.breaks(BrokenRule.A_REBUILD_FORGETS_THE_PRODUCERS)
                ? new Handover(handover.offset(), handover.epochs(), ByteBuffer.allocate(0), handover.aborted())
                : handover;
        return replica.survives(() -> log.tiering().rebuild(taken));
    }

    private void takeRole() {
        giveUp();
        boolean current = process.cluster.journal.isCurrent(replica.id.topicId(), replica.epoch);
        if (willLead() && current && replica.oracle.cut.isPresent()) {
            log.truncateTo(replica.oracle.cut.getAsLong());
            replica.oracle.cut = OptionalLong.empty();
            proceed();
            return;
        }
        replica.role = willLead() ? Role.LEADING : Role.FOLLOWING;
        if (willLead()) {
            log.updateHighWatermark(replica.tier.next());
            replica.attach();
            log.startLeaderEpoch(replica.epoch);
        }
        replica.replication.begin();
        world.trace("ROLE", replica);
        if (willLead() && current) {
            process.cluster.replicaInvariants.tookOver(replica);
        }
    }
}
