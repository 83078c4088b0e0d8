package io.ottla.admin.group;

import io.ottla.admin.Partitions;
import io.ottla.clients.ClusterClients;
import io.ottla.clients.read.RecordReader;
import io.ottla.limits.conventions.HandledLetters;
import io.ottla.limits.conventions.HandledLetters.Source;
import io.ottla.limits.conventions.Letter;
import io.ottla.limits.conventions.LetterTopic;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.LeaderNotAvailableException;

/** Reads the dead letters of a queue that are neither redriven nor dismissed, up to the ends that their topics had at its start. */
final class OpenLetters {
    private final ClusterClients clients;
    private final String clientId;
    private final String group;
    private final Map<TopicPartition, Source> sources = new LinkedHashMap<>();
    private final Map<TopicPartition, Long> ends;
    private final Map<TopicPartition, HandledLetters> handled = new HashMap<>();
    private final Map<String, Uuid> topicIds = new HashMap<>();
    private final boolean mayBeHidden;
    private long counted;

    /**
     * An open letter.
     *
     * @param range what a call on it covers
     * @param current whether it names the id that its job's topic has now
     */
    record Open(Letter letter, Source source, HandledLetters.Range range, boolean current) {}

    /** Blocks. */
    OpenLetters(ClusterClients clients, String clientId, Admin admin, String group) {
        this.clients = clients;
        this.clientId = clientId;
        this.group = group;
        this.mayBeHidden = GroupReset.hiddenTopics(admin).isPresent();
        Set<String> topics = QueueCounts.read(clients, clientId, group).stream()
                .map(QueueCounts.Partition::topic)
                .collect(Collectors.toSet());
        Partitions.existing(admin, topics).forEach(topic -> topicIds.put(topic.name(), topic.topicId()));
        Set<String> names = topics.stream()
                .map(topic -> new LetterTopic(group, topic).name())
                .collect(Collectors.toCollection(TreeSet::new));
        LetterSetting.of(admin, group).ifPresent(names::add);
        for (TopicDescription topic : Partitions.existing(admin, names)) {
            topic.partitions()
                    .forEach(one -> sources.put(
                            new TopicPartition(topic.name(), one.partition()),
                            new Source(topic.topicId(), one.partition())));
        }
        // The ends come first. Otherwise a job's new letter could pass for a repetition of one that is handled by now.
        ends = Partitions.offsets(admin, List.copyOf(sources.keySet()), OffsetSpec.latest());
        for (QueueCounts.Partition one : QueueCounts.read(clients, clientId, group, handled::put)) {
            QueueCounts counts = one.counts();
            if (counts == null && one.startOffset() >= 0) {
                throw new LeaderNotAvailableException("the leader of " + one.topic() + "-" + one.partition()
                        + " does not answer, or its cluster is no Ottla");
            }
            counted += counts == null ? 0 : Objects.requireNonNullElse(counts.deadLetters(), 0L);
        }
        handled.keySet().removeIf(partition -> !topicIds.containsKey(partition.topic()));
    }

    /** The partitions in which the group has begun. */
    Set<TopicPartition> partitions() {
        return handled.keySet();
    }

    Uuid topicId(String topic) {
        return Objects.requireNonNull(topicIds.get(topic));
    }

    /** How many the nodes have counted. They also read topics that the caller may not. */
    long counted() {
        return counted;
    }

    /** Whether ACLs may keep a topic with letters from the caller. */
    boolean mayBeHidden() {
        return mayBeHidden;
    }

    /** Visits them in the order of each partition of their topics, as long as the visitor returns true. Returns whether it always has. */
    boolean visit(Predicate<Open> visitor) {
        try (RecordReader reader = StoredRange.reader(clients, clientId)) {
            return sources.entrySet().stream()
                    .allMatch(source -> visit(reader, source.getKey(), source.getValue(), visitor));
        }
    }

    private boolean visit(RecordReader reader, TopicPartition letters, Source source, Predicate<Open> visitor) {
        long end = Objects.requireNonNull(ends.get(letters));
        long first = handled.values().stream()
                .mapToLong(one -> one.firstOpen(source))
                .min()
                .orElse(end);
        Map<TopicPartition, Long> behindLast = new HashMap<>();
        return new StoredRange(letters, first, end).visit(reader, record -> {
            Letter letter =
                    Letter.of(record).filter(found -> isOpen(found, source)).orElse(null);
            if (letter == null) {
                return true;
            }
            long from = Objects.requireNonNullElse(behindLast.put(letter.partition(), record.offset() + 1), 0L);
            String topicId = letter.header("topic.id");
            // A letter of 0.4.0 names no id.
            boolean current = topicId.isEmpty()
                    || topicId.equals(topicId(letter.partition().topic()).toString());
            return visitor.test(new Open(letter, source, new HandledLetters.Range(from, record.offset()), current));
        });
    }

    private boolean isOpen(Letter letter, Source source) {
        HandledLetters known = handled.get(letter.partition());
        return letter.group().equals(group)
                && known != null
                && !known.has(source, letter.record().offset());
    }
}
