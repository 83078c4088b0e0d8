package io.ottla.multinode.twin;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.record.internal.RecordBatch;

/**
 * Common names for what each broker chooses by itself: ids of topics, producers and members, leader epochs and the times of its
 * clock. A value that the broker has never handed out keeps its number, and so shows as a difference. Of one broker in one run.
 */
final class Names {
    private static final Uuid NEVER_CREATED = new Uuid(7, 7);

    private final long startMs;
    private final Map<String, String> texts = new HashMap<>();
    private final Map<String, Uuid> topicIds = new HashMap<>();
    private final Map<String, String> memberIds = new HashMap<>();
    private final Map<Writer, Long> producerIds = new EnumMap<>(Writer.class);
    private final Map<Long, String> producerNames = new HashMap<>();
    private final Map<TopicPartition, List<Integer>> epochs = new HashMap<>();

    /** Names for a run whose generated timestamps all lie before {@code startMs}. */
    Names(long startMs) {
        this.startMs = startMs;
    }

    void topicCreated(String topic, Uuid id) {
        topicIds.put(topic, id);
        texts.putIfAbsent(id.toString(), "topic id " + texts.size());
        epochs.keySet().removeIf(partition -> partition.topic().equals(topic));
    }

    /** The id that the topic has or had last. */
    Uuid topicId(String topic) {
        return topicIds.getOrDefault(topic, NEVER_CREATED);
    }

    void memberJoined(String group, String memberId) {
        memberIds.put(group, memberId);
        texts.putIfAbsent(memberId, "member id " + texts.size());
    }

    /** The id of the group's present or last member. */
    String memberId(String group) {
        return memberIds.getOrDefault(group, "");
    }

    void producerStarted(Writer writer, long producerId) {
        producerIds.put(writer, producerId);
        producerNames.putIfAbsent(producerId, writer + " " + producerNames.size());
    }

    long producerId(Writer writer) {
        return producerIds.getOrDefault(writer, RecordBatch.NO_PRODUCER_ID);
    }

    /** Notes the leader epoch of a new partition, or the one after a restart, which must be higher than the last. */
    void elected(TopicPartition partition, int epoch) {
        List<Integer> known = epochs.computeIfAbsent(partition, unused -> new ArrayList<>());
        if (!known.isEmpty() && epoch <= known.get(known.size() - 1)) {
            throw new Difference("leader epoch " + epoch + " of " + partition + " follows " + known);
        }
        known.add(epoch);
    }

    /** The leader epochs that a partition has had, oldest first. */
    List<Integer> epochs(TopicPartition partition) {
        return epochs.getOrDefault(partition, List.of());
    }

    String ofText(String text) {
        return texts.getOrDefault(text, text);
    }

    String ofProducer(long producerId) {
        return producerNames.getOrDefault(producerId, String.valueOf(producerId));
    }

    String ofEpoch(TopicPartition partition, int epoch) {
        int term = epochs(partition).indexOf(epoch);
        return term < 0 ? String.valueOf(epoch) : "term " + term;
    }

    String ofTime(long timestampMs) {
        boolean byTheClock = timestampMs >= startMs && timestampMs <= System.currentTimeMillis();
        return byTheClock
                ? "the clock"
                : timestampMs < 0 ? String.valueOf(timestampMs) : "start" + (timestampMs - startMs);
    }
}
