package io.ottla.actors.health;

import io.ottla.actors.health.state.Finding;
import io.ottla.actors.health.state.WarningKind;
import io.ottla.actors.metadata.MetadataCache;
import io.ottla.actors.remote.NodeAddress;
import io.ottla.actors.time.ClusterClock;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Finds where this node differs from most: it cannot reach a node that they reach, or its clock is far from theirs.
 *
 * @param missed the members that only this node misses, and since when
 */
public record PeerWarnings(Supplier<Map<NodeAddress, Long>> missed, MetadataCache metadata, ClusterClock clock)
        implements WarningSource {
    /** After a cut has ended, the links come back one by one. */
    private static final long BROKEN_AFTER_MS = 10_000;

    @Override
    public void look(long nowMs, Consumer<Finding> found) {
        missed.get().forEach((address, sinceMs) -> {
            if (nowMs - sinceMs >= BROKEN_AFTER_MS) {
                found.accept(Finding.of(
                        WarningKind.BROKEN_LINK,
                        name(address),
                        "this node gets no answer from " + address + ", but other nodes do",
                        nowMs - sinceMs));
            }
        });
        long aheadMs = clock.aheadMs();
        if (aheadMs != 0) {
            found.accept(Finding.of(
                    WarningKind.CLOCK,
                    "clock",
                    "it is " + Math.abs(aheadMs) / 1_000 + " s " + (aheadMs > 0 ? "ahead of" : "behind")
                            + " that of most nodes",
                    0));
        }
    }

    private String name(NodeAddress address) {
        return metadata.image().nodes().values().stream()
                .filter(node -> node.control().equals(address))
                .map(node -> "node " + node.id())
                .findFirst()
                .orElse(address.toString());
    }
}
