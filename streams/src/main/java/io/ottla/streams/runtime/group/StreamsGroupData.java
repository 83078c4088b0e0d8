package io.ottla.streams.runtime.group;

import io.ottla.streams.runtime.Instance;
import io.ottla.streams.runtime.TaskMap;
import io.ottla.streams.runtime.topics.TopicDefinitions;
import io.ottla.streams.topology.Subtopology;
import java.lang.reflect.Constructor;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.internals.StreamsRebalanceData;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.streams.errors.StreamsException;
import org.apache.kafka.streams.processor.TaskId;
import org.apache.kafka.streams.state.HostInfo;

/** Translates between an application and the data of streams group heartbeats. */
record StreamsGroupData(Instance app) {
    StreamsRebalanceData describe(
            Supplier<Map<StreamsRebalanceData.TaskId, Long>> offsets,
            Supplier<Map<StreamsRebalanceData.TaskId, Long>> ends) {
        Map<String, NewTopic> topics = new TopicDefinitions(app).withoutCounts();
        Map<String, StreamsRebalanceData.Subtopology> parts = new HashMap<>();
        app.plan().subtopologies().forEach(part -> parts.put(Integer.toString(part.id()), subtopology(part, topics)));
        Object[] arguments = {
            UUID.fromString(app.processId()),
            Optional.ofNullable(HostInfo.buildFromEndpoint(app.settings().endpoint()))
                    .map(host -> new StreamsRebalanceData.HostInfo(host.host(), host.port())),
            Optional.ofNullable(app.config().originals().get("client.rack"))
                    .map(Object::toString)
                    .filter(rack -> !rack.isEmpty()),
            parts,
            app.config().getClientTags(),
            offsets,
            ends
        };
        Constructor<?> constructor = ProtocolChoice.memberDataConstructor().orElseThrow();
        try {
            return (StreamsRebalanceData)
                    constructor.newInstance(Arrays.copyOf(arguments, constructor.getParameterCount()));
        } catch (ReflectiveOperationException | IllegalArgumentException e) {
            throw new StreamsException(
                    "This kafka-clients cannot join a streams group; use 4.4 or group.protocol=classic", e);
        }
    }

    private StreamsRebalanceData.Subtopology subtopology(Subtopology part, Map<String, NewTopic> topics) {
        Set<String> sources = new HashSet<>(part.sourceTopics());
        Set<String> sinks = new HashSet<>(part.sinkTopics());
        sinks.retainAll(app.plan().repartitionTopics().keySet());
        Map<String, StreamsRebalanceData.TopicInfo> repartitions = new HashMap<>();
        Map<String, StreamsRebalanceData.TopicInfo> changelogs = new HashMap<>();
        topics.forEach((name, topic) -> {
            var info = new StreamsRebalanceData.TopicInfo(
                    Optional.ofNullable(app.plan().repartitionTopics().get(name)),
                    Optional.of(topic.replicationFactor()),
                    topic.configs());
            if (app.plan().repartitionTopics().containsKey(name) && sources.remove(name)) {
                repartitions.put(name, info);
            } else if (part.changelogs().containsValue(name)) {
                changelogs.put(name, info);
            }
        });
        return new StreamsRebalanceData.Subtopology(
                sources,
                sinks,
                repartitions,
                changelogs,
                copartitionGroups().stream()
                        .filter(part.sourceTopics()::containsAll)
                        .toList());
    }

    /** The coordinator compares the order too. Kafka's is that of a hash set with a capacity for all topics. */
    private Set<Set<String>> copartitionGroups() {
        List<Set<String>> byTopic = app.plan().copartitionGroups().stream()
                .flatMap(group -> Collections.nCopies(group.size(), group).stream())
                .toList();
        return new HashSet<>(byTopic);
    }

    static Set<TaskId> tasks(Set<StreamsRebalanceData.TaskId> ids) {
        return ids.stream()
                .map(id -> new TaskId(Integer.parseInt(id.subtopologyId()), id.partitionId()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    TaskMap taskMap(Map<String, Integer> partitionCounts, StreamsRebalanceData data) {
        var taskMap = TaskMap.of(partitionCounts);
        data.partitionsByHost().forEach((host, partitions) -> {
            String endpoint = Utils.formatAddress(host.host(), host.port());
            taskMap.active().put(endpoint, readers(partitions.activePartitions()));
            taskMap.standby().put(endpoint, readers(partitions.standbyPartitions()));
        });
        return taskMap;
    }

    private Set<TaskId> readers(List<TopicPartition> inputs) {
        return app.plan().subtopologies().stream()
                .flatMap(part -> inputs.stream()
                        .filter(input -> part.reads(input.topic()))
                        .map(input -> new TaskId(part.id(), input.partition())))
                .collect(Collectors.toSet());
    }
}
