package io.ottla.actors.remote;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells messages of this node's cluster from those of another (safety rule M9). An address can pass from one cluster to
 * another, and the first keeps sending to it. Each other cluster is named in one warning. Thread-safe.
 */
public final class ClusterGate {
    private static final Logger log = LoggerFactory.getLogger(ClusterGate.class);
    private static final int MAX_WARNINGS = 100;

    private final Set<String> warnedOf = new HashSet<>();
    private volatile Optional<String> own = Optional.empty();

    /** The node belongs to this cluster from now on. */
    public void belongTo(String clusterId) {
        own = Optional.of(clusterId);
    }

    /** The cluster that this node names in its messages; empty while it has none. */
    public Optional<String> clusterId() {
        return own;
    }

    /**
     * Whether a message names another cluster and must be dropped.
     *
     * @param clusterId the cluster that it names; empty from nodes without a cluster
     */
    public boolean isForeign(Optional<String> clusterId) {
        if (clusterId.isEmpty() || own.isEmpty() || clusterId.equals(own)) {
            return false;
        }
        warnOnce(clusterId.get());
        return true;
    }

    private synchronized void warnOnce(String other) {
        if (warnedOf.size() < MAX_WARNINGS && warnedOf.add(other)) {
            log.warn(
                    "ignoring messages from cluster {}, because this node belongs to cluster {}; one of the two has a node"
                            + " at an address that the other used before, or --join names a wrong address",
                    other,
                    own.orElse(""));
        }
    }
}
