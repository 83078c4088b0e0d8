package io.ottla.coordinators.group.state;

import io.ottla.coordinators.group.state.assignor.TopicsView;
import java.util.OptionalLong;
import org.apache.kafka.common.TopicPartition;

/** Finds the offsets that have had no subscriber for the retention period (KIP-211), and those of them that stay all the same. */
final class OffsetRetention {
    private final GroupMembership members;
    private final long retentionMs;

    OffsetRetention(GroupMembership members, long retentionMs) {
        this.members = members;
        this.retentionMs = retentionMs;
    }

    boolean isOver(String topic, CommittedOffset offset, long nowWallMs) {
        if (members.isSubscribedTo(topic)) {
            return false;
        }
        OptionalLong since = members.unusedSince(offset);
        if (since.isEmpty()) {
            return false;
        }
        return offset.expireTimestampMs() == CommittedOffset.NEVER
                ? nowWallMs - since.getAsLong() >= retentionMs
                : nowWallMs >= offset.expireTimestampMs();
    }

    /** Whether the log has the offset's record, or will get it. While its leader has not told, it may. An expiry of the client's holds. */
    static boolean outlasts(TopicPartition partition, CommittedOffset offset, TopicsView topics, OlderOffsets older) {
        return older.mayStay()
                && offset.expireTimestampMs() == CommittedOffset.NEVER
                && topics.topic(partition.topic())
                        .filter(topic -> partition.partition() < topic.partitions())
                        .isPresent()
                && offset.offset() >= older.logStart(partition).orElse(0);
    }
}
