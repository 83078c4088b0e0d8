package io.ottla.protocol.fetch;

import io.ottla.actors.metadata.BrokerImage;
import io.ottla.actors.metadata.MetadataImage;
import io.ottla.actors.metadata.PartitionImage;
import io.ottla.actors.metadata.TopicImage;
import io.ottla.actors.partition.PartitionHandle;
import io.ottla.actors.time.Uptime;
import io.ottla.protocol.Broker;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Sends consumers to a replica in their own rack (KIP-392), unless {@code replica.selector.class} names another selector. Only replicas in sync are
 * named, and none that has deleted the consumer's offset. For a tiered topic, the store must work for them too. Any thread.
 */
public final class NearReplicas {
    private static final String RACK_AWARE = "org.apache.kafka.common.replica.RackAwareReplicaSelector";

    /** Kafka's clients ask the leader again after five minutes. */
    private static final long IN_USE_MS = 10 * 60_000;

    private final Broker broker;
    private volatile long inUseUntilMs = Long.MIN_VALUE;

    /** The replicas that this node's metadata knows of. */
    public NearReplicas(Broker broker) {
        this.broker = broker;
    }

    /** Whether consumers may be reading from this node's followers. */
    public boolean areUsed() {
        return Uptime.ms() < inUseUntilMs || selector().equals(RACK_AWARE);
    }

    private String selector() {
        return broker.settings()
                .get()
                .findString("replica.selector.class")
                .orElse("")
                .strip();
    }

    /** The node whose replica the consumer should read; empty when that is this leader's, or no other is in its rack. */
    OptionalInt find(TopicImage topic, PartitionHandle leader, long offset, Consumer consumer) {
        if (consumer.rack().isEmpty()
                || !consumer.takesAnyReplica()
                || !(selector().isEmpty() || selector().equals(RACK_AWARE))) {
            return OptionalInt.empty();
        }
        MetadataImage image = broker.metadata().image();
        Optional<PartitionImage> known = topic.partition(leader.id().partition());
        if (known.isEmpty() || isInRack(image, broker.nodeId(), consumer.rack())) {
            return OptionalInt.empty();
        }
        OptionalInt near = known.get().isr().stream()
                .mapToInt(Integer::intValue)
                .filter(id -> isInRack(image, id, consumer.rack()) && !leader.followerHasDeleted(id, offset))
                .filter(id -> !image.tiers().topic(topic.id()).enabled()
                        || image.tiers().serves(id))
                .findFirst();
        near.ifPresent(_ -> inUseUntilMs = Uptime.ms() + IN_USE_MS);
        return near;
    }

    /** Whether the broker is alive and in this rack. */
    public static boolean isInRack(MetadataImage image, int brokerId, String rack) {
        return image.liveBroker(brokerId)
                .flatMap(BrokerImage::rack)
                .filter(rack::equals)
                .isPresent();
    }
}
