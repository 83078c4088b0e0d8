package io.ottla.coordinators.share.state;

import io.ottla.coordinators.runtime.state.EntityListing;

/**
 * Where a share group stands in a partition. It is how a {@link ShareState} appears in lists.
 *
 * @param id the {@link SharePartitionId#key}
 * @param offset everything below it is finished; {@link StoredState#UNSET} before the first fetch
 * @param visible whether a state is stored
 */
public record QueueStart(String id, long offset, boolean visible) implements EntityListing {}
