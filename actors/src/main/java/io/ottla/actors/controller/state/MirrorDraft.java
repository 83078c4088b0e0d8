package io.ottla.actors.controller.state;

import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataEvent.MirrorPartitionChange;
import io.ottla.actors.metadata.MirrorImage;
import io.ottla.actors.metadata.MirrorImage.State;
import io.ottla.actors.metadata.MirroredPartition;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.Uuid;

/** Builds the event that changes one mirror. */
final class MirrorDraft {
    /** A failover raises the leader epoch to a multiple of this, so that a source that keeps running does not reach it (safety rule L9). */
    private static final int FAILOVER_EPOCH_STEP = 65_536;

    private final TopicImage topic;
    private final MirrorImage before;
    private final Map<Integer, MirrorPartitionChange> changes = new TreeMap<>();

    /** A draft that continues the topic's mirror state. */
    MirrorDraft(TopicImage topic) {
        this.topic = topic;
        this.before = topic.mirror().orElseGet(() -> new MirrorImage("", Uuid.ZERO_UUID, State.WRITABLE, List.of()));
    }

    /** A draft that attaches the topic to a source. */
    MirrorDraft(TopicImage topic, String link, Uuid sourceTopicId) {
        this.topic = topic;
        this.before = new MirrorImage(link, sourceTopicId, State.MIRRORING, List.of());
    }

    /** A partition's state, including the changes so far. */
    MirroredPartition stateOf(PartitionImage partition) {
        MirrorPartitionChange change = changes.get(partition.partition());
        return change == null ? before.partition(partition.partition()) : change.state();
    }

    /** Changes a partition and raises its leader epoch by {@code epochs}. */
    void change(PartitionImage partition, int epochs, MirroredPartition state) {
        int leaderEpoch = Math.addExact(partition.leaderEpoch(), epochs);
        changes.put(partition.partition(), new MirrorPartitionChange(partition.partition(), leaderEpoch, state));
    }

    /** Changes every partition in the same way. */
    List<MetadataEvent> changeAll(State state, int epochs, UnaryOperator<MirroredPartition> rule) {
        topic.partitions().forEach(partition -> change(partition, epochs, rule.apply(stateOf(partition))));
        return events(state);
    }

    List<MetadataEvent> failOver() {
        for (PartitionImage partition : topic.partitions()) {
            int epochs = epochFarAbove(partition.leaderEpoch()) - partition.leaderEpoch();
            change(partition, epochs, stateOf(partition).closingIn(partition.leaderEpoch() + epochs));
        }
        return events(State.CLOSING);
    }

    /** A leader epoch that another cluster, which is at {@code epoch} now, will not reach. */
    static int epochFarAbove(int epoch) {
        return Math.addExact(epoch, FAILOVER_EPOCH_STEP - (epoch % FAILOVER_EPOCH_STEP));
    }

    /** The event; none if no partition changed. */
    List<MetadataEvent> events(State state) {
        if (changes.isEmpty()) {
            return List.of();
        }
        return List.of(new MetadataEvent.MirrorChanged(
                topic.id(), before.link(), before.sourceTopicId(), state, List.copyOf(changes.values())));
    }
}
