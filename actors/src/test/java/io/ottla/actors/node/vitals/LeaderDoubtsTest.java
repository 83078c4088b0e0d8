package io.ottla.actors.node.vitals;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.metadata.MetadataCache;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.partition.readers.FollowerSession;
import io.ottla.actors.remote.NodeAddress;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Safety rule M7 on node 1. It leads one partition with the followers 2 and 3, and another alone. It heard the controller at time 0. */
class LeaderDoubtsTest {
    private static final long SILENCE_MS = 1_500;
    private static final Uuid TOPIC = Uuid.randomUuid();

    private final MetadataCache metadata = new MetadataCache();
    private final PartitionHandle replicated = new PartitionHandle(new TopicIdPartition(TOPIC, 0, "orders"));
    private final PartitionHandle alone = new PartitionHandle(new TopicIdPartition(TOPIC, 1, "orders"));
    private Set<Integer> closedBrokers = Set.of();
    private long nowMs;

    @BeforeEach
    void createTopic() {
        for (int id = 1; id <= 3; id++) {
            publish(new MetadataEvent.BrokerRegistered(
                    id,
                    UUID.randomUUID(),
                    "host",
                    9092,
                    Optional.empty(),
                    NodeAddress.UNKNOWN,
                    new UUID(0, id),
                    List.of()));
            publish(new MetadataEvent.BrokerUnfenced(id));
        }
        publish(new MetadataEvent.TopicCreated("orders", TOPIC, 3, List.of(List.of(1, 2, 3), List.of(1))));
    }

    @Test
    void aLeaderMayBeReplacedOnceTheControllerAndOneFollowerAreSilent() {
        LeaderDoubts doubts = doubts(StallDetector.STEADY);
        nowMs = 999;
        assertThat(doubts.mayBeReplaced(replicated)).isFalse();

        nowMs++;
        replicated.listen(new Fetching(2, nowMs));

        assertThat(doubts.mayBeReplaced(replicated)).isTrue();
        assertThat(doubts.mayBeReplaced(alone)).isFalse();
        replicated.listen(new Fetching(3, nowMs));
        assertThat(doubts.mayBeReplaced(replicated)).isFalse();
    }

    @Test
    void aLeaderMayBeReplacedAfterAPauseWhateverItHears() {
        AtomicLong nanos = new AtomicLong();
        LeaderDoubts doubts = doubts(new StallDetector(nanos::get, _ -> {}));
        replicated.listen(new Fetching(2, nowMs));
        replicated.listen(new Fetching(3, nowMs));

        nanos.addAndGet(42_000_000_000L);

        assertThat(doubts.mayBeReplaced(replicated)).isTrue();
        assertThat(doubts.mayBeReplaced(alone)).isFalse();
    }

    @Test
    void followersThatHaveEndedCannotReplaceTheirLeader() {
        nowMs = 10 * SILENCE_MS;
        closedBrokers = Set.of(2, 3);

        assertThat(doubts(StallDetector.STEADY).mayBeReplaced(replicated)).isFalse();
    }

    private LeaderDoubts doubts(StallDetector pauses) {
        return new LeaderDoubts(1, metadata, () -> 0, () -> closedBrokers, pauses, () -> SILENCE_MS, () -> nowMs);
    }

    private void publish(MetadataEvent event) {
        metadata.publish(MetadataReplay.replay(metadata.image(), event));
    }

    private record Fetching(int follower, long heardAtMs) implements FollowerSession {
        @Override
        public long logStartOffset() {
            return 0;
        }

        @Override
        public void changed() {}
    }
}
