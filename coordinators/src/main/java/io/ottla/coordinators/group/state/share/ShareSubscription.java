package io.ottla.coordinators.group.state.share;

import java.util.Optional;
import java.util.SortedSet;

/** Who a member of a share group is, and which topics it wants. */
public record ShareSubscription(
        Optional<String> rackId, String clientId, String clientHost, SortedSet<String> topicNames) {}
