package io.ottla.actors.simulation.cluster;

import io.ottla.actors.partition.Partition;
import io.ottla.storage.cleaning.CompactedSegment;
import io.ottla.storage.cleaning.CompactionOwner;
import io.ottla.storage.cleaning.LogCompaction;
import io.ottla.storage.compaction.CompactionOptions;
import java.util.Optional;

/** One real compaction of a replica's log. It stands in for {@code CleaningRound}, and the log goes on between its start and its work. */
final class SimulatedCleaner implements CompactionOwner {
    private static final CompactionOptions SMALL = new CompactionOptions(1 << 16, 0.9, 0);

    private final SimulatedWorld world;
    private final HostedReplica replica;

    SimulatedCleaner(SimulatedWorld world, HostedReplica replica) {
        this.world = world;
        this.replica = replica;
    }

    void begin() {
        if (!replica.isOpen()) {
            return;
        }
        Optional<LogCompaction> started = replica.ask(reply -> new Partition.StartCompaction(world.wallMs(), reply));
        started.ifPresent(compaction -> {
            if (world.rules.keeps(Rule.KEEP_DELETIONS) && !allAreInSync()) {
                compaction.keepDeletions();
            }
            // The next look at this log comes at the next tick, at the earliest.
            replica.after(world.random.nextInt((int) ClusterTraffic.TICK_MS), () -> run(compaction));
        });
    }

    private boolean allAreInSync() {
        return replica.node
                .image()
                .topics()
                .topic(SimulatedWorld.TOPIC)
                .flatMap(topic -> topic.partition(replica.handle().id().partition()))
                .filter(partition -> partition.isr().containsAll(partition.replicas()))
                .isPresent();
    }

    private void run(LogCompaction compaction) {
        if (replica.isOpen()) {
            var result = compaction.run(SMALL, moved -> {}, this);
            if (result.bytesBefore() > 0) {
                world.trace.tell(() -> "node " + replica.node.id() + " compacts "
                        + replica.handle().id().partition() + ": " + result);
            }
        }
    }

    @Override
    public boolean replace(CompactedSegment compacted) {
        return replica.<Boolean>ask(reply -> new Partition.ReplaceSegments(compacted, reply));
    }

    @Override
    public void finish(LogCompaction compaction, long endOffset) {
        replica.<Boolean>ask(reply -> new Partition.FinishCompaction(compaction, endOffset, reply));
    }
}
