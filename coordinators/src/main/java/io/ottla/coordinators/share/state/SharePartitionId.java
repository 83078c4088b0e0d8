package io.ottla.coordinators.share.state;

import java.util.Optional;
import org.apache.kafka.common.Uuid;

/** One partition as one share group consumes it. */
public record SharePartitionId(String group, Uuid topicId, int partition) {
    /** The name by which its share coordinator is found. */
    public String key() {
        return group + ":" + topicId + ":" + partition;
    }

    /** The share partition with this key; empty if it is no key. A group's name may contain colons. */
    public static Optional<SharePartitionId> parse(String key) {
        int beforePartition = key.lastIndexOf(':');
        int beforeTopic = key.lastIndexOf(':', beforePartition - 1);
        if (beforeTopic <= 0) {
            return Optional.empty();
        }
        try {
            return Optional.of(new SharePartitionId(
                    key.substring(0, beforeTopic),
                    Uuid.fromString(key.substring(beforeTopic + 1, beforePartition)),
                    Integer.parseInt(key.substring(beforePartition + 1))));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }
}
