package io.ottla.multinode.twin;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;

/** What a run knows of one of its topics. It is absent while it has no partitions. */
final class Topic {
    final String name;
    int partitions;

    /** The settings in force, and those of them that are set on the topic. */
    final Map<String, String> settings = new HashMap<>();

    final Map<String, String> ownSettings = new HashMap<>();

    /** How many passes the cleaner has made. After the first, the brokers' segments end at different offsets. */
    int compactions;

    /** Whether Ottla keeps it in tiered storage. */
    boolean tiered;

    /** Whether records have been deleted from the start of a partition. */
    boolean shortened;

    /** Whether the brokers were restarted after that. */
    boolean restartedShort;

    Topic(String name) {
        this.name = name;
    }

    List<TopicPartition> all() {
        return IntStream.range(0, partitions)
                .mapToObj(index -> new TopicPartition(name, index))
                .toList();
    }

    /** Whether the brokers' segments may end at different offsets. */
    boolean segmentsDiffer() {
        return tiered || compactions > 0;
    }

    boolean isCompacted() {
        return settings.getOrDefault("cleanup.policy", "").contains("compact");
    }

    boolean hasAppendTimes() {
        return "LogAppendTime".equals(settings.get("message.timestamp.type"));
    }
}
