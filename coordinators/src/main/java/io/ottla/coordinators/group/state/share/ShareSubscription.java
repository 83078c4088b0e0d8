package io.ottla.coordinators.group.state.share;

import java.util.Optional;
import java.util.SortedSet;

/** Who a member of a share group is, and which topics it wants. */
public record ShareSubscription(
        Optional<String> rackId, String clientId, String clientHost, SortedSet<String> topicNames) {
    /** The rack of the REST proxy's members. Kafka's records have no other place for the fact. */
    private static final Optional<String> OF_PROXY = Optional.of("ottla-rest-proxy");

    /** Whether it reads every partition whatever it is assigned, so that it must take none from other members. */
    boolean readsAll() {
        return rackId.equals(OF_PROXY);
    }
}
