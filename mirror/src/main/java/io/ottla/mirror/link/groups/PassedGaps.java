package io.ottla.mirror.link.groups;

import static io.ottla.clients.KafkaResults.result;

import io.ottla.mirror.link.admin.Answers;
import io.ottla.mirror.link.admin.LinkAdmin;
import io.ottla.mirror.link.admin.MirrorAction;
import io.ottla.mirror.link.admin.MirrorTopic;
import io.ottla.parts.MirrorState;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Lets mirrors skip the gaps that every group of the source has passed (safety rule L3). Kafka Streams makes such gaps, because it
 * purges its repartition topics as it reads them. Blocks.
 */
public final class PassedGaps {
    private PassedGaps() {}

    /** Tells the controller how far the groups have read. It skips a gap that ends there or before. */
    public static void skip(LinkAdmin source, LinkAdmin target, Collection<MirrorTopic> mirrors) {
        List<TopicPartition> gaps = mirrors.stream()
                .flatMap(mirror ->
                        mirror.partitions().stream().filter(partition -> mirror.state(partition) == MirrorState.GAP))
                .toList();
        // Without DESCRIBE on the cluster, the source may hide groups.
        if (gaps.isEmpty() || source.deniesDescribeOnCluster()) {
            return;
        }
        var listed = result(source.admin().listGroups().all());
        var groups =
                GroupKinds.of(listed).committed(source, GroupKinds.names(listed).toList());
        Map<String, Map<String, String>> arguments = new HashMap<>();
        lowest(groups.all().values(), gaps)
                .forEach((partition, offset) -> arguments
                        .computeIfAbsent(partition.topic(), topic -> new HashMap<>(Map.of("only", "passed")))
                        .put(partition.partition() + ".passed.offset", offset.toString()));
        var _ = new Answers<>(Map.of(), target.changeMirrors(MirrorAction.ACCEPT, arguments, false)).all();
    }

    /** The lowest offset in each of the partitions that some group reads. */
    private static Map<TopicPartition, Long> lowest(
            Collection<Map<TopicPartition, OffsetAndMetadata>> groups, List<TopicPartition> partitions) {
        Map<TopicPartition, Long> lowest = new HashMap<>();
        for (var offsets : groups) {
            for (TopicPartition partition : partitions) {
                OffsetAndMetadata offset = offsets.get(partition);
                if (offset != null && offset.offset() >= 0) {
                    lowest.merge(partition, offset.offset(), Math::min);
                }
            }
        }
        return lowest;
    }
}
