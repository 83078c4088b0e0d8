package io.ottla.console.api;

import io.ottla.admin.group.DescribedGroup;
import io.ottla.admin.group.GroupPositions;
import io.ottla.admin.group.PartitionLag;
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
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;

/** Asks the cluster about the group that a call names, as the caller. It knows the group as it was when the call began. */
final class GroupReader {
    static final Comparator<TopicPartition> BY_NAME =
            Comparator.comparing(TopicPartition::topic).thenComparingInt(TopicPartition::partition);

    private final Backend backend;
    private final Call call;
    private final Optional<DescribedGroup> described;
    private final GroupPositions positions;

    GroupReader(Backend backend, Call call) {
        String name = Parameters.group(call);
        this.backend = backend;
        this.call = call;
        this.described = backend.withAdmin(call, admin -> DescribedGroup.find(admin, name))
                .filter(group -> !group.isDead());
        boolean shared = described.filter(DescribedGroup::isShared).isPresent();
        this.positions = backend.withAdmin(call, admin -> GroupPositions.read(admin, name, shared));
    }

    String name() {
        return Parameters.group(call);
    }

    /** Empty if the group does not exist. */
    Optional<DescribedGroup> describe() {
        return described;
    }

    boolean isShared() {
        return positions.shared();
    }

    /** For a share group, its start offsets. */
    Map<TopicPartition, Long> committed() {
        return new HashMap<>(positions.numbers());
    }

    void change(Map<TopicPartition, OffsetAndMetadata> set, Set<TopicPartition> deleted) {
        backend.withAdmin(call, admin -> {
            positions.change(admin, set, deleted);
            return ChangeRequest.DONE;
        });
    }

    /** The group's place in each partition. Its range is unknown if it does not exist or its leader does not answer. */
    Map<TopicPartition, PartitionLag> places(Set<TopicPartition> partitions) {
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
            partitions.forEach(one -> places.put(one, positions.place(one, starts.get(one), ends.get(one))));
            return places;
        });
    }
}
