package io.ottla.actors.membership.state;

import io.ottla.actors.remote.NodeAddress;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * Nodes of other clusters that a starting node has heard (safety rule M9). One that took over a known address changes nothing.
 * The start is refused only if the operator has pointed the node at the wrong cluster. Not thread-safe.
 */
public final class Foreigners {
    /** How long a node of the own cluster may take to answer when others have. */
    static final long OWN_CLUSTER_TIMEOUT_MS = 1_500;

    private final Set<NodeAddress> join;
    private final long sinceMs;
    private final Map<NodeAddress, String> clusters = new TreeMap<>();
    private boolean heardOwn;

    /**
     * None yet.
     *
     * @param join the other nodes that {@code --join} names
     */
    public Foreigners(Set<NodeAddress> join, long nowMs) {
        this.join = Set.copyOf(join);
        this.sinceMs = nowMs;
    }

    /** A node of this other cluster has answered. */
    public void heard(NodeAddress from, String clusterId) {
        if (join.contains(from)) {
            clusters.put(from, clusterId);
        }
    }

    /** A node of the own cluster has answered. */
    public void heardOwn() {
        heardOwn = true;
    }

    /**
     * Whether {@code --join} leads to another cluster alone, so that the node must not begin a membership.
     *
     * @param remembered the other addresses at which the node's folder knows nodes of its cluster
     * @param votesAlone whether the node is the only voter, and so needs nobody else
     */
    public boolean blockStart(Set<NodeAddress> remembered, boolean votesAlone) {
        if (heardOwn || clusters.isEmpty()) {
            return false;
        }
        boolean nobodyIsLeft =
                clusters.keySet().containsAll(join) && clusters.keySet().containsAll(remembered);
        boolean awaitsNobody = votesAlone || remembered.isEmpty();
        return (awaitsNobody && Collections.disjoint(join, remembered)) || (nobodyIsLeft && !votesAlone);
    }

    /** Why the start is refused, once the own cluster has had its time to answer. */
    public Optional<String> refusal(String ownClusterId, long nowMs) {
        return nowMs - sinceMs > OWN_CLUSTER_TIMEOUT_MS
                ? Optional.of("the nodes " + clusters
                        + " are of another cluster than this folder, which belongs to cluster " + ownClusterId
                        + ": name nodes of that one with --join, or choose an empty folder with --data")
                : Optional.empty();
    }
}
