package io.ottla.coordinators.share.state;

import io.ottla.coordinators.runtime.state.CoordinatorRecord;
import java.util.Optional;

/**
 * A record of {@code __share_group_state} with what a write has changed. The updates after a snapshot have the slots 0, 1
 * and so on in their keys. So compaction keeps them, until those after the next snapshot replace them.
 *
 * @param change the new state with only its new batches; empty where a deletion clears the slot
 */
public record StateUpdate(SharePartitionId id, int slot, Optional<StoredState> change) implements CoordinatorRecord {
    /** The most updates after one snapshot. */
    public static final int SLOTS = 200;

    @Override
    public String entityId() {
        return id.key();
    }
}
