package io.ottla.tier.work;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.controller.AlterTiers;
import io.ottla.actors.controller.TierChange;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.partition.Partition;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.PartitionView;
import io.ottla.tier.state.DiskRelief;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.TopicIdPartition;

/** The node, as its {@link TierWorker} sees it. No method waits for the store. */
public interface WorkerHost {
    /** The node's id. */
    int nodeId();

    /** The metadata that the node has applied; from any thread. */
    MetadataImage image();

    /** The node's settings now. */
    BrokerSettings settings();

    /** Milliseconds of a clock that never goes back; from any thread. */
    long uptimeMs();

    /** The time of day. */
    long wallMs();

    /** A replica whose log is open, its log directory, and the offset from which a queue keeps its records. */
    record Replica(PartitionView view, Path directory, long keptFrom) {}

    /** This node's replica of a partition. */
    Optional<Replica> replica(TopicIdPartition id);

    /** Tells a replica what to give up. */
    void trim(TopicIdPartition id, Partition.Trim trim);

    /** Tells a replica that the store is ahead of its metadata, or that it is not. */
    void storeAhead(TopicIdPartition id, Optional<PartitionHandle.StoreAhead> found);

    /** Has the segment with this offset checked for damage. */
    void suspect(TopicIdPartition id, long offset);

    /** How full the disk of a log directory is; empty if it cannot be measured. */
    Optional<DiskRelief.Disk> disk(Path directory);

    /** Runs a job on another thread. */
    void execute(Lane lane, Runnable job);

    /** Runs a step on the worker's thread; from any thread. */
    void after(long delayMs, Runnable step);

    /** Asks the controller. The stage completes once the node's metadata shows the changes, and fails if no answer comes. */
    CompletionStage<List<AlterTiers.Result>> ask(List<TierChange> changes);
}
