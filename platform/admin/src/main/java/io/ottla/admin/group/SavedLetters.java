package io.ottla.admin.group;

import io.ottla.admin.Partitions;
import io.ottla.clients.ClusterClients;
import io.ottla.limits.conventions.HandledLetters;
import io.ottla.limits.conventions.LetterCall;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Carries over which of a queue's dead letters are handled. Without that, a redrive after a restore would run their jobs again. */
public final class SavedLetters {
    private SavedLetters() {}

    /** The handled letters, as text, of each partition that has some and whose leader answers. Blocks. */
    public static Map<TopicPartition, String> read(ClusterClients clients, String clientId, String group) {
        Map<TopicPartition, String> texts = new HashMap<>();
        var _ = LetterCalls.retrying(() -> QueueCounts.read(clients, clientId, group, (partition, handled) -> {
            if (handled.ranges() > 0) {
                texts.put(partition, Base64.getEncoder().encodeToString(handled.toBytes()));
            }
        }));
        return texts;
    }

    /** Reads such a text, or an empty one. */
    public static HandledLetters parse(String text) {
        return text.isEmpty()
                ? HandledLetters.NONE
                : HandledLetters.read(ByteBuffer.wrap(Base64.getDecoder().decode(text)));
    }

    /** Marks the letters of the partition {@code jobs} in these ranges of the partition {@code letters} as handled. Blocks. */
    public static void mark(
            ClusterClients clients,
            String clientId,
            Admin admin,
            String group,
            TopicPartition jobs,
            TopicPartition letters,
            List<HandledLetters.Range> ranges) {
        var source = new HandledLetters.Source(idOf(admin, letters.topic()), letters.partition());
        var partition = new TopicIdPartition(idOf(admin, jobs.topic()), jobs);
        try (LetterCalls calls = new LetterCalls(clients.connections(clientId), admin, group)) {
            ranges.stream()
                    .map(range -> new LetterCall(source, range, 0, LetterCall.Kind.DISMISS))
                    .gather(Gatherers.windowFixed(LetterCall.MAX_CALLS))
                    .forEach(some -> calls.send(partition, some));
        }
    }

    private static Uuid idOf(Admin admin, String topic) {
        return Partitions.existing(admin, List.of(topic)).stream()
                .findAny()
                .orElseThrow(() -> new UnknownTopicOrPartitionException("topic " + topic + " does not exist"))
                .topicId();
    }
}
