package io.ottla.mirror.link.commands;

import io.ottla.mirror.link.Keeper;
import io.ottla.mirror.link.LinkSync;
import io.ottla.mirror.link.Swap;
import io.ottla.mirror.link.admin.MirrorTopic;
import io.ottla.mirror.link.groups.GroupSync;
import io.ottla.mirror.link.watch.LeftBehind;
import io.ottla.parts.MirrorState;
import io.ottla.parts.stall.Stall;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;

/**
 * What {@code status} shows for one topic.
 *
 * @param sourceFrozen whether a promote has made the source read-only; empty if there was no promote
 * @param problems the link's problems by subject
 * @param written the high watermarks that the source has just told, also of partitions that the mirror lacks; -1 if unknown
 * @param copied the high watermarks here
 */
record MirrorStatus(
        MirrorTopic topic,
        boolean promoting,
        Optional<Boolean> sourceFrozen,
        Optional<Stall> stall,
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
        if (topic.isLinked() && isRecreated()) {
            return MirrorTopic.RECREATED;
        }
        Stream<String> ofKeeper = Stream.of(
                        SOURCE,
                        LinkSync.TOPIC + topic.name(),
                        LinkSync.PROMOTE + topic.name(),
                        GroupSync.REFUSED + topic.name(),
                        Keeper.SYNC)
                .map(subject -> problems.getOrDefault(subject, ""));
        Stream<Optional<String>> last = Stream.of(
                missingPartitions(),
                stall.map(Stall::reason),
                Optional.of(topic.lostOffsets())
                        .filter(lost -> lost > 0)
                        .map(lost -> lost + " offsets were given up, because the source no longer had them"));
        return Stream.of(
                        worst().map(partition -> topic.text(partition, "reason")).stream(),
                        ofKeeper,
                        last.flatMap(Optional::stream))
                .flatMap(reasons -> reasons)
                .filter(text -> topic.isLinked() && !text.isEmpty())
                .findFirst()
                .orElse(problems.getOrDefault(
                        Swap.SUBJECT + topic.name(),
                        topic.isLinked() ? "" : problems.getOrDefault(LeftBehind.SUBJECT + topic.name(), "")));
    }

    /** The partitions of the mirror, and those that only its source has. */
    List<TopicPartition> partitions() {
        List<TopicPartition> all = new ArrayList<>(topic.partitions());
        while (written.containsKey(new TopicPartition(topic.name(), all.size()))) {
            all.add(new TopicPartition(topic.name(), all.size()));
        }
        return all;
    }

    Optional<String> missingPartitions() {
        return topic.missingPartitions(partitions().size());
    }

    private Optional<TopicPartition> worst() {
        return topic.partitions().stream()
                .filter(partition -> WORST_FIRST.contains(topic.state(partition)))
                .min(Comparator.comparingInt(partition -> WORST_FIRST.indexOf(topic.state(partition))));
    }

    /** The source's end now, or else the last one seen; -1 if unknown. */
    long sourceEnd(TopicPartition partition) {
        long told = written.getOrDefault(partition, -1L);
        return told >= 0 ? told : topic.number(partition, "source.end.offset").orElse(-1L);
    }

    /** A partition that only the source has ends at 0 here. */
    private long copiedEnd(TopicPartition partition) {
        return copied.getOrDefault(partition, topic.state(partition) == MirrorState.UNKNOWN ? 0L : -1L);
    }

    /** The offsets that are known to be missing here. */
    long lag(TopicPartition partition) {
        return !topic.isLinked() || copiedEnd(partition) < 0
                ? 0
                : Math.max(0, sourceEnd(partition) - copiedEnd(partition));
    }

    long totalLag() {
        return partitions().stream().mapToLong(this::lag).sum();
    }

    /** Whether the lag is all that a failover would lose. Otherwise it is a lower bound. */
    boolean isExact(TopicPartition partition) {
        return !topic.isLinked()
                || (written.getOrDefault(partition, -1L) >= 0
                        && copiedEnd(partition) >= 0
                        && !topic.hasOtherRecords(partition));
    }

    boolean isExact() {
        return partitions().stream().allMatch(this::isExact);
    }

    boolean isRecreated() {
        return MirrorTopic.RECREATED.equals(problems.get(LinkSync.TOPIC + topic.name()));
    }

    /** Whether the source has told the end of every partition. */
    boolean sourceAnswers() {
        return topic.partitions().stream().allMatch(partition -> written.getOrDefault(partition, -1L) >= 0);
    }
}
