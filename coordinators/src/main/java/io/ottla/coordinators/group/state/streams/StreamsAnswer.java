package io.ottla.coordinators.group.state.streams;

import io.ottla.coordinators.group.state.consumer.GroupError;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import org.apache.kafka.common.protocol.Errors;

/** The answer to a {@link StreamsHeartbeat}. */
public sealed interface StreamsAnswer {
    /** The heartbeat was refused. */
    record Refused(GroupError reason) implements StreamsAnswer {}

    /** The member has left. */
    record Left(int memberEpoch) implements StreamsAnswer {}

    /**
     * The member is in the group.
     *
     * @param tasks absent if they are unchanged
     * @param endpoints absent if the member knows those of {@code endpointsEpoch}
     * @param missing the internal topics that the node is to create for the caller
     */
    record Accepted(
            int memberEpoch,
            int intervalMs,
            StreamsSettings settings,
            List<StreamsStatus> statuses,
            Optional<Tasks> tasks,
            int endpointsEpoch,
            Optional<List<Served>> endpoints,
            List<Topology.InternalTopic> missing)
            implements StreamsAnswer {}

    /** The partitions, by topic, whose state can be queried at an endpoint. */
    record Served(
            StreamsMember.Endpoint endpoint,
            SortedMap<String, SortedSet<Integer>> active,
            SortedMap<String, SortedSet<Integer>> standby) {}

    /** A refusal by the coordinator's runtime. */
    static StreamsAnswer failed(Errors error) {
        return new Refused(GroupError.ofRuntime(error));
    }
}
