package io.ottla.actors.membership;

import io.ottla.actors.journal.state.KnownVoters;
import io.ottla.actors.remote.NodeAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A node's settings for forming or joining its cluster.
 *
 * @param folder its quorum folder, locked by this process
 * @param join where other nodes are asked for the cluster; it may hold this node's own address
 * @param expected how many nodes begin a cluster together; 1 begins one alone, 0 only joins one
 * @param wantedNodeId the number given by the operator, if any
 * @param belonging the cluster the folders belong to; empty if they are new, or have lost the journal
 * @param formerly the cluster and id that the log directories name, if the journal is lost. The node then only joins that cluster
 * @param listens whether a new node first listens for a cluster that has had a node at its address, and then begins none
 * @param unmigrated the voters that the folders know of, if the folders do not show a level at which this version runs
 */
public record MembershipSettings(
        Path folder,
        List<NodeAddress> join,
        int expected,
        Optional<Integer> wantedNodeId,
        Optional<Belonging> belonging,
        Optional<Belonging> formerly,
        boolean listens,
        Optional<KnownVoters> unmigrated) {
    public MembershipSettings {
        join = List.copyOf(join);
    }

    /** The settings of a node that has not lost its journal, and listens for no cluster. */
    public MembershipSettings(
            Path folder,
            List<NodeAddress> join,
            int expected,
            Optional<Integer> wantedNodeId,
            Optional<Belonging> belonging) {
        this(folder, join, expected, wantedNodeId, belonging, Optional.empty(), false, Optional.empty());
    }

    /** The cluster and the number that a node's folders belong to. */
    public record Belonging(String clusterId, int nodeId) {}
}
