package io.ottla.tier.simulation;

import static io.ottla.tier.simulation.Invariant.T11_ALL_PROGRESSES;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.controller.AlterTiers;
import io.ottla.actors.controller.TierChange;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.partition.Partition;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.storage.config.LogDirectoryOptions;
import io.ottla.storage.directory.LogDirectory;
import io.ottla.tier.copy.Round;
import io.ottla.tier.read.IndexCache;
import io.ottla.tier.state.DiskRelief;
import io.ottla.tier.work.BackupSettings;
import io.ottla.tier.work.Lane;
import io.ottla.tier.work.StoreBinding;
import io.ottla.tier.work.TierWorker;
import io.ottla.tier.work.WorkerHost;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.errors.TimeoutException;
import org.jspecify.annotations.Nullable;

/** One process of a node: the real replica, worker and reader, with a view of the metadata that lags. */
final class NodeProcess implements WorkerHost {
    private static final Path LOGS = Path.of("/logs");
    private static final int MAX_JOBS = 60;

    final Cluster cluster;
    final Node node;
    final LogDirectory directory;
    final long brokerEpoch;
    final FaultyStore store;
    final StoreBinding binding;
    final NodeReads reads;
    final TierWorker worker;
    /** The rounds whose outcome the worker has not been told. */
    final Set<TierChange.Publish> unanswered = new HashSet<>();

    boolean alive = true;
    /** Until then it hears nothing of the controller. */
    long isolatedUntilMs;
    /** Until then its disk counts as full. */
    long fullUntilMs;

    /** Until then its worker gets no turn. */
    long starvedUntilMs;

    private final World world;
    private final Journal journal;

    private @Nullable HostedReplica replica;
    private CompletableFuture<Boolean> folderIsFree = CompletableFuture.completedFuture(true);
    private int seen;
    private int jobs;

    NodeProcess(Cluster cluster, Node node) {
        this.cluster = cluster;
        this.node = node;
        this.world = cluster.world;
        this.journal = cluster.journal;
        this.seen = journal.images.size() - 1;
        this.brokerEpoch = journal.brokerEpoch(node.id);
        this.directory = LogDirectory.open(node.disk, LOGS, LogDirectoryOptions.DEFAULT);
        this.store = new FaultyStore(cluster, this);
        long indexBytes = world.oneOf(List.of(0, 10_000, 1 << 20));
        IndexCache indexes = new IndexCache(() -> indexBytes);
        this.binding = new StoreBinding(
                priority -> store,
                pauseMs -> {},
                cluster.store.keys,
                this::image,
                indexes,
                BackupSettings.of(cluster.shape.broker()).keys());
        this.reads = new NodeReads(this, indexes);
        LongSupplier stamps = world.breaks(BrokenRule.STAMPS_REPEAT) ? () -> 7 : world.random::nextLong;
        this.worker = new TierWorker(this, binding, new Round.Tools(cluster.shape.sizes(), Runnable::run, stamps));
    }

    void begin() {
        applyMetadata();
        after(0, this::tick);
        after(0, this::catchUp);
    }

    void end(boolean orderly) {
        alive = false;
        if (orderly) {
            directory.close();
        }
        if (replica != null) {
            replica.stop();
        }
    }

    private void tick() {
        reads.tend();
        after(world.nowMs() < starvedUntilMs ? 100 : worker.tick(), this::tick);
    }

    private void catchUp() {
        int behind = journal.images.size() - 1 - seen;
        if (behind > 0 && world.nowMs() >= isolatedUntilMs) {
            seen += world.chance(0.7) ? behind : 1;
            after(world.random.nextInt(15), this::applyMetadata);
        }
        after(25 + (behind > 0 ? world.delayMs() / 3 : 25), this::catchUp);
    }

