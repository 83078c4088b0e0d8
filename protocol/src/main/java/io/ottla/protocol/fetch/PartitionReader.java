package io.ottla.protocol.fetch;

import io.ottla.actors.access.Operation;
import io.ottla.actors.access.Resource;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.protocol.Broker;
import io.ottla.protocol.partition.Lookup;
import io.ottla.protocol.partition.Replicas;
import io.ottla.storage.LogView;
import java.util.Optional;
import java.util.OptionalInt;
import org.apache.kafka.common.protocol.Errors;

/**
 * Reads one partition for a consumer: everything from one published view of the log, so that checks, offsets and records fit
 * together (safety rule R4). Any thread.
 */
public final class PartitionReader {
    /** A segment can be deleted under a reader; a view read again after that shows a later log start. */
    private static final int ATTEMPTS = 3;

    private final Broker broker;
    private final Replicas replicas;
    private final NearReplicas near;
    private final LogReader logs;

    /** A reader of the partitions of this node. */
    public PartitionReader(Broker broker, NearReplicas near) {
        this.broker = broker;
        this.replicas = new Replicas(broker.partitions());
        this.near = near;
        this.logs = new LogReader(broker.logDirs(), false);
    }

    /** Reads what there is now. */
    public PartitionRead read(Consumer consumer, FetchPosition position, ReadBudget budget) {
        MetadataImage image = broker.metadata().image();
        FetchKey key = position.key();
        Optional<String> name = key.byId() ? image.topics().name(key.topicId()) : Optional.of(key.topic());
        if (name.isEmpty()) {
            return LogReader.failed(key, "", Errors.UNKNOWN_TOPIC_ID);
        }
        if (!consumer.access().allows(Operation.READ, Resource.topic(name.get()))) {
            return LogReader.failed(key, name.get(), Errors.TOPIC_AUTHORIZATION_FAILED);
        }
        Optional<TopicImage> topic = image.topics().topic(name.get());
        if (topic.isEmpty()) {
            return LogReader.failed(key, name.get(), Errors.UNKNOWN_TOPIC_OR_PARTITION);
        }
        return read(topic.get(), consumer, position, budget);
    }

    private PartitionRead read(TopicImage topic, Consumer consumer, FetchPosition position, ReadBudget budget) {
        int partition = position.key().partition();
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Lookup found = replicas.find(topic, partition, position.currentLeaderEpoch(), consumer.takesAnyReplica());
            if (found instanceof Lookup.Refused refused) {
                return LogReader.failed(position.key(), topic.name(), refused.error());
            }
            Lookup.Leader replica = (Lookup.Leader) found;
            LogView log = replica.view().log();
            OptionalInt nearer = replica.view().leads()
                    ? near.find(topic, replica.handle(), position.offset(), consumer)
                    : OptionalInt.empty();
            long limit = consumer.committedOnly() ? log.lastStableOffset() : log.highWatermark();
            if (position.offset() >= limit && replica.handle().sendsClientsAway()) {
                break;
            }
            // Its disk may hang, or it may not get further records. A client asks for the leader only after an error.
            if (!replica.view().leads()
                    && !isInSync(topic, partition)
                    && (position.offset() >= limit
                            || replica.handle().readAheads().hangs())) {
                break;
            }
            Optional<PartitionRead> read = logs.read(
                    replica.handle(),
                    log,
                    position,
                    nearer.isPresent() ? log.logStartOffset() : limit,
                    consumer.committedOnly(),
                    budget);
            if (read.isPresent()) {
                if (isAhead(position, log, read.get()) && !replicas.knowsTheEnd(replica)) {
                    break;
                }
                nearer.ifPresent(read.get().data()::setPreferredReadReplica);
                if (consumer.isLink()) {
                    CopyFacts.tell(read.get(), log, position.offset(), false);
                }
                return read.get();
            }
        }
        return LogReader.failed(position.key(), topic.name(), Errors.NOT_LEADER_OR_FOLLOWER);
    }

    /** Whether the read says that the consumer has records which this log lacks. */
    private static boolean isAhead(FetchPosition position, LogView log, PartitionRead read) {
        return read.data().divergingEpoch().epoch() >= 0
                || (read.data().errorCode() == Errors.OFFSET_OUT_OF_RANGE.code()
                        && position.offset() >= log.logStartOffset());
    }

    private boolean isInSync(TopicImage topic, int partition) {
        return topic.partition(partition)
                .filter(known -> known.isr().contains(broker.nodeId()))
                .isPresent();
    }
}
