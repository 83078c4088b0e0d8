package io.ottla.mirror.flow;

import io.ottla.clients.TopicState;
import io.ottla.mirror.flow.settings.FlowSettings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.connect.mirror.Checkpoint;

/**
 * The checkpoints of other flows that give their copies the same names as this one. Such a copy has the records of several sources, and a
 * group must resume at the lowest of its offsets. Blocks.
 */
final class SiblingCheckpoints {
    private static final String ANY_TOPIC = "topic";

    private final Flow flow;
    private final Cluster target;
    private final Map<String, TopicState> readers = new HashMap<>();
    /** By the topic of the checkpoints. */
    private final Map<Key, Map<String, Long>> offsets = new HashMap<>();

    private record Key(String group, TopicPartition remote) {}

    SiblingCheckpoints(Flow flow, Cluster target) {
        this.flow = flow;
        this.target = target;
    }

    /** Reads the checkpoints of the siblings that have written any. */
    void catchUp(Set<String> topicsOfTarget) {
        for (FlowSettings sibling : flow.settings().siblings()) {
            try (TopicRules rules = new TopicRules(sibling)) {
                String topic = rules.checkpointTopic();
                if (rules.remote(ANY_TOPIC).equals(flow.rules().remote(ANY_TOPIC)) && topicsOfTarget.contains(topic)) {
                    readers.computeIfAbsent(topic, name -> target.reader(name, this::add))
                            .readToEnd(target.admin());
                }
            }
        }
    }

    private void add(ConsumerRecord<byte[], byte[]> record) {
        try {
            Checkpoint read = Checkpoint.deserializeRecord(record);
            offsets.computeIfAbsent(new Key(read.consumerGroupId(), read.topicPartition()), key -> new HashMap<>())
                    .put(record.topic(), read.downstreamOffset());
        } catch (RuntimeException malformed) {
            // The flow that owns the topic reports it.
        }
    }

    /** Where the other flows would have this group resume. */
    List<Long> of(String group, TopicPartition remote) {
        return List.copyOf(
                offsets.getOrDefault(new Key(group, remote), Map.of()).values());
    }
}
