package io.ottla.coordinators.group.state.streams;

import java.util.Optional;
import java.util.SortedMap;

/**
 * What a member has said about itself. A member is one thread of an application.
 *
 * @param processId the same for all threads that share a state directory
 * @param endpoint where its process answers interactive queries
 */
public record StreamsMember(
        Optional<String> instanceId,
        Optional<String> rackId,
        String clientId,
        String clientHost,
        int rebalanceTimeoutMs,
        int topologyEpoch,
        String processId,
        Optional<Endpoint> endpoint,
        SortedMap<String, String> tags) {

    /** An address of an application. */
    public record Endpoint(String host, int port) {}

    /** Whether the change from the other one is a reason for a new assignment. */
    boolean differsFrom(StreamsMember other) {
        return !processId.equals(other.processId)
                || !rackId.equals(other.rackId)
                || !tags.equals(other.tags)
                || !endpoint.equals(other.endpoint)
                || topologyEpoch != other.topologyEpoch;
    }
}
