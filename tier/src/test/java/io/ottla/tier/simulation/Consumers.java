package io.ottla.tier.simulation;

import static io.ottla.tier.simulation.Invariant.T10_READS_ARE_THE_LOG;

import io.ottla.actors.partition.Partition;
import io.ottla.storage.LogView;
import io.ottla.storage.TieredView;
import io.ottla.storage.segment.OffsetAndTimestamp;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.protocol.Errors;

/** Readers at random offsets of any replica, searches by time, and DeleteRecords. */
final class Consumers {
    private final Cluster cluster;
    private final World world;
    private final List<Reader> readers = new ArrayList<>();

    Consumers(Cluster cluster) {
        this.cluster = cluster;
        this.world = cluster.world;
    }

    void step() {
        List<HostedReplica> replicas = cluster.replicas();
        readers.removeIf(reader ->
                !replicas.contains(reader.replica) || (reader.fetch() ? world.chance(0.2) : world.chance(0.02)));
        if (readers.size() < 3 && !replicas.isEmpty()) {
            HostedReplica replica = world.oneOf(replicas);
            readers.add(new Reader(replica, anyOffset(replica.log())));
        }

        cluster.leader().ifPresent(leader -> {
            cluster.replicaInvariants.checkStart(leader);
            if (world.chance(0.1)) {
                search(leader);
            }
            if (world.chance(0.006)) {
                deleteRecords(leader);
            }
        });
    }

    private long anyOffset(LogView view) {
        return view.logStartOffset()
                + world.random.nextLong(1 + Math.max(0, view.highWatermark() - view.logStartOffset()));
    }

    /** As ListOffsets: the disk is searched first, and the store's answer comes first. */
    private void search(HostedReplica leader) {
        LogView view = leader.log();
        if (view.tiered().isEmpty() || view.localStartOffset() > leader.tier.next()) {
            return;
        }
        List<OffsetAndTimestamp> records = new ArrayList<>();
        for (Batch batch : leader.oracle.log.values()) {
            for (long offset = Math.max(batch.base(), view.logStartOffset()); offset < batch.next(); offset++) {
                records.add(new OffsetAndTimestamp(
                        offset, batch.timestamps().get((int) (offset - batch.base())), batch.epoch()));
            }
        }
        if (records.isEmpty()) {
            return;
        }
        boolean largest = world.chance(0.3);
        long timeMs = largest
                ? records.stream()
                        .mapToLong(OffsetAndTimestamp::timestampMs)
                        .max()
                        .orElseThrow()
                : world.oneOf(records).timestampMs() + world.random.nextInt(2);
        Optional<OffsetAndTimestamp> expected =
                records.stream().filter(one -> one.timestampMs() >= timeMs).findFirst();
        Optional<OffsetAndTimestamp> local = largest ? view.maxTimestamp() : view.offsetForTimestamp(timeMs);
        TieredView tiered = view.tiered().get();
        String asked = leader.toString();
        CompletionStage<Optional<OffsetAndTimestamp>> remote = largest
                ? tiered.maxTimestamp(local.map(OffsetAndTimestamp::timestampMs).orElse(-1L))
                : tiered.offsetForTimestamp(timeMs);
        remote.thenAccept(found -> {
            found.ifPresent(one -> world.seen.add(World.Event.REMOTE_SEARCH));
            world.check(
                    found.or(() -> local).equals(expected),
                    T10_READS_ARE_THE_LOG,
                    "{} finds {} and {} for {}",
                    asked,
                    found,
                    local,
                    expected);
        });
    }

    private void deleteRecords(HostedReplica leader) {
        long offset = anyOffset(leader.log());
        int history = leader.tier.history();
        if (!leader.isTiered() || offset == leader.log().logStartOffset()) {
            return;
        }
        leader.oracle.deletionAsked = Math.max(leader.oracle.deletionAsked, offset);
        Runnable answered = () -> {
            if (leader.isCurrent() && cluster.journal.pointer().history() == history) {
                leader.oracle.deletionAnswered = Math.max(leader.oracle.deletionAnswered, offset);
                world.seen.add(World.Event.DELETED_RECORDS);
            }
        };
        leader.handle().tell(new Partition.DeleteRecords(offset, Duration.ofSeconds(5), deleted -> {
            if (deleted.error() == Errors.NONE) {
                answered.run();
            }
        }));
        if (world.breaks(BrokenRule.A_DELETION_IS_ANSWERED_BEFORE_ITS_COMMIT)) {
            answered.run();
        }
    }
}
