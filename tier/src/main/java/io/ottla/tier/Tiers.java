package io.ottla.tier;

import io.ottla.actors.config.BrokerSettings;
import io.ottla.actors.metadata.tier.TierPointer;
import io.ottla.actors.node.extension.CoordinationContext;
import io.ottla.actors.partition.Tiering;
import io.ottla.actors.relay.Relay;
import io.ottla.storage.Handover;
import io.ottla.storage.LogView;
import io.ottla.storage.RemoteLog;
import io.ottla.tier.format.Keys;
import io.ottla.tier.work.BackupSettings;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;

/** Tiered storage on one node. It starts nothing unless the node's settings mention it or a topic needs it. Any thread. */
public final class Tiers implements Tiering, AutoCloseable {
    private final CoordinationContext node;
    private final Path dataDir;
    private final StoreUrl.S3 s3;
    private final NodeRelay relayHost;
    private final Relay relay;
    private volatile @Nullable TierNode running;
    private volatile @Nullable Lanes lanes;
    private boolean closed;

    /** For a node whose cache lies in this folder unless its settings name another. */
    public Tiers(CoordinationContext node, Path dataDir, StoreUrl.S3 s3) {
        this.node = node;
        this.dataDir = dataDir;
        this.s3 = s3;
        RelayFolder folder = new RelayFolder(
                () -> Optional.ofNullable(running), new Keys(node.node().clusterId()));
        this.relayHost = new NodeRelay(node.node(), folder, this::lanes);
        this.relay = relayHost.create();
        node.partitions().setRelay(relay);
    }

    /**
     * Begins the work of a broker that serves. A broker that has lost its settings tells the cluster so.
     *
     * @return completes when the cluster knows whether the broker has found the store, and its leaders whether that is ahead
     */
    public CompletionStage<@Nullable Void> start() {
        boolean reported = node.node()
                .metadata()
                .image()
                .tiers()
                .reachedBy()
                .contains(node.node().nodeId());
        return reported || StoreUrl.isMentioned(settings())
                ? started().worker.firstCheck()
                : CompletableFuture.completedFuture(null);
    }

    /** Why this broker must not serve: records in the store need a key that it lacks. */
    public Optional<String> missingKey() {
        return BackupSettings.of(settings()).missingKey(node.node().metadata().image());
    }

    private BrokerSettings settings() {
        return node.node().settings().get();
    }

    private Lanes lanes() {
        Lanes known = lanes;
        return known != null ? known : createLanesOnce();
    }

    private synchronized Lanes createLanesOnce() {
        Lanes created =
                Objects.requireNonNullElseGet(lanes, () -> new Lanes(node.node().settings()));
        lanes = created;
        return created;
    }

    private TierNode started() {
        TierNode known = running;
        return known != null ? known : startOnce();
    }

    private synchronized TierNode startOnce() {
        TierNode parts = running;
        if (parts == null) {
            parts = new TierNode(node, () -> StoreUrl.open(settings(), s3), dataDir, lanes());
            running = parts;
            relay.start();
            if (closed) {
                parts.close();
            }
        }
        return parts;
    }

    @Override
    public RemoteLog records(TopicIdPartition partition, TierPointer pointer) {
        return started().reader.records(partition, pointer);
    }

    @Override
    public CompletableFuture<Handover> handover(TopicIdPartition partition, TierPointer pointer, long leastOffset) {
        return started().handover(pointer, leastOffset);
    }

    @Override
    public CompletableFuture<OptionalLong> firstDifference(TierPointer pointer, LogView log) {
        return started().firstDifference(pointer, log);
    }

    @Override
    public CompletableFuture<Optional<Loaded>> load(TierPointer load, long offset, Tail tail) {
        return started().load(load, offset, tail);
    }

    @Override
    public void advance(TopicIdPartition partition, int leaderEpoch, long start) {
        started().host.tell(new TierActor.Advance(partition, leaderEpoch, start));
    }

    @Override
    public boolean skipsToTail() {
        return settings().getBoolean("follower.fetch.last.tiered.offset.enable");
    }

    /** Replication through the store. */
    public Relay relay() {
        return relay;
    }

    /** What operators see and do; empty on a node without tiered storage. */
    public Optional<TierAdmin> admin() {
        return Optional.ofNullable(running).map(TierAdmin::new);
    }

    @Override
    public synchronized void close() {
        closed = true;
        relayHost.close();
        Optional.ofNullable(running)
                .ifPresentOrElse(
                        TierNode::close, () -> Optional.ofNullable(lanes).ifPresent(Lanes::close));
    }
}
