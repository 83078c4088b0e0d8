package io.ottla.console.api;

import io.ottla.clients.admin.PartitionLag;
import io.ottla.console.records.OffsetLookup;
import io.ottla.parts.ClusterFacts;
import io.ottla.web.endpoint.Call;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupIdNotFoundException;

/** Asks the cluster about the group that a call names, as the caller. */
record GroupReader(Backend backend, Call call) {
    static final Comparator<TopicPartition> BY_NAME =
            Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition);

    String name() {
        return Parameters.group(call);
    }

    /** Empty if the group does not exist. */
    Optional<ConsumerGroupDescription> describe() {
        try {
            Map<String, ConsumerGroupDescription> found = backend.ask(
                    call, admin -> admin.describeConsumerGroups(List.of(name())).all());
            return Optional.ofNullable(found.get(name())).filter(group -> group.groupState() != GroupState.DEAD);
        } catch (GroupIdNotFoundException e) {
            return Optional.empty();
        }
    }

    Map<TopicPartition, Long> committed() {
        Map<TopicPartition, OffsetAndMetadata> found = backend.ask(
                call, admin -> admin.listConsumerGroupOffsets(name()).partitionsToOffsetAndMetadata());
        Map<TopicPartition, Long> offsets = new HashMap<>();
        found.forEach((partition, commit) -> {
            if (commit != null) {
                offsets.put(partition, commit.offset());
            }
        });
        return offsets;
    }

    /** The group's place in each partition. Its range is unknown if it does not exist or its leader does not answer. */
    Map<TopicPartition, PartitionLag> places(Set<TopicPartition> partitions, Map<TopicPartition, Long> committed) {
        List<TopicPartition> wanted = new ArrayList<>();
        for (String name :
                partitions.stream().map(TopicPartition::topic).distinct().toList()) {
            backend.node().facts().topic(name).stream()
                    .flatMap(topic -> topic.partitions().stream())
                    .filter(ClusterFacts.Partition::online)
                    .map(one -> new TopicPartition(name, one.id()))
                    .filter(partitions::contains)
                    .forEach(wanted::add);
        }
        return backend.withAdmin(call, admin -> {
            OffsetLookup lookup = OffsetLookup.of(admin);
            Map<TopicPartition, Long> ends = lookup.highWatermarks(wanted);
            Map<TopicPartition, Long> starts = OffsetLookup.offsets(
                    lookup.available(ends.keySet(), OffsetSpec.earliest(), IsolationLevel.READ_UNCOMMITTED));
            Map<TopicPartition, PartitionLag> places = new TreeMap<>(BY_NAME);
            partitions.forEach(
                    one -> places.put(one, new PartitionLag(committed.get(one), starts.get(one), ends.get(one))));
            return places;
        });
    }
}
