package io.ottla.mirror.link;

import io.ottla.parts.MirrorState;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/**
 * What {@code status} shows for one topic.
 *
 * @param problems the link's problems by subject
 * @param written the high watermarks that the source has just told
 * @param copied the high watermarks here
 */
record MirrorStatus(
        MirrorTopic topic,
        boolean promoting,
        Map<String, String> problems,
        Map<TopicPartition, Long> written,
        Map<TopicPartition, Long> copied) {
    static final String SOURCE = "source";

    private static final List<MirrorState> WORST_FIRST = List.of(
            MirrorState.SOURCE_CHANGED,
            MirrorState.DIVERGED,
            MirrorState.GAP,
            MirrorState.STALE,
            MirrorState.FAILED,
            MirrorState.SOURCE_LOST,
            MirrorState.ALIGNING);

    /** The topic's state, or that of its worst partition. */
    MirrorState state() {
        if (!topic.is(MirrorState.MIRRORING)) {
            return topic.state();
        }
        MirrorState healthy = promoting ? MirrorState.PROMOTING : MirrorState.MIRRORING;
        return worst().map(topic::state).orElse(problems.containsKey(SOURCE) ? MirrorState.SOURCE_LOST : healthy);
    }

    /** The state under the name that Confluent's API has for it. */
    String confluentState() {
        return switch (state()) {
            case MIRRORING, ALIGNING -> "ACTIVE";
            case PAUSED -> "PAUSED";
            case SOURCE_LOST -> "SOURCE_UNAVAILABLE";
            case PROMOTING, CLOSING -> "PENDING_STOPPED";
            default -> topic.isLinked() ? "FAILED" : "STOPPED";
        };
    }

    String reason() {
        Stream<String> ofKeeper = Stream.of(
                        SOURCE, LinkSync.TOPIC + topic.name(), LinkSync.PROMOTE + topic.name(), Keeper.SYNC)
                .map(subject -> problems.getOrDefault(subject, ""));
        return Stream.concat(worst().map(partition -> topic.text(partition, "reason")).stream(), ofKeeper)
                .filter(text -> topic.isLinked() && !text.isEmpty())
                .findFirst()
                .orElse("");
    }

    private Optional<TopicPartition> worst() {
        return topic.partitions().stream()
                .filter(partition -> WORST_FIRST.contains(topic.state(partition)))
                .min(Comparator.comparingInt(partition -> WORST_FIRST.indexOf(topic.state(partition))));
    }

    /** The source's end now, or else the last one seen; -1 if unknown. */
    long sourceEnd(TopicPartition partition) {
        return written.getOrDefault(
                partition, topic.number(partition, "source.end.offset").orElse(-1L));
    }

    /** The offsets that are known to be missing here. */
    long lag(TopicPartition partition) {
        Long end = copied.get(partition);
        return end == null ? 0 : Math.max(0, sourceEnd(partition) - end);
    }

    long totalLag() {
        return topic.partitions().stream().mapToLong(this::lag).sum();
    }

    /** Whether the lag is all that a failover would lose. Otherwise it is a lower bound. */
    boolean isExact() {
        return !topic.isLinked()
                || topic.partitions().stream()
                        .allMatch(partition -> written.containsKey(partition)
                                && copied.containsKey(partition)
                                && !List.of(MirrorState.SOURCE_CHANGED, MirrorState.DIVERGED)
                                        .contains(topic.state(partition)));
    }

    /** Whether the source has told the end of every partition. */
    boolean sourceAnswers() {
        return written.keySet().containsAll(topic.partitions());
    }
}
