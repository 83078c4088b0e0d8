package io.ottla.coordinators.share.state;

import io.ottla.coordinators.runtime.state.CoordinatorRecord;
import java.util.Optional;

/** A record of {@code __share_group_state}: the whole state of a share partition, or its deletion. */
public record StateRecord(SharePartitionId id, Optional<Snapshot> snapshot) implements CoordinatorRecord {
    /**
     * A state with its history.
     *
     * @param number counts the share partition's records
     * @param createdMs when the state was initialized, wall clock
     * @param writtenMs when this record was written, wall clock
     */
    public record Snapshot(int number, long createdMs, long writtenMs, StoredState state) {}

    @Override
    public String entityId() {
        return id.key();
    }
}
