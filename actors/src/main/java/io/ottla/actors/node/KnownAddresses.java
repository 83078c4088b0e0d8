package io.ottla.actors.node;

import io.ottla.actors.membership.BrokerDirectory;
import io.ottla.actors.membership.state.OlderNodes;
import io.ottla.actors.metadata.Feature;
import io.ottla.actors.metadata.MetadataCache;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** The addresses of the nodes in this node's metadata. Thread-safe. */
final class KnownAddresses implements BrokerDirectory {
    private final MetadataCache metadata;
    private final CompletableFuture<?> serving;
    private final BooleanSupplier controllerIsSilent;

    KnownAddresses(MetadataCache metadata, CompletableFuture<?> serving, BooleanSupplier controllerIsSilent) {
        this.controllerIsSilent = controllerIsSilent;
        this.metadata = metadata;
        this.serving = serving;
    }

    /** The cluster's feature level. It is unknown until the node serves, because earlier metadata may predate the current level. */
    @Override
    public int level() {
        return serving.isDone() && !serving.isCompletedExceptionally()
                ? Feature.OTTLA_VERSION.level(metadata.image())
                : OlderNodes.LEVEL_UNKNOWN;
    }

    @Override
    public boolean missesController() {
        return serving.isDone() && controllerIsSilent.getAsBoolean();
    }

    @Override
    public boolean isAwaited(int brokerId) {
        return metadata.image().topics().all().stream()
                .flatMap(topic -> topic.partitions().stream())
                .anyMatch(partition -> !partition.hasLeader()
                        && (partition.elr().contains(brokerId) || partition.lastKnownLeader() == brokerId));
    }

    @Override
    public Collection<Entry> brokers() {
        return metadata.image().nodes().values().stream()
                .map(broker -> new Entry(
                        broker.id(),
                        broker.incarnation(),
                        broker.quorumDirectoryId(),
                        broker.interBrokerAddress(),
                        broker.control(),
                        !broker.fenced()))
                .toList();
    }
}
