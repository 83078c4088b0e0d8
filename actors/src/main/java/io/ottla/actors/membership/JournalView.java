package io.ottla.actors.membership;

import io.ottla.actors.journal.state.KnownVoters;
import io.ottla.actors.remote.NodeAddress;
import java.util.Collection;
import java.util.Optional;
import java.util.UUID;

/** The quorum journal operations that membership needs. Thread-safe. */
public interface JournalView {
    /** The newest voters that this node knows of. */
    Optional<KnownVoters> knownVoters();

    /** The id of the quorum folder, by which this node is a voter or not (safety rule Q5). */
    UUID directoryId();

    /** Told where other nodes are, whenever that changes: where voters may be. */
    void peers(Collection<NodeAddress> addresses);

    /** Told of voters that a later recovery has named. {@link #knownVoters} follows, unless the node restarts to drop its old journal. */
    void recovered(KnownVoters voters);

    /** Present if this node keeps its journal from such a recovery, because it has newer entries. */
    default Optional<String> refusal() {
        return Optional.empty();
    }
}
