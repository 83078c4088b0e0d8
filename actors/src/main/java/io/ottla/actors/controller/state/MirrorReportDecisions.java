package io.ottla.actors.controller.state;

import io.ottla.actors.controller.Controller.MirrorReport;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataEvent.MirrorPartitionChange;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MirrorImage.State;
import io.ottla.actors.metadata.MirroredPartition;
import io.ottla.actors.metadata.TopicImage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.Uuid;

/** Stores what the leaders of mirrors report, and completes failovers and freezes. */
final class MirrorReportDecisions {
    private MirrorReportDecisions() {}

    /** The events for these reports. A report from an older partition epoch is ignored, and its leader reports again. */
    static List<MetadataEvent> decide(MetadataImage image, List<MirrorReport> reports) {
        Map<Uuid, List<MirrorReport>> byTopic = new LinkedHashMap<>();
        for (MirrorReport report : reports) {
            byTopic.computeIfAbsent(report.topicId(), id -> new ArrayList<>()).add(report);
        }
        List<MetadataEvent> events = new ArrayList<>();
        byTopic.forEach((id, ofTopic) ->
                image.topics().topic(id).ifPresent(topic -> events.addAll(decideTopic(topic, ofTopic))));
        return TierSwitch.withCuts(image, events);
    }

    private static List<MetadataEvent> decideTopic(TopicImage topic, List<MirrorReport> reports) {
        MirrorDraft draft = new MirrorDraft(topic);
        for (MirrorReport report : reports) {
            MirrorPartitionChange wanted = report.change();
            topic.partition(wanted.partition())
                    .filter(partition -> partition.partitionEpoch() == report.partitionEpoch())
                    .ifPresent(partition -> draft.change(
                            partition,
                            Math.max(0, wanted.leaderEpoch() - partition.leaderEpoch()),
                            merged(draft.stateOf(partition), wanted.state())));
        }
        State state = topic.mirrorState();
        if (state == State.CLOSING && allEnded(topic, draft)) {
            return draft.changeAll(State.WRITABLE, 1, UnaryOperator.identity());
        }
        if (state == State.FREEZING && allEnded(topic, draft)) {
            return draft.changeAll(State.READ_ONLY, 0, UnaryOperator.identity());
        }
        return draft.events(state);
    }

    /**
     * Whether every partition has reported its end offset in its current leader epoch. An earlier leader's report does not count, because
     * the new leader may lack the abort markers (safety rule L9).
     */
    private static boolean allEnded(TopicImage topic, MirrorDraft draft) {
        return topic.partitions().stream()
                .allMatch(partition -> (topic.mirrorState() == State.FREEZING
                                ? draft.stateOf(partition).frozen().end()
                                : draft.stateOf(partition).end())
                        .filter(end -> end.leaderEpoch() == partition.leaderEpoch())
                        .isPresent());
    }

    /** The leader of a frozen partition reports only its end. */
    private static MirroredPartition merged(MirroredPartition stored, MirroredPartition reported) {
        return reported.frozen().end().isPresent()
                ? stored.withFrozen(stored.frozen().owners(), reported.frozen().end())
                : reported;
    }
}
