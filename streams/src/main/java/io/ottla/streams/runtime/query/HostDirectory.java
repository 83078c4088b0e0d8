package io.ottla.streams.runtime.query;

import io.ottla.streams.runtime.Instance;
import io.ottla.streams.runtime.TaskMap;
import io.ottla.streams.runtime.restore.LocalState;
import io.ottla.streams.task.Placement;
import io.ottla.streams.topology.InnerKeyPartitioner;
import io.ottla.streams.topology.Subtopology;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Headers;
import org.apache.kafka.common.serialization.Serializer;
import org.apache.kafka.streams.KeyQueryMetadata;
import org.apache.kafka.streams.StreamsMetadata;
import org.apache.kafka.streams.kstream.Windowed;
import org.apache.kafka.streams.processor.StreamPartitioner;
import org.apache.kafka.streams.processor.TaskId;
import org.apache.kafka.streams.processor.internals.DefaultStreamPartitioner;
import org.apache.kafka.streams.state.HostInfo;
import org.apache.kafka.streams.state.internals.StreamsMetadataImpl;
import org.jspecify.annotations.Nullable;

/** Tells which instance holds which stores and keys, as of the last rebalance. */
public record HostDirectory(Instance app, LocalState state) {
    /** One entry for each instance that has an {@code application.server}. */
    public List<StreamsMetadata> all() {
        TaskMap taskMap = app.taskMap();
        List<StreamsMetadata> hosts = new ArrayList<>();
        taskMap.active().forEach((endpoint, active) -> {
            Set<TaskId> standby = taskMap.standby().getOrDefault(endpoint, Set.of());
            Set<String> stores = new HashSet<>(stores(active));
            stores.addAll(state.globalStores().keySet());
            hosts.add(new StreamsMetadataImpl(
                    HostInfo.buildFromEndpoint(endpoint),
                    stores,
                    inputs(taskMap, active),
                    stores(standby),
                    inputs(taskMap, standby)));
        });
        return hosts;
    }

    private Set<String> stores(Set<TaskId> tasks) {
        return tasks.stream()
                .flatMap(task -> app.findPart(task).stream())
                .flatMap(part -> part.stores().keySet().stream())
                .collect(Collectors.toSet());
    }

    private Set<TopicPartition> inputs(TaskMap taskMap, Set<TaskId> tasks) {
        return tasks.stream()
                .flatMap(task ->
                        app.findPart(task).stream().flatMap(part -> taskMap.inputs(part, task.partition()).stream()))
                .collect(Collectors.toSet());
    }

    /** Locates a key where the application's own sinks put it. Returns null for an unknown store. */
    public <K> @Nullable KeyQueryMetadata locate(String store, K key, Headers headers, Serializer<K> serializer) {
        List<String> inputs = app.plan().sourceTopicsForStore(store);
        Optional<StreamPartitioner<Object, Object>> byInnerKey = app.plan().windowedSinks().stream()
                .filter(sink -> key instanceof Windowed && sink.topic() != null && inputs.contains(sink.topic()))
                .findFirst()
                .map(sink -> InnerKeyPartitioner.of(sink.keys()));
        Optional<Placement> placement = app.placement();
        if (byInnerKey.isPresent() && placement.isEmpty()) {
            return KeyQueryMetadata.NOT_AVAILABLE;
        }
        return byInnerKey.isPresent() && placement.equals(Optional.of(Placement.INNER))
                ? locate(store, key, headers, byInnerKey.get())
                : locate(store, key, headers, new DefaultStreamPartitioner<K, Object>(serializer));
    }

    /** Returns null for an unknown store. */
    public <K> @Nullable KeyQueryMetadata locate(
            String store, K key, Headers headers, StreamPartitioner<? super K, ?> partitioner) {
        if (state.globalStores().containsKey(store)) {
            return new KeyQueryMetadata(
                    Objects.requireNonNullElse(
                            HostInfo.buildFromEndpoint(app.settings().endpoint()), HostInfo.unavailable()),
                    Set.of(),
                    -1);
        }
        Subtopology part = app.plan().subtopologies().stream()
                .filter(each -> each.stores().containsKey(store))
                .findFirst()
                .orElse(null);
        if (part == null) {
            return null;
        }
        TaskMap taskMap = app.taskMap();
        Optional<Map.Entry<String, Integer>> largest = taskMap.partitions().entrySet().stream()
                .filter(input -> app.plan().sourcesOf(store).anyMatch(source -> source.reads(input.getKey())))
                .max(Map.Entry.comparingByValue());
        if (largest.isEmpty() || taskMap.active().isEmpty()) {
            return KeyQueryMetadata.NOT_AVAILABLE;
        }
        Set<Integer> chosen = partitioner
                .partitions(
                        largest.get().getKey(),
                        key,
                        null,
                        headers,
                        largest.get().getValue())
                .orElse(Set.of());
        if (chosen.size() != 1) {
            throw new IllegalArgumentException(
                    "The partitioner must return exactly one partition, but returned " + chosen);
        }
        TaskId task = new TaskId(part.id(), chosen.iterator().next());
        return new KeyQueryMetadata(
                hosts(taskMap.active(), task).findFirst().orElse(HostInfo.unavailable()),
                hosts(taskMap.standby(), task).collect(Collectors.toSet()),
                task.partition());
    }

    private static Stream<HostInfo> hosts(Map<String, Set<TaskId>> tasks, TaskId task) {
        return tasks.entrySet().stream()
                .filter(host -> host.getValue().contains(task))
                .map(host -> HostInfo.buildFromEndpoint(host.getKey()));
    }
}
