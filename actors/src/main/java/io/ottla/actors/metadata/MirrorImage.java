package io.ottla.actors.metadata;

import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;

/**
 * A topic's part in a link between clusters.
 *
 * @param link the link that copies or copied it; empty for a topic that was only frozen
 * @param sourceTopicId the topic's id at the source; zero if the source has no topic ids
 * @param partitions partition n at index n
 */
public record MirrorImage(String link, Uuid sourceTopicId, State state, List<MirroredPartition> partitions) {
    public MirrorImage {
        partitions = List.copyOf(partitions);
    }

    /** Who may write the topic. The names are stored. */
    public enum State {
        MIRRORING,
        PAUSED,
        /** A failover is aborting the open transactions. */
        CLOSING,
        WRITABLE,
        /** The source of a promotion refuses producers and waits for its open transactions. */
        FREEZING,
        READ_ONLY;

        /** Whether the topic still depends on its link. */
        public boolean linked() {
            return this == MIRRORING || this == PAUSED;
        }

        /** Whether the topic's leaders have the mirror role. */
        public boolean mirrored() {
            return linked() || this == CLOSING;
        }
    }

    /** The state of a partition; the initial one for a partition that was added after the failover. */
    public MirroredPartition partition(int number) {
        return number < partitions.size() ? partitions.get(number) : MirroredPartition.NEW;
    }

    /** Why clients may not change the topic's records or partitions (safety rule L1). */
    public Optional<String> writeRefusal(String topic) {
        if (state == State.WRITABLE) {
            return Optional.empty();
        }
        if (state.mirrored() && topic.equals("_schemas")) {
            // Two registries that both take schemas give one id two meanings.
            return Optional.of("Topic '_schemas' is a read-only mirror of link '" + link
                    + "'. Register schemas at the source until the last topics move, and promote it with those.");
        }
        return Optional.of(
                state.mirrored()
                        ? "Topic '" + topic + "' is a read-only mirror of link '" + link
                                + "'. Write to the source, or run 'ottla mirror link promote' or 'failover'."
                        : "Topic '" + topic + "' is read-only because a mirror in another cluster takes over."
                                + " Write to that cluster.");
    }
}
