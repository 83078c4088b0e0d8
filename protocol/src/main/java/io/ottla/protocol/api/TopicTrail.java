package io.ottla.protocol.api;

import io.ottla.limits.logging.AuditLog.Change;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.AlterReplicaLogDirsRequestData;
import org.apache.kafka.common.message.AlterReplicaLogDirsResponseData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.DeleteRecordsRequestData;
import org.apache.kafka.common.message.DeleteRecordsResponseData;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.protocol.Errors;

/** Reads the changes of topics for {@link Audited}. */
final class TopicTrail {
    private TopicTrail() {}

    static void created(CreateTopicsRequestData request, CreateTopicsResponseData response, Audited.Trail trail) {
        if (request.validateOnly()) {
            return;
        }
        var asked = Audited.index(request.topics(), topic -> topic.name());
        for (var result : response.topics()) {
            trail.add(result.errorCode(), () -> {
                var topic = asked.apply(result.name());
                Change change = new Change("CreateTopic", result.name());
                // The response has no numbers for a caller who may not describe settings, and the request none for
                // defaults.
                int partitions = Math.max(result.numPartitions(), topic.numPartitions());
                int replicas = Math.max(result.replicationFactor(), topic.replicationFactor());
                if (partitions > 0) {
                    change.with("partitions", partitions);
                }
                if (replicas > 0) {
                    change.with("replicas", replicas);
                }
                topic.configs().forEach(config -> SettingTrail.addOfTopic(change, config.name(), config.value()));
                return change;
            });
        }
    }

    static void deleted(DeleteTopicsRequestData request, DeleteTopicsResponseData response, Audited.Trail trail) {
        for (var result : response.responses()) {
            trail.add(result.errorCode(), () -> new Change("DeleteTopic", result.name()).with("id", result.topicId()));
        }
    }

    static void grown(CreatePartitionsRequestData request, CreatePartitionsResponseData response, Audited.Trail trail) {
        if (request.validateOnly()) {
            return;
        }
        var asked = Audited.index(request.topics(), topic -> topic.name());
        for (var result : response.results()) {
            trail.add(
                    result.errorCode(),
                    () -> new Change("AddPartitions", result.name())
                            .with("partitions", asked.apply(result.name()).count()));
        }
    }

    static void recordsDeleted(
            DeleteRecordsRequestData request, DeleteRecordsResponseData response, Audited.Trail trail) {
        Map<TopicPartition, Long> asked = new HashMap<>();
        request.topics()
                .forEach(topic -> topic.partitions()
                        .forEach(one ->
                                asked.put(new TopicPartition(topic.name(), one.partitionIndex()), one.offset())));
        // A cut before the offset 0 is a dry run.
        if (Set.copyOf(asked.values()).equals(Set.of(0L))) {
            return;
        }
        for (var topic : response.topics()) {
            byOutcome(
                    trail,
                    topic.partitions(),
                    one -> one.errorCode(),
                    () -> new Change("DeleteRecords", topic.name()),
                    (change, one) -> change.with(
                            "before." + one.partitionIndex(),
                            one.errorCode() == Errors.NONE.code()
                                    ? one.lowWatermark()
                                    : asked.getOrDefault(new TopicPartition(topic.name(), one.partitionIndex()), -1L)));
        }
    }

    static void reassigned(
            AlterPartitionReassignmentsRequestData request,
            AlterPartitionReassignmentsResponseData response,
            Audited.Trail trail) {
        Map<TopicPartition, String> asked = new HashMap<>();
        request.topics()
                .forEach(topic -> topic.partitions()
                        .forEach(one -> asked.put(
                                new TopicPartition(topic.name(), one.partitionIndex()),
                                Objects.toString(one.replicas(), "cancel"))));
        for (var topic : response.responses()) {
            byOutcome(
                    trail,
                    topic.partitions(),
                    one -> one.errorCode(),
                    () -> new Change("ReassignPartitions", topic.name()),
                    (change, one) -> change.with(
                            "replicas." + one.partitionIndex(),
                            asked.get(new TopicPartition(topic.name(), one.partitionIndex()))));
        }
    }

    static void moved(
            AlterReplicaLogDirsRequestData request, AlterReplicaLogDirsResponseData response, Audited.Trail trail) {
        Map<TopicPartition, String> asked = new HashMap<>();
        request.dirs()
                .forEach(dir -> dir.topics()
                        .forEach(topic -> topic.partitions()
                                .forEach(partition ->
                                        asked.put(new TopicPartition(topic.name(), partition), dir.path()))));
        for (var topic : response.results()) {
            byOutcome(
                    trail,
                    topic.partitions(),
                    one -> one.errorCode(),
                    () -> new Change("MoveReplicas", topic.topicName()),
                    (change, one) -> change.with(
                            "directory." + one.partitionIndex(),
                            asked.get(new TopicPartition(topic.topicName(), one.partitionIndex()))));
        }
    }

    /** The partitions of a topic that have the same outcome share a line. */
    static <P> void byOutcome(
            Audited.Trail trail,
            Collection<P> partitions,
            Function<P, Short> errorCode,
            Supplier<Change> empty,
            BiConsumer<Change, P> add) {
        partitions.stream()
                .collect(Collectors.groupingBy(errorCode))
                .forEach((code, alike) -> trail.add(code, () -> {
                    Change change = empty.get();
                    alike.forEach(one -> add.accept(change, one));
                    return change;
                }));
    }
}
