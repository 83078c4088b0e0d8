package io.ottla.protocol.api.streams;

import io.ottla.coordinators.group.state.streams.StreamsAnswer;
import io.ottla.coordinators.group.state.streams.StreamsHeartbeat;
import io.ottla.coordinators.group.state.streams.StreamsMember;
import io.ottla.coordinators.group.state.streams.Task;
import io.ottla.coordinators.group.state.streams.Tasks;
import io.ottla.coordinators.group.state.streams.Topology;
import io.ottla.protocol.api.RequestContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.KeyValue;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TaskOffset;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.Endpoint;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.EndpointToPartitions;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.TaskIds;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData.TopicPartition;

/** Translates the messages of StreamsGroupHeartbeat. */
final class StreamsHeartbeats {
    private StreamsHeartbeats() {}

    /** Whether the request has some of its three lists of tasks, but not all. */
    static boolean lacksTaskList(StreamsGroupHeartbeatRequestData request) {
        return (request.activeTasks() == null) != (request.standbyTasks() == null)
                || (request.activeTasks() == null) != (request.warmupTasks() == null);
    }

    static StreamsHeartbeat read(RequestContext context, StreamsGroupHeartbeatRequestData request) {
        StreamsHeartbeat.Traits traits = new StreamsHeartbeat.Traits(
                Optional.ofNullable(request.instanceId()),
                Optional.ofNullable(request.rackId()),
                context.clientId(),
                "/" + context.caller().address().getHostAddress(),
                request.rebalanceTimeoutMs() < 0 ? OptionalInt.empty() : OptionalInt.of(request.rebalanceTimeoutMs()),
                Optional.ofNullable(request.processId()),
                Optional.ofNullable(request.userEndpoint()).map(at -> new StreamsMember.Endpoint(at.host(), at.port())),
                Optional.ofNullable(request.clientTags()).map(StreamsHeartbeats::pairs));
        return new StreamsHeartbeat(
                request.memberId(),
                request.memberEpoch(),
                request.endpointInformationEpoch(),
                traits,
                Optional.ofNullable(request.topology())
                        .map(sent -> new Topology(
                                sent.epoch(),
                                sent.subtopologies().stream()
                                        .map(StreamsHeartbeats::part)
                                        .toList())),
                request.activeTasks() == null || lacksTaskList(request)
                        ? Optional.empty()
                        : Optional.of(Tasks.of(
                                tasks(request.activeTasks()),
                                tasks(request.standbyTasks()),
                                tasks(request.warmupTasks()))),
                Optional.ofNullable(request.taskOffsets()).map(StreamsHeartbeats::offsets),
                Optional.ofNullable(request.taskEndOffsets()).map(StreamsHeartbeats::offsets),
                request.shutdownApplication());
    }

    private static Topology.Subtopology part(Subtopology sent) {
        return new Topology.Subtopology(
                sent.subtopologyId(),
                sent.sourceTopics(),
                sent.sourceTopicRegex(),
                topics(sent.stateChangelogTopics()),
                sent.repartitionSinkTopics(),
                topics(sent.repartitionSourceTopics()),
                sent.copartitionGroups().stream()
                        .map(group -> new Topology.Copartitioned(
                                indexes(group.sourceTopics()),
                                indexes(group.sourceTopicRegex()),
                                indexes(group.repartitionSourceTopics())))
                        .toList());
    }

    private static List<Integer> indexes(List<Short> sent) {
        return sent.stream().map(Short::intValue).toList();
    }

    private static List<Topology.InternalTopic> topics(List<TopicInfo> sent) {
        return sent.stream()
                .map(topic -> new Topology.InternalTopic(
                        topic.name(), topic.partitions(), topic.replicationFactor(), pairs(topic.topicConfigs())))
                .toList();
    }

    private static SortedMap<String, String> pairs(List<KeyValue> sent) {
        SortedMap<String, String> pairs = new TreeMap<>();
        sent.forEach(pair -> pairs.put(pair.key(), pair.value()));
        return pairs;
    }

    private static List<Task> tasks(List<StreamsGroupHeartbeatRequestData.TaskIds> sent) {
        return sent.stream()
                .flatMap(ids -> ids.partitions().stream().map(partition -> new Task(ids.subtopologyId(), partition)))
                .toList();
    }

    private static Map<Task, Long> offsets(List<TaskOffset> sent) {
        Map<Task, Long> offsets = new HashMap<>();
        sent.forEach(one -> offsets.put(new Task(one.subtopologyId(), one.partition()), one.offset()));
        return offsets;
    }

    /** The response without its statuses. */
    static StreamsGroupHeartbeatResponseData write(StreamsAnswer.Accepted answer, int version) {
        StreamsGroupHeartbeatResponseData response = new StreamsGroupHeartbeatResponseData()
                .setMemberEpoch(answer.memberEpoch())
                .setHeartbeatIntervalMs(answer.intervalMs())
                .setEndpointInformationEpoch(answer.endpointsEpoch());
        // Clients of version 0 report no offsets.
        if (version >= 1) {
            response.setTaskOffsetIntervalMs(answer.settings().taskOffsetIntervalMs())
                    .setAcceptableRecoveryLag(answer.settings().copies().acceptableLag());
        }
        answer.tasks()
                .ifPresent(tasks -> response.setActiveTasks(ids(tasks.active()))
                        .setStandbyTasks(ids(tasks.standby()))
                        .setWarmupTasks(ids(tasks.warmup())));
        answer.endpoints()
                .ifPresent(all -> response.setPartitionsByUserEndpoint(
                        all.stream().map(StreamsHeartbeats::served).toList()));
        return response;
    }

    private static List<TaskIds> ids(SortedSet<Task> tasks) {
        return Task.bySubtopology(tasks).entrySet().stream()
                .map(entry -> new TaskIds().setSubtopologyId(entry.getKey()).setPartitions(entry.getValue()))
                .toList();
    }

    private static EndpointToPartitions served(StreamsAnswer.Served served) {
        return new EndpointToPartitions()
                .setUserEndpoint(new Endpoint()
                        .setHost(served.endpoint().host())
                        .setPort(served.endpoint().port()))
                .setActivePartitions(partitions(served.active()))
                .setStandbyPartitions(partitions(served.standby()));
    }

    private static List<TopicPartition> partitions(Map<String, SortedSet<Integer>> byTopic) {
        return byTopic.entrySet().stream()
                .map(entry ->
                        new TopicPartition().setTopic(entry.getKey()).setPartitions(List.copyOf(entry.getValue())))
                .toList();
    }
}
