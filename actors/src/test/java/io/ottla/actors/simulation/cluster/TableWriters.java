package io.ottla.actors.simulation.cluster;

import io.ottla.storage.append.AppendOrigin;
import io.ottla.storage.config.CleanupPolicy;
import io.ottla.storage.config.LogConfig;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** Writers that set and delete keys, on logs that shrink: by compaction, by retention and by DeleteRecords. Partition 1 is mostly idle. */
final class TableWriters implements Workload {
    private static final int TICKS_IN_PEACE = 300;

    private Optional<SimulatedCluster> begun = Optional.empty();
    private long ticksLeft = Long.MAX_VALUE;

    @Override
    public int partitions() {
        return 2;
    }

    @Override
    public boolean bringsAnOperator() {
        return true;
    }

    @Override
    public boolean bearsUncleanElections() {
        return true;
    }

    @Override
    public LogConfig logs(LogConfig usual, Random random) {
        return usual.toBuilder()
                .segmentBytes(600)
                .indexIntervalBytes(200)
                .fileDeleteDelayMs(0)
                .cleanupPolicy(
                        switch (random.nextInt(4)) {
                            case 0 -> Set.of(CleanupPolicy.COMPACT);
                            case 1 -> Set.of(CleanupPolicy.DELETE);
                            default -> Set.of(CleanupPolicy.COMPACT, CleanupPolicy.DELETE);
                        })
                .retentionMs(random.nextInt(3) == 0 ? 2_000 : -1)
                .deleteRetentionMs(random.nextBoolean() ? 1_000 : 60_000)
                .build();
    }

    @Override
    public boolean removesRecords() {
        return true;
    }

    @Override
    public void begin(SimulatedCluster cluster) {
        begun = Optional.of(cluster);
    }

    @Override
    public void tick(int node) {
        if (begun.isEmpty() || ticksLeft-- <= 0) {
            return;
        }
        SimulatedCluster cluster = begun.get();
        Random random = cluster.random();
        for (int partition = 0; partition < partitions(); partition++) {
            if (random.nextInt(partition == 0 ? 2 : 20) == 0) {
                cluster.leadership(node, partition).ifPresent(leader -> write(leader, 1 + random.nextInt(4)));
            }
            if (random.nextInt(50) == 0) {
                cluster.leadership(node, partition).ifPresent(leader -> purge(leader, random));
            }
            if (random.nextInt(15) == 0) {
                cluster.replica(node, partition).ifPresent(ReplicaAccess::compact);
            }
        }
    }

    /** No write is repeated, so a deposed leader's tail differs from what takes its place. */
    private static void write(ReplicaAccess leader, int count) {
        for (int i = 0; i < count; i++) {
            MemoryRecords batch = MemoryRecords.withRecords(Compression.NONE, Table.recordOf(leader.wallMs() + i));
            leader.append(batch, AppendOrigin.CLIENT, null, error -> {});
        }
    }

    private static void purge(ReplicaAccess leader, Random random) {
        long start = leader.log().logStartOffset();
        long committed = leader.log().highWatermark();
        leader.deleteBefore(random.nextInt(8) == 0 ? committed : Math.min(committed, start + random.nextInt(20)));
    }

    @Override
    public void peace() {
        ticksLeft = TICKS_IN_PEACE;
    }
}
