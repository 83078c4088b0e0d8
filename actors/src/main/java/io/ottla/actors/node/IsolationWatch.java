package io.ottla.actors.node;

import io.ottla.actors.membership.PeerProbe;
import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.state.Isolation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the leaders of this node that hear neither a controller nor their followers (safety rule M12). Part of {@link SelfCheck}. */
final class IsolationWatch {
    private static final Logger LOG = LoggerFactory.getLogger(IsolationWatch.class);

    private final int nodeId;
    private final BrokerParts parts;
    private final PeerProbe probe;
    private final SuspendedCoordinators coordinators;
    private final Map<Integer, CompletableFuture<Boolean>> probes = new HashMap<>();
    private final Set<Integer> closed = new HashSet<>();
    private long heardAtMs;
    private long silentMs;

    IsolationWatch(int nodeId, BrokerParts parts, PeerProbe probe, SuspendedCoordinators coordinators) {
        this.nodeId = nodeId;
        this.parts = parts;
        this.probe = probe;
        this.coordinators = coordinators;
    }

    /** Marks the isolated leaders, and those that are not isolated any more. */
    void look(MetadataImage image, long controllerHeardAtMs, long nowMs, long elapsedMs, long stallMs) {
        silentMs = controllerHeardAtMs == heardAtMs ? silentMs + elapsedMs : 0;
        heardAtMs = controllerHeardAtMs;
        if (silentMs < stallMs / 2) {
            probes.clear();
            closed.clear();
        } else {
            image.brokers().values().stream()
                    .filter(broker -> broker.id() != nodeId && !broker.fenced())
                    .forEach(this::probe);
        }
        if (silentMs >= stallMs || parts.partitions().isolatedLeaders() > 0) {
            mark(image, new Isolation(nodeId, silentMs, stallMs, closed), nowMs);
        }
    }

    /** The brokers whose ports refused the last probe. */
    Set<Integer> closed() {
        return Set.copyOf(closed);
    }

    /** Probes whether the broker's ports are closed. Probing starts before the result is needed, and repeats while the controller is silent. */
    private void probe(BrokerImage broker) {
        CompletableFuture<Boolean> last = probes.get(broker.id());
        if (last != null && !last.isDone()) {
            return;
        }
        closed.remove(broker.id());
        if (last != null && last.join()) {
            closed.add(broker.id());
        }
        probes.put(
                broker.id(),
                probe.gone(broker.interBrokerAddress(), broker.control())
                        .exceptionally(failure -> false)
                        .toCompletableFuture());
    }

    private void mark(MetadataImage image, Isolation isolation, long nowMs) {
        int count = 0;
        for (PartitionHandle replica : parts.partitions().all()) {
            boolean isolated = replica.in(image)
                    .filter(partition -> isolation.isolates(partition, id -> replica.followerSilenceMs(id, nowMs)))
                    .isPresent();
            replica.setIsolated(isolated);
            if (isolated) {
                count++;
                coordinators.suspend(replica);
            }
        }
        int before = parts.partitions().isolatedLeaders();
        parts.partitions().setIsolatedLeaders(count);
        if (count > 0 && before == 0) {
            LOG.warn(
                    "this node hears neither a controller nor the followers of {} partitions; sending their clients away",
                    count);
        } else if (count == 0 && before > 0) {
            LOG.info("this node is no longer isolated");
        }
    }
}
