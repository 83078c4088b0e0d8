package io.ottla.coordinators.group.state.streams;

import io.ottla.coordinators.group.state.consumer.GroupError;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.utils.Utils;

/**
 * A heartbeat of a streams group's member. An absent field is unchanged.
 *
 * @param memberEpoch {@link #JOIN}, {@link #LEAVE}, {@link #LEAVE_FOR_A_WHILE}, or the epoch that the member was told last
 * @param endpointsEpoch the epoch of the endpoints that it knows
 * @param topology present when it joins
 * @param owned the tasks that it has now
 * @param shutdown whether it asks the whole application to stop
 */
public record StreamsHeartbeat(
        String memberId,
        int memberEpoch,
        int endpointsEpoch,
        Traits traits,
        Optional<Topology> topology,
        Optional<Tasks> owned,
        Optional<Map<Task, Long>> offsets,
        Optional<Map<Task, Long>> endOffsets,
        boolean shutdown) {

    /** The epoch of a member that joins. */
    public static final int JOIN = 0;

    /** The epoch of a member that leaves. */
    public static final int LEAVE = -1;

    /** The epoch of a static member that leaves and keeps its place until its session ends. */
    public static final int LEAVE_FOR_A_WHILE = -2;

    private static final int MAX_MEMBER_ID_CHARS = 10_000;

    /** Bounds the work on a topology, which is quadratic at worst. */
    private static final int MAX_SUBTOPOLOGIES = 2_000;

    /** The most bytes that a record spends on a string beside its text. */
    private static final int BYTES_PER_TEXT = 8;

    /** The parts of a {@link StreamsMember} that a heartbeat tells. */
    public record Traits(
            Optional<String> instanceId,
            Optional<String> rackId,
            String clientId,
            String clientHost,
            OptionalInt rebalanceTimeoutMs,
            Optional<String> processId,
            Optional<StreamsMember.Endpoint> endpoint,
            Optional<SortedMap<String, String>> tags) {}

    boolean joins() {
        return memberEpoch == JOIN;
    }

    /** What is wrong with it, whatever the group. */
    public Optional<GroupError> fault() {
        return malformed()
                .map(words -> GroupError.of(Errors.INVALID_REQUEST, words))
                .or(() -> topology.flatMap(Topology::fault));
    }

    private Optional<String> malformed() {
        if (memberId.isEmpty() || memberId.length() > MAX_MEMBER_ID_CHARS) {
            return Optional.of("The member id is empty or too long.");
        } else if (traits.instanceId.filter(String::isEmpty).isPresent()) {
            return Optional.of("The instance id is empty.");
        } else if (traits.rackId.filter(String::isEmpty).isPresent()) {
            return Optional.of("The rack id is empty.");
        } else if (memberEpoch < LEAVE_FOR_A_WHILE) {
            return Optional.of("The member epoch " + memberEpoch + " is invalid.");
        } else if (memberEpoch == LEAVE_FOR_A_WHILE && traits.instanceId.isEmpty()) {
            return Optional.of("Only a member with an instance id can leave for a while.");
        } else if (!joins()) {
            return topology.map(sent -> "Only a member that joins may send a topology.");
        } else if (traits.rebalanceTimeoutMs.isEmpty()) {
            return Optional.of("A member that joins must send its rebalance timeout.");
        } else if (!owned.equals(Optional.of(Tasks.NONE))) {
            return Optional.of("A member that joins must send empty lists of tasks.");
        } else if (topology.isEmpty()) {
            return Optional.of("A member that joins must send its topology.");
        }
        return topology.filter(sent -> sent.subtopologies().size() > MAX_SUBTOPOLOGIES)
                .map(sent -> "The topology has more than " + MAX_SUBTOPOLOGIES + " subtopologies.");
    }

    /** The member after this heartbeat. One that names no process is a process of its own. */
    StreamsMember member(Optional<StreamsMember> before) {
        Optional<StreamsMember> known = before.filter(member -> !joins());
        return new StreamsMember(
                traits.instanceId.or(() -> known.flatMap(StreamsMember::instanceId)),
                traits.rackId.or(() -> known.flatMap(StreamsMember::rackId)),
                traits.clientId,
                traits.clientHost,
                traits.rebalanceTimeoutMs.orElseGet(() -> known.orElseThrow().rebalanceTimeoutMs()),
                topology.map(Topology::epoch)
                        .orElseGet(() -> known.orElseThrow().topologyEpoch()),
                traits.processId.or(() -> known.map(StreamsMember::processId)).orElse(memberId),
                traits.endpoint.or(() -> known.flatMap(StreamsMember::endpoint)),
                traits.tags.or(() -> known.map(StreamsMember::tags)).orElseGet(TreeMap::new));
    }

    /** About how many bytes its records take. */
    long bytes() {
        return Stream.of(
                        Stream.of(traits.clientId),
                        traits.instanceId.stream(),
                        traits.rackId.stream(),
                        traits.processId.stream(),
                        traits.endpoint.stream().map(StreamsMember.Endpoint::host),
                        traits.tags.stream()
                                .flatMap(tags -> Stream.concat(tags.keySet().stream(), tags.values().stream())),
                        topology.stream().flatMap(Topology::texts))
                .flatMap(texts -> texts)
                .mapToLong(text -> (long) Utils.utf8Length(text) + BYTES_PER_TEXT)
                .sum();
    }
}
