package io.ottla.actors.membership.state;

import io.ottla.actors.journal.state.VoterAt;
import io.ottla.actors.remote.NodeAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * Where the nodes of the cluster were heard last. A voter is its folder, not its address (safety rules Q5, M9): after all nodes have
 * moved, no stored address is right. Not thread-safe.
 */
public final class Whereabouts {
    private static final int MAX_FOLDERS = 1_000;

    private final Map<UUID, NodeAddress> byFolder = new LinkedHashMap<>();

    /** The node with this quorum folder has spoken from this address. */
    public void heard(UUID directoryId, NodeAddress address) {
        byFolder.remove(directoryId);
        byFolder.put(directoryId, address);
        if (byFolder.size() > MAX_FOLDERS) {
            byFolder.remove(byFolder.keySet().iterator().next());
        }
    }

    /** The voter's stored address and the one where it was heard; either may be the newer. */
    public List<NodeAddress> of(VoterAt voter) {
        NodeAddress heard = byFolder.getOrDefault(voter.directoryId(), voter.address());
        return heard.equals(voter.address()) ? List.of(heard) : List.of(heard, voter.address());
    }
}