    void applyMetadata() {
        MetadataImage image = image();
        Optional<TopicImage> topic = image.topics().topic(Journal.TOPIC);
        if (replica != null && !topic.map(TopicImage::id).equals(Optional.of(replica.id.topicId()))) {
            folderIsFree = new CompletableFuture<>();
            replica.handle().tell(new Partition.Delete(false, folderIsFree::complete));
            replica = null;
        }
        if (topic.isPresent()) {
            if (replica == null) {
                replica = new HostedReplica(this, image, topic.get(), folderIsFree);
            }
            replica.apply(image, topic.get());
        }
    }

    Optional<HostedReplica> replica() {
        return Optional.ofNullable(replica).filter(HostedReplica::isOpen);
    }

    @Override
    public Optional<WorkerHost.Replica> replica(TopicIdPartition id) {
        return replica()
                .filter(one -> one.id.equals(id))
                .map(one -> new WorkerHost.Replica(one.view(), LOGS, Long.MAX_VALUE));
    }

    @Override
    public int nodeId() {
        return node.id;
    }

    @Override
    public MetadataImage image() {
        return journal.images.get(seen);
    }

    @Override
    public BrokerSettings settings() {
        return cluster.shape.broker();
    }

    @Override
    public long uptimeMs() {
        return world.uptimeMs();
    }

    @Override
    public long wallMs() {
        return world.wallMs();
    }

    @Override
    public void trim(TopicIdPartition id, Partition.Trim trim) {
        after(world.delayMs(), () -> replica().filter(one -> one.id.equals(id)).ifPresent(one -> one.trim(trim)));
    }

    @Override
    public void suspect(TopicIdPartition id, long offset) {
        // No checker runs here.
    }

    @Override
    public void storeAhead(TopicIdPartition id, Optional<PartitionHandle.StoreAhead> found) {
        replica().filter(one -> one.id.equals(id)).ifPresent(one -> {
            one.storeAhead = found;
            one.handle().setStoreAhead(found.orElse(null));
        });
    }

    @Override
    public Optional<DiskRelief.Disk> disk(Path logs) {
        return Optional.of(new DiskRelief.Disk(world.nowMs() < fullUntilMs ? 9_000 : 0, 10_000));
    }

    @Override
    public void execute(Lane lane, Runnable job) {
        jobs++;
        world.check(jobs <= MAX_JOBS, T11_ALL_PROGRESSES, "node {} has {} jobs", node.id, jobs);
        after(world.delayMs(), () -> {
            store.jobBeganWithoutMount = store.mountIsLost;
            job.run();
            jobs--;
        });
    }

    @Override
    public void after(long delayMs, Runnable step) {
        world.after(delayMs, () -> {
            if (alive) {
                node.disk.setTime(world.wallMs());
                step.run();
            }
        });
    }

    @Override
    public CompletionStage<List<AlterTiers.Result>> ask(List<TierChange> changes) {
        CompletableFuture<List<AlterTiers.Result>> answer = new CompletableFuture<>();
        List<TierChange.Publish> rounds = changes.stream()
                .filter(TierChange.Publish.class::isInstance)
                .map(TierChange.Publish.class::cast)
                .toList();
        unanswered.addAll(rounds);
        after(1_500, () -> answer.completeExceptionally(new TimeoutException()));
        if (!world.fault(0.03)) {
            // A request outlives its process.
            world.after(Math.max(world.delayMs(), isolatedUntilMs - world.nowMs()), () -> {
                List<AlterTiers.Result> results = changes.stream()
                        .map(change -> {
                            AlterTiers.Result result = cluster.commits.alter(node.id, brokerEpoch, change);
                            cluster.afterChange.accept(change);
                            return result;
                        })
                        .toList();
                if (!world.fault(0.03)) {
                    onceSeen(journal.images.size() - 1, () -> {
                        if (answer.complete(results)) {
                            rounds.forEach(unanswered::remove);
                        }
                    });
                }
            });
        }
        return answer;
    }

    private void onceSeen(int index, Runnable step) {
        after(20, seen >= index ? step : () -> onceSeen(index, step));
    }
}
