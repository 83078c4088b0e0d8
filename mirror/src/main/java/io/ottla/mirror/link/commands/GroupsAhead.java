package io.ottla.mirror.link.commands;

import static io.ottla.clients.KafkaResults.result;

import io.ottla.mirror.link.admin.LinkAdmin;
import io.ottla.mirror.link.admin.LinkSettings;
import io.ottla.mirror.link.groups.GroupKinds;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** The groups that have read further at an old source than at the new one. A reverse cuts their results, so they must read again. */
final class GroupsAhead {
    private GroupsAhead() {}

    /** Gives them the new source's offsets, and returns a remark that names those that stay ahead. Blocks. */
    static String lower(LinkAdmin target, LinkAdmin source, LinkSettings settings, Set<TopicPartition> partitions) {
        var listed = result(target.admin().listGroups().all());
        GroupKinds kinds = GroupKinds.of(listed);
        List<String> groups = GroupKinds.names(listed)
                .filter(group -> settings.syncsGroups() && settings.selectsGroup(group))
                .toList();
        var here = new HashMap<>(kinds.committed(target, groups).all());
        here.values().removeIf(offsets -> partitions.stream().allMatch(partition -> offsets.get(partition) == null));
        var there = kinds.committed(source, here.keySet()).values();
        Set<String> ahead = new TreeSet<>();
        here.forEach((group, offsets) -> {
            Map<TopicPartition, OffsetAndMetadata> lower = new HashMap<>();
            for (TopicPartition partition : partitions) {
                OffsetAndMetadata own = offsets.get(partition);
                OffsetAndMetadata theirs = there.getOrDefault(group, Map.of()).get(partition);
                if (own != null && theirs == null) {
                    ahead.add(group);
                } else if (own != null && theirs != null && theirs.offset() < own.offset()) {
                    lower.put(partition, theirs);
                }
            }
            try {
                if (!lower.isEmpty()) {
                    result(kinds.commit(target.admin(), group, lower));
                }
            } catch (KafkaException hasMembers) {
                ahead.add(group);
            }
        });
        return ahead.isEmpty()
                ? ""
                : "; these groups stay ahead of the source's, so reset them if their results were cut: "
                        + String.join(", ", ahead);
    }
}
