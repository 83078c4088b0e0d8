package io.ottla.tier;

import akka.actor.typed.ActorRef;
import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.controller.AlterTiers;
import io.ottla.actors.controller.TierChange;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.node.extension.CoordinationContext;
import io.ottla.actors.partition.Partition;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.PartitionView;
import io.ottla.actors.time.Uptime;
import io.ottla.storage.disk.Disk;
import io.ottla.tier.read.Indexes;
import io.ottla.tier.read.ReadContext;
import io.ottla.tier.state.DiskRelief;
import io.ottla.tier.store.Priority;
import io.ottla.tier.work.Lane;
import io.ottla.tier.work.StoreBinding;
import io.ottla.tier.work.WorkerHost;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.TopicIdPartition;

/** Connects the worker and the readers of tiered storage to a running node. */
final class NodeHost implements WorkerHost {
    private static final Duration CONTROLLER_TIMEOUT = Duration.ofSeconds(5);

    private final CoordinationContext node;
    private final Lanes lanes;
    private final CompletableFuture<ActorRef<TierActor.Command>> actor = new CompletableFuture<>();

    NodeHost(CoordinationContext node, Lanes lanes) {
        this.node = node;
        this.lanes = lanes;
    }

    void bind(ActorRef<TierActor.Command> started) {
        actor.complete(started);
    }

    void tell(TierActor.Command command) {
        actor.thenAccept(started -> started.tell(command));
    }

    @Override
    public int nodeId() {
        return node.node().nodeId();
    }

    @Override
    public MetadataImage image() {
        return node.node().metadata().image();
    }

    @Override
    public BrokerSettings settings() {
        return node.node().settings().get();
    }

    @Override
    public long uptimeMs() {
        return Uptime.ms();
    }

    @Override
    public long wallMs() {
        return node.clock().millis();
    }

    @Override
    public Optional<WorkerHost.Replica> replica(TopicIdPartition id) {
        return handle(id).flatMap(handle -> {
            PartitionView view = handle.view();
            Path directory = handle.directory();
            return view == null || directory == null
                    ? Optional.empty()
                    : Optional.of(new WorkerHost.Replica(view, directory, handle.keptFrom()));
        });
    }

    private Optional<PartitionHandle> handle(TopicIdPartition id) {
        return Optional.ofNullable(node.partitions().find(id.topicPartition()))
                .filter(handle -> handle.id().equals(id));
    }

    @Override
    public void trim(TopicIdPartition id, Partition.Trim trim) {
        handle(id).ifPresent(handle -> handle.tell(trim));
    }

    @Override
    public void storeAhead(TopicIdPartition id, Optional<PartitionHandle.StoreAhead> found) {
        handle(id).ifPresent(handle -> handle.setStoreAhead(found.orElse(null)));
    }

    @Override
    public void suspect(TopicIdPartition id, long offset) {
        handle(id).ifPresent(handle -> handle.work().suspect(offset));
    }

    @Override
    public Optional<DiskRelief.Disk> disk(Path directory) {
        try {
            long total = Disk.real().totalBytes(directory) - Disk.real().reservedBytes(directory);
            return Optional.of(new DiskRelief.Disk(total - Disk.real().usableBytes(directory), total));
        } catch (IOException failed) {
            // The replicas of a failed disk go offline, and that is a warning.
            return Optional.empty();
        }
    }

    @Override
    public void execute(Lane lane, Runnable job) {
        lanes.execute(lane, job);
    }

    @Override
    public void after(long delayMs, Runnable step) {
        tell(new TierActor.Resume(step, delayMs));
    }

    @Override
    public CompletionStage<List<AlterTiers.Result>> ask(List<TierChange> changes) {
        return ask(changes, CONTROLLER_TIMEOUT);
    }

    CompletionStage<List<AlterTiers.Result>> ask(List<TierChange> changes, Duration timeout) {
        long brokerEpoch = image().node(nodeId()).map(BrokerImage::epoch).orElse(-1L);
        return node.controller().alterTiers(nodeId(), brokerEpoch, changes, timeout);
    }

    /** This node as a context for readers. */
    ReadContext forReaders(StoreBinding binding) {
        return new ReadContext() {
            @Override
            public Indexes indexes(Priority priority) throws IOException {
                return binding.forReads(priority);
            }

            @Override
            public void execute(Runnable work) {
                lanes.execute(Lane.READ, work);
            }

            @Override
            public void executeAhead(Runnable work) {
                lanes.execute(Lane.READ_AHEAD, work);
            }

            @Override
            public void after(long delayMs, Runnable work) {
                NodeHost.this.after(delayMs, work);
            }

            @Override
            public long uptimeMs() {
                return Uptime.ms();
            }

            @Override
            public int maxPending() {
                long tasks = settings().getInt("remote.log.reader.max.pending.tasks");
                return (int) Math.min(Integer.MAX_VALUE, tasks * lanes.threads(Lane.READ));
            }
        };
    }
}
