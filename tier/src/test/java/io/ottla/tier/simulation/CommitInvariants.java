package io.ottla.tier.simulation;

import static io.ottla.tier.simulation.Invariant.T10_READS_ARE_THE_LOG;
import static io.ottla.tier.simulation.Invariant.T13_A_STORE_AHEAD_IS_LEFT_ALONE;
import static io.ottla.tier.simulation.Invariant.T1_ONLY_THE_LEADER_COMMITS;
import static io.ottla.tier.simulation.Invariant.T3_OBJECTS_NEVER_CHANGE;
import static io.ottla.tier.simulation.Invariant.T6_DELETED_STAYS_DELETED;

import io.ottla.actors.controller.AlterTiers;
import io.ottla.actors.controller.TierChange;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.tier.TierPointer;
import java.io.IOException;
import java.util.Map;
import org.apache.kafka.common.protocol.Errors;

/** Hands the nodes' changes to the controller, and checks what it commits. */
final class CommitInvariants {
    private final World world;
    private final ManifestInvariants manifests;
    private final Journal journal;
    private final Shape shape;

    CommitInvariants(World world, Store store, Journal journal, Shape shape) {
        this.world = world;
        this.manifests = new ManifestInvariants(world, store, journal);
        this.journal = journal;
        this.shape = shape;
    }

    AlterTiers.Result alter(int broker, long brokerEpoch, TierChange change) {
        if (change instanceof TierChange.BindStore bind && bind.replaces().isPresent()) {
            // The operator of this cluster keeps its first store.
            return new AlterTiers.Result(Errors.NONE, "");
        }
        TierPointer before = journal.pointer();
        AlterTiers.Result result = decide(broker, brokerEpoch, change);
        TierPointer after = journal.pointer();
        if (!after.equals(before)) {
            world.note(World.Event.COMMIT, broker, change.getClass().getSimpleName(), after);
            try {
                moved(broker, change, before, after);
            } catch (IOException failure) {
                world.check(
                        false,
                        T3_OBJECTS_NEVER_CHANGE,
                        "the commit of {} lacks an object: {}",
                        after,
                        failure.getMessage());
            }
        } else if (result.error() == Errors.FENCED_LEADER_EPOCH) {
            world.note(World.Event.REFUSED_COMMIT, broker);
        }
        return result;
    }

    private AlterTiers.Result decide(int broker, long brokerEpoch, TierChange change) {
        if (world.breaks(BrokenRule.A_DEPOSED_LEADER_COMMITS)
                && change instanceof TierChange.Publish publish
                && journal.topic().isPresent()
                && journal.partition().hasLeader()) {
            PartitionImage now = journal.partition();
            return journal.alter(
                    now.leader(),
                    journal.brokerEpoch(now.leader()),
                    new TierChange.Publish(publish.topicId(), 0, now.leaderEpoch(), publish.round()));
        }
        return journal.alter(broker, brokerEpoch, change);
    }

    private void moved(int broker, TierChange change, TierPointer before, TierPointer after) throws IOException {
        if (change instanceof TierChange.Adopt || change instanceof TierChange.Restore) {
            manifests.adopted(before, after);
            return;
        }
        world.check(
                after.start() >= before.start()
                        && (after.end() >= before.end() || before.cut().isPresent()),
                T6_DELETED_STAYS_DELETED,
                "{} follows {}",
                after,
                before);
        if (change instanceof TierChange.Publish publish) {
            world.check(
                    broker == journal.partition().leader()
                            && journal.isCurrent(publish.topicId(), publish.leaderEpoch())
                            && after.version() == before.version() + 1,
                    T1_ONLY_THE_LEADER_COMMITS,
                    "node {} commits {} under {}",
                    broker,
                    publish,
                    journal.partition());
            manifests.checkObjects(before, after);
            manifests.checkEntries(before, after);
            journal.storeIsNewer = false;
        }
        if (after.start() > before.start()) {
            checkExpiry(after.start());
        }
    }

    /** The log start moves only for DeleteRecords, for retention, or over records that the leader never had to keep. */
    private void checkExpiry(long start) {
        Oracle oracle = journal.oracle();
        if (start <= oracle.deletionAsked || (start <= oracle.floor && !journal.storeIsNewer)) {
            return;
        }
        Map.Entry<Long, Batch> last = oracle.log.lowerEntry(start);
        long left = oracle.between(start, Long.MAX_VALUE).stream()
                .mapToLong(batch -> batch.bytes().remaining())
                .sum();
        boolean tooOld = shape.retentionMs() >= 0
                && (last == null
                        || last.getValue().timestamps().stream()
                                .allMatch(ms -> world.wallMs() - Producers.retainedFromMs(ms) > shape.retentionMs()));
        boolean tooMuch = shape.retentionBytes() >= 0 && left >= shape.retentionBytes();
        world.check(
                tooOld || tooMuch,
                journal.storeIsNewer ? T13_A_STORE_AHEAD_IS_LEFT_ALONE : T10_READS_ARE_THE_LOG,
                "the log start moves to {} for no reason, and {} bytes are left",
                start,
                left);
        world.seen.add(World.Event.EXPIRY);
    }
}
