package io.ottla.coordinators.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.ottla.actors.marker.TransactionEnd;
import io.ottla.actors.marker.TransactionalProducer;
import io.ottla.actors.metadata.MetadataCache;
import io.ottla.actors.metadata.MetadataEvent;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.MetadataReplay;
import io.ottla.actors.partition.PartitionRegistry;
import io.ottla.actors.reply.Reply;
import io.ottla.coordinators.transaction.state.PartitionsAnswer;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;

/** A coordinator on node 1 ends a transaction. The leader, node 2, has just lost its replica to a move. */
class TransactionMarkersTest {
    private static final TopicPartition MOVED = new TopicPartition("orders", 0);
    private static final TopicPartition DELETED = new TopicPartition("gone", 0);

    private final List<MarkerAttempt> attempts = new ArrayList<>();
    private final TransactionMarkers markers = markers();

    @Test
    void aMarkerThatIsSentAgainOutdatesItsFirstCopy() {
        end();
        end();

        assertThat(attempts.get(1).sender()).isEqualTo(attempts.get(0).sender());
        assertThat(attempts.get(1).failures()).isGreaterThan(attempts.get(0).failures());
    }

    @Test
    void aPartitionThatStillExistsNeedsItsMarker() {
        assertThat(end())
                .isEqualTo(Map.of(MOVED, Errors.NOT_LEADER_OR_FOLLOWER, DELETED, Errors.UNKNOWN_TOPIC_OR_PARTITION));
    }

    private TransactionMarkers markers() {
        MetadataCache metadata = new MetadataCache();
        metadata.publish(MetadataReplay.replay(
                MetadataImage.EMPTY,
                List.of(new MetadataEvent.TopicCreated("orders", new Uuid(1, 1), 1, List.of(List.of(2))))));
        return new TransactionMarkers(
                1, metadata, new PartitionRegistry(), null, new WithoutReplica(), Clock.systemUTC());
    }

    private Map<TopicPartition, Errors> end() {
        Map<TopicPartition, Errors> answers = new HashMap<>();
        markers.writeEverywhere(
                Set.of(MOVED, DELETED),
                new TransactionEnd(new TransactionalProducer(7, (short) 1), 0, true, true),
                answers::put);
        return answers;
    }

    private final class WithoutReplica implements RemoteTransactions {
        @Override
        public void writeMarkers(
                int node,
                TransactionEnd end,
                Map<TopicPartition, MarkerAttempt> partitions,
                BiConsumer<TopicPartition, Errors> answer) {
            attempts.add(partitions.get(MOVED));
            partitions.keySet().forEach(partition -> answer.accept(partition, Errors.UNKNOWN_TOPIC_OR_PARTITION));
        }

        @Override
        public void enter(int node, Entry entry, Reply<PartitionsAnswer> reply) {
            NONE.enter(node, entry, reply);
        }
    }
}
