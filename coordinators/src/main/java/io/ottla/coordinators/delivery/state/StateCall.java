package io.ottla.coordinators.delivery.state;

import io.ottla.coordinators.share.state.StateRequest;

/**
 * A request to the share coordinator, with what its answer means.
 *
 * @param load how often the share partition had begun to load its state
 * @param version the number of changes that the request stores
 */
public record StateCall(int load, long version, StateRequest request) {}
