package io.ottla.mirror.link.admin;

import io.ottla.parts.MirrorState;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/** The state of a mirrored or frozen topic, as a broker describes it. */
public record MirrorTopic(String name, Map<String, String> values) {

    public static final String SOURCE_TOPIC_ID = "source.topic.id";
    public static final String RECREATED =
            "the source topic was recreated: fail the mirror over, or delete it to copy the new topic";
    public static final String FEWER_PARTITIONS = "it has fewer partitions than its source";

    public MirrorState state() {
        return MirrorState.of(values.getOrDefault("state", ""));
    }

    public MirrorState state(TopicPartition partition) {
        return MirrorState.of(text(partition, "state"));
    }

    public boolean is(MirrorState wanted) {
        return state() == wanted;
    }

    /** Whether it still follows its source, or will after a resume. */
    public boolean isLinked() {
        return is(MirrorState.MIRRORING) || is(MirrorState.PAUSED);
    }

    /** Whether it was copied from this topic, and not from an earlier one of the same name. */
    public boolean isCopyOf(TopicDescription original) {
        String stored = values.get(SOURCE_TOPIC_ID);
        return stored == null || id(original).map(stored::equals).orElse(true);
    }

    /** Empty on brokers before Kafka 2.8. */
    public static Optional<String> id(TopicDescription topic) {
        return Optional.ofNullable(topic.topicId())
                .filter(id -> !id.equals(Uuid.ZERO_UUID))
                .map(Uuid::toString);
    }

    public List<TopicPartition> partitions() {
        return IntStream.range(0, Integer.parseInt(values.getOrDefault("partitions", "0")))
                .mapToObj(number -> new TopicPartition(name, number))
                .toList();
    }

    /** Says that the source has more partitions, if it has. */
    public Optional<String> missingPartitions(int atSource) {
        int here = partitions().size();
        return atSource > here
                ? Optional.of(
                        FEWER_PARTITIONS + " (" + here + " of " + atSource + "), so keys map to other partitions here")
                : Optional.empty();
    }

    public static List<TopicPartition> partitionsOf(Collection<MirrorTopic> topics) {
        return topics.stream().flatMap(topic -> topic.partitions().stream()).toList();
    }

    public static List<String> namesOf(Collection<MirrorTopic> topics) {
        return topics.stream().map(MirrorTopic::name).toList();
    }

    /** A field of a partition; empty if it does not apply. */
    public String text(TopicPartition partition, String field) {
        return values.getOrDefault(partition.partition() + "." + field, "");
    }

    public Optional<Long> number(TopicPartition partition, String field) {
        return Optional.of(text(partition, field))
                .filter(digits -> digits.matches("\\d{1,18}"))
                .map(Long::valueOf);
    }

    /** Whether the same offsets may mean other records at the source. */
    public boolean hasOtherRecords(TopicPartition partition) {
        return state(partition) == MirrorState.DIVERGED || state(partition) == MirrorState.SOURCE_CHANGED;
    }

    /** Whether the partition copies nothing until somebody acts. */
    public boolean needsOperator(TopicPartition partition) {
        return hasOtherRecords(partition)
                || Set.of(MirrorState.GAP, MirrorState.STALE, MirrorState.FAILED)
                        .contains(state(partition));
    }

    /** How many of the source's offsets it has skipped or truncated. */
    public long lostOffsets() {
        return partitions().stream()
                .mapToLong(partition -> number(partition, "lost.records").orElse(0L))
                .sum();
    }

    public boolean isCopying(TopicPartition partition) {
        return state(partition) == MirrorState.MIRRORING;
    }
}
